// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthstripfeed.h"

#include "session/session.h"
#include "views/depth/depthpane.h"
#include "views/depth/depthstrip.h"
#include "views/depth/depthsums.h"
#include "views/depth/depthtexts.h"
#include "views/depth/forecasttexts.h"
#include "views/depth/overviewtexts.h"

#include <QEvent>

#include <algorithm>
#include <cstdlib>

namespace dlo {

namespace {
constexpr EpochMs stripReadInterval = 60'000;
} // namespace

DepthStripFeed::DepthStripFeed(DepthPane &pane, DepthStrip &strip)
    : QObject(&strip)
    , m_pane(&pane)
    , m_strip(strip)
{
    connect(&pane, &DepthPane::scopeChanged, this, &DepthStripFeed::follow);
    connect(&m_loader, &DepthLoader::changed, this, &DepthStripFeed::onLoaded);
    strip.installEventFilter(this);
    follow();
}

bool DepthStripFeed::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Show)
        refresh();
    return QObject::eventFilter(watched, event);
}

void DepthStripFeed::follow()
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = m_pane->session();
    m_selected = m_pane->keys();
    m_forecasts.clear();
    m_readAt = m_historyFrom = 0;
    if (m_session) {
        // Queued, so that the sample has been passed to the history before that is read.
        connect(&m_session->depth(), &DepthSampler::sampled, this, &DepthStripFeed::refresh, Qt::QueuedConnection);
        connect(m_session, &Session::stateChanged, this, &DepthStripFeed::publish);
        connect(m_session, &Session::dataChanged, this, &DepthStripFeed::publish);
    }
    m_loader.setSource(m_pane->makeSource());
    refresh();
}

void DepthStripFeed::refresh()
{
    if (!m_session || !m_strip.isVisible())
        return;
    const EpochMs now = m_session->depth().now();
    const auto keys = m_selected.isEmpty() ? m_selected : countedKeys();
    if (keys != m_loader.keys())
        m_historyFrom = 0;
    const EpochMs length = std::clamp<EpochMs>(now - m_historyFrom, DepthSpan::least, DepthStrip::range);
    const bool isDue = m_history.isEmpty() || length < m_readLength / 2
        || std::abs(now - m_readAt) >= std::min(stripReadInterval, length / DepthStrip::sparklineWidth);
    if (keys != m_loader.keys() || (isDue && !m_loader.isReading())) {
        m_readAt = now;
        m_loader.setKeys(keys);
        m_readLength = length;
        m_loader.read(DepthSpan::last(length, now), DepthStrip::sparklineWidth);
    }
    publish();
}

void DepthStripFeed::onLoaded()
{
    const auto &loaded = m_loader.loaded();
    std::vector<const DepthCurve *> curves;
    curves.reserve(loaded.series.size());
    for (const DepthSeriesShown &series : loaded.series)
        curves.push_back(&series.curve);
    m_history.clear();
    for (const auto &run : depthsums::sum(curves, loaded.bucket).runs) {
        if (m_history.isEmpty() && !run.empty() && run.front().at - stripReadInterval > m_historyFrom) {
            m_historyFrom = run.front().at - stripReadInterval;
            QMetaObject::invokeMethod(this, &DepthStripFeed::refresh, Qt::QueuedConnection);
        }
        QList<QPointF> &line = m_history.emplace_back();
        for (const DepthPoint &point : run) {
            if (point.most > point.last) // a peak that was redriven within one pixel
                line.append({double(point.at), double(point.most)});
            line.append({double(point.until), double(point.last)});
        }
    }
    publish();
}

//! The series that add up to the selection. As in the chart, a group that is not polled stands for its queue.
QList<DepthKey> DepthStripFeed::countedKeys() const
{
    const DepthSampler &sampler = m_session->depth();
    QList<DepthKey> keys;
    if (m_selected.isEmpty()) {
        for (const DepthReading &reading : sampler.readings()) {
            if (reading.group.isEmpty())
                keys.append({reading.queue, QString()});
        }
        return keys;
    }
    for (const DepthKey &key : m_selected) {
        const DepthKey queue(key.first, QString());
        const DepthKey &counted = m_selected.contains(queue) || !sampler.series(key.first, key.second) ? queue : key;
        if (!keys.contains(counted))
            keys.append(counted);
    }
    return keys;
}

QString DepthStripFeed::scope() const
{
    if (m_selected.isEmpty())
        return tr("All queues");
    const auto keys = countedKeys();
    return keys.size() == 1 ? depthtexts::name({.curve = {.key = keys.first()}}) : tr("Selected queues");
}

//! Unknown if any part is: a partial sum would look like a drop.
std::optional<qint64> DepthStripFeed::depth() const
{
    const auto keys = countedKeys();
    if (keys.isEmpty() || m_session->depth().error())
        return std::nullopt;
    qint64 sum = 0;
    for (const auto &[queue, group] : keys) {
        const auto part = m_session->counts().of(queue, group);
        if (!part || qAddOverflow(sum, *part, &sum))
            return std::nullopt;
    }
    return sum;
}

QStringList DepthStripFeed::trend(qint64 depth, EpochMs now)
{
    const auto keys = countedKeys();
    OverviewEntry entry{.depth = depth, .growth = 0};
    if (keys.size() == 1 || m_selected.isEmpty())
        entry.forecast = m_forecasts.of(m_session->depth(), keys.size() == 1 ? keys.first() : DepthKey(), now);
    for (const auto &[queue, group] : keys) {
        const auto part = m_session->counts().growth(queue, group);
        entry.growth = entry.growth && part ? std::optional(*entry.growth + *part) : std::nullopt;
    }
    if (entry.forecast.kind == Forecast::Kind::Growing && entry.growth.value_or(0) < 0)
        entry.forecast = {}; // a redrive has just ended that trend
    QStringList wordings = overviewtexts::movement(entry);
    wordings.removeAll(forecasttexts::ahead(entry.forecast)); // the rate says more, with no arrow beside it
    if (std::ranges::all_of(keys,
                            [this](const DepthKey &key) { return m_selected.isEmpty() || m_selected.contains(key); }))
        return wordings;
    // The value differs from the selected group's count in the tree, so say whose it is.
    QStringList named;
    const QString whole = tr("in all groups");
    const QString place = keys.size() == 1 ? tr("in %1", "follows a count; a queue").arg(scope()) : whole;
    for (const QString &words : std::as_const(wordings))
        named.append(place + QStringLiteral(" · ") + words);
    return named << place << whole;
}

void DepthStripFeed::publish()
{
    if (!m_session)
        return m_strip.setSummary({});
    const DepthSampler &sampler = m_session->depth();
    DepthStrip::Summary summary{.scope = scope(), .depth = depth(), .runs = m_history, .now = sampler.now()};
    if (const auto keys = countedKeys(); keys.size() == 1 && m_pane)
        summary.colourSlot = m_pane->colourSlot(keys.first());
    if (summary.depth) {
        summary.trend = trend(*summary.depth, summary.now);
        const QPointF latest(double(sampler.sampledAt()), double(*summary.depth));
        const double end = summary.runs.isEmpty() ? 0 : summary.runs.last().last().x();
        if (latest.x() - end > double(stripReadInterval + sampler.gapLimit()))
            summary.runs.append(QList{latest});
        else if (latest.x() > end)
            summary.runs.last().append(latest);
    } else if (sampler.error()) {
        summary.trend = {tr("polling failed")};
    }
    m_strip.setSummary(summary);
}

} // namespace dlo
