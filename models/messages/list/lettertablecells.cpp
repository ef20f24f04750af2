// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of LetterTableModel whose columns are places in payloads.

#include "messages/list/lettertablemodel.h"

#include "messages/list/payloadcells.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

const std::vector<FieldPath> &LetterTableModel::payloadPaths() const
{
    return m_cells->paths();
}

void LetterTableModel::setPayloadPaths(const std::vector<FieldPath> &paths)
{
    for (int at = int(payloadPaths().size()) - 1; at >= 0; --at) {
        if (!std::ranges::contains(paths, payloadPaths()[size_t(at)])) {
            removePayloadColumn(at);
        }
    }
    const auto stay = std::ranges::mismatch(payloadPaths(), paths).in1 - payloadPaths().begin();
    while (qsizetype(payloadPaths().size()) > stay) {
        removePayloadColumn(int(payloadPaths().size()) - 1);
    }
    if (payloadPaths().size() == paths.size()) {
        return;
    }
    beginInsertColumns({}, columnCount(), ColumnCount + int(paths.size()) - 1);
    m_cells->setPaths(paths);
    endInsertColumns();
}

const QString &LetterTableModel::faultField() const
{
    return m_cells->faultField();
}

void LetterTableModel::setFaultField(const QString &field)
{
    if (field == faultField())
        return;
    m_cells->setFaultField(field);
    Q_EMIT headerDataChanged(Qt::Horizontal, Error, Error);
    emitColumnsChanged(Error, Error, {Qt::DisplayRole, PreviewRole});
    if (m_sortColumn == Error)
        reorder();
}

//! The tool tip keeps the error's own words.
QString LetterTableModel::errorCell(int row, bool isToolTip) const
{
    const auto cells = m_cells->of(m_store.serials()[m_order[size_t(row)]], entry(row));
    if (!cells)
        return m_cells->isMasking() || !faultField().isEmpty() ? u"…"_s : shown(row).error;
    if (!isToolTip && (!cells->fault.isEmpty() || !faultField().isEmpty()))
        return cells->fault;
    return m_cells->isMasking() ? cells->error : shown(row).error;
}

void LetterTableModel::refreshNames()
{
    m_cells->clear();
    emitColumnsChanged(Error, columnCount() - 1, {Qt::DisplayRole, PreviewRole});
    if (m_sortColumn == Name)
        reorder();
}

void LetterTableModel::removePayloadColumn(int at)
{
    const int column = ColumnCount + at;
    auto left = payloadPaths();
    left.erase(left.begin() + at);
    beginRemoveColumns({}, column, column);
    m_cells->setPaths(left);
    const bool wasSorted = m_sortColumn == column;
    if (wasSorted) {
        m_sortColumn = FailedAt;
        m_sortOrder = Qt::DescendingOrder;
    } else if (m_sortColumn > column) {
        --m_sortColumn;
    }
    endRemoveColumns();
    if (wasSorted) {
        reorder();
    }
}

//! Nothing: it will be known later.
std::optional<QString> LetterTableModel::payloadCell(const QModelIndex &index) const
{
    const auto row = m_order[size_t(index.row())];
    const auto cells = m_cells->of(m_store.serials()[row], m_store.entry(row));
    if (!cells)
        return std::nullopt;
    if (index.column() >= ColumnCount)
        return cells->ofPaths.at(index.column() - ColumnCount);
    if (index.column() == Name)
        return cells->name.isEmpty() ? shown(index.row()).name() : cells->name;
    return index.column() == Key ? cells->key : previewText(cells->preview);
}

QVariant LetterTableModel::payloadData(const QModelIndex &index, int role) const
{
    if (role == Qt::TextAlignmentRole) {
        return int(Qt::AlignVCenter | Qt::AlignLeft);
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole && role != Qt::AccessibleTextRole && role != SortRole) {
        return {};
    }
    const auto text = payloadCell(index);
    if (!text) {
        return role == SortRole ? QVariant() : u"…"_s;
    }
    const QString otherwise = tr("Not in this message");
    switch (role) {
    case Qt::DisplayRole:
        return text->isEmpty() ? u"–"_s : *text;
    case Qt::ToolTipRole:
        if (text->isEmpty() && remarks(index).isEmpty())
            return otherwise;
        return u"<p style=\"white-space:pre-wrap\">%1</p>"_s.arg(
            (remarks(index) << (text->isEmpty() ? otherwise : *text)).join(u'\n').toHtmlEscaped());
    case Qt::AccessibleTextRole:
        return accessibleText(index, text->isEmpty() ? otherwise : *text);
    default:
        return text->isEmpty() ? QVariant() : QVariant(*text);
    }
}

void LetterTableModel::showPayloadCells(quint64 serial)
{
    const auto row = m_store.rowsOf({serial}).front();
    const auto shown = row < 0 ? m_order.end() : std::ranges::find(m_order, quint32(row));
    if (shown == m_order.end()) {
        return;
    }
    const int at = int(shown - m_order.begin());
    Q_EMIT dataChanged(index(at, Error), index(at, columnCount() - 1), {Qt::DisplayRole, PreviewRole});
}

} // namespace dlo
