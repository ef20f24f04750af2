// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/alertrecord.h"
#include "journal/journalfile.h"

//! The journal's alerts. See the functions of Journal.
namespace dlo::alerttable {

[[nodiscard]] Result<qint64> add(JournalFile &file, const AlertRecord &alert);
[[nodiscard]] Result<void> end(JournalFile &file, qint64 id, EpochMs at);
[[nodiscard]] Result<void> acknowledge(JournalFile &file, qint64 id, const QString &note, EpochMs at);
//! \a clauses is the SQL after the table's name, with one placeholder for \a value.
[[nodiscard]] Result<std::vector<AlertRecord>> select(JournalFile &file, const QString &clauses, qint64 value);

} // namespace dlo::alerttable
