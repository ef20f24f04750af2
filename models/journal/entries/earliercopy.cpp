// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/earliercopy.h"

#include "journal/entries/entryreader.h"
#include "journal/journalworker.h"

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<Result<std::optional<JournalEntry>>> earlierCopy(Journal *journal, const JournalEntry &entry)
{
    return callJournal(journal, [entry](JournalFile &file) -> Result<std::optional<JournalEntry>> {
        const auto where
            = u"run=? AND run<>0 AND id<? AND to_queue=? AND (? OR to_partition=?) AND new_transaction_id<>'' "
              "AND step IN ('sent','removing','done') AND note<>'sent-now' ORDER BY id LIMIT 1"_s;
        for (const bool isAnyPartition : {false, true}) {
            const auto found = entryreader::select(
                file, where, {entry.run, entry.id, entry.to.queue, isAnyPartition, entry.to.partition});
            if (!found)
                return fail(found.error());
            if (!found->empty())
                return found->front();
        }
        return std::nullopt;
    });
}

} // namespace dlo
