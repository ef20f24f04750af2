// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"

#include <memory>
#include <span>

namespace dlo {

class Database;
class Journal;

//! HandledMarks::markedAmong() and count(), on the thread of \a database.
[[nodiscard]] Result<QSet<LetterKey>> readMarked(Database &database, const QString &broker,
                                                 std::span<const LetterKey> letters);
[[nodiscard]] Result<qint64> countMarks(Database &database, const QString &broker, const QString &queue);

/*! The handled marks of the broker \a brokerKey (JournalEntry::broker), stored in \a journal with the user and the
    time. Emptying the trash keeps them. Errors are those of Journal, and Cancelled once it is destroyed. GUI thread. */
[[nodiscard]] std::shared_ptr<HandledMarks> handledMarks(Journal &journal, QString brokerKey);

} // namespace dlo
