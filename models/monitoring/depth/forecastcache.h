// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/forecast.h"

#include <QHash>
#include <QObject>

#include <map>

namespace dlo {

class DepthKeeper;

//! Gives views the forecasts of a DepthKeeper without waiting, and updates those that are in use. GUI thread.
class ForecastCache final : public QObject
{
    Q_OBJECT
public:
    explicit ForecastCache(DepthKeeper &keeper, QObject *parent = nullptr);

    //! Unknown until it has been computed. An empty queue name stands for all queues together.
    [[nodiscard]] Forecast of(const QString &broker, const DepthKey &key, EpochMs now);

Q_SIGNALS:
    void changed();

private:
    struct Entry
    {
        QHash<DepthKey, EpochMs> requestedAt = {};
        QHash<DepthKey, Forecast> forecasts = {};
        EpochMs now = 0;
        EpochMs computedAt = 0;
        bool isStale = false;
        bool isBusy = false;
    };
    void invalidate(const QString &broker);
    void refresh(const QString &broker);

    DepthKeeper &m_keeper;
    std::map<QString, Entry> m_entries; //!< by broker
};

} // namespace dlo
