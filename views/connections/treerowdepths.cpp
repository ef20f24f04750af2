// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/treerowdepths.h"

#include "depth/depthtotal.h"
#include "session/profilestore.h"
#include "session/queuetreemodel.h"
#include "session/workspace.h"
#include "views/depth/forecasttexts.h"

#include <QDateTime>

namespace dlo {

namespace {

constexpr EpochMs trendSpan = EpochMs(15) * 60 * 1000;

DepthKey keyOf(const QModelIndex &index)
{
    return {index.data(QueueTreeModel::QueueRole).toString(), index.data(QueueTreeModel::GroupRole).toString()};
}

Sparkline made(const DepthSampler &sampler, const DepthKey &key, QSizeF size)
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const QRectF into(QPointF(), size);
    if (key.first.isEmpty())
        return Sparkline::of(totalOf(sampler, now - trendSpan), now - trendSpan, now, into);
    const DepthSeries *series = sampler.series(key.first, key.second);
    return series != nullptr ? Sparkline::of(*series, now - trendSpan, now, into) : Sparkline();
}

} // namespace

TreeRowDepths::TreeRowDepths(Workspace &workspace, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
{
    workspace.forEachSession(this, &TreeRowDepths::watch);
    connect(&workspace, &Workspace::sessionClosing, this,
            [this](const Session *session) { m_kept.remove(session->profile().id); });
}

void TreeRowDepths::watch(Session *session)
{
    const QString id = session->profile().id;
    connect(&session->depth(), &DepthSampler::sampled, this, [this, id] {
        if (const auto kept = m_kept.find(id); kept != m_kept.end())
            kept->lines.clear();
    });
    // Another broker: what was known of the one before is gone.
    connect(session, &Session::stateChanged, this, [this, id] { m_kept.remove(id); });
}

Session *TreeRowDepths::sessionOf(const QModelIndex &index) const
{
    return m_workspace.session(index.data(QueueTreeModel::ProfileIdRole).toString());
}

const Sparkline &TreeRowDepths::sparkline(const QModelIndex &index, QSizeF size)
{
    static const Sparkline none;
    Session *session = sessionOf(index);
    if (session == nullptr)
        return none;
    const DepthKey key = keyOf(index);
    Line &line = m_kept[session->profile().id].lines[key];
    if (line.size != size) {
        line = {.size = size, .sparkline = dlo::made(session->depth(), key, size)};
        ++m_made;
    }
    return line.sparkline;
}

std::optional<int> TreeRowDepths::colourSlot(const QModelIndex &index) const
{
    const DepthKey key = keyOf(index);
    return m_colourSlots && !key.first.isEmpty() ? std::optional(m_colourSlots(key)) : std::nullopt;
}

Forecast TreeRowDepths::forecast(const QModelIndex &index)
{
    Session *session = sessionOf(index);
    if (session == nullptr)
        return {};
    return m_kept[session->profile().id].forecasts.of(session->depth(), keyOf(index),
                                                      QDateTime::currentMSecsSinceEpoch());
}

QString TreeRowDepths::words(const QModelIndex &index)
{
    const QString growth = growthInWords(index);
    const QString ahead = forecasttexts::sentence(forecast(index));
    if (growth.isEmpty() || ahead.isEmpty())
        return growth + ahead;
    return tr("%1; %2", "what changed, and where it is going").arg(growth, ahead);
}

QString TreeRowDepths::growthInWords(const QModelIndex &index)
{
    const QVariant growth = index.data(QueueTreeModel::GrowthRole);
    if (!growth.isValid())
        return {};
    const qint64 change = growth.toLongLong();
    if (change == 0)
        return tr("No change in the last 5 minutes");
    const int count = int(qMin(qAbs(change), qint64(INT_MAX)));
    return change > 0 ? tr("%Ln more in the last 5 minutes", nullptr, count)
                      : tr("%Ln fewer in the last 5 minutes", nullptr, count);
}

} // namespace dlo
