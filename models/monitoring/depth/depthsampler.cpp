// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthsampler.h"

#include "brokers/queuepoller.h"

#include <QDateTime>
#include <QSet>

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr EpochMs countsLagFor = 120'000;

} // namespace

DepthSampler::DepthSampler(QObject *parent)
    : QObject(parent)
    , m_clock(&QDateTime::currentMSecsSinceEpoch)
{ }

DepthSampler::~DepthSampler() = default;

void DepthSampler::setBroker(Broker *broker)
{
    ++m_generation;
    m_job.stop();
    m_sampling = false;
    m_job.clearFailures();
    m_error = std::nullopt;
    m_series.clear();
    m_readings.clear();
    m_rotation = {};
    m_carriedOver.clear();
    m_sampledAt = 0;
    m_broker = broker;
    if (broker != nullptr) {
        sampleNow();
    }
}

void DepthSampler::setInterval(std::chrono::milliseconds interval)
{
    m_interval = std::max<std::chrono::milliseconds>(interval, 100ms);
    for (auto &series : m_series) {
        series.setGapLimit(gapLimit());
    }
    if (m_job.isActive()) {
        m_job.start(nextDelay());
    }
}

std::chrono::milliseconds DepthSampler::nextDelay() const
{
    if (!m_error) {
        // A queue that has just been selected is polled soon; the delay covers a run through the tree.
        return m_carriedOver.intersects(favoured()) ? std::min(m_interval, 500ms) : m_interval;
    }
    constexpr int slowest = 10;
    return m_job.backOff(m_interval, slowest * m_interval);
}

QSet<QString> DepthSampler::favoured() const
{
    QSet<QString> queues;
    for (const QStringList &each : m_favoured)
        queues.unite({each.cbegin(), each.cend()});
    for (const auto &[queue, until] : m_favouredUntil.asKeyValueRange()) {
        if (until > m_clock())
            queues.insert(queue);
    }
    return queues;
}

void DepthSampler::setFavoured(Interest interest, const QStringList &queues)
{
    if (std::exchange(m_favoured[interest], queues) != queues && m_job.isActive() && nextDelay() < m_interval)
        m_job.start(nextDelay());
}

void DepthSampler::favourBriefly(const QString &queue)
{
    if (m_rotation.contains(queue))
        m_favouredUntil.insert(queue, m_clock() + countsLagFor);
}

std::optional<DepthSampler::Cost> DepthSampler::cost() const
{
    const QueuePoller *poller = m_broker ? m_broker->poller() : nullptr;
    if (!poller || m_sampledAt == 0)
        return std::nullopt;
    const qsizetype perPoll = m_rotation.requestsPerInterval(favoured());
    return Cost{.requestsPerDay = perPoll * (24h / m_interval)
                    + poller->requestsPerDiscovery() * (24h / QueuePoller::discoveryInterval),
                .rotates = perPoll < m_rotation.size()};
}

void DepthSampler::noteRotation(const std::vector<DepthReading> &readings, const QStringList &polled)
{
    const bool isFirst = m_rotation.size() == 0 && (m_sampledAt == 0 || m_error); // it has read every queue
    QStringList queues;
    for (const DepthReading &reading : readings) {
        queues += reading.queue;
        if (isFirst || polled.contains(reading.queue))
            continue;
        m_carriedOver.insert(reading.queue);
        if (!m_rotation.contains(reading.queue)) // it has just become a DLQ, and its count may be old
            m_favouredUntil.insert(reading.queue, m_clock() + countsLagFor);
    }
    m_rotation.setQueues(queues);
}

QStringList DepthSampler::queuesToPoll()
{
    const QStringList due = m_rotation.next(favoured(), m_clock(), m_interval.count());
    // After an outage every depth is out of date. A broker that refuses requests gets no more of them.
    const bool wasCutOff = m_error && m_error->kind != ErrorKind::RateLimited && m_error->kind != ErrorKind::Forbidden
        && m_error->kind != ErrorKind::Unavailable;
    return wasCutOff ? m_rotation.queues() : due;
}

void DepthSampler::sampleNow()
{
    if (m_sampling || !m_broker || m_job.scheduler().rejection()) {
        return;
    }
    m_job.stop();
    m_sampling = true;
    ++m_asked;
    m_askedAt = m_clock();
    QCoro::connect(sample(m_generation), this, [] { });
}

QCoro::Task<void> DepthSampler::sample(quint64 generation)
{
    const QPointer<DepthSampler> self = this;
    QueuePoller *const poller = m_broker->poller();
    const QStringList polled = queuesToPoll();
    auto poll = poller ? poller->depthOf(polled) : m_broker->depth();
    const auto readings = co_await poll;
    if (!self || generation != m_generation) {
        co_return;
    }
    m_sampling = false;
    if (!readings && readings.error().kind == ErrorKind::Cancelled) {
        co_return; // the connection was closed: nothing failed, and nothing more is to be asked
    }
    m_carriedOver.clear();
    if (readings && poller)
        noteRotation(*readings, polled);
    take(readings);
    m_duration = std::max<EpochMs>(0, m_sampledAt - m_askedAt);
    m_job.start(nextDelay());
    Q_EMIT sampled();
}

void DepthSampler::take(const Result<std::vector<DepthReading>> &readings)
{
    m_job.finish(readings ? nullptr : &readings.error());
    m_error = readings ? std::nullopt : std::optional(readings.error());
    const auto now = m_clock();
    m_sampledAt = now;
    if (readings)
        m_succeededAt = now;
    m_readings = readings.value_or(std::vector<DepthReading>());
    QSet<SeriesKey> told;
    for (const auto &reading : m_readings) {
        const SeriesKey key(reading.queue, reading.group);
        told.insert(key);
        seriesOf(key).add(now, reading.depth);
    }
    // Nothing told of a queue that was there: a gap, not a zero.
    for (auto series = m_series.begin(); series != m_series.end(); ++series) {
        if (!told.contains(series.key())) {
            series->add(now, std::nullopt);
        }
    }
}

DepthSeries &DepthSampler::seriesOf(const SeriesKey &key)
{
    const qsizetype capacity = std::max<qsizetype>(1h / m_interval, 360) + 1;
    const auto found = m_series.find(key);
    return found != m_series.end() ? *found : *m_series.insert(key, DepthSeries(capacity, gapLimit()));
}

EpochMs DepthSampler::gapLimit() const
{
    // A few readings may fail to come; after that a line would be invented.
    return std::max<EpochMs>(DepthSeries::defaultGapLimit, 12 * m_interval.count());
}

const DepthSeries *DepthSampler::series(const QString &queue, const QString &group) const
{
    const auto found = m_series.constFind(SeriesKey(queue, group));
    return found != m_series.cend() ? &*found : nullptr;
}

QList<DepthSampler::SeriesKey> DepthSampler::keys() const
{
    auto result = m_series.keys();
    std::ranges::sort(result);
    return result;
}

} // namespace dlo
