// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/forecastcache.h"
#include "views/depth/sparkline.h"

#include <QHash>
#include <QObject>
#include <QSizeF>

#include <functional>
#include <optional>

class QModelIndex;

namespace dlo {

class Session;
class Workspace;

/*! What rows of the connection tree tell of their depth over time: a line of the last 15 minutes and where it is going.
   A connection has those of all its queues together. Each is made when it is first asked for after a new sample and
   kept until the next, so that a tree of hundreds of queues costs what is seen of it. GUI thread. */
class TreeRowDepths final : public QObject
{
    Q_OBJECT
public:
    explicit TreeRowDepths(Workspace &workspace, QObject *parent = nullptr);

    //! Into a rectangle of that size at the origin. Empty where nothing was sampled. Valid until the next call.
    [[nodiscard]] const Sparkline &sparkline(const QModelIndex &index, QSizeF size);
    [[nodiscard]] Forecast forecast(const QModelIndex &index);
    //! "12 more in the last 5 minutes; growing by about 140 an hour, doubles in about 11 min"; empty when unknown.
    [[nodiscard]] QString words(const QModelIndex &index);
    //! Its first half.
    [[nodiscard]] static QString growthInWords(const QModelIndex &index);
    using ColourSlots = std::function<int(const DepthKey &)>;
    void setColourSlots(ColourSlots colourSlots) { m_colourSlots = std::move(colourSlots); }
    //! Of the row's line in the chart, see seriesColour(). None for a connection.
    [[nodiscard]] std::optional<int> colourSlot(const QModelIndex &index) const;
    //! How many lines were made so far.
    [[nodiscard]] int made() const { return m_made; }

private:
    struct Line
    {
        QSizeF size = {};
        Sparkline sparkline = {};
    };
    struct Kept
    {
        QHash<DepthKey, Line> lines = {};
        ForecastCache forecasts = {};
    };
    void watch(Session *session);
    [[nodiscard]] Session *sessionOf(const QModelIndex &index) const;

    Workspace &m_workspace;
    QHash<QString, Kept> m_kept; //!< by profile
    ColourSlots m_colourSlots;
    int m_made = 0;
};

} // namespace dlo
