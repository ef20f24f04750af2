// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/causelist.h"

#include "base/core/displaytime.h"
#include "views/overview/causes/groupdelegate.h"
#include "views/common/dialogparts.h"
#include "views/common/plainlabel.h"
#include "views/common/pointerhold.h"
#include "views/common/rowtable.h"
#include "views/common/windowactions.h"

#include <QDesktopServices>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

CauseList::CauseList(const QString &prefix, LetterGroupsModel *groups, QWidget *parent)
    : QTableView(parent)
    , m_rows(new CauseListModel(groups, this))
    , m_delegate(new GroupDelegate(*m_rows, this))
    , m_empty(wrappedLabel(QString(prefix + "Empty"_L1), this))
    , m_menu(new QMenu(this))
{
    setAccessibleName(tr("Failure causes"));
    setModel(m_rows);
    setItemDelegate(m_delegate);
    setUpPageTable(this);
    setMouseTracking(true);
    setVerticalScrollMode(ScrollPerPixel);
    setSelectionMode(SingleSelection);
    setEditTriggers(NoEditTriggers);
    setHorizontalScrollMode(ScrollPerPixel);
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    if (groups) {
        horizontalHeader()->setSortIndicator(CauseListModel::Count, Qt::DescendingOrder);
        setSortingEnabled(true);
    } else {
        horizontalHeader()->moveSection(CauseListModel::Where, CauseListModel::Count);
    }
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setAttribute(Qt::WA_TransparentForMouseEvents);
    (new QVBoxLayout(viewport()))->addWidget(m_empty);
    buildMenu(prefix);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &CauseList::visibleRowsChanged);
    connect(m_rows, &QAbstractItemModel::layoutChanged, this, &CauseList::followLayout);
    connect(m_rows, &QAbstractItemModel::dataChanged, this, &CauseList::updateMenu);
    connect(selectionModel(), &QItemSelectionModel::currentRowChanged, this, &CauseList::updateMenu);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, viewport(), qOverload<>(&QWidget::update));
    connect(new PointerHold(this), &PointerHold::heldChanged, this, [this](bool held) {
        m_rows->setOrderHeld(held);
        if (!held)
            Q_EMIT orderReleased();
    });
    fit();
}

void CauseList::buildMenu(const QString &prefix)
{
    using enum CauseRequest::Kind;
    m_menu->setObjectName(prefix + "Menu"_L1);
    m_menu->setToolTipsVisible(true);
    const auto add = [&](CauseRequest::Kind kind, QLatin1StringView name, const QString &text) {
        m_actions[kind] = m_menu->addAction(text, this, [this, kind] {
            if (menuRow() >= 0)
                Q_EMIT actionRequested(kind, menuRow());
        });
        m_actions[kind]->setObjectName(prefix + name);
    };
    add(ShowMessages, "Show"_L1, tr("Show &messages"));
    add(Review, "Review"_L1, tr("Re&view decision…"));
    m_menu->addSeparator();
    add(Redrive, "Redrive"_L1, tr("&Redrive…"));
    add(Fix, "Fix"_L1, tr("Fi&x and redrive…"));
    add(Delete, "Delete"_L1, tr("&Delete…"));
    add(Wait, "Wait"_L1, tr("&Wait…"));
    m_menu->addSeparator();
    add(EditNote, "Note"_L1, tr("Decision and &note…"));
    add(Forget, "Forget"_L1, tr("&Forget decision…"));
    m_actions[Redrive]->setStatusTip(tr("Redrive all messages of this cause"));
    m_actions[Delete]->setStatusTip(tr("Delete all messages of this cause"));
    m_ticket = m_menu->addAction(tr("O&pen ticket"), this, [this] { openTicket(menuRow()); });
    m_ticket->setObjectName(prefix + "Ticket"_L1);
    connect(m_menu, &QMenu::aboutToShow, this, &CauseList::updateMenu);
    setContextMenuPolicy(Qt::CustomContextMenu);
    connect(this, &QWidget::customContextMenuRequested, this, [this](const QPoint &at) {
        if (m_rows->hasGroups() || !m_rows->at(currentIndex().row()).cause.id.isEmpty())
            m_menu->popup(viewport()->mapToGlobal(at));
    });
}

void CauseList::setRestriction(CauseRequest::Kind kind, const QString &whyNot)
{
    m_restrictions[kind] = whyNot;
    updateMenu();
}

void CauseList::updateMenu()
{
    using enum CauseRequest::Kind;
    if (!m_menu->isVisible())
        m_menuRow = m_rows->at(isVisible() ? currentIndex().row() : highlighted()).id;
    const int row = isEnabled() ? menuRow() : -1;
    const OverviewCause cause = m_rows->causeAt(row);
    // The messages of a group can have several decisions, which only its note's form tells apart.
    const bool isUniform = m_rows->hasGroups() ? cause.parts.size() == 1 : !cause.parts.empty();
    const auto decision = isUniform ? cause.parts.front().share.decision : std::nullopt;
    const bool isChosen = cause.count > 0 && (!m_rows->hasGroups() || row == highlighted());
    for (const auto kind : {Redrive, Delete}) {
        const QString whyNot = m_restrictions.value(kind);
        WindowActions::permit(m_actions[kind],
                              whyNot.isEmpty() && !isChosen ? tr("Select a failure cause first.") : whyNot);
    }
    m_actions[ShowMessages]->setEnabled(cause.count > 0);
    for (const auto kind : {Fix, Wait})
        m_actions[kind]->setEnabled(cause.count > 0 && m_rows->hasCauses());
    m_actions[Review]->setVisible(cause.count > 0 && decision && decision->kind != Decision::Kind::Wait);
    m_actions[EditNote]->setEnabled(!cause.parts.empty() && m_rows->acceptsNotes());
    m_actions[Forget]->setVisible(decision || (cause.knownFix && !cause.knownFix->name.isEmpty()));
    m_actions[Forget]->setText(decision ? tr("&Forget decision…") : tr("&Forget saved fix…"));
    m_ticket->setVisible(m_rows->noteAt(row).ticketUrl().has_value());
}

void CauseList::openTicket(int row)
{
    if (const auto url = m_rows->noteAt(row).ticketUrl(); url && !QDesktopServices::openUrl(*url))
        Q_EMIT ticketFailed();
}

//! Until the user moves, Enter and Space act on the first visible row, which in an overview is the most urgent.
void CauseList::followLayout()
{
    if (!currentIndex().isValid() || (!m_rows->hasGroups() && highlighted() < 0)) {
        setAutoScroll(false);
        selectionModel()->setCurrentIndex(m_rows->index(std::max(rowAt(0), 0), 0), QItemSelectionModel::NoUpdate);
        setAutoScroll(true);
    }
    updateMenu();
    Q_EMIT visibleRowsChanged();
}

void CauseList::setEmptyText(const QString &text)
{
    showLine(m_empty, text);
    setAccessibleDescription(text);
}

QByteArrayList CauseList::visibleIds() const
{
    const int first = std::max(rowAt(0), 0);
    const int end = std::min(m_rows->rowCount(), first + viewport()->height() / GroupDelegate::rowHeight(font()) + 2);
    QByteArrayList ids;
    for (int row = first; isVisible() && row < end; ++row)
        ids.append(m_rows->at(row).id);
    return ids;
}

int CauseList::highlighted() const
{
    const QItemSelection selection = selectionModel()->selection();
    return selection.isEmpty() ? -1 : selection.first().top();
}

void CauseList::setHighlighted(int row)
{
    if (row == highlighted())
        return;
    const QScopedValueRollback highlighting(m_highlighting, true);
    if (row < 0)
        clearSelection();
    else
        selectionModel()->setCurrentIndex(model()->index(row, std::max(currentIndex().column(), 0)),
                                          QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    updateMenu();
}

QRect CauseList::controlRect(const QModelIndex &index) const
{
    return m_delegate->controlRect(index, visualRect(index), font());
}

int CauseList::widthFor(int column, int digits) const
{
    const QFontMetrics metrics = fontMetrics();
    const int title
        = metrics.horizontalAdvance(model()->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
    const int sortIndicator = metrics.height() + style::smallGap;
    return std::max(digits * metrics.horizontalAdvance(u'0'),
                    column == CauseListModel::Value ? 0 : title + sortIndicator)
        + 2 * style::cellPadding(font());
}

//! In a narrow window, the times and then the status make room for the cause.
void CauseList::fit()
{
    using enum CauseListModel::Column;
    const bool isOverview = !m_rows->hasGroups();
    verticalHeader()->setDefaultSectionSize(GroupDelegate::rowHeight(font()) - (isOverview ? style::smallGap : 0));
    const int count = widthFor(Count, 9);
    const int step = std::clamp(width() * 28 / 100, widthFor(Step, 20), widthFor(Step, 60));
    int room = width() - count - step;
    for (const int column : {Status, isOverview ? FirstSeen : LastSeen, isOverview ? LastSeen : FirstSeen}) {
        const bool isWide = column == Status || (isOverview && column == FirstSeen);
        const int needed
            = isWide ? std::max(widthFor(column, 14), width() * (isOverview ? 12 : 16) / 100) : widthFor(column, 10);
        const bool fits = room - needed >= widthFor(CauseListModel::Value, 28);
        room -= fits ? needed : 0;
        setColumnHidden(column, !fits);
        setColumnWidth(column, needed);
    }
    setColumnWidth(CauseListModel::Value, std::max(room, widthFor(CauseListModel::Value, 10)));
    setColumnWidth(CauseListModel::Count, count);
    setColumnWidth(CauseListModel::Step,
                   step - (width() - viewport()->width())); // A scroll bar moves no other column.
}

QItemSelectionModel::SelectionFlags CauseList::selectionCommand(const QModelIndex & /*index*/,
                                                                const QEvent * /*event*/) const
{
    return QItemSelectionModel::NoUpdate;
}

//! Screen readers select through the selection model.
void CauseList::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTableView::selectionChanged(selected, deselected);
    if (!m_highlighting && !selected.isEmpty())
        Q_EMIT rowRequested(selected.first().top());
}

void CauseList::mousePressEvent(QMouseEvent *event)
{
    const QModelIndex index = indexAt(event->position().toPoint());
    m_pressed = event->button() == Qt::LeftButton ? index : QModelIndex();
    if (index.isValid() && event->button() == Qt::RightButton) {
        selectionModel()->setCurrentIndex(index.siblingAtColumn(0), QItemSelectionModel::NoUpdate);
        if (index.row() != highlighted())
            Q_EMIT rowRequested(index.row());
    }
}

void CauseList::mouseMoveEvent(QMouseEvent *event)
{
    viewport()->setCursor(indexAt(event->position().toPoint()).isValid() ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (event->buttons() == Qt::NoButton) // dragging would move the current row away from the highlight
        QTableView::mouseMoveEvent(event);
}

void CauseList::mouseReleaseEvent(QMouseEvent *event)
{
    const QPoint at = event->position().toPoint();
    const QModelIndex index = std::exchange(m_pressed, {});
    if (!index.isValid() || index != indexAt(at))
        return;
    if (controlRect(index).contains(at))
        return index.column() == CauseListModel::Step ? Q_EMIT stepRequested(index.row()) : openTicket(index.row());
    selectionModel()->setCurrentIndex(index.siblingAtColumn(0), QItemSelectionModel::NoUpdate);
    Q_EMIT rowEntered(index.row());
}

//! The first click has already acted, possibly on the page that was shown before.
void CauseList::mouseDoubleClickEvent(QMouseEvent * /*event*/)
{
    m_pressed = QPersistentModelIndex();
}

void CauseList::keyPressEvent(QKeyEvent *event)
{
    const int before = currentIndex().row();
    if (before < 0)
        return QTableView::keyPressEvent(event);
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return currentIndex().column() == CauseListModel::Step ? Q_EMIT stepRequested(before)
                                                               : Q_EMIT rowEntered(before);
    case Qt::Key_F2:
        updateMenu();
        return m_actions[CauseRequest::Kind::EditNote]->trigger();
    case Qt::Key_Escape:
        return Q_EMIT clearRequested();
    case Qt::Key_Space:
        return Q_EMIT stepRequested(before);
    case Qt::Key_Up:
    case Qt::Key_Down:
        if (highlighted() < 0 && m_rows->isFilterable(before)) // the focus made it current; the first key chooses it
            return Q_EMIT rowRequested(before);
        break;
    default:
        break;
    }
    QTableView::keyPressEvent(event);
    if (currentIndex().isValid() && currentIndex().row() != before)
        Q_EMIT rowRequested(currentIndex().row());
}

void CauseList::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    fit();
    Q_EMIT visibleRowsChanged();
}

void CauseList::changeEvent(QEvent *event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        fit();
}

} // namespace dlo
