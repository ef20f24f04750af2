// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewmodel.h"

#include "views/common/plainlabel.h"
#include "views/common/text/changetexts.h"

#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
using RowKey = std::pair<QString, QString>;

RowKey rowKey(const OverviewRow &row)
{
    return {row.profileId, row.queue};
}

QHash<RowKey, int> rowNumbers(const std::vector<OverviewRow> &rows)
{
    QHash<RowKey, int> numbers;
    for (int number = 0; const OverviewRow &row : rows)
        numbers.insert(rowKey(row), number++);
    return numbers;
}
} // namespace

bool OverviewModel::setOverview(Overview overview, bool keepOrder)
{
    m_now = overview.now;
    auto &rows = overview.rows;
    const auto shown = rowNumbers(m_rows);
    const auto isShown = [&shown](const OverviewRow &row) { return shown.contains(rowKey(row)); };
    const auto firstEmpty = std::ranges::find_if(rows, &OverviewRow::isEmpty);
    m_emptyCount = int(rows.end() - firstEmpty);
    if (m_emptyCount > 0 || (keepOrder && isShown({})))
        rows.emplace(firstEmpty);
    keepOrder = keepOrder && std::ranges::count_if(rows, isShown) == rowCount();
    if (!m_showsEmpty)
        std::erase_if(rows, [&](const OverviewRow &row) { return row.isEmpty() && !(keepOrder && isShown(row)); });
    if (keepOrder)
        std::ranges::stable_sort(rows, {},
                                 [&](const OverviewRow &row) { return shown.value(rowKey(row), rowCount()); });
    replaceRows(std::move(rows));
    return keepOrder;
}

//! Avoids a reset, so that the selection stays on its queue and the view does not scroll.
void OverviewModel::replaceRows(std::vector<OverviewRow> rows)
{
    const int count = int(rows.size());
    if (count > rowCount()) {
        beginInsertRows({}, rowCount(), count - 1);
        m_rows.insert(m_rows.end(), rows.begin() + rowCount(), rows.end());
        endInsertRows();
    }
    const bool isReordered = !std::ranges::equal(rows, m_rows, {}, rowKey, rowKey);
    if (isReordered) {
        Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
        const auto numbers = rowNumbers(rows);
        const QModelIndexList from = persistentIndexList();
        QModelIndexList to;
        for (const QModelIndex &old : from)
            to.append(index(numbers.value(rowKey(at(old.row())), -1), old.column()));
        changePersistentIndexList(from, to);
    }
    std::ranges::move(rows, m_rows.begin());
    m_attention.clear();
    if (isReordered)
        Q_EMIT layoutChanged({}, VerticalSortHint);
    if (count < rowCount()) {
        beginRemoveRows({}, count, rowCount() - 1);
        m_rows.resize(size_t(count));
        endRemoveRows();
    }
    if (count > 0)
        Q_EMIT dataChanged(index(0, 0), index(count - 1, ColumnCount - 1));
}

const QList<AttentionItem> &OverviewModel::attention(int row) const
{
    const auto [items, isNew] = m_attention.try_emplace(row);
    if (isNew && !isFold(row))
        items->second = overviewtexts::attention(at(row), m_now);
    return items->second;
}

QString OverviewModel::text(const QModelIndex &index) const
{
    const OverviewRow &row = at(index.row());
    const QString unknown = row.queue.isEmpty() || row.isLiveQueue ? QString() : u"?"_s;
    switch (index.column()) {
    case QueueColumn:
        if (isFold(index.row()))
            return (m_showsEmpty ? u"▾ "_s : u"▸ "_s) + tr("%Ln empty queue(s)", nullptr, m_emptyCount);
        return row.queue.isEmpty() ? tr("All queues") : row.queue;
    case ConnectionColumn:
        return row.connectionName;
    case DepthColumn:
        return row.depth ? QLocale().toString(*row.depth) : unknown;
    case ChangeColumn:
        return row.change.arrived ? changetexts::figure(row.change) : unknown;
    case AttentionColumn: {
        QStringList lines;
        for (const AttentionItem &item : attention(index.row()))
            lines.append(item.label + (item.label.isEmpty() || item.text.isEmpty() ? QString() : u": "_s) + item.text
                         + item.detail);
        return lines.join(u'\n');
    }
    default:
        return {};
    }
}

QVariant OverviewModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    switch (role) {
    case Qt::DisplayRole:
        return text(index);
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case Qt::ToolTipRole:
        if (const QueueChange &change = at(index.row()).change; index.column() == ChangeColumn && change.since > 0)
            return overviewtexts::changeDescription(change, m_now);
        return PlainLabel::literalToolTip(text(index));
    case Qt::AccessibleDescriptionRole:
        if (const QString link = attention(index.row()).value(0).link; !link.isEmpty())
            return tr("Space: %1").arg(link);
        return {};
    default:
        return {};
    }
}

QVariant OverviewModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter
                   | (section == DepthColumn || section == ChangeColumn ? Qt::AlignTrailing : Qt::AlignLeading));
    if (role != Qt::DisplayRole || orientation != Qt::Horizontal)
        return {};
    return QStringList{tr("Queue"),  tr("Connection"),     tr("Depth"), tr("Change", "of a queue's depth"),
                       tr("7 days"), tr("Needs attention")}
        .value(section);
}

} // namespace dlo
