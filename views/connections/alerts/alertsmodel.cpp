// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/alertsmodel.h"

#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/text/visibletext.h"

#include <QFont>
#include <QGuiApplication>
#include <QPalette>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

AlertsModel::AlertsModel(QObject *parent)
    : QAbstractTableModel(parent)
{
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        if (!m_alerts.empty())
            Q_EMIT dataChanged(index(0, What), index(int(m_alerts.size()) - 1, What));
    });
}

void AlertsModel::setAlerts(std::vector<AlertRecord> alerts)
{
    // New ones come in front; those that stay keep selection and scroll position, and the oldest may go.
    const auto first
        = m_alerts.empty() ? alerts.end() : std::ranges::find(alerts, m_alerts.front().id, &AlertRecord::id);
    const auto fresh = int(first - alerts.begin());
    const auto stay = alerts.size() - std::size_t(fresh);
    const bool fits = first != alerts.end() && stay <= m_alerts.size()
        && std::equal(first, alerts.end(), m_alerts.begin(), m_alerts.begin() + qsizetype(stay),
                      [](const AlertRecord &one, const AlertRecord &other) { return one.id == other.id; });
    if (!fits) {
        beginResetModel();
        m_alerts = std::move(alerts);
        endResetModel();
        return;
    }
    if (stay < m_alerts.size()) {
        beginRemoveRows({}, int(stay), int(m_alerts.size()) - 1);
        m_alerts.resize(stay);
        endRemoveRows();
    }
    if (fresh > 0) {
        beginInsertRows({}, 0, fresh - 1);
        m_alerts = std::move(alerts);
        endInsertRows();
    } else {
        m_alerts = std::move(alerts);
    }
    if (int(m_alerts.size()) > fresh)
        Q_EMIT dataChanged(index(fresh, 0), index(int(m_alerts.size()) - 1, ColumnCount - 1));
}

void AlertsModel::changeId(qint64 id, qint64 other)
{
    if (const int row = rowOf(id); row >= 0)
        m_alerts[std::size_t(row)].id = other;
}

int AlertsModel::rowOf(qint64 id) const
{
    const auto found = std::ranges::find(m_alerts, id, &AlertRecord::id);
    return found == m_alerts.end() ? -1 : int(found - m_alerts.begin());
}

int AlertsModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_alerts.size());
}

int AlertsModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(ColumnCount);
}

QString AlertsModel::text(const AlertRecord &alert, int column)
{
    switch (column) {
    case When:
        return DisplayTime::dateTime(alert.at);
    case Connection:
        return visible(alert.connectionName);
    case Queue:
        return alerttexts::place(alert.queue, alert.group);
    case What:
        return alerttexts::what(alert);
    case Rule:
        return visible(alert.ruleName);
    case State:
        return alerttexts::state(alert);
    default:
        return {};
    }
}

QVariant AlertsModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid))
        return {};
    const auto &alert = at(index.row());
    switch (role) {
    case Qt::DisplayRole:
        return text(alert, index.column());
    case Qt::ToolTipRole:
        return PlainLabel::literalToolTip(index.column() == What && !alert.detail.isEmpty()
                                              ? alerttexts::what(alert) + u'\n' + alerttexts::shownDetail(alert)
                                              : text(alert, index.column()));
    case Qt::FontRole:
        if (!alert.endedAt && !alert.acknowledgedAt) {
            QFont bold;
            bold.setBold(true);
            return bold;
        }
        return {};
    case Qt::ForegroundRole:
        if (alert.endedAt)
            return colours::muted(QGuiApplication::palette());
        return index.column() == State && !alert.acknowledgedAt ? colours::problem(QGuiApplication::palette())
                                                                : QVariant();
    default:
        return {};
    }
}

QVariant AlertsModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    const QVariantList titles{tr("Time (%1)").arg(DisplayTime::zoneName()),
                              tr("Connection"),
                              tr("Queue"),
                              tr("Details"),
                              tr("Rule"),
                              tr("State")};
    return titles.value(section);
}

} // namespace dlo
