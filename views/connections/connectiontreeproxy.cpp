// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectiontreeproxy.h"

#include "monitoring/depth/forecastcache.h"
#include "session/blockagewatch.h"
#include "session/profilestore.h"
#include "triage/workspace/queuetreemodel.h"
#include "triage/workspace/workspace.h"
#include "views/connections/environmentlabel.h"
#include "views/overview/depth/forecasttexts.h"
#include "views/common/text/blockagetexts.h"

namespace dlo {

ConnectionTreeProxy::ConnectionTreeProxy(Workspace &workspace, QObject *parent)
    : QSortFilterProxyModel(parent)
    , m_workspace(workspace)
{
    setRecursiveFilteringEnabled(true);
    setFilterCaseSensitivity(Qt::CaseInsensitive);
}

ConnectionTreeProxy::~ConnectionTreeProxy() = default;

bool ConnectionTreeProxy::isOtherQueues(const QModelIndex &index)
{
    return index.data(QueueTreeModel::KindRole).value<QueueTreeModel::Kind>() == QueueTreeModel::Kind::OtherQueues;
}

bool ConnectionTreeProxy::filterAcceptsRow(int row, const QModelIndex &parent) const
{
    const QModelIndex index = sourceModel()->index(row, 0, parent);
    for (QModelIndex at = index; at.isValid(); at = at.parent()) {
        if (!isOtherQueues(at) && QSortFilterProxyModel::filterAcceptsRow(at.row(), at.parent()))
            return true;
    }
    return m_kept == index;
}

QString ConnectionTreeProxy::alertsOf(const QModelIndex &index) const
{
    if (m_alerts.isEmpty() || isOtherQueues(index))
        return {};
    const QString connection = index.data(QueueTreeModel::ProfileIdRole).toString();
    const QString queue = index.data(QueueTreeModel::QueueRole).toString();
    const QString group = index.data(QueueTreeModel::GroupRole).toString();
    QStringList lines;
    for (const TreeAlert &alert : m_alerts) {
        if (alert.connection == connection && alert.queue == queue && (group.isEmpty() || alert.group == group))
            lines.append(tr("Alert firing: %1").arg(alert.text));
    }
    return lines.join(u'\n');
}

QString ConnectionTreeProxy::blockagesOf(const QModelIndex &index) const
{
    const QString connection = index.data(QueueTreeModel::ProfileIdRole).toString();
    Session *session = m_workspace.session(connection);
    if (!session)
        return {};
    const auto *tree = qobject_cast<const QueueTreeModel *>(sourceModel());
    const QString queue = index.data(QueueTreeModel::QueueRole).toString();
    const QString group = index.data(QueueTreeModel::GroupRole).toString();
    QStringList lines;
    for (const Blockage &blockage : session->blockages().blockages()) {
        const bool isInRow = isOtherQueues(index)
            ? isOtherQueues(tree->find(connection, blockage.queue).parent())
            : (queue.isEmpty() || queue == blockage.queue) && (group.isEmpty() || group == blockage.group);
        if (isInRow)
            lines.append(blockagetexts::withGroup(blockage, session->depth().now()));
    }
    return lines.join(u'\n');
}

QString ConnectionTreeProxy::trendOf(const QModelIndex &index) const
{
    Session *session = m_workspace.session(index.data(QueueTreeModel::ProfileIdRole).toString());
    if (!session || !index.data(QueueTreeModel::DepthRole).isValid())
        return {};
    if (!m_forecasts)
        m_forecasts = std::make_unique<ForecastCache>(m_workspace.depths());
    const DepthKey key(index.data(QueueTreeModel::QueueRole).toString(),
                       index.data(QueueTreeModel::GroupRole).toString());
    return forecasttexts::sentence(m_forecasts->of(session->addressKey(), key, session->depth().now()));
}

void ConnectionTreeProxy::prefetchTrend(const QModelIndex &index) const
{
    std::ignore = trendOf(index);
}

QVariant ConnectionTreeProxy::data(const QModelIndex &index, int role) const
{
    if (role == AlertsRole)
        return alertsOf(index);
    if (role == BlockedRole)
        return blockagesOf(index);
    if (role == TrendRole)
        return trendOf(index);
    if (role == LabelRole) {
        const auto profile = m_workspace.profiles().find(index.data(QueueTreeModel::ProfileIdRole).toString());
        return profile && !index.parent().isValid() ? environmentLabel(*profile) : QString();
    }
    if (role == Qt::AccessibleTextRole && index.isValid() && index.column() == QueueTreeModel::Name) {
        QStringList notes{index.data(QueueTreeModel::MarkRole).toString(),
                          index.data(QueueTreeModel::NotesRole).toString(), alertsOf(index), blockagesOf(index)};
        notes.removeAll(QString());
        if (!notes.isEmpty())
            return QString(index.data().toString() + u'\n' + notes.join(u'\n'));
    }
    if (role == Qt::AccessibleDescriptionRole && index.data(QueueTreeModel::OfflineRole).toBool())
        return tr("Offline: last known value");
    if (role == Qt::AccessibleDescriptionRole && index.data(QueueTreeModel::BacklogRole).isValid())
        return tr("Messages that were waiting for a consumer at the last refresh. They are not dead letters.");
    if (role == Qt::AccessibleDescriptionRole && index.data(QueueTreeModel::StaleRole).toBool())
        return tr("Last known value");
    if (role == Qt::AccessibleDescriptionRole && index.isValid())
        return index.data(index.column() == QueueTreeModel::Name ? LabelRole : TrendRole);
    return QSortFilterProxyModel::data(index, role);
}

} // namespace dlo
