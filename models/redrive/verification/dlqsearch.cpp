// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/dlqsearch.h"

#include "journal/entries/journalrow.h"

namespace dlo {

namespace {

//! Unlike its key, this stays the same when an identical message leaves the queue.
std::pair<QString, size_t> baselineKey(const DeadLetter &letter)
{
    return {letter.address.queue,
            qHashMulti(0, letter.messageId, letter.transactionId, letter.error, letter.failureTime().value_or(0),
                       letter.payload.view())};
}

} // namespace

void DlqSearch::setRules(const CopyMatcher::Rules &rules)
{
    m_rules = rules;
    m_matcher.setRules(rules);
    m_beforeBaseline.setRules(rules);
}

void DlqSearch::addToBaseline(const DeadLetter &letter)
{
    ++m_baseline[baselineKey(letter)];
}

void DlqSearch::removeFromBaseline(const DeadLetter &letter)
{
    --m_baseline[baselineKey(letter)];
}

void DlqSearch::addCopy(RedriveId redrive, CopyIndex::Copy copy, bool isAfterBaseline)
{
    m_redriveOf.insert(copy.id, redrive);
    if (isAfterBaseline) {
        m_hasNewCopies = true;
        copy.at = 0; // so that a broker's slow clock hides no failure
    }
    (isAfterBaseline ? m_matcher : m_beforeBaseline).add(copy);
}

CopyIndex::Copy DlqSearch::copyOf(qint64 entry) const
{
    const CopyIndex::Copy copy = m_matcher.sent().sent(entry);
    return copy.id != 0 ? copy : m_beforeBaseline.sent().sent(entry);
}

void DlqSearch::addOriginal(const CopyIndex::Copy &copy, const DeadLetter &original, const dlo::Failure &failure,
                            const QByteArray &payload)
{
    Redrive &redrive = m_redrives[m_redriveOf.value(copy.id)];
    redrive.firstSentAt = std::min(redrive.firstSentAt, copy.earliestAt());
    redrive.contents.add(addProducerIds(copy.id, original, failure), copy.content, payload);
}

CopyMatcher::ProducerIds DlqSearch::addProducerIds(qint64 entry, const DeadLetter &original,
                                                   const dlo::Failure &failure)
{
    auto ids = CopyMatcher::identityOf(original, failure);
    m_matcher.setProducerIds(entry, ids);
    m_beforeBaseline.setProducerIds(entry, ids);
    return ids;
}

void DlqSearch::restart()
{
    m_visited.clear();
    m_seenInDestination.clear();
    m_doubts.clear();
    m_originals.restart();
}

bool DlqSearch::takeMatch(CopyMatcher &matcher, const CopyMatcher::Match &match, const DeadLetter &letter)
{
    if (match.isCopy != Observed::Yes)
        return false;
    m_failures.push_back({m_redriveOf.value(match.of.id), match.of.id, letter.key(), match.of.by, letter.error,
                          matcher.sent().sent(match.of.id).queue});
    matcher.remove(match.of.id);
    return true;
}

void DlqSearch::visit(const DeadLetter &letter, Place place)
{
    using Arrival = CopyMatcher::Arrival;
    const QString &queue = letter.address.queue;
    if (place == Place::Destination) {
        const auto copy = m_matcher.sent().findByRedriveId(letter.transactionId);
        if (copy && m_seenInDestination.contains(letter.transactionId))
            m_doubts.insert({queue, m_redriveOf.value(*copy)});
        else if (copy)
            m_seenInDestination.insert(letter.transactionId);
        return noteEmbeddedCopies(letter);
    }
    m_originals.visit(letter);
    auto arrival = Arrival::ByItsTime;
    bool wasThere = false;
    if (m_completeBaselines.contains(queue)) {
        const auto key = baselineKey(letter);
        const qsizetype before = m_baseline.value(key);
        wasThere = before > 0 && m_visited[key]++ < before;
        arrival = Arrival::AfterSending;
    }
    const auto match = wasThere ? CopyMatcher::Match() : m_matcher.match(letter, arrival);
    const auto earlier = m_beforeBaseline.match(letter);
    if (place == Place::Candidate) { // it may be a business event that has the headers of a copy
        for (const auto *each : {&match, &earlier}) {
            if (each->isCopy == Observed::Yes)
                m_doubts.insert({queue, m_redriveOf.value(each->of.id)});
        }
    } else if (takeMatch(m_matcher, match, letter) || takeMatch(m_beforeBaseline, earlier, letter)) {
        return;
    }
    if (place != Place::OwnDlq)
        noteEmbeddedCopies(letter);
    else if ((m_hasNewCopies ? match : earlier).isCopy == Observed::Unknown)
        noteDoubts(letter, arrival);
}

void DlqSearch::noteDoubts(const DeadLetter &letter, CopyMatcher::Arrival arrival)
{
    const QString &queue = letter.address.queue;
    const EpochMs failedAt = arrival == CopyMatcher::Arrival::AfterSending
        ? 0
        : (m_hasNewCopies ? m_matcher : m_beforeBaseline).latestSendTime(letter).value_or(0);
    const dlo::Failure failure = m_rules.failures.read(letter.headers, letter.payload.view(), queue);
    const bool isWrapped = failure.wrapped && failure.wrapped->redrive == WrappedMessage::Redrive::Original;
    const QByteArrayView payload = isWrapped ? QByteArrayView(failure.wrapped->payload) : letter.payload.view();
    const QByteArray hash = journalrow::hashOf(payload, m_rules.key);
    const auto ids = CopyMatcher::identityOf(letter, failure);
    for (const auto &[id, redrive] : m_redrives) {
        if (!hasDoubt(queue, id) && repeatmatch::failedAfter(failedAt, redrive.firstSentAt)
            && !redrive.contents.isOtherMessage(ids, payload, hash))
            m_doubts.insert({queue, id});
    }
}

//! In a queue that is not known to get these failures, only a copy's own payload is a reason for doubt.
void DlqSearch::noteEmbeddedCopies(const DeadLetter &letter)
{
    if (!letter.transactionId.isEmpty() || !letter.sourceQueue.isEmpty())
        return;
    const QByteArray hash = journalrow::hashOf(letter.payload.view(), m_rules.key);
    for (const auto &[id, redrive] : m_redrives) {
        const bool isNewer = repeatmatch::failedAfter(letter.failedAt.value_or(0), redrive.firstSentAt);
        if (redrive.contents.isIn(isNewer ? letter.payload.view() : QByteArrayView(), hash))
            m_doubts.insert({letter.address.queue, id});
    }
}

} // namespace dlo
