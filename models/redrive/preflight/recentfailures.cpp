// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/recentfailures.h"

#include "letters/entrylist.h"
#include "brokers/failures/errorsignature.h"

namespace dlo {

namespace {

constexpr qsizetype mostErrorTexts = 20'000;

const QString &queueOfFailure(const DeadLetter &letter)
{
    return letter.sourceQueue.isEmpty() ? letter.address.queue : letter.sourceQueue;
}

std::pair<QString, QString> causeOfFailure(const LetterEntry &entry)
{
    return {entry.sourceQueue().isEmpty() ? entry.queue() : entry.sourceQueue(), entry.signatures().current};
}

} // namespace

bool RecentFailures::isRecent(std::optional<EpochMs> at) const
{
    return at && *at > m_now - window.count() && *at < m_now + window.count(); // clocks differ
}

void RecentFailures::record(const Cause &error, EpochMs at)
{
    m_latest = std::max(m_latest.value_or(at), at);
    if (m_byError.size() < mostErrorTexts || m_byError.contains(error)) {
        EpochMs &latest = m_byError[error];
        latest = std::max(latest, at);
    }
}

void RecentFailures::add(const DeadLetter &letter)
{
    if (const auto at = letter.failureTime(); at && isRecent(at))
        record({queueOfFailure(letter), letter.error}, *at);
}

void RecentFailures::add(const EntryList &letters)
{
    for (const auto &entry : letters) {
        if (const auto at = entry.failureTime(); at && isRecent(at)) {
            m_latest = std::max(m_latest, at);
            EpochMs &latest = m_bySignature[causeOfFailure(entry)];
            latest = std::max(latest, *at);
        }
    }
}

void RecentFailures::add(const RecentFailures &other)
{
    for (const auto &[error, at] : other.m_byError.asKeyValueRange()) {
        if (isRecent(at))
            record(error, at);
    }
}

std::optional<EpochMs> RecentFailures::latestLike(const DeadLetter &letter)
{
    if (m_signatures.size() == mostErrorTexts)
        m_signatures.clear();
    QString &signature = m_signatures[letter.error];
    if (signature.isEmpty())
        signature = errorSignature(letter.error);
    return latestOf({queueOfFailure(letter), signature});
}

std::optional<EpochMs> RecentFailures::latestLike(const LetterEntry &entry)
{
    return latestOf(causeOfFailure(entry));
}

std::optional<EpochMs> RecentFailures::latestOf(const Cause &cause)
{
    for (const auto errors = std::exchange(m_byError, {}); const auto &[error, at] : errors.asKeyValueRange()) {
        EpochMs &latest = m_bySignature[{error.first, errorSignature(error.second)}];
        latest = std::max(latest, at);
    }
    const auto found = m_bySignature.constFind(cause);
    return found == m_bySignature.cend() ? std::nullopt : std::optional(*found);
}

} // namespace dlo
