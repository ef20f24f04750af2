// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/mainwindow.h"

#include "triage/watch/alertwatch.h"
#include "base/platform/autostart.h"
#include "triage/repeats/repeatfailuremonitor.h"
#include "session/decryptionkeys.h"
#include "triage/workspace/workspace.h"
#include "triage/sharing/filebroker.h"
#include "views/connections/alerts/alertscontroller.h"
#include "views/connections/alerts/alertspane.h"
#include "views/connections/alerts/unwatchednotice.h"
#include "views/common/dialogparts.h"
#include "views/common/windowactions.h"
#include "views/connections/connectionband.h"
#include "views/connections/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"
#include "views/connections/firststepnotice.h"
#include "views/connections/lastplace.h"
#include "views/connections/startpage.h"
#include "views/connections/updatedlabel.h"
#include "views/connections/consumers/consumergroupscontroller.h"
#include "views/messages/export/exportcontroller.h"
#include "views/search/backgroundconnector.h"
#include "views/search/findcontroller.h"
#include "views/search/findpage.h"
#include "views/window/help/manualwindow.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/list/filterbar.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/messages/list/listnotices.h"
#include "views/messages/list/lossnotice.h"
#include "views/messages/list/readnotice.h"
#include "views/messages/list/repeatbadges.h"
#include "views/messages/masking/maskingcontroller.h"
#include "views/overview/overviewcauses.h"
#include "views/overview/overviewcontroller.h"
#include "views/overview/presencemonitor.h"
#include "views/connections/queuesettings/queuesettingscontroller.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/combinedredrivecontroller.h"
#include "views/redrive/runcard.h"
#include "views/redrive/runcardlist.h"
#include "views/window/sharing/filecontroller.h"
#include "views/window/sharing/incidentcontroller.h"
#include "views/window/sharing/linkcontroller.h"
#include "views/common/text/visibletext.h"
#include "views/messages/message/draftcontroller.h"
#include "views/redrive/history/historycontroller.h"
#include "views/redrive/history/historypage.h"
#include "views/window/tray/alerttray.h"
#include "views/window/tray/closeguard.h"
#include "views/window/tray/closingcontroller.h"
#include "views/window/aboutdialog.h"
#include "views/window/actiongate.h"
#include "views/window/activitypane.h"
#include "views/window/commandpalette.h"
#include "views/window/editcommands.h"
#include "views/window/journalnotice.h"
#include "views/window/limitationnotice.h"
#include "views/window/tabloader.h"
#include "views/window/menus.h"
#include "views/window/panenavigator.h"
#include "views/window/preferencesdialog.h"
#include "views/window/queuepage.h"
#include "views/window/queuepanes.h"
#include "views/window/statusline.h"
#include "views/window/textzoom.h"
#include "views/window/windowlayout.h"
#include "views/window/windownotice.h"
#include "views/window/causerouter.h"
#include "views/overview/overviewpage.h"
#include "views/window/team/teamcontroller.h"

#include <QApplication>
#include <QCloseEvent>
#include <QDialog>
#include <QLayout>
#include <QLineEdit>
#include <QSettings>
#include <QToolBar>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

MainWindow::MainWindow(Workspace &workspace, QSettings &settings, QWidget *parent)
    : QMainWindow(parent)
    , m_services(*this, workspace, settings)
    , m_workspace(workspace)
    , m_layout(m_services.layout)
    , m_actions(m_services.actions)
    , m_edit(new EditCommands(this))
    , m_navigator(new PaneNavigator(*m_layout, *this))
    , m_zoom(new TextZoom(*m_actions, settings, *this))
    , m_overview(new OverviewController(*m_services.changes, settings, this))
    , m_presence(new PresenceMonitor(*m_services.changes, this))
    , m_lastPlace(
          new LastPlace(workspace, *m_services.changes, settings, *m_services.tree, *m_services.connections, this))
    , m_queueSettings(new QueueSettingsController(workspace, *m_actions, *m_services.tree, this))
    , m_consumers(new ConsumerGroupsController(workspace, *m_services.tree, *m_services.redrives, *m_services.exports,
                                               *m_services.purge, this))
    , m_links(new LinkController(
          m_actions->copyLink, workspace, *m_services.tree, [this]() -> LettersPane & { return queuePanes().list(); },
          this))
    , m_causes(new CauseRouter(m_services, *m_links))
    , m_files(new FileController(workspace, this))
    , m_badges(new RepeatBadges(workspace, this))
    , m_firstStep(new FirstStepNotice(*m_services.tree, this))
    , m_limitation(new LimitationNotice(this))
    , m_updated(new UpdatedLabel(this))
{
    setObjectName(u"mainWindow"_s);
    setWindowTitle(tr("Dead Letter Office"));
    setWindowIcon(QIcon(u":/icons/io.github.deadletteroffice.DeadLetterOffice.svg"_s));
    addPages();
    addNotices();
    addBars();
    new TeamController(m_services);
    gateActions();
    connectTree();
    connectOverview();
    connectLinksAndFiles();
    connectQueueActions();
    connectWindowActions();
    connectPalette();
    connectPreferences();
    connect(&workspace, &Workspace::currentChanged, this, &MainWindow::showSession);
    connect(&workspace, &Workspace::sessionClosing, this, [this](const Session *session) {
        if (session == m_workspace.current())
            showSession(nullptr);
    });
    m_zoom->apply();
    m_layout->restore();
    if (Session *session = workspace.current())
        showSession(session);
    else
        showStartPage();
}

MainWindow::~MainWindow()
{
    if (m_queuePanes)
        m_queuePanes->message().draftController().flush();
    // The panes look at sessions of the workspace until they are gone; nothing of it may reach a half destroyed window.
    m_workspace.disconnect(this);
    m_services.tree->disconnect(this);
    m_layout->blockSignals(true);
}

void MainWindow::addPages()
{
    new TabLoader(m_workspace, *m_layout);
    m_layout->setSidebar(m_services.tree);
    m_layout->setPage(Page::Start, [this] {
        auto *start = new StartPage(m_workspace.profiles(), m_actions->newConnection, m_actions->practice, this);
        connect(start, &StartPage::connectRequested, this,
                [this](const QString &profileId) { openPlace(profileId, {}, {}); });
        return start;
    });
    m_layout->setPage(Page::Overview, [this] { return createOverviewPage(); });
    m_layout->setPage(Page::Queue, [this] { return createQueuePage(); });
    m_layout->setPage(Page::Find, [this] { return createFindPage(); });
    m_layout->setPage(Page::History, [this] { return &m_services.history->page(); });
    connect(m_services.history, &HistoryController::pageRequested, this, [this] {
        m_presence->cancelWatch();
        m_navigator->goTo(Pane::History);
    });
    m_layout->setDock(Pane::Activity, [this] {
        m_activity = new ActivityPane(this);
        m_activity->setSession(m_workspace.current());
        m_zoom->apply();
        return m_activity;
    });
    connect(m_layout, &WindowLayout::changed, this, [this, wasOverview = false] mutable {
        m_services.tree->setHistoryShown(m_layout->page() == Page::History);
        const bool isOverview = m_layout->page() == Page::Overview;
        if (std::exchange(wasOverview, isOverview) != isOverview) {
            m_services.tree->setOverviewShown(isOverview);
            m_lastPlace->setOverviewShown(isOverview);
        }
    });
}

QWidget *MainWindow::createOverviewPage()
{
    OverviewPage *page = m_overview->page();
    auto *runs = new RunCardList(m_workspace, *m_services.runCard, page);
    page->addFooter(runs);
    connect(m_causes, &CauseRouter::runStarted, runs, &RunCardList::add);
    return page;
}

QWidget *MainWindow::createQueuePage()
{
    m_queuePanes = new QueuePanes(m_services, *m_links, *m_consumers, *m_causes, m_overview->createConnectionList());
    m_queueSettings->setLetterPane(m_queuePanes->message());
    m_queuePanes->list().notices()->readNotice()->setMarkAction(m_queueSettings->markListedAction());
    m_queuePanes->list().notices()->lossNotice()->setResolveAction(m_services.letterActions->unfinished());
    connect(m_queuePanes->list().findChild<FilterBar *>(), &FilterBar::searchEverywhereRequested, this,
            &MainWindow::search);
    if (m_alerts)
        m_queuePanes->setAlerts(*m_alerts);
    m_zoom->apply();
    return m_queuePanes->page();
}

QWidget *MainWindow::createFindPage()
{
    auto *page = new FindPage(m_findActions, this);
    auto *connector = new BackgroundConnector(m_workspace, *m_services.connections, *m_services.tree, this);
    auto *redrives = new CombinedRedriveController(m_workspace, *m_services.redrives, this);
    auto *runs = new RunCardList(m_workspace, *m_services.runCard, page);
    page->addFooter(runs);
    m_find = new FindController(m_workspace, m_services.settings, m_services.keys->ring(), m_findActions, *connector,
                                *page);
    m_services.band->setResultsAction(m_findActions.showResults);

    connect(m_find, &FindController::started, this, [this, runs](const QString &summary) {
        runs->removeFinished();
        m_services.band->setSearch(summary);
        m_navigator->goTo(Pane::Results);
    });
    connect(m_find, &FindController::closed, this, [this] {
        m_services.band->setSearch({});
        if (m_layout->page() == Page::Find)
            m_layout->showPage(m_workspace.current() ? Page::Overview : Page::Start);
    });
    connect(m_findActions.showResults, &QAction::triggered, this, [this] { m_navigator->goTo(Pane::Results); });
    connect(m_find, &FindController::messageRequested, m_links, &LinkController::openFound);
    connect(m_find, &FindController::entryRequested, m_services.history, &HistoryController::showEntry);
    connect(m_find, &FindController::connectRequested, m_services.connections, &ConnectionController::connectTo);
    connect(m_find, &FindController::redriveRequested, redrives, &CombinedRedriveController::ask);
    connect(redrives, &CombinedRedriveController::runStarted, runs, &RunCardList::add);
    connect(m_find, &FindController::notified, m_services.notice, &WindowNotice::showOutcome);
    connect(m_find, &FindController::exported, this,
            [this](const QString &sentence) { statusBar()->showMessage(sentence, 10'000); });
    connect(m_layout, &WindowLayout::changed, this, &MainWindow::followFindPage);
    return page;
}

//! On that page, the Redrive and Export entries act on the search results.
void MainWindow::followFindPage()
{
    const bool isShown = m_layout->page() == Page::Find;
    for (const auto &[ofList, ofResults] : {std::pair(m_services.letterActions->redrive(), m_findActions.redrive),
                                            std::pair(m_actions->exportLetters, m_findActions.exportCsv)})
        replaceMenuEntry(*this, isShown ? ofList : ofResults, isShown ? ofResults : ofList);
    m_services.tree->setSearchShown(isShown);
    m_find->setPageShown(isShown);
}

void MainWindow::search(const QString &text)
{
    m_presence->cancelWatch();
    m_layout->buildPage(Page::Find);
    m_find->search(text);
}

QueuePanes &MainWindow::queuePanes()
{
    m_layout->buildPage(Page::Queue);
    return *m_queuePanes;
}

LetterPane *MainWindow::letterPane()
{
    return &queuePanes().message();
}

void MainWindow::addNotices()
{
    m_layout->addNotice(m_firstStep);
    m_layout->addNotice(new JournalNotice(m_workspace, this));
    m_layout->addNotice(m_limitation);
    m_layout->addNotice(m_services.notice);
    connect(&m_workspace, &Workspace::sessionClosing, m_firstStep, &Banner::dismiss);
    connect(m_queueSettings, &QueueSettingsController::failed, m_services.notice, &WindowNotice::showError);
    connect(m_consumers, &ConsumerGroupsController::notified, m_services.notice, &WindowNotice::showOutcome);
    connect(m_links, &LinkController::notified, m_services.notice, &WindowNotice::showOutcome);
    connect(m_files, &FileController::notified, m_services.notice, &WindowNotice::showOutcome);
    connect(m_files, &FileController::opened, m_services.notice, &WindowNotice::forgetError);
}

void MainWindow::gateActions()
{
    const FixActions &fixes = m_services.fixActions;
    auto *messageGate = new ActionGate(m_services.letterActions->all()
                                           + QList{m_services.letterActions->healthyFile(), fixes.review,
                                                   fixes.applyHere, fixes.choose, fixes.lookUp, fixes.dismiss,
                                                   m_actions->reopen, m_actions->copyAsLetters, m_actions->copyAsTable},
                                       tr("Open the Messages tab of a queue first."), this);
    auto *queueGate = new ActionGate({m_actions->copyLink, m_actions->copyCauseLink, m_actions->copyForTicket,
                                      m_actions->saveIncident, m_actions->exportLetters, m_actions->readRange,
                                      m_actions->purge, m_actions->moveAll},
                                     tr("Open a queue first."), this);
    connect(m_layout, &WindowLayout::changed, this, [this, messageGate, queueGate] {
        messageGate->setOpen(m_layout->isShown(Pane::Messages));
        queueGate->setOpen(m_layout->page() == Page::Queue);
        WindowActions::permit(m_actions->startPage,
                              m_layout->page() == Page::Start ? tr("The start page is already shown.") : QString());
    });
}

void MainWindow::connectTree()
{
    const ConnectionTreePane *tree = m_services.tree;
    const auto showIfConnected = [this, tree] {
        if (m_workspace.session(tree->currentProfileId()))
            showQueuePage();
    };
    connect(tree, &ConnectionTreePane::placeActivated, this, showIfConnected);
    connect(tree, &ConnectionTreePane::placeSelected, this, showIfConnected);
    connect(tree, &ConnectionTreePane::overviewRequested, this, [this] { showPane(Pane::Overview); });
    connect(tree, &ConnectionTreePane::listFocusRequested, this, &MainWindow::focusQueuePage);
    connect(m_lastPlace, &LastPlace::expected, this, &MainWindow::showQueuePage);
    connect(m_lastPlace, &LastPlace::abandoned, this, &MainWindow::showStartPage);
}

void MainWindow::connectOverview()
{
    connect(m_actions->overview, &QAction::triggered, m_overview, &OverviewController::showWindow);
    connect(m_overview, &OverviewController::queueRequested, this,
            [this](const QString &profileId, const QString &queue) {
                m_services.tree->selectNearest(profileId, queue, {});
                m_navigator->goTo(Pane::Causes);
            });
    connect(m_overview, &OverviewController::causeRequested, m_causes, &CauseRouter::take);
    connect(m_overview, &OverviewController::connectRequested, m_services.connections,
            &ConnectionController::connectTo);
    connect(
        m_overview, &OverviewController::blockingMessageRequested, this,
        [this](Session *session, const Blockage &blockage) { m_consumers->showBlockingMessage(*session, blockage); });
    connect(m_lastPlace, &LastPlace::overviewExpected, this, [this] { showPane(Pane::Overview); });
    connect(m_lastPlace, &LastPlace::expected, m_presence, &PresenceMonitor::watchForNewCauses);
    connect(m_presence, &PresenceMonitor::overviewRequested, this, [this] {
        if (m_layout->page() == Page::Queue && !letterPane()->isEdited() && !FileBroker::of(m_workspace.current()))
            showPane(Pane::Overview);
    });
}

void MainWindow::connectLinksAndFiles()
{
    m_links->acceptLinksIn(m_services.tree->findChild<QLineEdit *>(u"findConnection"_s));
    connect(m_links, &LinkController::connectRequested, m_services.connections, &ConnectionController::connectTo);
    connect(m_links, &LinkController::listRequested, this, [this] { showPane(Pane::Messages); });
    connect(m_links, &LinkController::copied, this,
            [this](const QString &sentence) { statusBar()->showMessage(sentence, 10'000); });
    connect(m_files, &FileController::progressed, this,
            [this](const QString &sentence) { statusBar()->showMessage(sentence); });
    connect(m_files, &FileController::opened, this, [this](Session *session) {
        queuePanes().incidents().showNotesOf(session);
        showPane(Pane::Messages);
        if (session && session->queues().size() == 1)
            m_services.tree->selectPlace(session->profile().id, session->queues().front().name, {});
    });
}

void MainWindow::connectQueueActions()
{
    // These are available on every page, but their handlers are connected when the queue page is built.
    for (QAction *action : {m_actions->decryptionKeys, m_actions->drafts}) {
        connect(action, &QAction::triggered, this, [this, action] {
            if (m_queuePanes)
                return;
            m_layout->buildPage(Page::Queue);
            action->trigger();
        });
    }
    connect(m_services.letterActions->edit(), &QAction::triggered, this, [this] { showPane(Pane::Message); });
    connect(m_consumers, &ConsumerGroupsController::decodersRequested, m_queueSettings,
            &QueueSettingsController::openDecoders);
    connect(m_consumers, &ConsumerGroupsController::messagesRequested, this, [this] {
        showPane(Pane::Messages);
        queuePanes().list().filterBy({});
    });
    connect(m_services.redrives, &BulkRedriveController::exportRequested, this, [this](const LetterList &letters) {
        showQueuePage();
        if (letters.empty())
            m_actions->exportLetters->trigger();
        else
            m_services.exports->openForPlace(tr("this review", "All dead letters of …"), letters);
    });
    connect(m_actions->findLetters, &QAction::triggered, this, [this] {
        if (m_edit->findInWidget())
            return;
        if (m_layout->page() == Page::Queue) {
            showPane(Pane::Messages);
            queuePanes().list().filterBar().focusLine();
        } else if (m_layout->page() == Page::Find) {
            m_actions->findQueue->trigger();
        } else if (m_layout->page() == Page::History) {
            m_services.history->page().focusFilter();
        } else {
            showPane(Pane::Connections);
            m_services.tree->focusFind();
        }
    });
}

void MainWindow::bringToFront()
{
    m_services.closing->showWindow();
    setWindowState(windowState() & ~Qt::WindowMinimized);
    show();
    raise();
    activateWindow();
}

void MainWindow::openLinkOrFile(const QString &target)
{
    bringToFront();
    if (target.isEmpty())
        return;
    m_presence->cancelWatch();
    if (auto *dialog = qobject_cast<QDialog *>(QApplication::activeModalWidget()))
        connect(
            dialog, &QDialog::finished, this, [this, target] { openLinkOrFile(target); },
            Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection)); // NOLINT(*EnumCastOutOfRange): flags
    else if (DeepLink::isIn(target))
        m_links->openText(target);
    else
        m_files->open(target);
}

void MainWindow::addBars()
{
    buildMenus(*this, *m_actions, *m_services.letterActions,
               {.edit = *m_edit,
                .panes = {m_layout->toggleAction(Pane::Connections), m_layout->toggleAction(Pane::Message)},
                .docks = {m_layout->toggleAction(Pane::Activity), m_layout->toggleAction(Pane::Alerts)},
                .goTo = m_navigator->actions(),
                .fixes = m_services.fixActions,
                .find = m_findActions,
                .openFile = m_files->action(),
                .masking = {m_services.masking->rulesAction(), m_services.masking->revealAction()}});
    // These appear with setAlerts(), or with a broker that has them.
    for (QAction *action : {m_actions->alertRules, m_actions->alertForQueue, m_actions->readRange, m_actions->reopen})
        action->setVisible(false);

    m_services.statusLine->addLeading(m_updated, 0);
    m_services.statusLine->setTrailing(m_services.runCard);
    setStatusBar(m_services.statusLine);

    QToolBar *bar = addToolBar(tr("Connection"));
    bar->setObjectName(u"bandBar"_s);
    bar->setMovable(false);
    bar->setFloatable(false);
    bar->setContextMenuPolicy(Qt::PreventContextMenu);
    bar->toggleViewAction()->setVisible(false); // what one is connected to is never hidden
    m_services.band->addIndicator(m_services.masking->indicator());
    bar->addWidget(m_services.band);
    bar->layout()->setContentsMargins(0, 0, 0, 0);
}

void MainWindow::connectWindowActions()
{
    connect(m_actions->refresh, &QAction::triggered, this, [this] {
        if (m_layout->page() == Page::Find)
            m_find->refresh();
        else if (Session *session = m_workspace.current())
            session->refresh();
    });
    connect(m_actions->practice, &QAction::triggered, this, &MainWindow::practiceRequested);
    connect(m_actions->startPage, &QAction::triggered, this, &MainWindow::showStartPage);
    connect(m_actions->quit, &QAction::triggered, this, [this] {
        if (m_alertTray)
            m_alertTray->quit(); // closing alone may leave the program in the tray
        else
            close();
    });
    connect(m_actions->resetLayout, &QAction::triggered, this, [this] {
        m_zoom->setPercent(100);
        m_layout->reset();
        LetterTableView *table = queuePanes().list().table();
        table->columns().restore({});
        Q_EMIT table->columnsChanged();
    });
    connect(m_actions->about, &QAction::triggered, this, [this] { openAboutDialog(this); });
    connect(m_actions->manual, &QAction::triggered, this, [this] { ManualWindow::open(this); });
}

void MainWindow::connectPalette()
{
    const auto open = [this](CommandPalette::Order order) {
        m_edit->update();
        auto *popup = new CommandPalette(*this, m_workspace, order);
        connect(popup, &CommandPalette::linkEntered, m_links, &LinkController::openText);
        connect(popup, &CommandPalette::placeChosen, this, &MainWindow::openPlace);
        connect(popup, &CommandPalette::searchRequested, this, &MainWindow::search);
        if (order == CommandPalette::Order::QueuesFirst && m_layout->page() == Page::Find)
            popup->setText(m_find->filterText());
        popup->popup(*m_services.band->searchBox());
    };
    connect(m_actions->commandPalette, &QAction::triggered, this,
            [open] { open(CommandPalette::Order::CommandsFirst); });
    connect(m_actions->findQueue, &QAction::triggered, this, [open] { open(CommandPalette::Order::QueuesFirst); });
    connect(m_services.band, &ConnectionBand::searchRequested, m_actions->findQueue, &QAction::trigger);
}

void MainWindow::connectPreferences()
{
    auto *preferences = new Preferences(m_services.settings, this);
    const auto limitCache = [preferences](Session *session) {
        session->loader().setMemoryLimit(qint64(preferences->cacheMiB()) * 1024 * 1024);
    };
    const auto limitCaches = [this, limitCache] { std::ranges::for_each(m_workspace.sessions(), limitCache); };
    connect(&m_workspace, &Workspace::sessionOpened, preferences, limitCache);
    connect(preferences, &Preferences::cacheSizeChanged, this, limitCaches);
    limitCaches();
    connect(m_actions->preferences, &QAction::triggered, this, [this, preferences] {
        (new PreferencesDialog(*preferences, m_services.history->keeper(), platform::Autostart::ofUser(), this))
            ->open();
    });
}

void MainWindow::setAlerts(AlertWatch &watch)
{
    m_alerts = &watch;
    watch.setDecisions(*m_services.changes);
    m_actions->alertRules->setVisible(true);
    m_actions->alertForQueue->setVisible(true);
    m_services.tree->addTreeAction(m_actions->alertForQueue);
    m_overview->setAlerts(watch);
    if (m_queuePanes)
        m_queuePanes->setAlerts(watch);
    auto *flow = new AlertsController(watch, *m_actions, *m_services.tree, this);
    m_layout->setDock(Pane::Alerts, [this, flow] {
        auto *pane = new AlertsPane(*m_alerts, this);
        flow->setPane(*pane);
        return pane;
    });
    connect(flow, &AlertsController::messagesRequested, this, [this] {
        m_presence->cancelWatch();
        showPane(Pane::Messages);
    });
    connect(flow, &AlertsController::connectRequested, m_services.connections, &ConnectionController::connectTo);
    connect(flow, &AlertsController::groupsRequested, this, [this] { showPane(Pane::ConsumerGroups); });
    connect(flow, &AlertsController::chartRequested, this, [this] { showPane(Pane::Depth); });
    connect(flow, &AlertsController::firingCountChanged, m_services.band, &ConnectionBand::setFiringAlerts);
    connect(flow, &AlertsController::firingCountChanged, m_layout, &WindowLayout::setAlertCount);
    auto *unwatched = new UnwatchedNotice(watch, this);
    m_layout->addNotice(unwatched);
    connect(unwatched, &UnwatchedNotice::connectRequested, m_services.connections, &ConnectionController::connectTo);
    m_alertTray = new AlertTray(watch, *m_services.closing, this);
    const auto showAlerts = [this] { m_navigator->goTo(Pane::Alerts); };
    connect(m_services.band, &ConnectionBand::alertsRequested, this, showAlerts);
    connect(m_alertTray, &AlertTray::alertsRequested, this, showAlerts);
    connect(m_alertTray, &AlertTray::lettersRequested, flow, &AlertsController::showLetters);
}

void MainWindow::setRepeatFailureMonitor(RepeatFailureMonitor &watch)
{
    m_services.runCard->setWatch(watch);
    connect(&watch, &RepeatFailureMonitor::diedAgain, m_badges, &RepeatBadges::refreshSoon);
}

void MainWindow::showError(const Error &error)
{
    m_services.notice->showError(error);
}

void MainWindow::showWarning(const sentences::Message &message)
{
    auto *banner = hiddenBanner("startWarning"_L1, this);
    m_layout->addNotice(banner);
    banner->show(Banner::Kind::Warning, message);
}

void MainWindow::suggestFirstStep(const QString &practiceId)
{
    showQueuePage();
    m_firstStep->suggest(practiceId);
}

void MainWindow::showStartPage()
{
    m_layout->showPage(Page::Start);
}

void MainWindow::showPane(Pane pane)
{
    m_layout->show(pane);
}

void MainWindow::showQueuePage()
{
    m_layout->showPage(Page::Queue);
}

void MainWindow::focusQueuePage()
{
    showQueuePage();
    if (m_layout->isShown(Pane::Messages))
        queuePanes().list().focusList();
    else
        m_navigator->focusPage();
}

void MainWindow::openPlace(const QString &profileId, const QString &queue, const QString &group)
{
    const Session *session = m_workspace.session(profileId);
    if (!session || session->state() == Session::State::Failed)
        return m_services.connections->connectTo(profileId);
    m_services.tree->selectNearest(profileId, queue, group);
    focusQueuePage();
}

void MainWindow::showSession(Session *session)
{
    m_services.setSession(session);
    if (m_queuePanes)
        m_queuePanes->setSession(session);
    if (m_activity)
        m_activity->setSession(session);
    m_updated->setSession(session);
    m_limitation->setSession(session);
    setWindowTitle(session ? tr("%1 – Dead Letter Office").arg(visible(session->profile().name))
                           : tr("Dead Letter Office"));
    if (!session)
        return;
    if (m_layout->page() == Page::Start)
        showQueuePage();
    connect(session, &Session::stateChanged, this, &MainWindow::showBrokerFeatures, Qt::UniqueConnection);
    showBrokerFeatures();
}

void MainWindow::showBrokerFeatures()
{
    const Session *session = m_workspace.current();
    if (!session)
        return;
    const ActionPolicy &policy = session->policy();
    m_actions->readRange->setVisible(policy.listsHandled());
    m_actions->purge->setVisible(policy.exists(Ability::Remove));
    m_actions->moveAll->setVisible(policy.exists(Ability::MoveAll));
    m_layout->setHasConsumerGroups(policy.exists(Ability::ListGroups) && !FileBroker::of(session));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    event->setAccepted(m_services.closeGuard->allowsClosing());
    if (event->isAccepted())
        saveSettings();
}

bool MainWindow::prepareForSignOut()
{
    saveSettings();
    m_services.settings.sync();
    if (m_services.closeGuard->allowsClosing())
        return true;
    bringToFront();
    return false;
}

void MainWindow::saveSettings()
{
    m_layout->save();
    if (windowHandle()) // it has not only been in the tray
        m_lastPlace->save();
}

} // namespace dlo
