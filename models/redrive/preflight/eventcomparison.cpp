// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/eventcomparison.h"

#include "brokers/headerrules.h"
#include "brokers/messageidentity.h"
#include "letters/names/namevalue.h"
#include "redrive/preflight/eventid.h"
#include "redrive/sourceorder.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

const std::vector<SourceEvent> &eventsIn(const SourceEvents *source)
{
    static const std::vector<SourceEvent> none;
    return source ? source->events : none;
}

QByteArray recordKeyOf(const DeadLetter &message)
{
    const auto row = std::ranges::find(message.headers, recordKeyRow, &Header::name);
    return row == message.headers.end() ? QByteArray() : row->value.value_or(QByteArray());
}

size_t payloadHashOf(const DeadLetter &message)
{
    return qHash(message.payload.view());
}

} // namespace

//! A failure is no earlier than its event, so a doubt between the two kinds of time counts as "not after".
bool EventComparison::Place::isAfter(const Place &other) const
{
    if (!partition.isEmpty() && partition == other.partition) {
        if (offset && other.offset)
            return offset > other.offset;
        if (rank && other.rank)
            return rank > other.rank;
    }
    if (producedAt && other.producedAt && producedAt != other.producedAt)
        return producedAt > other.producedAt;
    return other.failedAt && (failedAt ? failedAt : producedAt) > other.failedAt;
}

bool EventComparison::Place::isSame(const Place &other) const
{
    return (rank && rank == other.rank) || (offset && offset == other.offset && partition == other.partition);
}

EventComparison::EventComparison(Input input)
    : m_input(std::move(input))
    , m_source(eventsIn(m_input.source))
{ }

void EventComparison::indexSource()
{
    for (std::size_t rank = 0; rank < m_source.size(); ++rank) {
        const DeadLetter &message = m_source[rank].message;
        const bool hasOffset = !message.sequence.isEmpty();
        m_rankOf.insert({message.home().partition, hasOffset ? message.sequence : message.transactionId}, rank);
        if (hasOffset)
            m_ranksOfPayload[qHashMulti(0, payloadHashOf(message), recordKeyOf(message))].push_back(rank);
    }
}

EventComparison::Place EventComparison::placeOfSource(std::size_t rank) const
{
    const DeadLetter &message = m_source[rank].message;
    return {message.home().partition,
            message.sequence.isEmpty() ? std::nullopt : std::optional(message.sequence.toLongLong()), rank,
            message.enqueuedAt};
}

std::optional<std::size_t> EventComparison::findInSource(const DeadLetter &letter, const Place &stated) const
{
    for (const QString &id : {letter.transactionId, letter.sequence}) {
        if (const auto found = m_rankOf.constFind({stated.partition, id}); !id.isEmpty() && found != m_rankOf.cend())
            return *found;
    }
    if (stated.offset || m_ranksOfPayload.isEmpty())
        return std::nullopt;
    // A dead letter that names no offset is the last equal record before its failure.
    const auto equal = m_ranksOfPayload.value(qHashMulti(0, payloadHashOf(letter), recordKeyOf(letter)));
    const auto latest = stated.producedAt ? stated.producedAt : letter.failedAt;
    const auto later = std::ranges::partition_point(
        equal, [&](std::size_t rank) { return !latest || m_source[rank].message.enqueuedAt <= latest; });
    return later == equal.begin() ? std::nullopt : std::optional(*std::prev(later));
}

EventComparison::Place EventComparison::placeOf(const DeadLetter &listed) const
{
    const auto placed = m_input.places.atOriginalPlace(listed);
    const DeadLetter &letter = placed ? *placed : listed;
    Place place{.producedAt = letter.enqueuedAt, .failedAt = letter.failureTime()};
    if (const MessageOrigin origin = letter.origin(); origin.queue == m_input.queue) {
        place.partition = origin.partition;
        bool isNumber = false;
        if (const qint64 offset = origin.position.toLongLong(&isNumber); isNumber && !origin.partition.isEmpty())
            place.offset = offset;
    }
    const auto rank = findInSource(letter, place);
    return rank ? placeOfSource(*rank) : place;
}

QByteArray EventComparison::subjectOf(const DeadLetter &message)
{
    if (m_input.field == FieldPath() || !message.payload.isPresent())
        return {};
    m_result.isComplete = m_result.isComplete && !m_deadline.hasExpired();
    if (!m_result.isComplete)
        return {};
    const LetterEntry entry = LetterEntry::of(message);
    FieldReader reader(entry, m_input.decoder);
    const QByteArray value = nameValue(reader, m_input.field).bytes;
    return {value.constData(), value.size()};
}

void EventComparison::addEvent(Event event)
{
    constexpr std::size_t mostKept = 8;
    const auto add = [this](Index &index, size_t hash) {
        auto &newest = index[hash];
        if (newest.size() == mostKept)
            newest.erase(newest.begin());
        newest.push_back(m_events.size());
    };
    event.subject = subjectOf(*event.message);
    if (!m_result.isComplete)
        return;
    if (!event.subject.isEmpty())
        add(m_bySubject, qHashMulti(0, event.subject, event.isCopy));
    if (const QByteArray key = recordKeyOf(*event.message); !key.isEmpty())
        add(m_byKey, qHashMulti(0, key, event.isCopy));
    add(m_byPayload, payloadHashOf(*event.message));
    m_events.push_back(std::move(event));
}

//! Those that the consumer has processed or will process. A redriven one has the place of its original.
void EventComparison::addEvents()
{
    QSet<std::size_t> notProcessed;
    QSet<LetterKey> plannedMessages;
    QSet<QString> plannedIds;
    for (const DeadLetter &letter : *m_input.planned) {
        if (const auto rank = m_source.empty() ? std::nullopt : placeOf(letter).rank)
            notProcessed.insert(*rank);
        if (m_input.past->actions.empty())
            continue;
        plannedMessages.insert(addressOf(letter.key()).value_or(letter.key()));
        plannedIds << letter.transactionId << (letter.isLogRecord() ? QString() : letter.messageId);
    }
    plannedIds.remove(QString());
    QSet<QString> copies;
    for (const PastActions::Action &action : m_input.past->actions) {
        const LetterKey key = action.letter.key();
        if (action.destination != m_input.queue && action.letter.home().queue != m_input.queue)
            continue;
        if (!action.copy.transactionId.isEmpty())
            copies.insert(action.copy.transactionId);
        const bool isProcessed = action.isProcessed && action.destination == m_input.queue
            && !plannedMessages.contains(addressOf(key).value_or(key))
            && !plannedIds.contains(action.copy.transactionId) && !plannedIds.contains(action.copy.messageId);
        const Place place = placeOf(action.letter);
        if (isProcessed)
            addEvent({.message = &action.letter, .place = place, .isFromJournal = true});
        if (place.rank && (!isProcessed || action.letter.payload.isPresent()))
            notProcessed.insert(*place.rank);
    }
    for (std::size_t rank = 0; rank < m_source.size(); ++rank) {
        const SourceEvent &event = m_source[rank];
        if (!event.hasFailed && !notProcessed.contains(rank))
            addEvent({.message = &event.message,
                      .place = placeOfSource(rank),
                      .isCopy = event.isCopy || copies.contains(event.message.transactionId)});
    }
}

const EventComparison::Event *EventComparison::newerThan(const Event &planned) const
{
    const QByteArray key = recordKeyOf(*planned.message);
    const bool keyDecides = m_input.source && m_input.source->isCompacted;
    std::vector<std::size_t> candidates;
    // A copy is newer only than another copy. Otherwise its original is what counts.
    for (const bool isCopy : {planned.isCopy, false}) {
        if (!key.isEmpty())
            std::ranges::copy(m_byKey.value(qHashMulti(0, key, isCopy)), std::back_inserter(candidates));
        if (!planned.subject.isEmpty())
            std::ranges::copy(m_bySubject.value(qHashMulti(0, planned.subject, isCopy)),
                              std::back_inserter(candidates));
    }
    for (const std::size_t at : candidates | std::views::reverse) {
        const Event &other = m_events[at];
        const bool haveSubjects = !planned.subject.isEmpty() && !other.subject.isEmpty();
        const bool isRelated = (haveSubjects && planned.subject == other.subject)
            || ((!haveSubjects || keyDecides) && !key.isEmpty() && key == recordKeyOf(*other.message));
        if (isRelated && other.place.isAfter(planned.place)
            && other.message->payload.view() != planned.message->payload.view())
            return &other;
    }
    return nullptr;
}

bool EventComparison::wasProcessed(const Event &planned) const
{
    const DeadLetter &own = *planned.message;
    return std::ranges::any_of(m_byPayload.value(payloadHashOf(own)), [&](std::size_t at) {
        const Event &other = m_events[at];
        const bool isAnother = other.isFromJournal
            ? !other.place.isSame(planned.place) && other.message->failedGroup() == own.failedGroup()
            : !other.isCopy && other.place.isAfter(planned.place);
        if (!isAnother || other.message->payload.view() != own.payload.view())
            return false;
        const QByteArray id = eventIdOf(own, m_input.decoder);
        return !id.isEmpty() && id == eventIdOf(*other.message, m_input.decoder);
    });
}

//! Only equal payloads are decoded.
void EventComparison::findRepeatsInPlan()
{
    const std::vector<DeadLetter> &planned = *m_input.planned;
    QHash<size_t, std::vector<std::size_t>> equal;
    for (std::size_t at = 0; at < planned.size(); ++at) {
        if (planned[at].payload.size() > 0)
            equal[qHashMulti(0, payloadHashOf(planned[at]), planned[at].failedGroup(), planned[at].sourceQueue)]
                .push_back(at);
    }
    std::size_t first = planned.size();
    for (const auto &rows : std::as_const(equal)) {
        QHash<QByteArray, std::vector<std::size_t>> byId;
        for (auto row = rows.begin(); rows.size() > 1 && row != rows.end() && !m_deadline.hasExpired(); ++row)
            byId[eventIdOf(planned[*row], m_input.decoder)].push_back(*row);
        byId.remove(QByteArray());
        for (const auto &same : std::as_const(byId)) {
            m_result.repeated.insert(m_result.repeated.end(), same.begin() + 1, same.end());
            if (same.size() > 1 && same[1] < first) {
                first = same[1];
                m_result.timesPlanned = int(same.size());
            }
        }
    }
    std::ranges::sort(m_result.repeated);
}

//! A failed copy is older than its position says, so it is compared only if it stays.
void EventComparison::findOlderInDlq()
{
    constexpr qsizetype mostLeft = 10'000;
    const auto isRelevant = [this](const LetterEntry &entry) { return entry.sourceQueue() == m_input.queue; };
    QHash<QByteArray, std::pair<quint32, size_t>> oldestLeft; // by subject: its position and the hash of its payload
    qsizetype left = 0;
    for (const LetterEntry &entry : *m_input.dlq) {
        if (!isRelevant(entry) || m_input.selection->contains(entry) || ++left > mostLeft)
            continue;
        const DeadLetter letter = entry.letter();
        const std::pair place(m_input.places.of(letter) ? 0 : entry.listPosition() + 1, payloadHashOf(letter));
        if (const QByteArray subject = subjectOf(letter); !subject.isEmpty())
            oldestLeft.insert(subject, std::min(place, oldestLeft.value(subject, place)));
    }
    for (const LetterEntry &entry : *m_input.dlq) {
        const auto row = oldestLeft.isEmpty() || !isRelevant(entry) ? std::nullopt : m_input.selection->rowOf(entry);
        if (!row)
            continue;
        const DeadLetter letter = entry.letter();
        const auto older = oldestLeft.constFind(subjectOf(letter));
        if (older != oldestLeft.cend() && older->first <= entry.listPosition() && older->second != payloadHashOf(letter)
            && !m_input.places.of(letter))
            m_result.early.push_back(*row);
    }
}

EventComparison::Result EventComparison::run()
{
    findRepeatsInPlan();
    indexSource();
    addEvents();
    for (std::size_t at = 0; !m_events.empty() && at < m_input.planned->size(); ++at) {
        const DeadLetter &letter = (*m_input.planned)[at];
        const Place place = placeOf(letter);
        const bool isCopy
            = (knownRedrives(letter) > 0 && !m_input.places.of(letter)) || (place.rank && m_source[*place.rank].isCopy);
        const Event planned{&letter, place, subjectOf(letter), isCopy};
        if (!m_result.isComplete)
            break;
        if (wasProcessed(planned)) {
            m_result.repeated.push_back(at);
            m_result.timesPlanned = std::max(m_result.timesPlanned, 1);
        } else if (const Event *newer = newerThan(planned)) {
            if (m_result.outdated.empty()) {
                m_result.newerAt = newer->place.producedAt ? newer->place.producedAt : newer->place.failedAt;
                m_result.isByField = !planned.subject.isEmpty() && planned.subject == newer->subject;
            }
            m_result.outdated.push_back(at);
        }
    }
    if (m_input.dlq && m_input.selection && m_input.field != FieldPath())
        findOlderInDlq();
    return std::move(m_result);
}

} // namespace dlo
