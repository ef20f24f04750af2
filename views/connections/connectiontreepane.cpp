// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectiontreepane.h"

#include "session/blockagewatch.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/pointerhold.h"
#include "views/common/style.h"
#include "views/connections/sidebarwidgets.h"
#include "views/connections/treerowdelegate.h"
#include "views/common/dialogparts.h"

#include <QAction>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStackedLayout>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

namespace dlo {

namespace {
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

qint64 largestCount(const QueueTreeModel &model, const QModelIndex &parent)
{
    qint64 largest = 0;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        const QModelIndex index = model.index(row, QueueTreeModel::Name, parent);
        largest = qMax(largest, qMax(index.data(QueueTreeModel::DepthRole).toLongLong(), largestCount(model, index)));
    }
    return largest;
}

QModelIndex deepestQueueRow(const QAbstractItemModel &model, const QModelIndex &connection)
{
    QModelIndex deepest = model.index(0, QueueTreeModel::Name, connection);
    for (int row = 1; row < model.rowCount(connection); ++row) {
        const QModelIndex queue = model.index(row, QueueTreeModel::Name, connection);
        if (queue.data(QueueTreeModel::DepthRole).toLongLong() > deepest.data(QueueTreeModel::DepthRole).toLongLong())
            deepest = queue;
    }
    return deepest;
}

//! The first row whose name is \a words, otherwise the first that contains them; higher levels first.
QModelIndex bestMatch(const QAbstractItemModel &model, const QString &words, const QModelIndex &root = {})
{
    QModelIndex partial;
    QModelIndexList parents{root};
    while (!parents.isEmpty()) {
        const QModelIndex parent = parents.takeFirst();
        for (int row = 0; row < model.rowCount(parent); ++row) {
            const QModelIndex index = model.index(row, QueueTreeModel::Name, parent);
            const QString name = ConnectionTreeProxy::isOtherQueues(index) ? QString() : index.data().toString();
            if (name.compare(words, Qt::CaseInsensitive) == 0)
                return index;
            if (!partial.isValid() && name.contains(words, Qt::CaseInsensitive))
                partial = index;
            parents.append(index);
        }
    }
    return partial;
}

} // namespace

ConnectionTreePane::ConnectionTreePane(Workspace &workspace, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
    , m_model(workspace)
    , m_proxy(workspace)
    , m_overview(new SidebarButton(this))
    , m_history(new SidebarButton(this))
    , m_tree(namedWidget<SidebarTree>("connectionTree", tr("Connections, queues and consumer groups"), this))
    , m_stack(new QStackedLayout)
    , m_unlisted(namedWidget<QWidget>("unlistedQueues", this))
    , m_find(namedWidget<QLineEdit>("findConnection", tr("Find a connection, queue or consumer group"), this))
    , m_newConnection(namedWidget<SidebarButton>("sidebarNewConnection", this))
    , m_showFind(iconButton(u"sidebarFilter"_s, u"find"_s, tr("Filter the sidebar by name"), this))
{
    onEvent(this, QEvent::FontChange, [this] { sizeColumns(); });
    setBackgroundRole(QPalette::Window);
    setAutoFillBackground(true);
    addPageButton(m_overview, u"sidebarOverview"_s, tr("Overview"));
    addPageButton(m_history, u"sidebarHistory"_s, tr("History"));
    connect(m_overview, &QToolButton::clicked, this, &ConnectionTreePane::overviewRequested);
    connect(m_history, &QToolButton::clicked, this, &ConnectionTreePane::historyRequested);
    buildTree();
    followSelectedPlace();

    auto *column = paddedColumn(this, {style::gap, style::pageMargins.top(), style::gap, style::gap}, style::smallGap);
    column->addWidget(m_overview);
    column->addWidget(m_history);
    column->addLayout(m_stack, 1);
    m_stack->addWidget(m_tree);
    buildUnlistedHint();
    column->addWidget(m_unlisted);
    buildFooter();

    workspace.forEachSession(this, &ConnectionTreePane::watch);
    connect(&workspace, &Workspace::sessionOpened, this, [this](const Session *session) {
        if (!m_openingInBackground.remove(session->profile().id))
            selectConnection(session->profile().id);
    });
    connect(&workspace, &Workspace::secretNeeded, this,
            [this](const QString &profileId) { m_openingInBackground.remove(profileId); });
    connect(&workspace, &Workspace::currentChanged, this, [this](const Session *session) {
        if (session && session->profile().id != currentProfileId())
            selectConnection(session->profile().id);
    });
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &ConnectionTreePane::updateEmptyState);
    connect(&m_model, &QAbstractItemModel::rowsRemoved, this, &ConnectionTreePane::updateEmptyState);
    connect(&m_model, &QAbstractItemModel::modelReset, this, &ConnectionTreePane::updateEmptyState);
    setUpDelay(m_sizing, 0ms, this, &ConnectionTreePane::sizeColumns); // many rows change together
    for (const auto changed : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(&m_model, changed, &m_sizing, qOverload<>(&QTimer::start));
    connect(&m_model, &QAbstractItemModel::dataChanged, &m_sizing, qOverload<>(&QTimer::start));
    connect(&m_model, &QAbstractItemModel::modelReset, &m_sizing, qOverload<>(&QTimer::start));
    expandReady();
    sizeColumns();
}

//! The filter opens below the tree, so that no row moves when it appears.
void ConnectionTreePane::buildFooter()
{
    m_find->setPlaceholderText(tr("Find by name…"));
    m_find->setClearButtonEnabled(true);
    m_find->hide();
    fieldlimit::guard(m_find);
    m_find->installEventFilter(this);
    connect(m_find, &QLineEdit::textChanged, this, &ConnectionTreePane::filter);
    m_newConnection->hide();
    connect(m_showFind, &QToolButton::clicked, this, &ConnectionTreePane::focusFind);

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(m_newConnection, 1);
    buttons->addWidget(m_showFind, 0, Qt::AlignTrailing);
    auto *column = qobject_cast<QBoxLayout *>(layout());
    column->addWidget(m_find);
    column->addLayout(buttons);
}

void ConnectionTreePane::setNewConnectionAction(QAction *action)
{
    m_newConnection->setDefaultAction(action);
    m_newConnection->setAccessibleName(action->text().remove(u'&'));
    m_newConnection->show();
}

void ConnectionTreePane::setOverviewShown(bool shown)
{
    if (shown && !m_overview->isChecked())
        m_awaited.reset();
    m_overview->setChecked(shown);
}

void ConnectionTreePane::setSearchShown(bool shown)
{
    if (shown)
        m_awaited.reset();
    m_isSearchShown = shown;
    updateSelectionShown();
}

void ConnectionTreePane::setHistoryShown(bool shown)
{
    if (shown && !m_history->isChecked())
        m_awaited.reset();
    m_history->setChecked(shown);
}

void ConnectionTreePane::addPageButton(QToolButton *button, const QString &name, const QString &text)
{
    button->setObjectName(name);
    button->setText(text);
    button->setAccessibleName(text);
    button->setCheckable(true);
    connect(button, &QToolButton::toggled, this, &ConnectionTreePane::updateSelectionShown);
}

void ConnectionTreePane::updateSelectionShown()
{
    m_tree->setSelectionShown(!m_isSearchShown && !m_overview->isChecked() && !m_history->isChecked());
}

void ConnectionTreePane::keepSelectionWhenOpened(const QString &profileId)
{
    m_openingInBackground.insert(profileId);
}

QSize ConnectionTreePane::sizeHint() const
{
    return {style::sidebarWidth, QWidget::sizeHint().height()};
}

void ConnectionTreePane::activateCurrent()
{
    if (m_workspace.session(currentProfileId()))
        Q_EMIT placeActivated();
}

void ConnectionTreePane::buildTree()
{
    // Connected before the view, which would move on to a neighbouring queue without selecting it.
    connect(&m_model, &QAbstractItemModel::rowsAboutToBeRemoved, this,
            [this](const QModelIndex &parent, int first, int last) {
                for (auto at = m_proxy.mapToSource(m_tree->currentIndex()); at.parent().isValid(); at = at.parent()) {
                    if (at.parent() == parent && at.row() >= first && at.row() <= last)
                        return select(m_proxy.mapFromSource(parent));
                }
            });
    connect(&m_model, &QAbstractItemModel::layoutAboutToBeChanged, this, &ConnectionTreePane::keepCurrentInView);
    connect(&m_model, &QAbstractItemModel::rowsAboutToBeMoved, this, &ConnectionTreePane::keepCurrentInView);
    m_proxy.setSourceModel(&m_model);
    m_tree->setModel(&m_proxy);
    m_tree->setItemDelegate(new TreeRowDelegate(m_tree));
    m_tree->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_tree->setContextMenuPolicy(Qt::CustomContextMenu);
    m_tree->setTextElideMode(Qt::ElideRight);
    m_tree->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_tree->setExpandsOnDoubleClick(true);
    m_tree->header()->setStretchLastSection(false);
    m_tree->header()->setSectionResizeMode(QueueTreeModel::Name, QHeaderView::Stretch);
    m_tree->header()->setSectionResizeMode(QueueTreeModel::DeadLetters, QHeaderView::Fixed);
    m_tree->header()->setMinimumSectionSize(30);
    connect(new PointerHold(m_tree), &PointerHold::heldChanged, &m_model, &QueueTreeModel::setOrderHeld);
    connect(m_tree, &QTreeView::entered, &m_proxy, &ConnectionTreeProxy::prefetchTrend);
    connect(m_tree, &QTreeView::pressed, this, &ConnectionTreePane::activateCurrent);
    for (const auto toggled : {&QTreeView::expanded, &QTreeView::collapsed})
        connect(m_tree, toggled, &m_sizing, qOverload<>(&QTimer::start));
    connect(m_tree, &QWidget::customContextMenuRequested, this, &ConnectionTreePane::showMenu);
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this, [this] {
        if (m_awaited && (m_awaited->profileId != currentProfileId() || !currentQueue().isEmpty()))
            m_awaited.reset();
        showCurrent();
        showSelectedDepths(); // again, now that the chart shows this row's connection
        Q_EMIT currentProfileChanged();
        m_proxy.prefetchTrend(m_tree->currentIndex());
        // The view also makes a row current, without selecting it, when it receives the focus.
        if (!m_isSelecting && m_tree->selectionModel()->isSelected(m_tree->currentIndex()))
            activateCurrent();
    });
    connect(m_tree->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ConnectionTreePane::showSelectedDepths);
    connect(m_tree, &QTreeView::activated, this, [this](const QModelIndex &index) {
        const QString id = index.data(QueueTreeModel::ProfileIdRole).toString();
        const Session *session = m_workspace.session(id);
        if (!session || session->state() == Session::State::Failed)
            Q_EMIT connectRequested(id);
        else
            activateCurrent();
    });
}

//! Before rows change places. If the user has scrolled away from the current row, the view stays where it is.
void ConnectionTreePane::keepCurrentInView()
{
    if (m_tree->viewport()->rect().intersects(m_tree->visualRect(m_tree->currentIndex().siblingAtColumn(0))))
        QMetaObject::invokeMethod(
            this, [this] { m_tree->scrollTo(m_tree->currentIndex().siblingAtColumn(0)); }, Qt::QueuedConnection);
}

//! After a start, rows arrive and other panes take space while the reopened queue is already selected.
void ConnectionTreePane::followSelectedPlace()
{
    const auto scrollBack = [this] {
        const QModelIndex current = m_tree->currentIndex().siblingAtColumn(0);
        if (m_followsPlace && m_tree->visualRect(current).isValid()) // scrollTo() would expand a collapsed parent
            m_tree->scrollTo(current);
    };
    connect(m_tree->verticalScrollBar(), &QScrollBar::rangeChanged, this, scrollBack, Qt::QueuedConnection);
    connect(m_tree->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_followsPlace = false; });
    m_tree->viewport()->installEventFilter(this);
}

// By the figures that stand there, not by the titles of the columns, which are not shown: names give way, counts never.
void ConnectionTreePane::sizeColumns()
{
    m_tree->setColumnWidth(QueueTreeModel::DeadLetters,
                           TreeRowDelegate::countWidth(m_tree, qMax<qint64>(999, largestCount(m_model, {}))));
    for (int row = 0; row < m_proxy.rowCount(); ++row) { // Only a collapsed connection shows its total.
        const QModelIndex connection = m_proxy.index(row, QueueTreeModel::Name);
        const bool spans = m_tree->isExpanded(connection) || !connection.data(QueueTreeModel::DepthRole).isValid();
        if (spans != m_tree->isFirstColumnSpanned(row, {}))
            m_tree->setFirstColumnSpanned(row, {}, spans);
    }
}

void ConnectionTreePane::setActions(const QList<QAction *> &contextMenu)
{
    m_connectionActions = contextMenu;
    m_stack->addWidget(buildEmptyState());
    updateEmptyState();
}

void ConnectionTreePane::addTreeAction(QAction *action)
{
    m_tree->addAction(action);
}

void ConnectionTreePane::setPlaceActions(const QList<QAction *> &actions)
{
    m_placeActions = actions;
}

void ConnectionTreePane::setQueueActions(const QList<QAction *> &actions, QAction *add)
{
    m_queueActions = actions;
    m_addActions = {add};
}

void ConnectionTreePane::setFiringAlerts(const QList<TreeAlert> &alerts)
{
    m_proxy.setAlerts(alerts);
    m_tree->viewport()->update();
}

void ConnectionTreePane::showMenu(const QPoint &at)
{
    auto *menu = namedWidget<QMenu>("connectionTreeMenu", this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    if (currentQueue().isEmpty()) {
        menu->addActions(m_connectionActions);
    } else {
        select(m_tree->currentIndex()); // the actions concern this row alone
        menu->addActions(m_placeActions);
        menu->addSeparator();
        menu->addActions(m_tree->actions());
    }
    auto queueActions = currentQueue().isEmpty() ? m_addActions : m_queueActions;
    queueActions.removeIf([](const QAction *action) { return !action->isEnabled(); });
    if (!queueActions.isEmpty())
        menu->addSeparator();
    menu->addActions(queueActions);
    menu->popup(m_tree->viewport()->mapToGlobal(at));
}

QWidget *ConnectionTreePane::buildEmptyState()
{
    auto *page = namedWidget<QWidget>("noConnections", this);
    auto *words = new QLabel(tr("No connections yet. Add a broker or try practice mode."), page);
    words->setTextFormat(Qt::PlainText);
    words->setWordWrap(true);
    style::setMuted(words);
    auto *column = paddedColumn(page, style::dialogMargins);
    column->addWidget(words);
    column->addStretch(1);
    return page;
}

void ConnectionTreePane::buildUnlistedHint()
{
    auto *words = new QLabel(tr("This connection cannot list queues. Only the queues you add are shown."), m_unlisted);
    words->setTextFormat(Qt::PlainText);
    words->setWordWrap(true);
    auto *add = new QPushButton(tr("Add queue…"), m_unlisted);
    add->setObjectName(u"addQueue"_s);
    connect(add, &QPushButton::clicked, this, &ConnectionTreePane::addQueueRequested);
    auto *column = new QVBoxLayout(m_unlisted);
    column->addWidget(words);
    column->addWidget(add, 0, Qt::AlignLeading);
    m_unlisted->hide();
    connect(this, &ConnectionTreePane::currentProfileChanged, this, &ConnectionTreePane::updateUnlistedHint);
    connect(&m_workspace, &Workspace::sessionClosing, this, &ConnectionTreePane::updateUnlistedHint,
            Qt::QueuedConnection);
}

void ConnectionTreePane::updateUnlistedHint()
{
    const Session *session = m_workspace.session(currentProfileId());
    m_unlisted->setVisible(session && session->state() == Session::State::Ready && session->policy().hasDlqs()
                           && !session->info().capabilities.can(Ability::ListQueues));
}

void ConnectionTreePane::updateEmptyState()
{
    if (m_stack->count() > 1)
        m_stack->setCurrentIndex(m_model.rowCount() == 0 ? 1 : 0);
    for (QWidget *control : std::initializer_list<QWidget *>{m_overview, m_history, m_find, m_showFind})
        control->setEnabled(m_model.rowCount() > 0);
}

void ConnectionTreePane::watch(Session *session)
{
    connect(session, &Session::stateChanged, this, [this, session] {
        if (session->state() != Session::State::Ready)
            return;
        expandReady();
        const QScopedValueRollback restoring(m_isRestoring, true);
        if (currentProfileId() == session->profile().id)
            showCurrent();
    });
    connect(session, &Session::stateChanged, this, &ConnectionTreePane::updateUnlistedHint);
    connect(session, &Session::dataChanged, this, &ConnectionTreePane::expandReady);
    for (const auto changed : {&Session::stateChanged, &Session::dataChanged})
        connect(session, changed, this, &ConnectionTreePane::selectAwaited);
    connect(&session->depth(), &DepthSampler::sampled, this, &ConnectionTreePane::expandReady);
    connect(&session->blockages(), &BlockageWatch::changed, m_tree->viewport(), qOverload<>(&QWidget::update));
}

void ConnectionTreePane::expandReady()
{
    // A connection is opened out once, when its queues are first there; what the person folds afterwards stays folded.
    for (int row = 0; row < m_proxy.rowCount(); ++row) {
        const QModelIndex index = m_proxy.index(row, 0);
        const QString id = index.data(QueueTreeModel::ProfileIdRole).toString();
        if (m_proxy.rowCount(index) == 0) {
            m_opened.remove(id);
            m_deepestOpened.remove(id);
        } else if (!m_opened.contains(id)) {
            m_opened.insert(id);
            m_tree->expand(index);
        }
        expandDeepestQueue(index);
    }
    updateEmptyState();
}

//! Once, as soon as its depth and its groups are known.
void ConnectionTreePane::expandDeepestQueue(const QModelIndex &connection)
{
    const QString id = connection.data(QueueTreeModel::ProfileIdRole).toString();
    if (m_deepestOpened.contains(id))
        return;
    const QModelIndex queue = deepestQueueRow(m_proxy, connection);
    if (queue.data(QueueTreeModel::DepthRole).toLongLong() == 0 || m_proxy.rowCount(queue) == 0)
        return;
    m_deepestOpened.insert(id);
    m_tree->expand(queue);
}

//! QTreeView::setCurrentIndex() would extend or toggle the selection while a modifier key is held.
void ConnectionTreePane::select(const QModelIndex &index)
{
    const QScopedValueRollback selecting(m_isSelecting, true);
    m_tree->selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void ConnectionTreePane::acceptMatch()
{
    const QString words = m_find->text().trimmed();
    QModelIndex found = words.isEmpty() ? m_tree->currentIndex() : bestMatch(m_proxy, words);
    if (const Session *shown = m_workspace.current(); shown && found.parent().isValid() && !words.isEmpty()) {
        // Staging and production have queues of the same names: stay on the connection that is shown.
        const QModelIndex root = m_proxy.mapFromSource(m_model.find(shown->profile().id));
        if (const QModelIndex here = root.isValid() ? bestMatch(m_proxy, words, root) : root; here.isValid())
            found = here;
    }
    const QModelIndex match = m_proxy.mapToSource(found);
    if (!match.isValid())
        return;
    const QString id = match.data(QueueTreeModel::ProfileIdRole).toString();
    const QString queue = match.data(QueueTreeModel::QueueRole).toString();
    const QString group = match.data(QueueTreeModel::GroupRole).toString();
    m_find->clear();
    selectPlace(id, queue, group);
    activateCurrent();
    const Session *session = m_workspace.session(id);
    if (!session || session->state() == Session::State::Failed)
        Q_EMIT connectRequested(id);
    else
        Q_EMIT listFocusRequested();
}

QString ConnectionTreePane::currentProfileId() const
{
    return m_tree->currentIndex().data(QueueTreeModel::ProfileIdRole).toString();
}

QString ConnectionTreePane::currentQueue() const
{
    return m_tree->currentIndex().data(QueueTreeModel::QueueRole).toString();
}

QString ConnectionTreePane::currentGroup() const
{
    return m_tree->currentIndex().data(QueueTreeModel::GroupRole).toString();
}

bool ConnectionTreePane::selectPlace(const QString &profileId, const QString &queue, const QString &group)
{
    const QModelIndex source = m_model.find(profileId, queue, group);
    if (!source.isValid())
        return false;
    if (!m_proxy.mapFromSource(source).isValid())
        m_find->clear(); // it was filtered out
    select(m_proxy.mapFromSource(source));
    m_followsPlace = true;
    m_tree->scrollTo(m_tree->currentIndex());
    showCurrent();
    Q_EMIT placeSelected();
    return true;
}

void ConnectionTreePane::selectConnection(const QString &profileId)
{
    if (currentProfileId() == profileId)
        return showCurrent();
    if (const QModelIndex index = m_proxy.mapFromSource(m_model.find(profileId)); index.isValid())
        select(index);
}

void ConnectionTreePane::selectNearest(const QString &profileId, const QString &queue, const QString &group)
{
    if (!selectPlace(profileId, queue, group) && !selectPlace(profileId, queue, {}))
        selectPlace(profileId, {}, {});
}

void ConnectionTreePane::selectWhenListed(const QString &profileId, const QString &queue, const QString &group,
                                          std::function<void(bool found)> done)
{
    m_awaited.reset();
    selectConnection(profileId);
    m_awaited = {profileId, queue, group, std::move(done)};
    selectAwaited();
}

void ConnectionTreePane::selectAwaited()
{
    const Session *session = m_awaited ? m_workspace.session(m_awaited->profileId) : nullptr;
    if (!session || (m_awaited->queue.isEmpty() && !session->isReady()))
        return;
    const bool found = m_model.find(m_awaited->profileId, m_awaited->queue, m_awaited->group).isValid();
    const QueueCatalogue &catalogue = session->catalogue();
    if (!found && (catalogue.readAt() == 0 || catalogue.isReadingGroups()))
        return;
    const Awaited awaited = *std::exchange(m_awaited, std::nullopt);
    m_isRestoring = !awaited.done;
    selectNearest(awaited.profileId, awaited.queue, awaited.group);
    m_isRestoring = false;
    if (awaited.done)
        awaited.done(found);
}

void ConnectionTreePane::selectDeepestQueue(const QString &profileId)
{
    const QModelIndex queue = deepestQueueRow(m_model, m_model.find(profileId));
    selectPlace(profileId, queue.data(QueueTreeModel::QueueRole).toString(), {});
}

void ConnectionTreePane::focusFind()
{
    m_find->show();
    m_find->setFocus(Qt::ShortcutFocusReason);
    m_find->selectAll();
}

void ConnectionTreePane::updateFindVisibility()
{
    m_find->setVisible(!m_find->text().isEmpty() || window()->focusWidget() == m_find);
}

void ConnectionTreePane::showCurrent()
{
    Session *session = m_workspace.session(currentProfileId());
    if (!session)
        return;
    m_workspace.setCurrent(session);
    LetterQuery query;
    if (const QString queue = currentQueue(); !queue.isEmpty())
        query.queue = session->catalogue().listedFor(queue);
    if (const QString group = currentGroup(); !group.isEmpty())
        query.group = group;
    LetterLoader &loader = session->loader();
    query.range = loader.query().range;
    // A session that has just become ready reads its query by itself.
    if (session->state() != Session::State::Ready || loader.query() == query)
        return;
    if (m_isRestoring) // Saved consent covers only what the user selects.
        loader.load(query);
    else
        session->select(query);
}

void ConnectionTreePane::showSelectedDepths()
{
    Q_EMIT depthOf(selectedKeys());
}

QList<DepthSampler::SeriesKey> ConnectionTreePane::selectedKeys() const
{
    QList<DepthSampler::SeriesKey> keys;
    const Session *session = m_workspace.session(currentProfileId());
    for (const QModelIndex &index : m_tree->selectionModel()->selectedRows()) {
        const QString queue = index.data(QueueTreeModel::QueueRole).toString();
        if (!queue.isEmpty() && index.data(QueueTreeModel::ProfileIdRole).toString() == currentProfileId())
            keys.append({session ? session->catalogue().listedFor(queue) : queue,
                         index.data(QueueTreeModel::GroupRole).toString()});
    }
    return keys;
}

void ConnectionTreePane::filter(const QString &words)
{
    updateFindVisibility();
    m_sizing.start();
    if (!m_expandedBeforeFind) {
        m_expandedBeforeFind.emplace();
        rememberExpanded({}, *m_expandedBeforeFind);
    }
    m_proxy.keepVisible(m_tree->currentIndex());
    if (fieldlimit::exceeds(words)) // it may have been cut; nothing is that long
        m_proxy.setFilterRegularExpression(QRegularExpression(u"(?!)"_s));
    else
        m_proxy.setFilterFixedString(words.trimmed());
    if (!words.trimmed().isEmpty())
        return m_tree->expandAll();
    m_tree->collapseAll();
    for (const QPersistentModelIndex &index : std::as_const(*m_expandedBeforeFind))
        m_tree->expand(m_proxy.mapFromSource(index));
    m_expandedBeforeFind.reset();
    m_tree->scrollTo(m_tree->currentIndex()); // which expands its parents
}

void ConnectionTreePane::rememberExpanded(const QModelIndex &parent, QList<QPersistentModelIndex> &into) const
{
    for (int row = 0; row < m_proxy.rowCount(parent); ++row) {
        const QModelIndex index = m_proxy.index(row, 0, parent);
        if (m_tree->isExpanded(index))
            into.append(m_proxy.mapToSource(index));
        rememberExpanded(index, into);
    }
}

bool ConnectionTreePane::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonPress)
        m_followsPlace = false;
    if (watched == m_find && event->type() == QEvent::FocusOut)
        QMetaObject::invokeMethod(this, &ConnectionTreePane::updateFindVisibility, Qt::QueuedConnection);
    if (watched == m_find && event->type() == QEvent::KeyPress) {
        const auto *key = static_cast<QKeyEvent *>(event);
        if (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter) {
            acceptMatch();
            return true;
        }
        if (key->key() == Qt::Key_Down || key->key() == Qt::Key_Up) {
            m_tree->setFocus(Qt::OtherFocusReason);
            return true;
        }
        if (key->key() == Qt::Key_Escape) {
            m_find->clear();
            m_tree->setFocus(Qt::OtherFocusReason);
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace dlo
