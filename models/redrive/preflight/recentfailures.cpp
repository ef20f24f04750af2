// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/recentfailures.h"

#include "letters/entrylist.h"
#include "diagnosis/cause.h"

#include <algorithm>

namespace dlo {

namespace {

constexpr qsizetype mostErrorTexts = 100'000;

const QString &queueOfFailure(const DeadLetter &letter)
{
    return letter.sourceQueue.isEmpty() ? letter.address.queue : letter.sourceQueue;
}

std::pair<QString, QString> causeOfFailure(const LetterEntry &entry)
{
    return {entry.failedQueue(), causeOfError(entry).key};
}

void addSecond(std::vector<qint64> &seconds, EpochMs at)
{
    if (seconds.empty() || seconds.back() != at / 1000)
        seconds.push_back(at / 1000);
}

//! The second longest of the latest gaps: that allows for failures in batches, but not for one pause between two
//! bursts.
std::optional<qint64> usualGap(std::vector<qint64> &seconds)
{
    constexpr size_t fewestGaps = 3;
    constexpr size_t mostGaps = 20;
    std::ranges::sort(seconds, std::greater());
    seconds.erase(std::ranges::unique(seconds).begin(), seconds.end());
    std::vector<qint64> gaps;
    for (size_t at = 1; at < seconds.size() && gaps.size() < mostGaps; ++at)
        gaps.push_back(seconds[at - 1] - seconds[at]);
    if (gaps.size() < fewestGaps)
        return std::nullopt;
    std::ranges::sort(gaps, std::greater());
    return gaps[1];
}

} // namespace

std::optional<EpochMs> RecentFailures::recentTime(std::optional<EpochMs> failedAt) const
{
    constexpr EpochMs history = 3'600'000;
    if (!failedAt)
        return std::nullopt;
    const EpochMs at = m_clock.toLocal(*failedAt);
    return at > m_readAt - history && at < m_readAt + BrokerClock::assumedSkew ? std::optional(at) : std::nullopt;
}

void RecentFailures::add(const DeadLetter &letter)
{
    const auto at = recentTime(letter.failureTime());
    if (!at)
        return;
    const Cause error{queueOfFailure(letter), letter.error};
    if (m_byError.size() < mostErrorTexts || m_byError.contains(error))
        addSecond(m_byError[error], *at);
}

void RecentFailures::add(const EntryList &letters)
{
    std::vector<std::pair<EpochMs, const LetterEntry *>> recent;
    for (const auto &entry : letters) {
        if (const auto at = recentTime(entry.failureTime()))
            recent.emplace_back(*at, &entry);
    }
    if (std::ssize(recent) > mostErrorTexts) { // the latest tell what is still occurring
        std::ranges::nth_element(recent, recent.begin() + mostErrorTexts, std::greater());
        recent.resize(mostErrorTexts);
    }
    for (const auto &[at, entry] : recent)
        addSecond(m_byCause[causeOfFailure(*entry)], at);
}

const QHash<RecentFailures::Cause, EpochMs> &RecentFailures::occurring()
{
    if (m_occurring)
        return *m_occurring;
    for (const auto &[error, seconds] : std::as_const(m_byError).asKeyValueRange())
        std::ranges::copy(seconds, std::back_inserter(m_byCause[{error.first, causeOfError(error.second).key}]));
    QHash<Cause, EpochMs> found;
    for (auto &&[cause, seconds] : m_byCause.asKeyValueRange()) {
        if (const auto gap = usualGap(seconds); gap && m_readAt / 1000 - seconds.front() <= 2 * *gap)
            found.insert(cause, seconds.front() * 1000);
    }
    return m_occurring.emplace(std::move(found));
}

std::optional<EpochMs> RecentFailures::latest()
{
    return occurring().isEmpty() ? std::nullopt : std::optional(std::ranges::max(occurring()));
}

bool RecentFailures::isOccurring(const DeadLetter &letter)
{
    return occurring().contains({queueOfFailure(letter), causeOfError(letter.error).key});
}

bool RecentFailures::isOccurring(const LetterEntry &entry)
{
    return occurring().contains(causeOfFailure(entry));
}

} // namespace dlo
