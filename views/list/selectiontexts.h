// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/selectiontally.h"

#include <QStringList>

namespace dlo::selectiontexts {

//! "12 selected", "4.0 KiB", "failed 09:40 to 09:55": what is known of them so far. Translated plain text, GUI thread.
[[nodiscard]] QStringList of(qint64 selected, const SelectionTally &tally, EpochMs now);

} // namespace dlo::selectiontexts
