// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthkeeper.h"

#include "monitoring/depth/curveforecast.h"
#include "monitoring/depth/depthhistory.h"

#include <QPointer>

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;

namespace dlo {

DepthKeeper::DepthKeeper(const QString &file, QObject *parent)
    : QObject(parent)
    , m_history(std::make_unique<DepthHistory>(file))
{
    m_changeTimer.setSingleShot(true);
    connect(&m_changeTimer, &QTimer::timeout, this, &DepthKeeper::emitPastChanged);
    // Reports a damaged file even if nothing is sampled. Loading SQLite any earlier would delay the first paint.
    QTimer::singleShot(500ms, this, [this] { ask([](DepthHistory &history) { return history.open(); }); });
}

DepthKeeper::~DepthKeeper()
{
    m_worker.post([this] { m_history->close(); });
}

template <typename Call>
QCoro::Task<std::invoke_result_t<Call, DepthHistory &>> DepthKeeper::ask(Call call)
{
    const QPointer<DepthKeeper> self(this);
    auto told = co_await m_worker.run([this, todo = std::move(call)] {
        auto answer = todo(*m_history);
        return std::pair(std::move(answer), m_history->trouble());
    });
    if (self && std::exchange(m_trouble, told.second) != told.second)
        Q_EMIT troubleChanged();
    co_return std::move(told.first);
}

void DepthKeeper::keep(const QString &broker, EpochMs at, std::vector<DepthSample> samples, bool temporary,
                       EpochMs gapLimit)
{
    BrokerState &state = m_brokers[broker];
    state.gapLimit = gapLimit;
    state.isUnreadable
        = std::ranges::none_of(samples, [](const DepthSample &sample) { return sample.depth.has_value(); });
    write({.broker = broker, .at = at, .samples = std::move(samples), .temporary = temporary, .gapLimit = gapLimit});
}

//! Readings that come while the worker is busy are written together.
QCoro::Task<void> DepthKeeper::write(DepthReadingOf reading)
{
    const QPointer<DepthKeeper> self(this);
    {
        const QMutexLocker lock(&m_mutex);
        m_waiting.push_back(reading);
    }
    auto writing = ask([this](DepthHistory &history) { return history.keep(takeWaiting()); });
    if (const auto written = co_await writing; self && written)
        Q_EMIT kept(reading.broker, reading.at);
}

std::vector<DepthReadingOf> DepthKeeper::takeWaiting()
{
    const QMutexLocker lock(&m_mutex);
    return std::exchange(m_waiting, {});
}

void DepthKeeper::addArchive(const QString &broker, PastDepths depths)
{
    m_worker.post([this, broker, depths = std::move(depths)] { m_history->backfill(broker).addArchive(depths); });
    notePastChanged(broker);
}

void DepthKeeper::setFailures(const QString &broker, const QString &queue, QMap<QString, SharedFailureHistory> byGroup)
{
    m_worker.post([this, broker, queue, byGroup = std::move(byGroup)] {
        m_history->backfill(broker).setFailures(queue, byGroup);
    });
    notePastChanged(broker);
}

void DepthKeeper::setArchiveNote(const QString &broker, const QString &note)
{
    if (std::exchange(m_brokers[broker].archiveNote, note) != note)
        notePastChanged(broker);
}

void DepthKeeper::notePastChanged(const QString &broker)
{
    m_changedBrokers.insert(broker);
    if (!m_changeTimer.isActive())
        m_changeTimer.start(0ms);
}

//! The first change is reported at once. Those that follow are combined, because hundreds of queues may be read.
void DepthKeeper::emitPastChanged()
{
    const QSet<QString> brokers = std::exchange(m_changedBrokers, {});
    if (!brokers.isEmpty())
        m_changeTimer.start(150ms);
    for (const QString &broker : brokers)
        Q_EMIT pastChanged(broker);
}

QCoro::Task<Result<std::vector<DepthCurve>>> DepthKeeper::curves(QString broker, QList<DepthKey> keys, EpochMs from,
                                                                 EpochMs to, int mostPoints, std::stop_token stop)
{
    return ask([broker = std::move(broker), keys = std::move(keys), from, to, mostPoints, stop = std::move(stop)](
                   DepthHistory &history) { return history.curves(broker, keys, from, to, mostPoints, stop); });
}

QCoro::Task<QHash<DepthKey, Forecast>> DepthKeeper::forecasts(QString broker, QList<DepthKey> keys, EpochMs now)
{
    const BrokerState state = m_brokers.value(broker);
    return ask([broker = std::move(broker), keys = std::move(keys), now, state](DepthHistory &history) {
        return state.isUnreadable ? QHash<DepthKey, Forecast>()
                                  : forecastCurves(history, broker, keys, now, state.gapLimit);
    });
}

QCoro::Task<Result<std::vector<DepthKey>>> DepthKeeper::keys(QString broker)
{
    return ask([broker = std::move(broker)](DepthHistory &history) { return history.keys(broker); });
}

QCoro::Task<Result<qint64>> DepthKeeper::exportCsv(QString broker, EpochMs from, EpochMs to, QString file,
                                                   std::stop_token stop)
{
    return ask([broker = std::move(broker), from, to, file = std::move(file), stop = std::move(stop)](
                   DepthHistory &history) { return history.exportCsv(broker, from, to, file, stop); });
}

} // namespace dlo
