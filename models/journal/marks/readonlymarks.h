// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"

namespace dlo {

/*! Like handledMarks(), but the journal \a file is not created, migrated or locked, and every write is refused,
    including the pruning that a depth poll does. A missing file has no marks. */
[[nodiscard]] std::shared_ptr<HandledMarks> readOnlyMarks(const QString &file, QString brokerKey);

} // namespace dlo
