// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/arrivalcount.h"

#include "monitoring/dlq/dlqreader.h"
#include "monitoring/dlq/dlqtimeline.h"
#include "monitoring/dlq/removallog.h"
#include "journal/entries/removalcursor.h"
#include "journal/journalworker.h"

#include <deque>

namespace dlo {

namespace {

struct ArrivedMessages
{
    EpochMs since = 0; //!< by the broker's clock
    DlqRead read = {};
    JournalRemovals removals = {};
    ArrivalCount::Gap gap = ArrivalCount::Gap::None;
    std::optional<Error> error = std::nullopt;

    void giveUp(ArrivalCount::Gap reason, const std::optional<Error> &cause = std::nullopt)
    {
        if (isCounting()) {
            gap = reason;
            error = cause;
        }
    }
    [[nodiscard]] bool isCounting() const { return gap == ArrivalCount::Gap::None; }
    [[nodiscard]] ArrivalCount result()
    {
        auto &rows = read.records.rows;
        std::erase_if(rows, [this](const FailureRecord &record) { return record.leftAt > 1 && record.leftAt < since; });
        if (!std::ranges::all_of(rows, &FailureRecord::hasFailureTime)
            || !std::ranges::all_of(removals.removed.rows, &FailureRecord::hasFailureTime))
            giveUp(ArrivalCount::Gap::NoFailureTime);
        if (std::cmp_greater(std::ranges::count(rows, false, &FailureRecord::isPresent), DlqTimeline::maxDeparted))
            giveUp(ArrivalCount::Gap::TooMany);
        if (!isCounting())
            return {.gap = gap, .error = error};
        DlqTimeline timeline;
        timeline.setIdentity(Identity::Strong);
        read.extent = DlqRead::Extent::Whole;
        timeline.apply(std::move(read));
        timeline.addRemovals(removals);
        return {.count = timeline.build()[QString()].history.arrivedAfter(since - 1)};
    }
};

QCoro::Task<> recordTimes(std::vector<LetterEntry> letters, FailureRecords *records)
{
    for (const LetterEntry &letter : letters)
        records->addWithoutCause(letter);
    co_return;
}

QCoro::Task<> addListedArrivals(Broker *broker, QString queue, ArrivedMessages *arrived)
{
    using enum ArrivalCount::Gap;
    const Capabilities can = broker->info().capabilities;
    const DlqReader reader{
        .query = {.queue = queue, .range = {.states = can.readsRanges ? StateFilter::All : StateFilter::Open}},
        .budget
        = {.messages = can.reading == ReadEffect::None ? ArrivalCount::maxMessages : ArrivalCount::maxAuditedMessages},
        .record = &recordTimes,
        .since = arrived->since};
    auto outcome = co_await readDlq(broker, reader);
    if (outcome.scan.error || outcome.scan.hasGaps())
        arrived->giveUp(Unreadable, outcome.scan.error);
    else if (outcome.read.extent == DlqRead::Extent::Part)
        arrived->giveUp(TooMany);
    arrived->read = std::move(outcome.read);
}

QCoro::Task<> addJournalArrivals(Broker *broker, Journal *journal, std::shared_ptr<RemovalCursor> cursor,
                                 std::map<QString, ArrivedMessages> *queues)
{
    using enum ArrivalCount::Gap;
    RemovalsByQueue removals;
    do {
        auto reading = callJournal(journal, [cursor](JournalFile &file) { return cursor->next(file); });
        auto changes = co_await reading;
        if (!changes || cursor->isTruncated()) {
            for (auto &[queue, arrived] : *queues)
                arrived.giveUp(changes ? TooMany : Unreadable, changes ? std::nullopt : std::optional(changes.error()));
            co_return;
        }
        std::erase_if(*changes, [&](const DlqChange &each) { return !queues->contains(each.letter.address.queue); });
        for (DlqChange &change : *changes) {
            if (change.kind == DlqChange::Kind::Cleared)
                queues->at(change.letter.address.queue).giveUp(Cleared);
            else if (change.kind == DlqChange::Kind::Attempted) // it has arrived, whether or not it has left
                change.kind = DlqChange::Kind::Removed;
        }
        recordRemovals(*std::move(changes), broker->failureRules(), nullptr,
                       broker->info().capabilities.deadLetterQueues, removals);
    } while (!cursor->atEnd());
    for (auto &[queue, ofQueue] : removals)
        queues->at(queue).removals = std::move(ofQueue);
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
    for (auto &[queue, arrived] : found)
        counts.insert(queue, arrived.result());
    co_return counts;
}

} // namespace dlo
