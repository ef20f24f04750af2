// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/pacerule.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

constexpr qsizetype mostWatched = 5000; // beside the latest step
constexpr std::chrono::seconds longestStep{30};

double perSecondOf(qsizetype messages, RedriveClock::Time duration)
{
    return double(messages) / std::max(std::chrono::duration<double>(duration).count(), 0.001);
}

} // namespace

PaceRule::PaceRule(const RunOptions &pace, qsizetype planned)
    : m_limit(pace.failureLimit.value_or(FailureLimit()))
    , m_perSecond(pace.perSecond)
    , m_largestSize(std::max(5 * firstSize, qsizetype(m_limit.share * double(planned))))
{ }

void PaceRule::addStep(const Step &step)
{
    qsizetype watched = 0;
    const auto isOld = [&watched](const Step &each) { return (watched += each.sent) > mostWatched; };
    m_steps.erase(m_steps.begin(), std::find_if(m_steps.rbegin(), m_steps.rend(), isOld).base());
    m_steps.push_back(step);
    m_unconfirmed += step.sent;
}

void PaceRule::setReturned(std::span<const qint64> entries)
{
    for (Step &step : m_steps)
        step.returned = 0;
    for (const qint64 entry : entries) {
        if (const auto later = std::ranges::upper_bound(m_steps, entry, {}, &Step::firstEntry);
            later != m_steps.begin())
            ++std::prev(later)->returned;
    }
}

qsizetype PaceRule::returned() const
{
    return std::ranges::fold_left(m_steps | std::views::transform(&Step::returned), qsizetype(0), std::plus());
}

//! A small step is judged as part of FailureLimit::among messages, but some of it must get through.
qsizetype PaceRule::allowedIn(const Step &step) const
{
    return std::min(step.sent - 1, qsizetype(m_limit.share * double(std::max<qsizetype>(step.sent, m_limit.among))));
}

qsizetype PaceRule::allowance() const
{
    return m_steps.empty() ? 0 : allowedIn(m_steps.back()) - m_steps.back().returned;
}

bool PaceRule::isAboveLimit() const
{
    return std::ranges::any_of(m_steps,
                               [this](const Step &step) { return !step.wasJudged && step.returned > allowedIn(step); });
}

//! Late counts can hide a consumer that has stopped, so a full wait still follows 500 messages, then 5,000, and so on.
bool PaceRule::allowsBriefWait() const
{
    const qsizetype most = std::clamp(10 * m_confirmed, 50 * firstSize, std::max(mostWatched, m_largestSize));
    return isSteady() && m_unconfirmed < most && m_steps.back().endedAt - m_confirmedAt < longestStep;
}

PaceRule::Decision PaceRule::decide(Time now, Evidence evidence)
{
    constexpr int mostStepsAboveLimit = 3;
    constexpr double slowest = 0.5;
    const bool wasSteady = isSteady();
    if (evidence != Evidence::Brief) {
        m_cleanSteps = evidence == Evidence::Clean ? m_cleanSteps + 1 : 0;
        m_confirmed = std::exchange(m_unconfirmed, 0);
        m_confirmedAt = now;
    }
    if (!isAboveLimit()) {
        m_stepsAboveLimit = 0;
        grow(wasSteady && !isSteady() ? 1 : 3); // an outage may just have begun
        return Decision::Continue;
    }
    for (Step &step : m_steps) {
        if (step.returned > allowedIn(step) && !std::exchange(step.wasJudged, true))
            m_cause = step;
    }
    const qsizetype accepted = m_cause.sent - m_cause.returned;
    if (++m_stepsAboveLimit >= mostStepsAboveLimit || accepted == 0)
        return Decision::Pause;
    const double gotThrough = perSecondOf(accepted, now - m_cause.begunAt);
    m_slowedTo = std::min(std::max(gotThrough / 2, slowest), perSecond().value_or(gotThrough + slowest));
    m_size = 2 * firstSize;
    m_speedUp = 1;
    return Decision::SlowDown;
}

void PaceRule::grow(qsizetype factor)
{
    const Step &latest = m_steps.back();
    const double reached = perSecondOf(latest.sent, latest.endedAt - latest.begunAt);
    if (m_slowedTo && latest.returned <= allowedIn(latest) / 4) {
        m_speedUp = std::min(m_speedUp + 0.25, 2.0);
        *m_slowedTo *= m_speedUp;
        if (*m_slowedTo >= m_perSecond.value_or(2 * reached)) // it limits nothing any more
            m_slowedTo.reset();
    }
    const double inTime = double(longestStep.count()) * std::min(reached, perSecond().value_or(reached));
    const qsizetype largest = isSteady() ? std::max(5 * firstSize, m_largestSize / 4) : m_largestSize;
    m_size = std::max(firstSize, std::min({factor * latest.sent, largest, qsizetype(inTime)}));
}

void PaceRule::restart()
{
    m_steps.clear();
    m_size = firstSize;
    m_slowedTo.reset();
    m_stepsAboveLimit = 0;
    m_cleanSteps = 0;
}

} // namespace dlo
