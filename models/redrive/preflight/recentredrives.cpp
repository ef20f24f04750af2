// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/recentredrives.h"

#include "base/core/job.h"
#include "brokers/findingtypes.h"
#include "brokers/messageidentity.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/cause/maskedkey.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"
#include "messages/list/statedredrive.h"
#include "redrive/redriveplan.h"
#include "redrive/verification/verificationstore.h"

#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct RedrivenCause
{
    QString name;
    QString ofError; //!< by the error text alone
    bool hasPayload = false;

    static RedrivenCause of(const DeadLetter &letter, const MessageDecoder &decoder)
    {
        return {causeOf(letter, decoder), causeOfError(letter.error).key, letter.payload.isPresent()};
    }
    static RedrivenCause of(const LetterEntry &letter, const MessageDecoder &decoder)
    {
        return {causeOf(letter, decoder), causeOfError(letter.error()).key, letter.payload().has_value()};
    }
    [[nodiscard]] bool matches(const RedrivenCause &other) const
    {
        const auto isSame = [](const QString &one, const QString &another) {
            return matchesMaskedKey(one, another) || matchesMaskedKey(another, one);
        };
        return hasPayload && other.hasPayload ? isSame(name, other.name) : isSame(ofError, other.ofError);
    }
    auto operator<=>(const RedrivenCause &) const = default;
};

//! What the journal has on the recent redrives to one destination.
struct DestinationHistory
{
    struct Copy
    {
        JournalEntry entry;
        RedriveId redrive;
        DeadLetter original;
        bool hasHeld = false;
        bool isEdited = false;
        RedrivenCause cause = {};
    };
    std::vector<Copy> copies; //!< the newest that failed again, and the newest others
    QHash<LetterKey, EpochMs> failures; //!< when the copy was sent that became each dead letter, by addressOf() or key
};

Result<DestinationHistory> readDestinationHistory(JournalFile &file, const QString &broker, const QString &queue,
                                                  EpochMs since)
{
    constexpr int mostCopies = 1000;
    constexpr int largestPayload = 64 * 1024;
    // A replay to the message's own queue may have no to_queue.
    const QString select = u"SELECT %1 FROM entries INDEXED BY %2 AND broker=? AND to_queue IN ('', ?) "_s;
    const QString failed = u"died_as WHERE died_at IS NOT NULL AND max(died_at, changed_at)>=?"_s;
    const QString others = u"followed WHERE %1 AND changed_at>=?"_s.arg(journalrow::isFollowed);
    const QVariantList values{since, broker, queue};

    DestinationHistory history;
    std::map<RedriveId, verificationstore::Record> records;
    for (const QString &which : {failed, others}) {
        auto rows = file.query(
            u"SELECT %1, iif(length(payload)<=?, payload, NULL) AS small_payload FROM entries "
            "WHERE id IN (%2 ORDER BY changed_at DESC LIMIT ?)"_s.arg(journalrow::columns, select.arg("id"_L1, which)),
            {largestPayload, since, broker, queue, mostCopies});
        while (rows.next()) {
            const JournalEntry entry = journalrow::entryOf(rows.row());
            auto original = readLetterRecord(rows.value(u"letter"_s).toByteArray());
            if (!original || repeatmatch::destinationOf(entry) != queue)
                continue;
            if (const QVariant payload = rows.value(u"small_payload"_s); !payload.isNull())
                original->payload = Slice::of(payload.toByteArray());
            const RedriveId id{entry.run, entry.run == 0 ? entry.id : 0};
            const auto [record, isNew] = records.try_emplace(id);
            if (isNew)
                record->second = verificationstore::read(file, id).value_or(verificationstore::Record());
            const bool hasHeld = !entry.diedAgainAt && entry.changedAt <= record->second.covers
                && record->second.result.reason == Verification::Reason::None;
            history.copies.push_back({entry, id, *std::move(original), hasHeld});
        }
        if (const auto read = rows.result(); !read)
            return fail(read.error());
    }
    auto rows = file.query(select.arg("died_as, at, to_queue"_L1, failed) + "ORDER BY id"_L1, values);
    while (rows.next()) {
        const auto key = readLetterKey(rows.value(0).toString());
        if (key && (key->queue == queue || rows.value(2) == queue))
            history.failures.insert(addressOf(*key).value_or(*key), rows.value(1).toLongLong());
    }
    return rows.result(std::move(history));
}

//! Unwrapping a message or resetting its retry count is no edit.
bool wasSentEdited(const DestinationHistory::Copy &copy, const RepublishRules &rules, const Secret &key)
{
    const auto wasSent
        = [&](QByteArrayView payload) { return journalrow::hashOf(payload, key) == copy.entry.sentHash; };
    if (copy.entry.sentHash.isEmpty() || !copy.original.payload.isPresent() || wasSent(copy.original.payload.view()))
        return false;
    const auto request = RedrivePlan{.action = RedriveAction::Republish}.requestFor(copy.original, rules);
    return !request || !wasSent(rules.messageOf(*request).payload);
}

//! When the last redrives of one cause with each outcome were sent; 0 if there was none.
struct CauseOutcomes
{
    EpochMs failedAt = 0;
    EpochMs heldAt = 0;
    std::set<RedriveId> undecided;

    CauseOutcomes(const DestinationHistory &history, const RedrivenCause &cause)
    {
        constexpr int heldPerException = 10; // a failure among so many is about its message, not its cause
        struct Tally
        {
            EpochMs sentAt = 0;
            int failed = 0;
            int heldUnchanged = 0;
            int open = 0;
        };
        std::map<RedriveId, Tally> tallies;
        for (const DestinationHistory::Copy &copy : history.copies) {
            if (!copy.cause.matches(cause))
                continue;
            Tally &tally = tallies[copy.redrive];
            tally.sentAt = std::max(tally.sentAt, copy.entry.at);
            if (copy.entry.diedAgainAt)
                ++tally.failed;
            else if (!copy.hasHeld)
                ++tally.open;
            else if (!copy.isEdited)
                ++tally.heldUnchanged;
        }
        for (const auto &[redrive, tally] : tallies) {
            if (tally.failed * heldPerException > tally.heldUnchanged)
                failedAt = std::max(failedAt, tally.sentAt);
            else if (tally.open > 0)
                undecided.insert(redrive);
            else if (tally.failed == 0 && tally.heldUnchanged > 0)
                heldAt = std::max(heldAt, tally.sentAt);
        }
    }
};

//! When \a letter says that it failed after a redrive to \a queue, if that was since \a since; otherwise 0.
EpochMs statedRepeatFailure(const DeadLetter &letter, const QString &queue, EpochMs since, const BrokerClock &clock)
{
    const auto stated = letter.home().queue == queue ? StatedRedrive::of(letter) : std::nullopt;
    const auto failedAt = letter.failureTime().transform([&clock](EpochMs time) { return clock.toLocal(time); });
    const EpochMs at = stated ? std::max(failedAt, stated->at).value_or(0) : 0;
    return at >= since ? at : 0;
}

void judgeUnchanged(RecentRedrives &found, const RecentRedrives::Query &query, const QString &queue,
                    const DestinationHistory &history)
{
    std::map<RedrivenCause, CauseOutcomes> outcomes;
    const bool hasAllHeld = std::ranges::all_of(history.copies, &DestinationHistory::Copy::hasHeld);
    for (const Finding::Rows rows = query.unchanged.value(queue); const quint32 row : rows) {
        EpochMs ownFailure = 0;
        if (!history.failures.isEmpty()) {
            const LetterKey key = query.letters.key(row);
            ownFailure = history.failures.value(addressOf(key).value_or(key));
        }
        if (ownFailure == 0 && query.redriven.contains(row))
            ownFailure = statedRepeatFailure(query.letters[row], queue, query.now - RecentRedrives::periodMs,
                                             query.rules.decoder().clock());
        if (ownFailure == 0 && hasAllHeld)
            continue;
        const RedrivenCause cause = query.letters.visit(
            row, [&query](const auto &letter) { return RedrivenCause::of(letter, query.rules.decoder()); });
        const CauseOutcomes &last = outcomes.try_emplace(cause, history, cause).first->second;
        if (ownFailure > last.heldAt) {
            found.failedAgain.push_back(row);
        } else if (last.failedAt > last.heldAt) {
            found.ofFailedCause.push_back(row);
        } else {
            found.undecided.insert(last.undecided.begin(), last.undecided.end());
        }
    }
}

} // namespace

QCoro::Task<RecentRedrives> RecentRedrives::read(QPointer<Journal> journal, Query query)
{
    RecentRedrives found;
    const QStringList queues = query.unchanged.keys();
    for (const QString &queue : queues) {
        auto stored = co_await callJournal(journal, readDestinationHistory, query.broker, queue, query.now - periodMs);
        DestinationHistory history = std::move(stored).value_or(DestinationHistory());
        if (history.copies.empty() && query.redriven.isEmpty())
            continue;
        const Secret key = journal ? journal->idKey() : Secret();
        co_await onWorker([&] {
            for (DestinationHistory::Copy &copy : history.copies) {
                copy.cause = RedrivenCause::of(copy.original, query.rules.decoder());
                copy.isEdited = copy.hasHeld && wasSentEdited(copy, query.rules, key);
            }
            judgeUnchanged(found, query, queue, history);
        });
    }
    co_return found;
}

void RecentRedrives::describe(Findings &findings) const
{
    findings.addRows(finding::failedAgain, failedAgain);
    findings.addRows(finding::causeFailedAgain, ofFailedCause);
}

} // namespace dlo
