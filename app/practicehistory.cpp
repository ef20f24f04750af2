// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practicehistory.h"

#include "depth/depthhistory.h"
#include "depth/depthkeeper.h"
#include "depth/forecast.h"
#include "practice/practicebroker.h"
#include "session/session.h"

#include <algorithm>

namespace dlo {

namespace {

using FailureTimes = practice::PracticeBroker::FailureTimes;

//! The last hour, which has the bad deploy, is sampled at the default polling interval; the rest once a minute.
EpochMs simulatedStep(EpochMs age)
{
    return age > depthHour ? depthMinute : 10'000;
}

//! How many dead letters of a queue, or of one of its groups, failed in (from, to].
qint64 failedBetween(const FailureTimes &failures, const DepthReading &of, EpochMs from, EpochMs to)
{
    qint64 count = 0;
    for (const auto &[key, times] : failures) {
        if (key.first == of.queue && (of.group.isEmpty() || key.second == of.group))
            count += std::ranges::upper_bound(times, to) - std::ranges::upper_bound(times, from);
    }
    return count;
}

std::vector<DepthReadingOf> simulatedDay(const QString &broker, EpochMs now, const std::vector<DepthReading> &present,
                                         const FailureTimes &failures)
{
    std::vector<DepthReadingOf> day;
    for (EpochMs at = now - depthDay; at <= now; at += simulatedStep(now - at)) {
        const EpochMs before = day.empty() ? at : day.back().at;
        DepthReadingOf reading{.broker = broker, .at = at, .temporary = true};
        for (const DepthReading &one : present) {
            if (one.depth)
                reading.samples.push_back(
                    {.key = {one.queue, one.group},
                     .depth = std::max<qint64>(0, *one.depth - failedBetween(failures, one, at, now)),
                     .arrived = failedBetween(failures, one, before, at)});
        }
        day.push_back(std::move(reading));
    }
    return day;
}

} // namespace

PracticeHistory::PracticeHistory(Session &session, DepthKeeper &keeper, const practice::PracticeBroker &broker)
    : QObject(&session)
    , m_session(session)
    , m_keeper(keeper)
    , m_broker(broker)
{
    connect(&session.depth(), &DepthSampler::sampled, this, &PracticeHistory::onSampled);
}

//! Acts on the first successful poll after each connect, because connecting empties the sampler.
void PracticeHistory::onSampled()
{
    const DepthSampler &sampler = m_session.depth();
    const auto &present = sampler.readings();
    if (present.empty() || sampler.series(present.front().queue, present.front().group)->size() > 1)
        return;
    const QString name = m_session.addressKey();
    const EpochMs now = sampler.sampledAt();
    if (!m_keeper.simulatedUntil(name))
        m_keeper.simulate(name, now, [name, now, present, broker = &m_broker] {
            return simulatedDay(name, now, present, broker->failureTimes());
        });
    constexpr int mostPoints = 1000;
    QCoro::connect(m_keeper.curves(name, {}, now - Forecast::longestWindow, now, mostPoints), this,
                   [this](const Result<std::vector<DepthCurve>> &curves) {
                       if (!curves)
                           return;
                       m_session.depth().backfill(*curves);
                       m_session.depth().sampleNow(); // views redraw on a new sample
                   });
}

} // namespace dlo
