// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failures/arrivalcount.h"

#include "brokers/dlqscan.h"
#include "brokers/letterpages.h"
#include "journal/entries/removalcursor.h"
#include "journal/journalworker.h"

#include <deque>

namespace dlo {

namespace {

struct ArrivedMessages
{
    EpochMs since = 0; //!< by the broker's clock
    KeySet keys = {};
    QSet<LetterKey> restored = {};
    ArrivalCount::Gap gap = ArrivalCount::Gap::None;
    std::optional<Error> error = std::nullopt;

    void add(const DeadLetter &letter)
    {
        if (!letter.handling.isOpen() && letter.handling.at > 0 && letter.handling.at < since)
            return;
        if (const auto time = letter.failureTime(); !time)
            giveUp(ArrivalCount::Gap::NoFailureTime);
        else if (*time >= since)
            std::ignore = keys.insert(letter.key());
    }
    void giveUp(ArrivalCount::Gap reason, const std::optional<Error> &cause = std::nullopt)
    {
        if (isCounting()) {
            gap = reason;
            error = cause;
        }
    }
    [[nodiscard]] bool isCounting() const { return gap == ArrivalCount::Gap::None; }
    [[nodiscard]] ArrivalCount result() const
    {
        if (!isCounting())
            return {.gap = gap, .error = error};
        const auto copies
            = std::ranges::count_if(restored, [this](const LetterKey &key) { return keys.contains(key); });
        return {.count = qint64(keys.size()) - copies};
    }
};

QCoro::Task<> addListedArrivals(Broker *broker, QString queue, ArrivedMessages *arrived)
{
    using enum ArrivalCount::Gap;
    constexpr qint64 checkedForCopiedTimes = 2000;
    const Capabilities can = broker->info().capabilities;
    const qint64 limit = can.reading == ReadEffect::None ? ArrivalCount::maxMessages : ArrivalCount::maxAuditedMessages;
    LetterQuery query{.queue = queue, .range = {.states = can.readsRanges ? StateFilter::All : StateFilter::Open}};
    auto scan = std::make_unique<DlqScan>(broker, DlqScan::Request{.query = query, .budget = {.messages = limit}});
    bool hasCopiedTimes = false;
    while (const auto letters = co_await scan->next()) {
        if (scan->outcome().hasGaps())
            co_return arrived->giveUp(Unreadable);
        for (const DeadLetter &letter : *letters) {
            arrived->add(letter);
            hasCopiedTimes = hasCopiedTimes || letter.hasCopiedTimestamp();
        }
        if (!arrived->isCounting() || scan->outcome().reachedLastPage()
            || (can.newestFirst && !can.readsRanges && !letters->empty()
                && letters->back().failureTime() < arrived->since))
            co_return;
        // A range skips old records, and would also skip new ones that have the timestamp of their source.
        if (can.readsRanges && !query.range.since && !hasCopiedTimes && scan->outcome().read >= checkedForCopiedTimes) {
            query.range.since = arrived->since;
            scan = std::make_unique<DlqScan>(
                broker, DlqScan::Request{.query = query, .ahead = ReadAhead::Allowed, .budget = {.messages = limit}});
        }
    }
    arrived->giveUp(scan->outcome().error ? Unreadable : TooMany, scan->outcome().error);
}

QCoro::Task<> addJournalArrivals(Broker *broker, Journal *journal, std::shared_ptr<RemovalCursor> cursor,
                                 std::map<QString, ArrivedMessages> *queues)
{
    using enum ArrivalCount::Gap;
    do {
        auto reading = callJournal(journal, [cursor](JournalFile &file) { return cursor->next(file); });
        auto changes = co_await reading;
        if (!changes || cursor->isTruncated()) {
            for (auto &[queue, arrived] : *queues)
                arrived.giveUp(changes ? TooMany : Unreadable, changes ? std::nullopt : std::optional(changes.error()));
            co_return;
        }
        std::erase_if(*changes, [&](const DlqChange &each) { return !queues->contains(each.letter.address.queue); });
        const auto letters = takeLetters(*changes, broker->failureRules());
        for (size_t i = 0; i < letters.size(); ++i) {
            ArrivedMessages &arrived = queues->at(letters[i].queue());
            if (const DlqChange::Kind kind = (*changes)[i].kind; kind == DlqChange::Kind::Cleared)
                arrived.giveUp(Cleared);
            else if (kind != DlqChange::Kind::Restored)
                arrived.add(letters[i].letter());
            else if (broker->info().capabilities.deadLetterQueues)
                arrived.restored += letters[i].key();
        }
    } while (!cursor->atEnd());
}

} // namespace

QCoro::Task<QMap<QString, ArrivalCount>> countArrivals(Broker *broker, std::vector<Queue> queues, EpochMs since,
                                                       Journal *journal, QString brokerKey)
{
    const Capabilities can = broker->info().capabilities;
    const size_t atOnce = can.reading == ReadEffect::None ? 4 : 1;
    std::map<QString, ArrivedMessages> found;
    std::deque<QCoro::Task<>> reads;
    for (const Queue &queue : queues) {
        if (can.deadLetterQueues && !queue.isDeadLetterQueue())
            continue;
        ArrivedMessages &arrived = found[queue.name];
        arrived.since = broker->clock().fromLocal(since);
        if (can.reading == ReadEffect::Received)
            arrived.giveUp(ArrivalCount::Gap::ReadingDelivers);
        else if (!can.can(Ability::ListLetters))
            arrived.giveUp(ArrivalCount::Gap::Unreadable);
        else if (can.reading == ReadEffect::None || queue.deadLetters != 0)
            reads.push_back(addListedArrivals(broker, queue.name, &arrived));
        for (; reads.size() >= atOnce; reads.pop_front())
            co_await reads.front();
    }
    for (auto &read : reads)
        co_await read;
    // The journal comes last, so that it has whatever was removed during the reads.
    if (journal && can.reading != ReadEffect::Received)
        co_await addJournalArrivals(broker, journal, std::make_shared<RemovalCursor>(brokerKey, since), &found);
    QMap<QString, ArrivalCount> counts;
    for (const auto &[queue, arrived] : found)
        counts.insert(queue, arrived.result());
    co_return counts;
}

} // namespace dlo
