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

constexpr size_t chosenBySize = 6;

//! One cause in all the selected queues.
struct CauseCandidate
{
    std::vector<const CauseHistory *> parts;
    QString queue;
    EpochMs began = std::numeric_limits<EpochMs>::max();
    double size = 0;
    bool needsDecision = false;
};

//! Includes the messages that have left, so that a redrive changes neither the bands nor the range.
qint64 sizeSince(const CauseHistory &cause, EpochMs since)
{
    return cause.count + (cause.departures.end() - std::ranges::lower_bound(cause.departures, since))
        + (cause.untimedGone.end() - std::ranges::lower_bound(cause.untimedGone, since));
}

qint64 recentSize(const CauseHistory &cause, EpochMs now)
{
    return sizeSince(cause, now - depthDay);
}

//! Scales \a parts, which belong to \a whole messages, down to \a available ones.
void shrink(CauseStack::Depths &parts, qint64 whole, qint64 available)
{
    for (size_t i = 0; i < parts.size() && whole > available; ++i) {
        const qint64 share = parts[i] * available / whole;
        whole -= std::exchange(parts[i], share);
        available -= share;
    }
}

} // namespace

CauseStack::CauseStack(const QMap<DepthKey, SharedFailureHistory> &histories, const Preference &preference)
{
    QMap<QByteArray, CauseCandidate> candidates;
    std::vector<const CauseHistory *> all;
    for (const auto &[key, history] : histories.asKeyValueRange()) {
        m_readAt = std::max(m_readAt, history->readAt);
        for (const CauseHistory &cause : history->causes) {
            all.push_back(&cause);
            if ((cause.arrivals.empty() && cause.untimedFound.empty() && cause.count == 0)
                || cause.key.isEmpty()) // An empty key stands for many small causes.
                continue;
            CauseCandidate &candidate = candidates[cause.key];
            candidate.parts.push_back(&cause);
            candidate.queue = key.first;
            candidate.began = std::min(candidate.began, cause.arrivals.empty() ? 0 : cause.arrivals.front());
            // The bonus keeps causes of similar size from taking turns.
            candidate.size
                += double(sizeSince(cause, preference.since)) * (preference.shown.contains(cause.key) ? 1.2 : 1);
            candidate.needsDecision |= cause.count > 0 && !preference.decided.contains(cause.key);
        }
    }
    m_all = CauseHistory::sumOf(all);
    while (!candidates.isEmpty() && m_causes.size() < maxCauses) {
        const auto best = std::ranges::max_element(candidates, {}, [this](const CauseCandidate &candidate) {
            // The six hours keep a single fresh failure from displacing the cause of a whole weekend.
            const double age = double(lastFailure() - candidate.began + 6 * depthHour);
            const double weight = candidate.size / (m_causes.size() < chosenBySize ? 1 : age * age);
            const bool isForNewest = m_causes.size() + 1 == maxCauses && candidate.size > 0;
            return std::tuple(candidate.needsDecision, isForNewest ? double(candidate.began) : weight, candidate.began);
        });
        Cause cause{.history = CauseHistory::sumOf(best->parts), .queue = best->queue, .rank = m_causes.size()};
        cause.history.key = best.key();
        cause.history.text = best->parts.front()->text;
        m_causes.push_back(std::move(cause));
        candidates.erase(best);
    }
    std::ranges::stable_sort(m_causes, {}, &Cause::began);
}

QByteArrayList CauseStack::rankedKeys() const
{
    QByteArrayList keys(std::ssize(m_causes));
    for (const Cause &cause : m_causes)
        keys[qsizetype(cause.rank)] = cause.history.key;
    return keys;
}

void CauseStack::setLooks(const QList<int> &looks)
{
    for (Cause &cause : m_causes)
        cause.look = looks.value(qsizetype(cause.rank), -1);
}

//! Where it is not known which messages have left, all causes in question shrink in proportion.
CauseStack::Depths CauseStack::depthsAt(EpochMs time, qint64 total, qint64 doubtful) const
{
    Depths depths{};
    for (size_t i = 0; i < m_causes.size(); ++i)
        depths[i] = m_causes[i].history.doubtfulAt(time);
    shrink(depths, m_all.doubtfulAt(time), doubtful);
    for (size_t i = 0; i < m_causes.size(); ++i)
        depths[i] += m_causes[i].history.depthAt(time);
    shrink(depths, m_all.depthAt(time) + doubtful, std::max<qint64>(total, 0));
    return depths;
}

qint64 CauseStack::addUntimed(Depths &depths, const std::function<qint64(const CauseHistory &)> &count,
                              qint64 available) const
{
    Depths untimed{};
    std::ranges::transform(m_causes, untimed.begin(), count, &Cause::history);
    const qint64 whole = std::max(count(m_all), std::reduce(untimed.begin(), untimed.end()));
    shrink(untimed, whole, available);
    std::ranges::transform(depths, untimed, depths.begin(), std::plus());
    return std::min(whole, available);
}

EpochMs CauseStack::onsetAge(EpochMs now) const
{
    constexpr size_t mostDeciding = 5;
    auto deciding = m_causes
        | std::views::filter([](const Cause &cause) { return cause.rank < mostDeciding && cause.began() > 0; });
    qint64 total = 0;
    for (const Cause &cause : deciding)
        total += recentSize(cause.history, now);
    const auto isLarge = [&](const Cause &cause) { return recentSize(cause.history, now) * 10 >= total; };
    EpochMs latestRise = now;
    for (const Cause &cause : deciding | std::views::filter(isLarge)) {
        // The median finds the rise of a cause that has come back after a long pause.
        const auto &times = cause.history.arrivals;
        const qint64 recent = std::clamp<qint64>(recentSize(cause.history, now), 1, std::ssize(times));
        latestRise = std::min({latestRise, now - cause.began(), 2 * (now - *(times.end() - 1 - recent / 2))});
    }
    latestRise = std::max<EpochMs>(latestRise, 30'000);
    EpochMs age = latestRise;
    for (const Cause &cause : deciding) {
        if (now - cause.began() <= latestRise * (isLarge(cause) ? 40 : 10))
            age = std::max(age, now - cause.began());
    }
    // A small burst must not hide larger causes that began in the same week.
    qint64 hiddenExcess = 0;
    EpochMs widerAge = age;
    for (const Cause &cause : deciding) {
        if (const EpochMs onset = now - cause.began(); onset <= EpochMs(7) * 86'400'000) {
            hiddenExcess += recentSize(cause.history, now) * (onset > age ? 1 : -1);
            widerAge = std::max(widerAge, onset);
        }
    }
    return hiddenExcess > 0 ? widerAge : age;
}

} // namespace dlo
