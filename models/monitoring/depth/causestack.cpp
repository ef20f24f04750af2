// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/causestack.h"

#include "monitoring/depth/keptpoint.h"

#include <algorithm>

#include <limits>
#include <numeric>
#include <ranges>

namespace dlo {

namespace {

constexpr size_t chosenBySize = 3;

//! One cause in all the selected queues.
struct CauseCandidate
{
    std::vector<const CauseHistory *> parts;
    QString queue;
    EpochMs began = std::numeric_limits<EpochMs>::max();
    double size = 0;
};

//! Includes the messages that left within a day, so that a redrive changes neither the bands nor the range.
qint64 recentSize(const CauseHistory &cause, EpochMs now)
{
    return cause.count + (cause.departures.end() - std::ranges::lower_bound(cause.departures, now - 24 * depthHour));
}

CauseHistory mergedCause(const std::vector<const CauseHistory *> &parts)
{
    CauseHistory merged = *parts.front();
    for (const CauseHistory *part : parts | std::views::drop(1)) {
        merged.count += part->count;
        std::ranges::copy(part->arrivals, std::back_inserter(merged.arrivals));
        std::ranges::copy(part->departures, std::back_inserter(merged.departures));
    }
    std::ranges::sort(merged.arrivals);
    std::ranges::sort(merged.departures);
    return merged;
}

} // namespace

CauseStack::CauseStack(const QMap<DepthKey, SharedFailureHistory> &histories, const Colours &previous, EpochMs now)
{
    QMap<QByteArray, CauseCandidate> candidates;
    for (const auto &[key, history] : histories.asKeyValueRange()) {
        m_readAt = std::max(m_readAt, history->readAt);
        for (const CauseHistory &cause : history->causes) {
            if (cause.arrivals.empty() || cause.key.isEmpty()) // An empty key stands for many small causes.
                continue;
            CauseCandidate &candidate = candidates[cause.key];
            candidate.parts.push_back(&cause);
            candidate.queue = key.first;
            candidate.began = std::min(candidate.began, cause.arrivals.front());
            // The bonus keeps causes of similar size from taking turns.
            candidate.size += double(recentSize(cause, now)) * (previous.contains(cause.key) ? 1.2 : 1);
            m_lastFailure = std::max(m_lastFailure, cause.arrivals.back());
        }
    }
    while (!candidates.isEmpty() && m_causes.size() < maxCauses) {
        const auto best = std::ranges::max_element(candidates, {}, [this](const CauseCandidate &candidate) {
            // The six hours keep a single fresh failure from displacing the cause of a whole weekend.
            const double age = double(m_lastFailure - candidate.began + 6 * depthHour);
            return std::pair(candidate.size / (m_causes.size() < chosenBySize ? 1 : age * age), candidate.began);
        });
        m_causes.push_back({.history = mergedCause(best->parts), .queue = best->queue});
        candidates.erase(best);
    }
    assignColours(previous);
    std::ranges::stable_sort(m_causes, {}, &Cause::began);
}

void CauseStack::assignColours(const Colours &previous)
{
    const auto take = [this](Cause &cause, int colour) {
        if (!std::ranges::contains(m_causes, colour, &Cause::colour))
            cause.colour = colour;
    };
    for (Cause &cause : m_causes)
        take(cause, previous.value(cause.history.key, -1));
    for (Cause &cause : m_causes) {
        for (int colour = 0; cause.colour < 0; ++colour)
            take(cause, colour);
    }
}

CauseStack::Colours CauseStack::colours() const
{
    Colours result;
    for (const Cause &cause : m_causes)
        result.insert(cause.history.key, cause.colour);
    return result;
}

void CauseStack::endWhenEmptied(const DepthCurve &total)
{
    constexpr EpochMs countDelay = 120'000; // A broker's count can lag behind its messages.
    for (const DepthPoint &point : total.runs | std::views::join) {
        if (!m_emptiedAt && point.least == 0 && point.at > m_readAt + countDelay)
            m_emptiedAt = point.until;
    }
}

CauseStack::Depths CauseStack::depthsAt(const DepthPoint &total) const
{
    Depths depths{};
    if (m_emptiedAt && total.at > *m_emptiedAt)
        return depths;
    for (size_t i = 0; i < m_causes.size(); ++i)
        depths[i] = std::max(m_causes[i].history.depthAt(total.at), m_causes[i].history.depthAt(total.until));
    // If the total is lower, it is not known which messages have left, so all causes shrink in proportion.
    qint64 claimed = std::reduce(depths.begin(), depths.end());
    qint64 available = std::max<qint64>(total.most, 0);
    for (size_t i = 0; claimed > available; ++i) {
        const qint64 share = depths[i] * available / claimed;
        claimed -= std::exchange(depths[i], share);
        available -= share;
    }
    return depths;
}

EpochMs CauseStack::onsetAge(EpochMs now) const
{
    qint64 total = 0;
    for (const Cause &cause : m_causes)
        total += recentSize(cause.history, now);
    const auto isLarge = [&](const Cause &cause) { return recentSize(cause.history, now) * 10 >= total; };
    EpochMs latestRise = now;
    for (const Cause &cause : m_causes | std::views::filter(isLarge)) {
        // The median finds the rise of a cause that has come back after a long pause.
        const auto &times = cause.history.arrivals;
        const qint64 recent = std::clamp<qint64>(recentSize(cause.history, now), 1, std::ssize(times));
        latestRise = std::min({latestRise, now - cause.began(), 2 * (now - *(times.end() - 1 - recent / 2))});
    }
    latestRise = std::max<EpochMs>(latestRise, 30'000);
    EpochMs age = latestRise;
    for (const Cause &cause : m_causes) {
        if (now - cause.began() <= latestRise * (isLarge(cause) ? 40 : 10))
            age = std::max(age, now - cause.began());
    }
    // A small burst must not hide larger causes that began in the same week.
    qint64 hiddenExcess = 0;
    EpochMs widerAge = age;
    for (const Cause &cause : m_causes) {
        if (const EpochMs onset = now - cause.began(); onset <= EpochMs(7) * 86'400'000) {
            hiddenExcess += recentSize(cause.history, now) * (onset > age ? 1 : -1);
            widerAge = std::max(widerAge, onset);
        }
    }
    return hiddenExcess > 0 ? widerAge : age;
}

} // namespace dlo
