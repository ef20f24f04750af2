// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/causetable.h"

#include "views/causes/groupdelegate.h"
#include "views/causes/causerows.h"
#include "views/common/rowtable.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace dlo {

CauseTable::CauseTable(QAbstractItemModel &model, const CauseRows &rows, Layout layout, QWidget *parent)
    : QTableView(parent)
    , m_rows(rows)
    , m_layout(layout)
    , m_delegate(new GroupDelegate(rows, this))
{
    setAccessibleName(tr("Failure causes"));
    setModel(&model);
    setItemDelegate(m_delegate);
    setUpPageTable(this);
    setMouseTracking(true);
    setVerticalScrollMode(ScrollPerPixel);
    setSelectionMode(SingleSelection);
    setEditTriggers(NoEditTriggers);
    setHorizontalScrollMode(ScrollPerPixel);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    if (layout == Layout::Overview)
        horizontalHeader()->moveSection(LetterGroupsModel::FirstSeen, LetterGroupsModel::Count);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &CauseTable::visibleRowsChanged);
    connect(&model, &QAbstractItemModel::layoutChanged, this, &CauseTable::visibleRowsChanged);
    fit();
}

int CauseTable::highlighted() const
{
    const QItemSelection selection = selectionModel()->selection();
    return selection.isEmpty() ? -1 : selection.first().top();
}

void CauseTable::setHighlighted(int row)
{
    if (row == highlighted())
        return;
    const QScopedValueRollback highlighting(m_highlighting, true);
    if (row < 0)
        return clearSelection();
    selectionModel()->setCurrentIndex(model()->index(row, std::max(currentIndex().column(), 0)),
                                      QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

QRect CauseTable::controlRect(const QModelIndex &index) const
{
    return m_delegate->controlRect(index, visualRect(index), font());
}

int CauseTable::widthFor(int column, int digits) const
{
    const QFontMetrics metrics = fontMetrics();
    const int title
        = metrics.horizontalAdvance(model()->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
    const int sortIndicator = metrics.height() + style::smallGap;
    return std::max(digits * metrics.horizontalAdvance(u'0'),
                    column == LetterGroupsModel::Value ? 0 : title + sortIndicator)
        + 2 * style::cellPadding(font());
}

//! In a narrow window, the times and then the status make room for the cause.
void CauseTable::fit()
{
    using enum LetterGroupsModel::Column;
    const bool isOverview = m_layout == Layout::Overview;
    verticalHeader()->setDefaultSectionSize(GroupDelegate::rowHeight(font()) - (isOverview ? style::smallGap : 0));
    const int count = widthFor(Count, 9);
    const int step = std::clamp(width() * 28 / 100, widthFor(Step, 20), widthFor(Step, 60));
    int room = width() - count - step;
    for (const int column : {Status, isOverview ? FirstSeen : LastSeen, isOverview ? LastSeen : FirstSeen}) {
        const bool isWide = column == Status || (isOverview && column == FirstSeen);
        const int needed
            = isWide ? std::max(widthFor(column, 14), width() * (isOverview ? 12 : 16) / 100) : widthFor(column, 10);
        const bool fits = room - needed >= widthFor(LetterGroupsModel::Value, 28);
        room -= fits ? needed : 0;
        setColumnHidden(column, !fits);
        setColumnWidth(column, needed);
    }
    setColumnWidth(LetterGroupsModel::Value, std::max(room, widthFor(LetterGroupsModel::Value, 10)));
    setColumnWidth(LetterGroupsModel::Count, count);
    setColumnWidth(LetterGroupsModel::Step,
                   step - (width() - viewport()->width())); // A scroll bar moves no other column.
}

QItemSelectionModel::SelectionFlags CauseTable::selectionCommand(const QModelIndex & /*index*/,
                                                                 const QEvent * /*event*/) const
{
    return QItemSelectionModel::NoUpdate;
}

//! Screen readers select through the selection model.
void CauseTable::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTableView::selectionChanged(selected, deselected);
    if (!m_highlighting && !selected.isEmpty())
        Q_EMIT rowRequested(selected.first().top());
}

void CauseTable::mousePressEvent(QMouseEvent *event)
{
    const QModelIndex index = indexAt(event->position().toPoint());
    m_pressed = event->button() == Qt::LeftButton ? index : QModelIndex();
    if (index.isValid() && event->button() == Qt::RightButton) {
        selectionModel()->setCurrentIndex(index.siblingAtColumn(0), QItemSelectionModel::NoUpdate);
        if (index.row() != highlighted())
            Q_EMIT rowRequested(index.row());
    }
}

void CauseTable::mouseMoveEvent(QMouseEvent *event)
{
    viewport()->setCursor(indexAt(event->position().toPoint()).isValid() ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (event->buttons() == Qt::NoButton) // dragging would move the current row away from the highlight
        QTableView::mouseMoveEvent(event);
}

void CauseTable::mouseReleaseEvent(QMouseEvent *event)
{
    const QPoint at = event->position().toPoint();
    const QModelIndex index = std::exchange(m_pressed, {});
    if (!index.isValid() || index != indexAt(at))
        return;
    if (controlRect(index).contains(at))
        return index.column() == LetterGroupsModel::Step ? Q_EMIT stepRequested(index.row())
                                                         : Q_EMIT ticketRequested(index.row());
    selectionModel()->setCurrentIndex(index.siblingAtColumn(0), QItemSelectionModel::NoUpdate);
    Q_EMIT rowEntered(index.row());
}

//! The first click has already acted, possibly on the page that was shown before.
void CauseTable::mouseDoubleClickEvent(QMouseEvent * /*event*/)
{
    m_pressed = QPersistentModelIndex();
}

void CauseTable::keyPressEvent(QKeyEvent *event)
{
    const int before = currentIndex().row();
    if (before < 0)
        return QTableView::keyPressEvent(event);
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return currentIndex().column() == LetterGroupsModel::Step ? Q_EMIT stepRequested(before)
                                                                  : Q_EMIT rowEntered(before);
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

void CauseTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    fit();
    Q_EMIT visibleRowsChanged();
}

void CauseTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        fit();
}

} // namespace dlo
