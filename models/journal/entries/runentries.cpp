// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/runentries.h"

#include "journal/entries/entryreader.h"
#include "journal/trash/trashencryption.h"

using namespace Qt::StringLiterals;

namespace dlo::runentries {

QCoro::Task<Result<QList<qint64>>> ids(Journal *journal, qint64 run)
{
    return callJournal(journal, [run](JournalFile &file) {
        auto rows = file.query(
            u"SELECT max(id) FROM entries WHERE run=? AND run<>0 AND NOT side_effect GROUP BY letter_key ORDER BY min(id)"_s,
            {run});
        QList<qint64> found;
        while (rows.next())
            found.append(rows.value(0).toLongLong());
        return rows.result(std::move(found));
    });
}

QCoro::Task<Result<std::vector<Message>>> read(Journal *journal, const QList<qint64> &ids)
{
    return callJournalWithKeys(journal,
                               [ids](JournalFile &file, TrashKeyring &keyring) -> Result<std::vector<Message>> {
                                   std::vector<Message> messages;
                                   for (const qint64 id : ids) {
                                       auto entry = entryreader::entry(file, id);
                                       if (!entry)
                                           return fail(entry.error());
                                       auto letter = entryreader::kept(file, keyring, id);
                                       if (!letter)
                                           return fail(letter.error());
                                       messages.push_back({*std::move(entry), *std::move(letter)});
                                   }
                                   return messages;
                               });
}

} // namespace dlo::runentries
