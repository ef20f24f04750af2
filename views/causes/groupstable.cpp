// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/groupstable.h"

#include "views/causes/groupdelegate.h"
#include "views/causes/grouprows.h"
#include "views/common/rowtable.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScopedValueRollback>
#include <QSettings>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto requestedColumnsKey = "groups/columns"_L1;
constexpr int causeCharacters = 48; // other columns get only what is left beyond this
constexpr int fewestCauseCharacters = 14;
constexpr int measuredRows = 100; // later rows keep to one line: there may be ten thousand

struct SecondaryColumn
{
    GroupRows::Column column;
    QLatin1StringView name; //!< in the settings
};

//! In the order in which they get room.
constexpr std::array secondaryColumns{
    SecondaryColumn{GroupRows::Share, "share"_L1},
    SecondaryColumn{GroupRows::LastSeen, "last-seen"_L1},
    SecondaryColumn{GroupRows::OverTime, "trend"_L1},
    SecondaryColumn{GroupRows::FirstSeen, "first-seen"_L1},
};

} // namespace

GroupsTable::GroupsTable(GroupRows &rows, QSettings &settings, QWidget *parent)
    : QTableView(parent)
    , m_rows(rows)
    , m_settings(settings)
    , m_delegate(new GroupDelegate(rows, this))
    , m_columnMenu(new QMenu(tr("Always s&how column"), this))
{
    setObjectName(u"groupsTable"_s);
    setAccessibleName(tr("Failure causes"));
    setModel(&rows);
    setItemDelegate(m_delegate);
    setUpRowTable(this);
    setMouseTracking(true);
    setVerticalScrollMode(ScrollPerPixel);
    setSelectionMode(SingleSelection);
    setEditTriggers(NoEditTriggers);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollMode(ScrollPerPixel);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(GroupDelegate::plainHeight(font()));
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSortIndicator(GroupRows::Count, Qt::DescendingOrder);
    setSortingEnabled(true);
    buildColumnMenu();
    connect(&rows, &LetterGroupsModel::computed, this, &GroupsTable::fit);
    connect(horizontalHeader(), &QHeaderView::sortIndicatorChanged, this, &GroupsTable::fitRows);
    connect(&rows, &GroupRows::notesChanged, this, &GroupsTable::fitRows);
    fit();
}

void GroupsTable::buildColumnMenu()
{
    m_columnMenu->setObjectName(u"groupsColumns"_s);
    const QStringList saved = m_settings.value(requestedColumnsKey).toStringList();
    for (const SecondaryColumn &each : secondaryColumns) {
        QAction *action
            = m_columnMenu->addAction(m_rows.headerData(each.column, Qt::Horizontal, Qt::DisplayRole).toString());
        action->setCheckable(true);
        action->setChecked(saved.contains(each.name));
        if (action->isChecked())
            m_requested.append(each.column);
        connect(action, &QAction::toggled, this, [this, each](bool shown) {
            QStringList names = m_settings.value(requestedColumnsKey).toStringList();
            names.removeAll(each.name);
            m_requested.removeAll(each.column);
            if (shown) {
                names.append(each.name);
                m_requested.append(each.column);
            }
            m_settings.setValue(requestedColumnsKey, names);
            fit();
        });
    }
    horizontalHeader()->setContextMenuPolicy(Qt::ActionsContextMenu);
    horizontalHeader()->addActions(m_columnMenu->actions());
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
    selectionModel()->setCurrentIndex(m_rows.index(row, 0),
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

bool GroupsTable::isOnLink(const QPoint &at) const
{
    const int row = rowAt(at.y());
    const CauseNote note = m_rows.noteAt(row);
    return note.ticketUrl()
        && GroupDelegate::ticketRect(note, visualRect(m_rows.index(row, GroupRows::Value)), font()).contains(at);
}

int GroupsTable::widthFor(int column) const
{
    const QFontMetrics metrics = fontMetrics();
    int content = column == GroupRows::OverTime ? 14 * metrics.averageCharWidth() : 0;
    if (content == 0) {
        for (int row = 0; row < std::min(m_rows.rowCount(), measuredRows); ++row)
            content = std::max(content, metrics.horizontalAdvance(m_rows.index(row, column).data().toString()));
    }
    const QString title = m_rows.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
    return std::max(content + 14, horizontalHeader()->fontMetrics().horizontalAdvance(title) + metrics.height() + 12);
}

void GroupsTable::fit()
{
    const int character = fontMetrics().averageCharWidth();
    setColumnWidth(GroupRows::Count, widthFor(GroupRows::Count));
    int room = viewport()->width() - columnWidth(GroupRows::Count);
    const auto isRequired = [this](int column) { return m_requested.contains(column); };
    for (const SecondaryColumn &each : secondaryColumns)
        room -= isRequired(each.column) ? widthFor(each.column) : 0;
    for (const SecondaryColumn &each : secondaryColumns) {
        const int width = widthFor(each.column);
        const bool fits = !isRequired(each.column) && room - width >= causeCharacters * character;
        room -= fits ? width : 0;
        setColumnHidden(each.column, !fits && !isRequired(each.column));
        setColumnWidth(each.column, width);
    }
    setColumnWidth(GroupRows::Value, std::max(room, fewestCauseCharacters * character));
    fitRows();
}

void GroupsTable::fitRows()
{
    const int plain = GroupDelegate::plainHeight(font());
    for (int row = 0; row < m_rows.rowCount(); ++row) {
        const bool isMeasured = row < measuredRows || !m_rows.noteAt(row).isEmpty();
        setRowHeight(row,
                     isMeasured
                         ? m_delegate->heightFor(row, columnWidth(GroupRows::Value), font(), GroupDelegate::mostLines)
                         : plain);
    }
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
    const int row = rowAt(event->position().toPoint().y());
    if (row < 0)
        return;
    if (event->button() == Qt::LeftButton && isOnLink(event->position().toPoint()))
        return Q_EMIT ticketRequested(row);
    selectionModel()->setCurrentIndex(m_rows.index(row, 0), QItemSelectionModel::NoUpdate);
    if (row != highlighted())
        Q_EMIT rowRequested(row);
    else if (event->button() == Qt::LeftButton)
        Q_EMIT clearRequested();
}

void GroupsTable::mouseMoveEvent(QMouseEvent *event)
{
    viewport()->setCursor(isOnLink(event->position().toPoint()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (event->buttons() == Qt::NoButton) // dragging would move the current row away from the highlight
        QTableView::mouseMoveEvent(event);
}

//! Not a second click: the row stays chosen.
void GroupsTable::mouseDoubleClickEvent(QMouseEvent *event)
{
    const QModelIndex index = indexAt(event->position().toPoint());
    if (!index.isValid() || isOnLink(event->position().toPoint()))
        return;
    if (index.row() != highlighted())
        Q_EMIT rowRequested(index.row());
}

void GroupsTable::keyPressEvent(QKeyEvent *event)
{
    const int before = currentIndex().row();
    if (before < 0)
        return QTableView::keyPressEvent(event);
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return Q_EMIT rowEntered(before);
    case Qt::Key_F2:
        return Q_EMIT noteRequested();
    case Qt::Key_Escape:
        return Q_EMIT clearRequested();
    case Qt::Key_Space:
        return before == highlighted() ? Q_EMIT clearRequested() : Q_EMIT rowRequested(before);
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
}

void GroupsTable::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange) {
        verticalHeader()->setDefaultSectionSize(GroupDelegate::plainHeight(font()));
        fit();
    }
}

} // namespace dlo
