// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

class QSqlQuery;

/*! Asks the journal's file whether the message of a dead letter was sent back through the dead letter of another
 * consumer group. Every group got that copy (queen-http.md 3.2), so that one more is a second one. Journal's worker. */
namespace dlo::siblingsent {

//! Of no version of the schema: SQLite keeps it up whichever program writes.
[[nodiscard]] QString createIndex();
//! Gives a row when it was, or may have been.
[[nodiscard]] QString select();
//! What \a run sent does not count (0: none): its plan has asked about letters of one message. False, and nothing is
//! bound: such a letter has no siblings.
[[nodiscard]] bool bind(QSqlQuery &query, const QString &broker, const LetterKey &letter, qint64 run);

} // namespace dlo::siblingsent
