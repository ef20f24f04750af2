// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "masking/maskrules.h"

#include <QHash>

class QSettings;

//! Masking rules in the settings, as masking/<percent-encoded profile ID>/paths and /headers.
namespace dlo::maskstore {

[[nodiscard]] QHash<QString, MaskRules> load(QSettings &settings); //!< by profile ID
void save(QSettings &settings, const QString &connection, const MaskRules &rules); //!< empty rules remove the entry

} // namespace dlo::maskstore
