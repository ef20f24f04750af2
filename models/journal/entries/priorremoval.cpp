// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/priorremoval.h"

#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using Found = std::optional<PriorRemoval>;

//! What died again since has another key. A purge names no letter: it took what had failed before.
Result<Found> look(JournalFile &file, const QString &broker, const LetterKey &letter)
{
    const auto indexed = [](const LetterKey &key) { return journalrow::messageKeyOf(key.toString()); };
    auto row = file.query(
        u"SELECT id, action, changed_at, run, step FROM entries INDEXED BY by_message WHERE broker=? AND %1 IN (?,?,?) "
        "AND CASE action WHEN 'purge' THEN step='done' AND at>=? ELSE letter_key=? AND "
        "((step='done' AND (action IN ('replay','remove') OR (action='republish' AND removes_original))) OR "
        "(step='gone' AND note='taken-along')) END "
        "AND id>(SELECT ifnull(max(last_entry), 0) FROM reopens WHERE reopens.letter_key=entries.letter_key) "
        "ORDER BY id DESC LIMIT 1"_s.arg(journalrow::messageKey),
        {broker, indexed(letter), indexed({.queue = letter.queue}),
         indexed({.queue = letter.queue, .group = letter.group}), letter.failedAt, letter.toString()});
    if (!row.next())
        return row.result(Found());
    return Found({.entry = row.value(0).toLongLong(),
                  .action = journalrow::actionOf(row.value(1).toString()),
                  .at = row.value(2).toLongLong(),
                  .run = row.value(3).toLongLong(),
                  .alongWithAnother = journalrow::stepOf(row.value(4).toString()) == Step::Gone});
}

} // namespace

QCoro::Task<Result<std::optional<PriorRemoval>>> priorRemoval(QPointer<Journal> journal, QString broker,
                                                              LetterKey letter)
{
    if (!journal)
        co_return Found();
    co_return co_await callJournal(journal, look, std::move(broker), std::move(letter));
}

} // namespace dlo
