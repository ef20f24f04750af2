// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/pastactions.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/entries/restores.h"
#include "journal/journalworker.h"
#include "redrive/verification/verification.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<PastActions> PastActions::read(QPointer<Journal> journal, QString broker, FailureRules rules)
{
    const auto select = [broker, rules](JournalFile &file) {
        constexpr int mostEntries = 10'000;
        constexpr qsizetype mostBytes = 32 << 20;
        const EpochMs since = QDateTime::currentMSecsSinceEpoch() - std::chrono::milliseconds(trackingPeriod).count();
        auto rows = file.query(
            u"SELECT at, broker=? AND step IN ('sent','removing','done') AND NOT side_effect AND NOT %2, %1, "
            "to_queue, new_transaction_id, new_message_id, letter, iif(action<>'remove', payload, NULL), id "
            "FROM entries INDEXED BY own_entries WHERE origin IS NULL ORDER BY id DESC LIMIT ?"_s.arg(
                journalrow::isFollowed, isRestoreRow()),
            {broker, mostEntries});
        PastActions found;
        int read = 0;
        qsizetype bytes = 0;
        for (; bytes < mostBytes && rows.next() && rows.value(0).toLongLong() >= since; ++read) {
            auto letter = rows.value(1).toBool() ? readLetterRecord(rows.value(6).toByteArray()) : std::nullopt;
            if (!letter)
                continue;
            if (const QByteArray payload = rows.value(7).toByteArray(); !payload.isEmpty())
                letter->payload = Slice::of(payload);
            restoreStatedFailure(*letter, rules);
            bytes += letter->payload.size();
            const QString to = rows.value(3).toString();
            const QString destination = to.isEmpty() ? letter->home().queue : to;
            found.actions.push_back({*std::move(letter),
                                     destination,
                                     {rows.value(4).toString(), rows.value(5).toString()},
                                     rows.value(2).toBool(),
                                     rows.value(8).toLongLong()});
        }
        std::ranges::reverse(found.actions);
        found.isComplete = read < mostEntries && bytes < mostBytes;
        return rows.result(std::move(found));
    };
    co_return (co_await callJournal(journal, select)).value_or(PastActions());
}

} // namespace dlo
