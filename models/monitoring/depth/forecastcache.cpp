// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/forecastcache.h"

#include "monitoring/depth/depthkeeper.h"

namespace dlo {

ForecastCache::ForecastCache(DepthKeeper &keeper, QObject *parent)
    : QObject(parent)
    , m_keeper(keeper)
{
    connect(&keeper, &DepthKeeper::pastChanged, this, &ForecastCache::invalidate);
    connect(&keeper, &DepthKeeper::kept, this, [this](const QString &broker, EpochMs at) {
        m_entries[broker].now = at;
        invalidate(broker);
    });
}

Forecast ForecastCache::of(const QString &broker, const DepthKey &key, EpochMs now)
{
    Entry &entry = m_entries[broker];
    const bool isNew = !entry.requestedAt.contains(key);
    entry.requestedAt.insert(key, now);
    entry.now = now;
    if (isNew || now - entry.computedAt > DepthKeeper::defaultGapLimit)
        invalidate(broker);
    return entry.forecasts.value(key);
}

void ForecastCache::invalidate(const QString &broker)
{
    Entry &entry = m_entries[broker];
    entry.isStale = true;
    if (!entry.requestedAt.isEmpty() && !std::exchange(entry.isBusy, true))
        QTimer::singleShot(0, this, [this, broker] { refresh(broker); });
}

void ForecastCache::refresh(const QString &broker)
{
    constexpr EpochMs unusedAfter = 300'000;
    Entry &entry = m_entries[broker];
    entry.isStale = false;
    entry.computedAt = entry.now;
    entry.requestedAt.removeIf(
        [&](QHash<DepthKey, EpochMs>::iterator each) { return entry.now - *each > unusedAfter; });
    QCoro::connect(m_keeper.forecasts(broker, entry.requestedAt.keys(), entry.now), this,
                   [this, broker, &entry](const QHash<DepthKey, Forecast> &forecasts) {
                       entry.isBusy = false;
                       if (entry.isStale)
                           invalidate(broker);
                       if (std::exchange(entry.forecasts, forecasts) != forecasts)
                           Q_EMIT changed();
                   });
}

} // namespace dlo
