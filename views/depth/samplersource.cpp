// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/samplersource.h"

#include "depth/depthsampler.h"

#include <algorithm>

namespace dlo {

namespace {

DepthCurve curveOf(const DepthKey &key, const DepthSeries &series, EpochMs from, EpochMs to, int mostPoints)
{
    DepthCurve curve{.key = key};
    for (const auto &run : series.runs(from, to, mostPoints)) {
        auto &points = curve.runs.emplace_back();
        for (const QPointF &at : run) {
            const auto depth = qint64(at.y());
            DepthPoint point{
                .at = EpochMs(at.x()), .until = EpochMs(at.x()), .least = depth, .most = depth, .last = depth};
            if (!points.empty()) {
                point.arrived = std::max<qint64>(0, depth - points.back().last);
                point.departed = std::max<qint64>(0, points.back().last - depth);
            }
            points.push_back(point);
        }
    }
    return curve;
}

} // namespace

SamplerSource::SamplerSource(DepthSampler &sampler)
    : m_sampler(&sampler)
{ }

QCoro::Task<Result<std::vector<DepthKey>>> SamplerSource::keys()
{
    const auto keys = m_sampler ? m_sampler->keys() : QList<DepthKey>();
    co_return std::vector<DepthKey>(keys.begin(), keys.end());
}

QCoro::Task<Result<std::vector<DepthCurve>>> SamplerSource::curves(QList<DepthKey> keys, EpochMs from, EpochMs to,
                                                                   int mostPoints, std::stop_token /*stop*/)
{
    std::vector<DepthCurve> result;
    for (const auto &key : std::as_const(keys)) {
        if (const DepthSeries *series = m_sampler ? m_sampler->series(key.first, key.second) : nullptr)
            result.push_back(curveOf(key, *series, from, to, mostPoints));
    }
    co_return result;
}

} // namespace dlo
