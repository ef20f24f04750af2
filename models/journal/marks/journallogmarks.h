// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"

namespace dlo {

class Database;
class Journal;

//! LogMarks::changes(), on the thread of \a database.
[[nodiscard]] Result<LogMarks::Changes> readLogChanges(Database &database, const QString &cluster, qint64 cursor);

//! The log marks of \a cluster in \a journal. Errors are those of Journal, and Cancelled without one. GUI thread.
[[nodiscard]] std::shared_ptr<LogMarks> journalLogMarks(Journal *journal, QString cluster);

} // namespace dlo
