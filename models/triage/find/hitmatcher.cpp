// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/hitmatcher.h"

#include "messages/diagnosis/cause.h"
#include "triage/find/hitlimit.h"
#include "messages/list/statedredrive.h"
#include "payload/masking/messagemasker.h"

#include <QScopeGuard>
#include <QThreadPool>

namespace dlo {

namespace {

//! Lets the pool start another worker while this one may wait for a codec or a registry.
auto yieldWorkerIf(bool mayWait)
{
    QThreadPool *pool = mayWait ? QThreadPool::globalInstance() : nullptr;
    if (pool)
        pool->releaseThread();
    return qScopeGuard([pool] {
        if (pool)
            pool->reserveThread();
    });
}

} // namespace

QString shortFailureText(const LetterEntry &letter, const MessageDecoder &decoder)
{
    constexpr qsizetype maxLength = 120;
    const FailureCause &cause = failureCauseOf(letter, decoder);
    const QString error = letter.error();
    return cause.isRule || error.isEmpty() || error.size() > maxLength || error.contains(u'\n')
        ? CauseKey::parse(cause.key).statement
        : error;
}

HitMatcher::HitMatcher(FindQuery query, MessageDecoder decoder, FindHit origin, std::shared_ptr<HitLimit> limit)
    : m_query(std::move(query))
    , m_decoder(std::move(decoder))
    , m_origin(std::move(origin))
    , m_limit(std::move(limit))
{ }

bool HitMatcher::mayWait(const LetterEntry &letter) const
{
    return m_decoder.settings().schemas || m_decoder.hasChain(letter);
}

DlqScan::Match HitMatcher::test(const LetterEntry &letter)
{
    const auto yielded = yieldWorkerIf(mayWait(letter));
    const MatchOutcome outcome = m_query.match(letter, m_decoder);
    if (!outcome.headerField.isEmpty()) {
        const QMutexLocker lock(&m_mutex);
        m_headerFields.insert(outcome.headerField);
    }
    if (outcome.matches.empty())
        return outcome.isUntested ? DlqScan::Match::Untested : DlqScan::Match::No;
    return m_limit->hasRoomFor(outcome.matches, this) ? DlqScan::Match::Yes : DlqScan::Match::No;
}

void HitMatcher::describe(FindHit &hit, const MaskRules &masks, const MessageNamer &namer) const
{
    hit.matches = m_query.match(hit.letter, m_decoder, masks).matches;
    hit.cause = shortFailureText(hit.letter, m_decoder);
    hit.causeKey = failureCauseOf(hit.letter, m_decoder).key;
    if (!masks.isEmpty()) {
        const MaskScan scan(masks, hit.letter.letter(), m_decoder);
        hit.cause = MessageMasker(scan).failure(hit.cause);
    }
    if (!m_query.field())
        hit.name = namer.nameOf(hit.letter);
}

FindHits HitMatcher::hitsOf(const std::vector<LetterEntry> &letters, const MaskRules &masks) const
{
    const auto yielded = yieldWorkerIf(std::ranges::any_of(letters, std::bind_front(&HitMatcher::mayWait, this)));
    const MessageNamer namer(m_decoder, masks);
    if (m_query.isList() && !m_query.field()) // The matches of a filter may all have the same name.
        namer.learn(letters);
    FindHits hits;
    for (const LetterEntry &letter : letters) {
        auto hit = std::make_shared<FindHit>(m_origin);
        hit->letter = letter;
        describe(*hit, masks, namer);
        if (!m_limit->take(hit->matches, this))
            continue;
        hit->key = letter.key();
        hit->failedAt = letter.failureTime();
        hit->isRepeatFailure = StatedRedrive::of(letter.letter()).has_value();
        if (const Handling &mark = letter.handling(); !mark.isOpen()) {
            hit->state = mark.state == HandledState::Redriven ? FindState::Redriven : FindState::Deleted;
            hit->action = FindAction{.at = mark.at, .who = mark.who, .reason = mark.reason};
        }
        hits.push_back(std::move(hit));
    }
    return hits;
}

FindHits HitMatcher::withMasks(const FindHits &hits, const MaskRules &masks) const
{
    const MessageNamer namer(m_decoder, masks);
    FindHits masked;
    for (const auto &hit : hits) {
        const auto yielded = yieldWorkerIf(mayWait(hit->letter));
        auto copy = std::make_shared<FindHit>(*hit);
        describe(*copy, masks, namer);
        if (copy->matches.empty()) { // The decoder has failed since, but the message still matches.
            copy->matches = hit->matches;
            for (FieldMatch &match : copy->matches)
                match.excerpt.clear();
        }
        masked.push_back(std::move(copy));
    }
    return masked;
}

QSet<QString> HitMatcher::headerFields() const
{
    const QMutexLocker lock(&m_mutex);
    return m_headerFields;
}

} // namespace dlo
