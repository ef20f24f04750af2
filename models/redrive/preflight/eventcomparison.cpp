// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/eventcomparison.h"

#include "redrive/foreachmessage.h"
#include "brokers/messageidentity.h"

#include <algorithm>
#include <numeric>
#include <ranges>

namespace dlo {

namespace {

using EventSlot = NewestEvents::Slot;

size_t byTransaction(const EventFacts &event)
{
    return qHashMulti(0, event.place.partition, event.transaction);
}

size_t byOffset(const EventFacts &event)
{
    return qHashMulti(1, event.place.partition, event.place.offset.value_or(-1));
}

size_t bySourcePosition(const EventFacts &event)
{
    return event.place.offset ? byOffset(event) : byTransaction(event);
}

size_t byContent(const EventFacts &event)
{
    return qHashMulti(0, event.payload, event.key);
}

//! An event in the source has no subscriber.
size_t byEvent(const EventFacts &event, size_t subscriber)
{
    return qHashMulti(0, event.payload, event.eventId, subscriber);
}

EpochMs latestTimeOf(const EventFacts &failed)
{
    return failed.place.producedAt.value_or(failed.place.failedAt.value_or(std::numeric_limits<EpochMs>::max()));
}

//! Finds the message in the source that a dead letter was.
class OriginalIndex
{
public:
    explicit OriginalIndex(const std::vector<EventFacts> &events)
    {
        for (const EventFacts &event : events) {
            if (!m_byPosition.contains(bySourcePosition(event))) // a page may repeat the end of the one before
                m_byPosition.insert(bySourcePosition(event), &event);
            if (event.place.offset)
                m_byContent[byContent(event)].push_back(&event);
        }
        for (auto &equal : m_byContent)
            std::ranges::stable_sort(equal, {}, [](const EventFacts *each) { return each->place.producedAt; });
    }

    [[nodiscard]] const EventFacts *find(const EventFacts &failed) const
    {
        const EventFacts *found = m_byPosition.value(byTransaction(failed), m_byPosition.value(byOffset(failed)));
        const auto equal = m_byContent.constFind(byContent(failed));
        if (found || failed.place.offset || equal == m_byContent.cend())
            return found;
        // A dead letter that names no offset is the last equal record before its failure.
        const auto later = std::ranges::partition_point(
            *equal, [&failed](const EventFacts *each) { return each->place.producedAt <= latestTimeOf(failed); });
        return later == equal->begin() ? nullptr : *std::prev(later);
    }

private:
    QHash<size_t, const EventFacts *> m_byPosition;
    QHash<size_t, std::vector<const EventFacts *>> m_byContent;
};

std::optional<EventFacts> newerEvent(const EventFacts &planned, const NewestEvents &events, bool isCompacted)
{
    std::vector<std::pair<EventSlot, size_t>> related{{EventSlot::Subject, planned.subject},
                                                      {EventSlot::Tombstone, planned.key}};
    if (planned.subject == 0 || isCompacted)
        related.emplace_back(EventSlot::Key, planned.key);
    else if (planned.isNamedByKey) // a key that other subjects share says nothing about an event without one
        related.emplace_back(EventSlot::KeyWithoutSubject, planned.key);
    for (const auto &[slot, value] : related) {
        // A copy is newer only than another copy. Otherwise its original is what counts.
        for (const bool isCopy : {false, planned.isCopy}) {
            for (const EventFacts &other : events.of(slot, value, isCopy)) {
                if (other.payload != planned.payload && other.place.isAfter(planned.place))
                    return other;
            }
        }
    }
    return std::nullopt;
}

bool wasProcessed(const EventFacts &planned, const NewestEvents &events)
{
    const auto isLater = [&planned](const EventFacts &other) { return other.place.isAfter(planned.place); };
    const auto isAnother = [&planned](const EventFacts &other) { return !other.place.isSame(planned.place); };
    return planned.eventId != 0
        && (std::ranges::any_of(events.of(EventSlot::SameEvent, byEvent(planned, 0)), isLater)
            || std::ranges::any_of(events.of(EventSlot::SameEvent, byEvent(planned, planned.subscriber)), isAnother));
}

} // namespace

//! An equal payload is never newer, so each partition keeps its newest two that differ.
void NewestEvents::add(Slot slot, size_t value, const EventFacts &event)
{
    std::vector<EventFacts> &kept = m_events[qHashMulti(0, int(slot), value, event.isCopy)];
    EventFacts *oldest = nullptr;
    int count = 0;
    for (EventFacts &each : kept) {
        if (each.place.partition != event.place.partition)
            continue;
        if (each.payload == event.payload) {
            each = event.place.isAfter(each.place) ? event : each;
            return;
        }
        ++count;
        oldest = !oldest || oldest->place.isAfter(each.place) ? &each : oldest;
    }
    if (count < 2)
        kept.push_back(event);
    else if (event.place.isAfter(oldest->place))
        *oldest = event;
}

std::vector<EventFacts> NewestEvents::of(Slot slot, size_t value, bool areCopies) const
{
    return m_events.value(qHashMulti(0, int(slot), value, areCopies));
}

EventComparison::EventComparison(Input input)
    : m_input(std::move(input))
{
    m_planned.resize(m_input.planned.size());
    forEachMessage(m_planned.size(), [this](std::size_t at) {
        if (!m_input.stop.stop_requested())
            m_planned[at] = EventFacts::of(m_input.planned[at], m_input.queue, m_input.places);
    });
    readJournal();
    findRepeatsInPlan();
    if (!m_input.hasSource && std::ranges::none_of(m_handled, &Handled::isProcessed))
        return;
    std::vector<std::size_t> all(m_planned.size());
    std::iota(all.begin(), all.end(), 0);
    identify(all);
    for (const EventFacts &planned : m_planned) {
        m_wanted << planned.subject << planned.key << planned.eventId;
        noteOriginal(planned);
    }
    m_wanted.remove(0);
}

void EventComparison::identify(const std::vector<std::size_t> &indexes)
{
    forEachMessage(indexes.size(), [&](std::size_t next) {
        const std::size_t at = indexes[next];
        const MessageMemo memo(m_input.planned.letters.memoOf(at));
        if (!m_input.stop.stop_requested())
            m_planned[at].identify(m_input.planned.entry(at), m_input.field, m_input.decoder);
    });
}

void EventComparison::noteOriginal(const EventFacts &failed)
{
    if (!m_input.hasSource)
        return;
    if (failed.transaction != 0)
        m_positions.insert(byTransaction(failed));
    if (failed.place.offset)
        m_positions.insert(byOffset(failed));
    else
        m_contents.insert(byContent(failed), std::max(latestTimeOf(failed), m_contents.value(byContent(failed))));
}

//! A redriven message has the place of its original.
void EventComparison::readJournal()
{
    QSet<LetterKey> plannedMessages;
    QSet<QString> plannedIds;
    const auto concernsQueue = [this](const PastActions::Action &action) {
        return action.destination == m_input.queue || action.letter.home().queue == m_input.queue;
    };
    if (std::ranges::none_of(m_input.past->actions, concernsQueue))
        return;
    for (const DeadLetter &letter : m_input.planned.letters) {
        plannedMessages.insert(addressOf(letter.key()).value_or(letter.key()));
        plannedIds << letter.transactionId << (letter.isLogRecord() ? QString() : letter.messageId);
    }
    plannedIds.remove(QString());
    for (const PastActions::Action &action : m_input.past->actions | std::views::filter(concernsQueue)) {
        const LetterKey key = action.letter.key();
        m_copies.insert(EventFacts::of({.message = {.transactionId = action.copy.transactionId}}).transaction);
        Handled &handled = m_handled.emplace_back(EventFacts::of(action.letter, m_input.queue, m_input.places));
        handled.original.isCopy = false;
        if (handled.original.place.firstRedrive == 0)
            handled.original.place.firstRedrive = action.entry;
        handled.isProcessed = action.isProcessed && action.destination == m_input.queue
            && !plannedMessages.contains(addressOf(key).value_or(key))
            && !plannedIds.contains(action.copy.transactionId) && !plannedIds.contains(action.copy.messageId);
        if (handled.isProcessed && !m_input.stop.stop_requested())
            handled.original.identify(LetterEntry::of(action.letter), m_input.field, m_input.decoder);
        noteOriginal(handled.original);
    }
    m_copies.remove(0);
}

//! Only equal payloads are decoded for this.
void EventComparison::findRepeatsInPlan()
{
    QHash<size_t, int> timesOfPayload;
    for (const EventFacts &planned : m_planned)
        ++timesOfPayload[planned.payload];
    std::vector<std::size_t> equal;
    for (std::size_t at = 0; at < m_planned.size(); ++at) {
        if (m_planned[at].payload != 0 && timesOfPayload.value(m_planned[at].payload) > 1)
            equal.push_back(at);
    }
    identify(equal);
    const auto eventAt = [this](std::size_t at) { return byEvent(m_planned[at], m_planned[at].subscriber); };
    QHash<size_t, std::size_t> first;
    for (const std::size_t at : equal) {
        const std::size_t earlier = *first.insert(eventAt(at), first.value(eventAt(at), at));
        // One message has a dead letter for each group that failed it.
        if (m_planned[at].eventId != 0 && earlier != at
            && !shareAddress(m_input.planned.letters.key(earlier), m_input.planned.letters.key(at)))
            m_result.repeated.push_back(at);
    }
    if (!m_result.repeated.empty())
        m_result.timesPlanned = 1 + int(std::ranges::count(m_result.repeated, eventAt(m_result.repeated[0]), eventAt));
}

bool EventComparison::mayBeOriginal(const EventFacts &event) const
{
    const auto latest = event.place.offset ? m_contents.constFind(byContent(event)) : m_contents.cend();
    return m_positions.contains(bySourcePosition(event))
        || (latest != m_contents.cend() && event.place.producedAt <= *latest);
}

void EventComparison::addProcessed(const EventFacts &event, NewestEvents &events) const
{
    if (m_wanted.contains(event.subject))
        events.add(EventSlot::Subject, event.subject, event);
    if (m_wanted.contains(event.eventId))
        events.add(EventSlot::SameEvent, byEvent(event, event.subscriber), event);
    if (!m_wanted.contains(event.key))
        return;
    events.add(EventSlot::Key, event.key, event);
    // The journal lacks a payload for other reasons too.
    const bool isTombstone = event.payload == 0 && !event.hasFailed;
    if (event.subject == 0)
        events.add(isTombstone ? EventSlot::Tombstone : EventSlot::KeyWithoutSubject, event.key, event);
}

void EventComparison::keep(const std::vector<SourceEvent> &page, SourceEvents &source) const
{
    for (auto event = page.begin(); event != page.end() && !m_input.stop.stop_requested(); ++event) {
        EventFacts facts = EventFacts::of(*event);
        facts.isCopy = facts.isCopy || m_copies.contains(facts.transaction);
        if (!facts.hasFailed)
            facts.identify(LetterEntry::of(event->message), m_input.field, m_input.decoder);
        if (mayBeOriginal(facts))
            source.originals.push_back(facts);
        else if (!facts.hasFailed)
            addProcessed(facts, source.others);
    }
}

//! Gives the dead letters the places of their originals, and returns all that the consumer has processed.
NewestEvents EventComparison::findOriginals(const SourceEvents &source)
{
    const OriginalIndex index(source.originals);
    NewestEvents events = source.others;
    QSet<size_t> notProcessed;
    for (EventFacts &planned : m_planned) {
        if (const EventFacts *original = index.find(planned)) {
            planned.place = original->place;
            planned.isCopy = planned.isCopy || original->isCopy;
            notProcessed.insert(bySourcePosition(*original));
        }
    }
    for (auto &[failed, isProcessed] : m_handled) {
        if (const EventFacts *original = index.find(failed)) {
            failed.place = original->place;
            if (!isProcessed || failed.payload != 0)
                notProcessed.insert(bySourcePosition(*original));
        }
        if (isProcessed)
            addProcessed(failed, events);
    }
    for (const EventFacts &event : source.originals) {
        if (!event.hasFailed && !notProcessed.contains(bySourcePosition(event)))
            addProcessed(event, events);
    }
    return events;
}

EventComparison::Result EventComparison::compare(const SourceEvents &source)
{
    const NewestEvents events = findOriginals(source);
    for (std::size_t at = 0; !m_wanted.isEmpty() && at < m_planned.size(); ++at) {
        const EventFacts &planned = m_planned[at];
        if (wasProcessed(planned, events)) {
            m_result.repeated.push_back(at);
            m_result.timesPlanned = std::max(m_result.timesPlanned, 1);
        } else if (const auto newer = newerEvent(planned, events, source.outcome.isCompacted)) {
            if (m_result.outdated.empty()) {
                m_result.newerAt = newer->place.producedAt ? newer->place.producedAt : newer->place.failedAt;
                m_result.isByField = planned.subject != 0 && planned.subject == newer->subject;
            }
            m_result.outdated.push_back(at);
        }
    }
    return std::move(m_result);
}

} // namespace dlo
