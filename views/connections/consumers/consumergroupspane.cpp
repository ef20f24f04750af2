// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/consumers/consumergroupspane.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/pointerhold.h"
#include "views/common/rowtable.h"
#include "views/connections/consumers/blockedcell.h"
#include "views/connections/consumers/consumergroupdelegate.h"
#include "views/common/text/blockagetexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QAction>
#include <QKeyEvent>
#include <QMenu>
#include <QStackedLayout>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

ConsumerGroupsPane::ConsumerGroupsPane(QWidget *parent)
    : QWidget(parent)
    , m_actions(u"consumerGroup"_s, this)
    , m_table(namedWidget<QTableView>("consumerGroupsTable", tr("Consumer groups"), this))
    , m_empty(wrappedLabel("consumerGroupsEmpty"_L1, this))
    , m_stack(new QStackedLayout)
    , m_note(wrappedLabel("consumerGroupsNote"_L1, this))
    , m_cancel(toolButton(u"consumerGroupsCancel"_s, tr("Cancel"), this))
{
    setObjectName(u"consumerGroupsPane"_s);
    buildTable();
    setFocusProxy(m_table);
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setMargin(16);
    m_stack->addWidget(m_table);
    m_stack->addWidget(m_empty);
    m_cancel->setAccessibleName(tr("Cancel"));
    connect(m_cancel, &QToolButton::clicked, this, &ConsumerGroupsPane::cancelRequested);

    auto *status = new QHBoxLayout;
    status->addWidget(m_note, 1);
    status->addWidget(m_cancel);
    auto *buttons = new QHBoxLayout;
    for (QAction *action : m_actions.all())
        buttons->addWidget(textButtonFor(action, this));
    buttons->addStretch(1);
    auto *column = paddedColumn(this, {0, 8, 0, 8}, 4);
    column->addLayout(m_stack, 1);
    column->addLayout(status);
    column->addLayout(buttons);

    m_sizing.setSingleShot(true);
    connect(&m_sizing, &QTimer::timeout, this, &ConsumerGroupsPane::sizeColumns);
    connect(&m_model, &ConsumerGroupModel::updated, this, &ConsumerGroupsPane::updateUi);
    connect(this, &ConsumerGroupsPane::selectionChanged, this, &ConsumerGroupsPane::updateNote);
    connect(&m_actions, &DeadLetterActions::permissionsChanged, this, &ConsumerGroupsPane::updateNote);
    updateUi();
}

ConsumerGroupsPane::~ConsumerGroupsPane()
{
    delete m_table; // before the model, whose end would make it signal
}

void ConsumerGroupsPane::buildTable()
{
    m_table->setModel(&m_model);
    m_table->setItemDelegate(new ConsumerGroupDelegate(m_model, m_table));
    setUpPageTable(m_table);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    QHeaderView *header = m_table->horizontalHeader();
    header->setSectionResizeMode(QHeaderView::Fixed);
    header->setSortIndicator(ConsumerGroupModel::DeadLetters, Qt::DescendingOrder);
    m_table->setSortingEnabled(true);
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    m_table->installEventFilter(this);
    m_table->viewport()->installEventFilter(this);
    connect(header, &QHeaderView::sortIndicatorChanged, this, [this] { m_sizing.start(); });
    connect(m_table, &QWidget::customContextMenuRequested, this, &ConsumerGroupsPane::showMenu);
    connect(m_table, &QTableView::doubleClicked, this, &ConsumerGroupsPane::activateRow);
    connect(new PointerHold(m_table), &PointerHold::heldChanged, &m_model, &ConsumerGroupModel::setOrderHeld);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ConsumerGroupsPane::selectionChanged);
}

void ConsumerGroupsPane::setScope(Session *session, const QString &queue, const QString &group)
{
    m_session = session;
    m_model.setScope(session, queue);
    if (const int row = m_model.rowOf(queue, group); row >= 0)
        m_table->selectionModel()->setCurrentIndex(m_model.index(row, 0),
                                                   QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    updateUi();
}

QModelIndex ConsumerGroupsPane::selectedRow() const
{
    return m_table->selectionModel()->selectedRows().value(0);
}

QString ConsumerGroupsPane::selectedQueue() const
{
    return selectedRow().data(ConsumerGroupModel::QueueRole).toString();
}

QString ConsumerGroupsPane::selectedGroup() const
{
    return m_model.countsDeadLetters() ? selectedRow().data(ConsumerGroupModel::GroupRole).toString() : QString();
}

void ConsumerGroupsPane::setProgress(const QString &text)
{
    m_progress = text;
    updateNote();
}

QString ConsumerGroupsPane::whyEmpty() const
{
    if (!m_session || m_session->state() != Session::State::Ready)
        return tr("Connect to a broker to see its consumer groups.");
    const Capabilities &can = m_session->info().capabilities;
    if (!can.hasConsumerGroups())
        return tr("This broker has no consumer groups: all consumers of a queue share its messages and its DLQ.");
    if (const Permission able = can.can(Ability::ListGroups); !able)
        return tr("Consumer groups cannot be listed. %1").arg(sentences::whyNot(able.reason));
    if (const auto &error = m_session->catalogue().groupsError())
        return tr("Consumer groups cannot be listed. %1").arg(sentences::ofError(*error).what);
    return m_session->catalogue().isReadingGroups() ? tr("Loading…") : tr("No consumer groups.");
}

void ConsumerGroupsPane::updateUi()
{
    const bool empty = m_model.rowCount() == 0;
    m_empty->setText(empty ? whyEmpty() : QString());
    m_stack->setCurrentIndex(empty ? 1 : 0);
    showDeadLetterParts(m_model.countsDeadLetters());
    updateBlockedCells();
    updateNote();
    if (isVisible())
        m_sizing.start();
}

void ConsumerGroupsPane::updateBlockedCells()
{
    for (int row = 0; row < m_model.rowCount(); ++row) {
        const QModelIndex index = m_model.index(row, ConsumerGroupModel::State);
        const auto blockages = m_model.blockages(row);
        if (blockages.empty()) {
            m_table->setIndexWidget(index, nullptr);
            continue;
        }
        auto *cell = qobject_cast<BlockedCell *>(m_table->indexWidget(index));
        if (!cell) {
            cell = new BlockedCell;
            connect(cell, &BlockedCell::messageRequested, this, &ConsumerGroupsPane::blockingMessageRequested);
            m_table->setIndexWidget(index, cell);
        }
        cell->setBlockages(blockages, blockagetexts::sentence(blockages.front(), m_model.now()), m_model.now());
    }
}

void ConsumerGroupsPane::activateRow()
{
    if (!selectedRow().isValid())
        m_table->selectRow(m_table->currentIndex().row());
    if (const auto blockages = m_model.blockages(selectedRow().row()); !blockages.empty())
        Q_EMIT blockingMessageRequested(blockages.front());
    else
        m_actions.action(DeadLetterActions::Kind::ShowMessages)->trigger();
}

void ConsumerGroupsPane::showDeadLetterParts(bool shown)
{
    if (m_table->isColumnHidden(ConsumerGroupModel::DeadLetters) != shown)
        return;
    for (const int column : {ConsumerGroupModel::DeadLetters, ConsumerGroupModel::Trend})
        m_table->setColumnHidden(column, !shown);
    for (QToolButton *button : findChildren<QToolButton *>(Qt::FindDirectChildrenOnly)) {
        if (button->defaultAction())
            button->setVisible(shown);
    }
    m_table->sortByColumn(shown ? ConsumerGroupModel::DeadLetters : ConsumerGroupModel::Lag, Qt::DescendingOrder);
}

//! The reasons are in the tooltips too, but those are out of reach of the keyboard.
void ConsumerGroupsPane::updateNote()
{
    constexpr qsizetype longestFilter = 1000;
    QStringList notes = m_model.rowCount() > 0 && m_model.countsDeadLetters() ? m_actions.reasons() : QStringList();
    if (const QString filter = selectedRow().data(ConsumerGroupModel::FilterRole).toString(); !filter.isEmpty())
        notes.prepend(tr("This group receives only messages where %1.").arg(visible(filter.left(longestFilter))));
    showLine(m_note, m_progress.isEmpty() ? notes.join(u' ') : m_progress);
    m_cancel->setVisible(!m_progress.isEmpty());
}

//! Values get the width they need; the two names share the rest and are elided.
void ConsumerGroupsPane::sizeColumns()
{
    const QHeaderView *header = m_table->horizontalHeader();
    const QFontMetrics metrics = header->fontMetrics();
    const int margins = 2 * style()->pixelMetric(QStyle::PM_HeaderMargin, nullptr, header) + 4;
    const auto titleWidth = [&](int column) {
        const QString title = m_model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        return metrics.horizontalAdvance(title) + margins
            + (column == header->sortIndicatorSection() ? metrics.height() : 0);
    };
    const auto wanted = [&](int column) {
        const QAbstractItemView *view = m_table; // where sizeHintForColumn() is public
        return std::max(titleWidth(column), view->sizeHintForColumn(column));
    };
    int rest = m_table->viewport()->width();
    for (int column = ConsumerGroupModel::State; column < ConsumerGroupModel::ColumnCount; ++column) {
        m_table->setColumnWidth(
            column, std::min(wanted(column), std::max(titleWidth(column), m_table->viewport()->width() / 2)));
        rest -= m_table->columnWidth(column);
    }
    const int forQueue = wanted(ConsumerGroupModel::Queue);
    const int forGroup = wanted(ConsumerGroupModel::Group);
    // Spare width goes to the state, so that the other columns stay in place when a group becomes blocked.
    const int spare = std::max(0, rest - std::max(forQueue + forGroup, m_table->viewport()->width() / 4));
    m_table->setColumnWidth(ConsumerGroupModel::State, m_table->columnWidth(ConsumerGroupModel::State) + spare);
    rest -= spare;
    const int queue = std::max({titleWidth(ConsumerGroupModel::Queue), std::min(forQueue, rest / 2),
                                std::min(forQueue, rest - forGroup), std::min(rest / 2, rest - forGroup)});
    m_table->setColumnWidth(ConsumerGroupModel::Queue, queue);
    m_table->setColumnWidth(ConsumerGroupModel::Group, std::max(titleWidth(ConsumerGroupModel::Group), rest - queue));
}

void ConsumerGroupsPane::showMenu(const QPoint &at)
{
    auto *menu = namedWidget<QMenu>("consumerGroupsMenu", this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    if (!m_model.blockages(selectedRow().row()).empty())
        menu->addAction(blockagetexts::showMessage(), this, &ConsumerGroupsPane::activateRow);
    if (m_model.countsDeadLetters())
        menu->addActions(m_actions.all());
    menu->addSeparator();
    QMenu *sortBy = menu->addMenu(tr("&Sort by")); // the header takes no keys
    const QHeaderView *header = m_table->horizontalHeader();
    for (int column = 0; column < ConsumerGroupModel::ColumnCount; ++column) {
        if (m_table->isColumnHidden(column))
            continue;
        const bool current = column == header->sortIndicatorSection();
        const bool descending
            = current ? header->sortIndicatorOrder() == Qt::AscendingOrder : column >= ConsumerGroupModel::State;
        QAction *action = sortBy->addAction(m_model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
        action->setCheckable(true);
        action->setChecked(current);
        connect(action, &QAction::triggered, m_table, [this, column, descending] {
            m_table->sortByColumn(column, descending ? Qt::DescendingOrder : Qt::AscendingOrder);
        });
    }
    menu->popup(m_table->viewport()->mapToGlobal(at));
}

bool ConsumerGroupsPane::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        m_sizing.start();
    if (watched == m_table && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            activateRow();
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

void ConsumerGroupsPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!selectedRow().isValid() && m_model.rowCount() > 0)
        m_table->selectRow(0);
    m_sizing.start();
    m_model.setPolling(true);
}

void ConsumerGroupsPane::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_model.setPolling(false);
}

} // namespace dlo
