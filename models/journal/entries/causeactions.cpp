// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/causeactions.h"

#include "base/core/job.h"
#include "journal/entries/restores.h"
#include "journal/journalworker.h"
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
    MessageDecoder decoder;
    qint64 below = std::numeric_limits<qint64>::max(); //!< entry ID
    qint64 read = 0;
    bool hasMore = true;
    std::map<std::tuple<qint64, RedriveAction, QString, bool, QString, QString>, CauseAction> found = {};
    std::vector<std::tuple<JournalEntry, DeadLetter, QString>> unsorted = {}; //!< with the cause of a colleague's

    void add(const JournalEntry &entry, const QString &signature, bool lacksPayload)
    {
        CauseAction &row
            = found[{entry.run, entry.action, entry.who, wasTakenAlong(entry), entry.letter.queue, signature}];
        row.queue = entry.letter.queue;
        row.cause = signature;
        row.lacksPayload = row.lacksPayload || lacksPayload;
        row.at = entry.at;
        row.action = entry.action;
        row.run = entry.run;
        row.who = entry.who;
        row.isSideEffect = wasTakenAlong(entry);
        ++(entry.step == Step::Done || row.isSideEffect ? row.done : isOpen(entry.step) ? row.open : row.notDone);
        row.failedAgain += entry.diedAgainAt ? 1 : 0;
        if (entry.run == 0)
            row.entries += entry.id;
    }

    //! May wait for a decoder, so not on the journal's worker.
    void sortPiece()
    {
        for (const auto &[entry, letter, shared] : std::exchange(unsorted, {})) {
            const QString signature = shared.isEmpty() ? causeOf(letter, decoder) : shared;
            if (!cause || matchesMaskedKey(signature, *cause))
                add(entry, signature, shared.isEmpty() && !letter.payload.isPresent());
        }
    }

    Result<void> readPiece(JournalFile &file)
    {
        constexpr int piece = 500;
        constexpr int largestPayload = 256 * 1024;
        auto rows = file.query(
            u"SELECT %1, CASE WHEN length(payload)<=? THEN payload END AS small_payload, cause FROM entries "
            "WHERE id<? ORDER BY id DESC LIMIT ?"_s.arg(journalrow::columns),
            {largestPayload, below, piece});
        int count = 0;
        for (; rows.next(); ++count) {
            const JournalEntry entry = journalrow::entryOf(rows.row());
            below = entry.id;
            if (entry.broker != broker || (queue && entry.letter.queue != queue) || isOfAll(entry.action)
                || isRestore(entry))
                continue;
            auto letter = readLetterRecord(rows.value(u"letter"_s).toByteArray());
            if (!letter)
                continue;
            if (const QVariant payload = rows.value(u"small_payload"_s); !payload.isNull())
                letter->payload = Slice::of(payload.toByteArray());
            unsorted.emplace_back(entry, *std::move(letter), rows.value(u"cause"_s).toString());
        }
        read += count;
        hasMore = count == piece;
        return rows.result();
    }
};

} // namespace

QCoro::Task<Result<CauseActions>> readCauseActions(QPointer<Journal> journal, QString broker,
                                                   std::optional<QString> queue, std::optional<QString> cause,
                                                   MessageDecoder decoder)
{
    const auto search
        = std::make_shared<CauseSearch>(std::move(broker), std::move(queue), std::move(cause), std::move(decoder));
    while (search->hasMore && search->read < CauseActions::mostEntries) {
        auto reading = callJournal(journal, [search](JournalFile &file) { return search->readPiece(file); });
        if (const auto piece = co_await reading; !piece)
            co_return fail(piece.error());
        co_await onWorker([search] { search->sortPiece(); });
    }
    CauseActions result{.isComplete = !search->hasMore};
    result.actions.reserve(search->found.size());
    for (const auto &[key, action] : search->found)
        result.actions.push_back(action);
    std::ranges::stable_sort(result.actions, {}, &CauseAction::at);
    co_return result;
}

} // namespace dlo
