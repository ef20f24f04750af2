// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/groupstable.h"

#include "views/causes/groupdelegate.h"
#include "views/causes/grouprows.h"
#include "views/common/pointerhold.h"

#include <QHeaderView>

using namespace Qt::StringLiterals;

namespace dlo {

GroupsTable::GroupsTable(GroupRows &rows, QWidget *parent)
    : CauseTable(rows, rows, Layout::Summary, parent)
    , m_rows(rows)
{
    setObjectName(u"groupsTable"_s);
    horizontalHeader()->setSortIndicator(GroupRows::Count, Qt::DescendingOrder);
    setSortingEnabled(true);
    connect(new PointerHold(this), &PointerHold::heldChanged, &rows, &GroupRows::setOrderHeld);
}

//! An emptied cause leaves from the end, and the view would scroll to its neighbour.
void GroupsTable::rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last)
{
    if (first > 0 && currentIndex().row() >= first)
        selectionModel()->setCurrentIndex(m_rows.index(std::clamp(rowAt(0), 0, first - 1), 0),
                                          QItemSelectionModel::NoUpdate);
    CauseTable::rowsAboutToBeRemoved(parent, first, last);
}

void GroupsTable::showLargest()
{
    const auto &groups = m_rows.groups().groups;
    const auto largest = std::ranges::max_element(groups, {}, &LetterGroup::count);
    if (largest == groups.end())
        return;
    const QModelIndex index = m_rows.index(int(largest - groups.begin()), 0);
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::NoUpdate);
    scrollTo(index);
}

QByteArrayList GroupsTable::visibleKeys() const
{
    const int first = std::max(rowAt(0), 0);
    const int end = std::min(m_rows.rowCount(), first + viewport()->height() / GroupDelegate::rowHeight(font()) + 2);
    QByteArrayList keys;
    for (int row = first; row < end; ++row)
        keys.append(m_rows.group(row)->value.key);
    return keys;
}

} // namespace dlo
