// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/causeactions.h"

#include "journal/journalworker.h"
#include "brokers/failures/errorsignature.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"

#include <algorithm>
#include <limits>
#include <map>
#include <tuple>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct CauseSearch
{
    QString broker;
    std::optional<QString> queue;
    std::optional<QString> cause;
    qint64 below = std::numeric_limits<qint64>::max(); //!< entry ID
    qint64 read = 0;
    bool hasMore = true;
    std::map<std::tuple<qint64, RedriveAction, QString, bool, QString, QString>, CauseAction> found = {};

    void add(const JournalEntry &entry, const QString &signature)
    {
        CauseAction &row
            = found[{entry.run, entry.action, entry.who, wasTakenAlong(entry), entry.letter.queue, signature}];
        row.queue = entry.letter.queue;
        row.cause = signature;
        row.at = entry.at;
        row.action = entry.action;
        row.run = entry.run;
        row.who = entry.who;
        row.isSideEffect = wasTakenAlong(entry);
        ++(entry.step == Step::Done || row.isSideEffect ? row.done : isOpen(entry.step) ? row.open : row.notDone);
        row.failedAgain += entry.diedAgainAt ? 1 : 0;
    }

    Result<void> readPiece(JournalFile &file)
    {
        constexpr int piece = 500;
        auto rows = file.query(u"SELECT %1 FROM entries WHERE id<? ORDER BY id DESC LIMIT ?"_s.arg(journalrow::columns),
                               {below, piece});
        int count = 0;
        for (; rows.next(); ++count) {
            const JournalEntry entry = journalrow::entryOf(rows.row());
            below = entry.id;
            if (entry.broker != broker || (queue && entry.letter.queue != queue) || isOfAll(entry.action))
                continue;
            const auto letter = readLetterRecord(rows.value(u"letter"_s).toByteArray());
            if (!letter)
                continue;
            if (const QString signature = errorSignature(letter->error); !cause || signature == cause)
                add(entry, signature);
        }
        read += count;
        hasMore = count == piece;
        return rows.result();
    }
};

} // namespace

QCoro::Task<Result<CauseActions>> readCauseActions(QPointer<Journal> journal, QString broker,
                                                   std::optional<QString> queue, std::optional<QString> cause)
{
    const auto search = std::make_shared<CauseSearch>(std::move(broker), std::move(queue), std::move(cause));
    while (search->hasMore && search->read < CauseActions::mostEntries) {
        auto reading = callJournal(journal, [search](JournalFile &file) { return search->readPiece(file); });
        if (const auto piece = co_await reading; !piece)
            co_return fail(piece.error());
    }
    CauseActions result{.isComplete = !search->hasMore};
    result.actions.reserve(search->found.size());
    for (const auto &[key, action] : search->found)
        result.actions.push_back(action);
    std::ranges::stable_sort(result.actions, {}, &CauseAction::at);
    co_return result;
}

} // namespace dlo
