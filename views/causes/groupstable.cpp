// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/groupstable.h"

#include "views/causes/groupdelegate.h"
#include "views/causes/grouprows.h"
#include "views/common/pointerhold.h"
#include "views/common/rowtable.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QScrollBar>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

GroupsTable::GroupsTable(GroupRows &rows, QWidget *parent)
    : QTableView(parent)
    , m_rows(rows)
    , m_delegate(new GroupDelegate(rows, this))
{
    setObjectName(u"groupsTable"_s);
    setAccessibleName(tr("Failure causes"));
    // An emptied cause leaves from the end, and the view would scroll to its neighbour. This precedes the view's own
    // slot.
    connect(&rows, &QAbstractItemModel::rowsAboutToBeRemoved, this, [this](const QModelIndex &, int first) {
        if (first > 0 && currentIndex().row() >= first)
            selectionModel()->setCurrentIndex(m_rows.index(std::clamp(rowAt(0), 0, first - 1), 0),
                                              QItemSelectionModel::NoUpdate);
    });
    setModel(&rows);
    setItemDelegate(m_delegate);
    setUpPageTable(this);
    setMouseTracking(true);
    setVerticalScrollMode(ScrollPerPixel);
    setSelectionMode(SingleSelection);
    setEditTriggers(NoEditTriggers);
    setHorizontalScrollMode(ScrollPerPixel);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSortIndicator(GroupRows::Count, Qt::DescendingOrder);
    setSortingEnabled(true);
    connect(new PointerHold(this), &PointerHold::heldChanged, &rows, &GroupRows::setOrderHeld);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &GroupsTable::visibleRowsChanged);
    connect(&rows, &QAbstractItemModel::layoutChanged, this, &GroupsTable::visibleRowsChanged);
    fit();
}

int GroupsTable::highlighted() const
{
    const QItemSelection selection = selectionModel()->selection();
    return selection.isEmpty() ? -1 : selection.first().top();
}

void GroupsTable::setHighlighted(int row)
{
    if (row == highlighted())
        return;
    const QScopedValueRollback highlighting(m_highlighting, true);
    if (row < 0)
        return clearSelection();
    selectionModel()->setCurrentIndex(m_rows.index(row, std::max(currentIndex().column(), 0)),
                                      QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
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

QRect GroupsTable::controlRect(const QModelIndex &index) const
{
    return m_delegate->controlRect(index, visualRect(index), font());
}

int GroupsTable::widthFor(int column, int digits) const
{
    const QFontMetrics metrics = fontMetrics();
    const int title = metrics.horizontalAdvance(m_rows.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
    const int sortIndicator = metrics.height() + style::smallGap;
    return std::max(digits * metrics.horizontalAdvance(u'0'), column == GroupRows::Value ? 0 : title + sortIndicator)
        + 2 * style::cellPadding(font());
}

//! In a narrow window, the times and then the status make room for the cause.
void GroupsTable::fit()
{
    verticalHeader()->setDefaultSectionSize(GroupDelegate::rowHeight(font()));
    const int count = widthFor(GroupRows::Count, 9);
    const int step = std::clamp(width() * 28 / 100, widthFor(GroupRows::Step, 20), widthFor(GroupRows::Step, 60));
    int room = width() - count - step;
    for (const int column : {GroupRows::Status, GroupRows::LastSeen, GroupRows::FirstSeen}) {
        const int needed
            = column == GroupRows::Status ? std::max(widthFor(column, 14), width() * 16 / 100) : widthFor(column, 10);
        const bool fits = room - needed >= widthFor(GroupRows::Value, 28);
        room -= fits ? needed : 0;
        setColumnHidden(column, !fits);
        setColumnWidth(column, needed);
    }
    setColumnWidth(GroupRows::Value, std::max(room, widthFor(GroupRows::Value, 10)));
    setColumnWidth(GroupRows::Count, count);
    setColumnWidth(GroupRows::Step, step - (width() - viewport()->width())); // A scroll bar moves no other column.
}

QItemSelectionModel::SelectionFlags GroupsTable::selectionCommand(const QModelIndex & /*index*/,
                                                                  const QEvent * /*event*/) const
{
    return QItemSelectionModel::NoUpdate;
}

//! Screen readers select through the selection model.
void GroupsTable::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTableView::selectionChanged(selected, deselected);
    if (!m_highlighting && !selected.isEmpty())
        Q_EMIT rowRequested(selected.first().top());
}

void GroupsTable::mousePressEvent(QMouseEvent *event)
{
    const QModelIndex index = indexAt(event->position().toPoint());
    m_pressed = event->button() == Qt::LeftButton ? index : QModelIndex();
    if (index.isValid() && event->button() == Qt::RightButton) {
        selectionModel()->setCurrentIndex(index.siblingAtColumn(0), QItemSelectionModel::NoUpdate);
        if (index.row() != highlighted())
            Q_EMIT rowRequested(index.row());
    }
}

void GroupsTable::mouseMoveEvent(QMouseEvent *event)
{
    viewport()->setCursor(indexAt(event->position().toPoint()).isValid() ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (event->buttons() == Qt::NoButton) // dragging would move the current row away from the highlight
        QTableView::mouseMoveEvent(event);
}

void GroupsTable::mouseReleaseEvent(QMouseEvent *event)
{
    const QPoint at = event->position().toPoint();
    const QModelIndex index = std::exchange(m_pressed, {});
    if (!index.isValid() || index != indexAt(at))
        return;
    if (controlRect(index).contains(at))
        return index.column() == GroupRows::Step ? Q_EMIT stepRequested(index.row())
                                                 : Q_EMIT ticketRequested(index.row());
    selectionModel()->setCurrentIndex(index.siblingAtColumn(0), QItemSelectionModel::NoUpdate);
    Q_EMIT rowEntered(index.row());
}

//! The first click has already acted, possibly on the page that was shown before.
void GroupsTable::mouseDoubleClickEvent(QMouseEvent * /*event*/)
{
    m_pressed = QPersistentModelIndex();
}

void GroupsTable::keyPressEvent(QKeyEvent *event)
{
    const int before = currentIndex().row();
    if (before < 0)
        return QTableView::keyPressEvent(event);
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return currentIndex().column() == GroupRows::Step ? Q_EMIT stepRequested(before) : Q_EMIT rowEntered(before);
    case Qt::Key_F2:
        return Q_EMIT noteRequested();
    case Qt::Key_Escape:
        return Q_EMIT clearRequested();
    case Qt::Key_Space:
        return Q_EMIT stepRequested(before);
    case Qt::Key_Up:
    case Qt::Key_Down:
        if (highlighted() < 0 && m_rows.isFilterable(before)) // the focus made it current; the first key chooses it
            return Q_EMIT rowRequested(before);
        break;
    default:
        break;
    }
    QTableView::keyPressEvent(event);
    if (currentIndex().isValid() && currentIndex().row() != before)
        Q_EMIT rowRequested(currentIndex().row());
}

void GroupsTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    fit();
    Q_EMIT visibleRowsChanged();
}

void GroupsTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        fit();
}

} // namespace dlo
