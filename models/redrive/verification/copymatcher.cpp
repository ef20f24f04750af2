// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/copymatcher.h"

#include "brokers/broker.h"
#include "brokers/failures/failureformats.h"
#include "brokers/restore.h"
#include "journal/entries/journalrow.h"
#include "brokers/failures/retrystate.h"
#include "brokers/progress/failurequeues.h"
#include "redrive/verification/eventid.h"
#include "brokers/messageidentity.h"
#include "messages/list/statedredrive.h"

namespace dlo {

CopyMatcher::Rules CopyMatcher::Rules::of(const Broker *broker, const Secret &key)
{
    return broker ? Rules{broker->info().capabilities, broker->failureRules(), key} : Rules{.key = key};
}

size_t CopyMatcher::ProducerIds::id() const
{
    if (!task.isEmpty())
        return qHash(task, 1);
    return event.isEmpty() ? 0 : qHash(event, 2);
}

bool CopyMatcher::ProducerIds::differsFrom(const ProducerIds &other) const
{
    return (!key.isEmpty() && !other.key.isEmpty() && key != other.key)
        || (!task.isEmpty() && !other.task.isEmpty() && task != other.task);
}

CopyMatcher::ProducerIds CopyMatcher::identityOf(const DeadLetter &letter, const Failure &failure)
{
    ProducerIds identity{.task = failure.task};
    // A wrapper may have a key of its own.
    if (const auto &wrapped = failure.wrapped)
        identity.key = wrapped->key.value_or(QByteArray());
    else if (const auto row = std::ranges::find(letter.headers, recordKeyRow, &Header::name);
             row != letter.headers.end())
        identity.key = row->value.value_or(QByteArray());
    identity.key.detach(); // it may point into a block of letters
    if (identity.task.isEmpty() && letter.payload.isPresent()) {
        const DeadLetter original = withOriginal(letter, failure.wrapped);
        identity.task = taskIn({}, original.payload.view()).task;
        if (identity.task.isEmpty())
            identity.event = eventIdOf(original.headers, layersOf(original.payload.view()));
    }
    return identity;
}

bool CopyMatcher::wouldKeepMarks(const DeadLetter &letter, const Capabilities &can)
{
    const auto layers = layersOf(letter.payload.view());
    const auto isRepublished = [](const BodyLayer &layer) { return !failures::keepsHeaders({}, layer.text, true); };
    if (std::ranges::any_of(layers, isRepublished))
        return false;
    // The writer of an envelope takes the headers in it for all that there are, whoever moves it at last.
    if (std::ranges::any_of(layers, [](const BodyLayer &layer) { return !layer.headersAt.isEmpty(); }))
        return failures::keepsHeaders(letter.headers, {}, false);
    return failures::keepsHeaders(letter.headers, letter.payload.view(),
                                  !can.deadLetterQueues || failurequeues::wasMovedByPolicy(letter));
}

void CopyMatcher::add(const CopyIndex::Copy &sent)
{
    m_sent.add(sent);
    m_byContent[sent.content].insert(sent.id);
    m_originals.insert(sent.from);
    m_originalTimes.insert(sent.from.failedAt);
    m_origins.insert(sent.from.queue);
    m_firstSentAt = std::min(m_firstSentAt, sent.earliestAt());
    m_hasPositions = m_hasPositions && !sent.messageId.isEmpty();
}

void CopyMatcher::setProducerIds(qint64 id, const ProducerIds &ids)
{
    if (m_sent.sent(id).id == 0 || m_identities.contains(id) || (ids.key.isEmpty() && ids.id() == 0))
        return;
    m_identities.insert(id, ids);
    if (ids.id() != 0)
        m_byProducerId.insert(ids.id(), id);
    m_tasks += ids.task.isEmpty() ? 0 : 1;
}

void CopyMatcher::remove(qint64 id)
{
    if (const auto equal = m_byContent.find(m_sent.sent(id).content);
        equal != m_byContent.end() && equal->remove(id) && equal->isEmpty())
        m_byContent.erase(equal);
    const ProducerIds ids = m_identities.take(id);
    m_byProducerId.remove(ids.id(), id);
    m_tasks -= ids.task.isEmpty() ? 0 : 1;
    m_sent.remove(id);
}

std::optional<EpochMs> CopyMatcher::latestSendTime(const DeadLetter &letter) const
{
    // The writer of a record chooses its timestamp, and may keep that of the original.
    if (!letter.isLogRecord() || letter.statedFailedAt || m_originals.contains(letter.key()))
        return statedTime(letter);
    const bool hasPosition = !letter.origin().position.isEmpty();
    const bool isOfDestination = hasPosition && m_sent.earliest(letter.sourceQueue);
    const bool mayHaveKeptTime = isOfDestination ? m_sent.find(letter).has_value()
                                                 : (!hasPosition && m_originalTimes.contains(letter.key().failedAt))
            || m_byContent.contains(journalrow::hashOf(letter.payload.view(), m_rules.key));
    return mayHaveKeptTime ? std::nullopt : statedTime(letter);
}

std::optional<EpochMs> CopyMatcher::statedTime(const DeadLetter &letter) const
{
    const bool isStampedOnArrival
        = m_rules.can.pushed.of(Trait::EnqueuedAt).fate == Fate::New && !m_rules.can.hasExchanges;
    return letter.failureTime() || !isStampedOnArrival ? letter.failureTime() : letter.enqueuedAt;
}

//! A topic that is created again reuses its offsets, and a record that is redriven twice reuses its redrive ID.
bool CopyMatcher::mayBeAnother(const DeadLetter &letter, const CopyIndex::Copy &copy) const
{
    constexpr EpochMs usualSendDelay = 1000;
    const bool hasRedriveId = !letter.transactionId.isEmpty() && letter.transactionId == copy.transactionId;
    if (hasRedriveId && CopyIndex::sourceIdOf(letter) == copy.messageId)
        return false;
    if (letter.failedAt >= copy.at || letter.failureTime() >= copy.at) {
        if (hasRedriveId || letter.enqueuedAt <= copy.at + usualSendDelay)
            return false;
    } else if (!repeatmatch::failedAfter(letter.statedFailedAt.value_or(0), copy.earliestAt())
               || (!hasRedriveId && letter.failureTime() && letter.enqueuedAt.value_or(copy.at) < copy.at)) {
        return true;
    } else if (hasRedriveId) {
        return letter.sourceQueue == copy.queue && CopyIndex::sourceIdOf(letter) != copy.messageId
            && !repeatmatch::failedAfter(letter.key().failedAt, copy.at);
    }
    const auto wrapped = m_rules.failures.read(letter.headers, letter.payload.view(), letter.address.queue).wrapped;
    const auto isSent
        = [&](QByteArrayView payload) { return journalrow::hashOf(payload, m_rules.key) == copy.content; };
    return !isSent(letter.payload.view()) && !(wrapped && isSent(wrapped->payload));
}

//! Among the copies of the same task or event, the last one that can have become \a letter.
std::optional<CopyIndex::Found> CopyMatcher::findByProducerId(const DeadLetter &letter, const ProducerIds &ids,
                                                              Arrival arrival) const
{
    constexpr EpochMs second = 1000;
    auto failedAt = statedTime(letter);
    if (failedAt && *failedAt % second == 0) // it may be cut to whole seconds
        *failedAt += second - 1;
    if (arrival == Arrival::ByItsTime && m_originals.contains(letter.key()))
        return std::nullopt;
    const QString source = m_rules.can.deadLetterQueues ? letter.sourceQueue : letter.address.queue;
    qint64 last = 0;
    for (const auto candidates = m_byProducerId.values(ids.id()); const qint64 id : candidates) {
        const CopyIndex::Copy copy = m_sent.sent(id);
        const bool isAtPlace = source.isEmpty() ? letter.address.queue == copy.from.queue : source == copy.queue;
        const bool isLater = arrival == Arrival::AfterSending || failedAt.value_or(copy.at) >= copy.at;
        // Another group's dead letter of the original has its address.
        if (isAtPlace && isLater && !shareAddress(letter.key(), copy.from) && !ids.differsFrom(m_identities.value(id)))
            last = std::max(last, id);
    }
    return last == 0 ? std::nullopt : std::optional(CopyIndex::Found{last, MatchedBy::Content});
}

//! For a broker that keeps its dead letters beside their queue.
CopyMatcher::Match CopyMatcher::matchInPlace(const DeadLetter &letter)
{
    auto found = m_sent.find(letter);
    if (!found && !m_rules.key.isEmpty() && m_sent.needsContent(letter))
        found = m_sent.findByContent(letter, journalrow::hashOf(letter.payload.view(), m_rules.key));
    // A consumer that pushes a message again to retry it gives it another transaction ID.
    if (!found && !m_byProducerId.isEmpty() && letter.failedAt >= m_firstSentAt && !StatedRedrive::of(letter)) {
        const Failure failure = m_rules.failures.read(letter.headers, letter.payload.view());
        found = findByProducerId(letter, identityOf(letter, failure), Arrival::ByItsTime);
    }
    return found ? Match{Observed::Yes, *found} : Match();
}

CopyMatcher::Match CopyMatcher::match(const DeadLetter &letter, Arrival arrival)
{
    if (m_sent.isEmpty())
        return {};
    if (!m_rules.can.deadLetterQueues)
        return matchInPlace(letter);

    const bool hasPosition = letter.isLogRecord() && !letter.origin().position.isEmpty();
    DeadLetter ids = letter;
    auto found = m_sent.find(ids);
    if (!found && !std::exchange(ids.sourceQueue, {}).isEmpty()) // it may have failed further downstream
        found = m_sent.find(ids);
    if (found && hasPosition && mayBeAnother(letter, m_sent.sent(found->id)))
        return m_originals.contains(letter.key()) ? Match() : Match{Observed::Unknown};
    if (found) // a copy that is listed in its destination has not failed
        return m_sent.sent(found->id).queue == letter.address.queue ? Match() : Match{Observed::Yes, *found};

    // This program has put it there. A redrive replaces that ID and removes that header.
    if (letter.transactionId.startsWith(restoreIdPrefix)
        || (!m_rules.failures.keepsFailureData()
            && std::ranges::contains(letter.headers, failures::keptSourceHeader, &Header::name)))
        return {};
    const bool isFromElsewhere = letter.sourceQueue.isEmpty()
        ? m_sent.earliest(letter.address.queue) && !m_origins.contains(letter.address.queue)
        : !m_sent.earliest(letter.sourceQueue);
    const bool isOlder = arrival == Arrival::ByItsTime
        && (!repeatmatch::failedAfter(latestSendTime(letter).value_or(0), m_firstSentAt)
            || (m_rules.can.identity != Identity::Weak && m_originals.contains(letter.key())));
    if (isOlder || (hasPosition && m_hasPositions && !isFromElsewhere))
        return {};
    if (!isFromElsewhere)
        return matchContent(letter, arrival);
    const bool needsKey = arrival == Arrival::AfterSending && m_origins.contains(letter.address.queue);
    const QByteArray key = needsKey ? identityOf(letter, {}).key : QByteArray();
    if (!key.isEmpty() && std::ranges::contains(std::as_const(m_identities), key, &ProducerIds::key))
        return {Observed::Unknown};
    const bool mayBeForwarded = !letter.sourceQueue.isEmpty() && !m_originals.contains(letter.key())
        && (arrival == Arrival::AfterSending || letter.isLogRecord() || latestSendTime(letter))
        && m_byContent.contains(journalrow::hashOf(letter.payload.view(), m_rules.key));
    return mayBeForwarded ? Match{Observed::Unknown} : Match();
}

CopyMatcher::Match CopyMatcher::matchContent(const DeadLetter &letter, Arrival arrival) const
{
    if (!letter.payload.isPresent())
        return {Observed::Unknown};
    const Failure failure = m_rules.failures.read(letter.headers, letter.payload.view(), letter.address.queue);
    const ProducerIds identity = identityOf(letter, failure);
    const bool isWrapped = failure.wrapped && failure.wrapped->redrive == WrappedMessage::Redrive::Original;
    if (const auto found = findByProducerId(letter, identity, arrival))
        return {Observed::Yes, *found};
    QSet<qint64> candidates = m_byContent.value(
        journalrow::hashOf(isWrapped ? QByteArrayView(failure.wrapped->payload) : letter.payload.view(), m_rules.key));
    for (const auto same = m_byProducerId.values(identity.id()); const qint64 id : same)
        candidates.insert(id);
    // A job that recurs has the same payload each time, but not the marks of a copy.
    const bool mayRecur
        = !candidates.isEmpty() && !m_rules.isWhileSending && identity.id() == 0 && wouldKeepMarks(letter, m_rules.can);

    bool hasEqual = false;
    for (int compared = 0; const qint64 id : std::as_const(candidates)) {
        if (++compared > mostCompared)
            return {Observed::Unknown};
        const CopyIndex::Copy copy = m_sent.sent(id);
        if (identity.differsFrom(m_identities.value(id)) || letter.address.queue == copy.queue
            || (!letter.sourceQueue.isEmpty() && letter.sourceQueue != copy.queue))
            continue;
        const bool isNewer = !mayRecur && copy.at > 0 && statedTime(letter) > copy.at && letter.key() != copy.from;
        if (arrival == Arrival::AfterSending
            || (isNewer && (!letter.sourceQueue.isEmpty() || letter.address.queue == copy.from.queue)))
            return {Observed::Yes, {id, MatchedBy::Content}};
        // An original that was kept has its own key and failure time.
        hasEqual = hasEqual || !letter.failureTime() || !m_originals.contains(letter.key());
    }
    if (hasEqual)
        return {Observed::Unknown};
    if (m_tasks == m_sent.size() && !identity.task.isEmpty() && !m_byProducerId.contains(identity.id()))
        return {};
    if (letter.sourceQueue.isEmpty() || (letter.isLogRecord() && letter.origin().partition.isEmpty()))
        return {Observed::Unknown};
    return isWrapped || failure.lacksOriginal || !failure.task.isEmpty() ? Match{Observed::Unknown} : Match();
}

} // namespace dlo
