// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/forecastcache.h"
#include "views/depth/depthloader.h"

#include <QPointF>
#include <QPointer>

namespace dlo {

class DepthPane;
class DepthStrip;
class Session;

/*! Keeps a DepthStrip current for the session and queues that a DepthPane is set to, without the pane's help. The value
   and trend follow each poll; the history is read at least once a minute. GUI thread. */
class DepthStripFeed final : public QObject
{
    Q_OBJECT
public:
    //! A child of \a strip.
    DepthStripFeed(DepthPane &pane, DepthStrip &strip);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void follow();
    void refresh();
    void onLoaded();
    void publish();
    [[nodiscard]] QList<DepthKey> countedKeys() const;
    [[nodiscard]] QString scope() const;
    [[nodiscard]] std::optional<qint64> depth() const;
    [[nodiscard]] QStringList trend(qint64 depth, EpochMs now);

    QPointer<DepthPane> m_pane;
    DepthStrip &m_strip;
    QPointer<Session> m_session;
    DepthLoader m_loader;
    ForecastCache m_forecasts;
    QList<DepthKey> m_selected; //!< empty: all queues
    QList<QList<QPointF>> m_history; //!< the sum of the loaded curves
    EpochMs m_readAt = 0;
    EpochMs m_historyFrom = 0; //!< a short history is read at a finer resolution, and more often
    EpochMs m_readLength = 0;
};

} // namespace dlo
