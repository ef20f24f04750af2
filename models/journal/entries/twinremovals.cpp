// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/twinremovals.h"

#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"
#include "journal/entries/letterrecord.h"

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<Result<std::vector<TwinRemoval>>> twinRemovals(Journal *journal, const JournalEntry &entry,
                                                           const QString &twinPrefix)
{
    return callJournal(journal, [entry, twinPrefix](JournalFile &file) {
        static const QString sql
            = u"SELECT id, run, changed_at, step='done', letter_key FROM entries INDEXED BY by_message WHERE broker=? "
              "AND %1 BETWEEN ? AND ? AND id<>? AND ((action='remove' AND step IN ('removing','unknown','done')) OR "
              "(action='republish' AND removes_original AND step IN ('sent','removing','done')))"_s.arg(
                  journalrow::messageKey);
        LetterKey key = entry.letter;
        key.rowId = twinPrefix;
        const QString first = journalrow::messageKeyOf(key.toString());
        return file.query(sql, {entry.broker, first, QString(first + u'\x7f'), entry.id})
            .list([](const QSqlQuery &row) {
                return TwinRemoval{.entry = row.value(0).toLongLong(),
                                   .run = row.value(1).toLongLong(),
                                   .changedAt = row.value(2).toLongLong(),
                                   .isDone = row.value(3).toBool(),
                                   .letter = readLetterKey(row.value(4).toString()).value_or(LetterKey())};
            });
    });
}

} // namespace dlo
