// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/mainwindow.h"

#include "repeats/repeatfailuremonitor.h"
#include "session/decryptionkeys.h"
#include "session/groupnotes.h"
#include "session/profilestore.h"
#include "session/schemastore.h"
#include "session/workspace.h"
#include "sharing/filebroker.h"
#include "views/alerts/alertscontroller.h"
#include "views/alerts/alertspane.h"
#include "views/alerts/unwatchednotice.h"
#include "views/causes/causespane.h"
#include "views/common/dialogparts.h"
#include "views/common/windowactions.h"
#include "views/connections/connectionband.h"
#include "views/connections/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"
#include "views/connections/firststepnotice.h"
#include "views/connections/lastplace.h"
#include "views/connections/queuemarkcontroller.h"
#include "views/connections/startpage.h"
#include "views/consumers/consumergroupscontroller.h"
#include "views/depth/depthpane.h"
#include "views/depth/depthstrip.h"
#include "views/drafts/draftsnotice.h"
#include "views/export/exportcontroller.h"
#include "views/export/lettercopy.h"
#include "views/export/ticketcontroller.h"
#include "views/fixes/fixcontroller.h"
#include "views/help/manualwindow.h"
#include "views/letter/letteractions.h"
#include "views/letter/letterpane.h"
#include "views/list/autorefreshcontroller.h"
#include "views/list/causescontroller.h"
#include "views/list/lettercolumns.h"
#include "views/list/letterspane.h"
#include "views/list/lettertableview.h"
#include "views/list/readnotice.h"
#include "views/list/reopencontroller.h"
#include "views/list/repeatbadges.h"
#include "views/masking/maskingcontroller.h"
#include "views/overview/overviewcontroller.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/movecontroller.h"
#include "views/redrive/purgecontroller.h"
#include "views/redrive/runactions.h"
#include "views/redrive/runcard.h"
#include "views/redrive/runscontroller.h"
#include "views/send/historywindow.h"
#include "views/sharing/filecontroller.h"
#include "views/sharing/incidentcontroller.h"
#include "views/sharing/linkcontroller.h"
#include "views/text/componentsentences.h"
#include "views/text/visibletext.h"
#include "views/trash/trashcontroller.h"
#include "views/tray/alerttray.h"
#include "views/tray/closeguard.h"
#include "views/tray/closingcontroller.h"
#include "views/window/aboutdialog.h"
#include "views/window/activitypane.h"
#include "views/window/commandpalette.h"
#include "views/window/depthcontroller.h"
#include "views/window/editcommands.h"
#include "views/window/journalnotice.h"
#include "views/window/limitationnotice.h"
#include "views/window/menus.h"
#include "views/window/panenavigator.h"
#include "views/window/preferencesdialog.h"
#include "views/window/queuesummary.h"
#include "views/window/statusline.h"
#include "views/window/textzoom.h"
#include "views/window/windowlayout.h"
#include "views/window/windownotice.h"
#include "platform/autostart.h"

#include <QApplication>
#include <QCloseEvent>
#include <QDialog>
#include <QFileInfo>
#include <QLayout>
#include <QLineEdit>
#include <QToolBar>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

MainWindow::MainWindow(Workspace &workspace, QSettings &settings, QWidget *parent)
    : QMainWindow(parent)
    , m_workspace(workspace)
    , m_settings(settings)
    , m_keys(new DecryptionKeys(settings, workspace.secrets(), this))
    , m_notes(new GroupNotes(dataFile(u"group-notes.json"_s), this))
    , m_actions(new WindowActions(this))
    , m_edit(new EditCommands(this))
    , m_layout(new WindowLayout(*this, settings))
    , m_navigator(new PaneNavigator(*m_layout, *this))
    , m_tree(new ConnectionTreePane(workspace, this))
    , m_letters(new LettersPane(settings, this))
    , m_letter(new LetterPane(this))
    , m_depth(new DepthPane(this))
    , m_activity(new ActivityPane(this))
    , m_band(new ConnectionBand(m_actions->unlock, m_actions->lock, this))
    , m_controller(new ConnectionController(workspace, *m_actions, this))
    , m_many(new BulkRedriveController(workspace.journal(), this))
    , m_runs(new RunsController(workspace.journal(), this))
    , m_runCard(new RunCard(workspace, *m_many, this))
    , m_notice(new WindowNotice(*m_runs, m_letter->actions()->unfinished(), m_actions->listRuns, this))
    , m_export(new ExportController(m_actions->exportLetters, *m_letters, settings, this))
    , m_copy(new LetterCopy(m_actions->copyAsLetters, m_actions->copyAsTable, *m_letters, this))
    , m_masking(new MaskingController(workspace, settings, *m_letter, this))
    , m_closing(new ClosingController(workspace, *m_export, this))
    , m_closeGuard(new CloseGuard(workspace, *m_letter, *m_closing, this))
    , m_purge(new PurgeController(m_actions->purge, *m_export, this))
    , m_moves(new MoveController(*m_actions, this))
    , m_trash(new TrashController(workspace, settings, *m_letter, *m_many, this))
    , m_overview(new OverviewController(m_actions->overview, workspace, *m_tree, settings, this))
    , m_depthFlow(new DepthController(workspace, settings, *m_depth, *m_letters, *m_overview, this))
{
    setObjectName(u"mainWindow"_s);
    setWindowTitle(tr("Dead Letter Office"));
    setWindowIcon(QIcon(u":/icons/io.github.deadletteroffice.DeadLetterOffice.svg"_s));
    addConnectionPanes();
    addMessagePanes();
    addCausesAndConsumerGroups();
    addStatusLine();
    addSharing();
    addMenusAndBars();
    connectRuns();
    connectWindowActions();
    connectPreferences();
    connect(&workspace, &Workspace::currentChanged, this, &MainWindow::showSession);
    connect(&workspace, &Workspace::sessionClosing, this, [this](const Session *session) {
        if (session == m_workspace.current())
            showSession(nullptr);
    });
    m_layout->restore();
    if (Session *session = workspace.current())
        showSession(session);
    else
        showStartPage();
}

MainWindow::~MainWindow()
{
    m_letter->keepDrafts();
    // The panes look at sessions of the workspace until they are gone; nothing of it may reach a half destroyed window.
    m_workspace.disconnect(this);
    m_layout->blockSignals(true);
}

QString MainWindow::dataFile(const QString &name) const
{
    return QFileInfo(m_workspace.journal().file()).absolutePath() + u'/' + name;
}

void MainWindow::addConnectionPanes()
{
    auto *start = new StartPage(m_workspace.profiles(), m_actions->newConnection, m_actions->practice, this);
    m_layout->setStartPage(start);
    m_layout->setPane(Pane::Connections, m_tree);
    m_layout->setPane(Pane::Depth, m_depth);
    m_layout->setPane(Pane::Activity, m_activity);
    m_tree->setActions({m_actions->connectNow, m_actions->disconnectNow, m_actions->editConnection,
                        m_actions->removeConnection, m_actions->refresh});
    new AutoRefreshController(m_actions->autoRefresh, m_workspace, this);
    connect(start, &StartPage::connectRequested, m_controller, &ConnectionController::connectTo);
    connect(m_tree, &ConnectionTreePane::currentProfileChanged, m_controller,
            [this] { m_controller->setSelected(m_tree->currentProfileId()); });
    connect(m_tree, &ConnectionTreePane::connectRequested, m_controller, &ConnectionController::connectTo);
    const auto *marks = new QueueMarkController(m_workspace, *m_actions, *m_tree, this);
    m_letters->readNotice()->setMarkAction(marks->markListedAction());
    connect(marks, &QueueMarkController::failed, m_notice, &WindowNotice::showError);
    m_lastPlace = new LastPlace(m_workspace, m_settings, *m_tree, *m_controller, this);
    connect(m_lastPlace, &LastPlace::expected, m_layout, &WindowLayout::leaveStartPage);
    connect(m_lastPlace, &LastPlace::abandoned, m_layout, &WindowLayout::showStartPage);
    m_firstStep = new FirstStepNotice(*m_tree, this);
    m_layout->addNotice(m_firstStep);
    connect(&m_workspace, &Workspace::sessionClosing, m_firstStep, &Banner::dismiss);
    m_tree->setColourSlots([this](const DepthKey &key) { return m_depth->colourSlot(key); });
    connect(m_tree, &ConnectionTreePane::depthOf, m_depth, &DepthPane::setKeys);
    connect(m_tree, &ConnectionTreePane::listFocusRequested, this, [this] {
        m_layout->show(Pane::Messages);
        m_letters->focusList();
    });
    connect(m_controller, &ConnectionController::failed, m_notice, &WindowNotice::showError);
    connect(&m_workspace, &Workspace::keychainFailed, m_notice, [this](SecretOperation operation, const Error &error) {
        m_notice->showOutcome(Banner::Kind::Warning, sentences::ofPassword(operation, error));
    });
    connect(m_controller, &ConnectionController::attempted, m_notice, &WindowNotice::forgetError);
}

void MainWindow::addMessagePanes()
{
    m_letter->setSettings(&m_settings);
    m_letter->setDecryptionKeys(m_keys);
    m_letter->setNotes(m_notes);
    m_many->setNotes(m_notes);
    m_letter->setSchemaStore(new SchemaStore(SchemaStore::folderBeside(m_workspace.journal().file()), this));
    m_layout->setPane(Pane::Messages, m_letters);
    m_layout->setPane(Pane::Message, m_letter);
    m_layout->addNotice(new JournalNotice(m_workspace, this));
    m_limitation = new LimitationNotice(this);
    m_layout->addNotice(m_limitation);
    auto *drafts = new DraftsNotice(m_workspace, *m_letters, *m_letter, dataFile(u"drafts.sqlite"_s), this);
    m_layout->addNotice(drafts);
    m_layout->addNotice(m_notice);

    m_badges = new RepeatBadges(m_workspace, this);
    LetterTableView *table = m_letters->table();
    m_letter->actions()->addTo(table);
    table->insertAction(m_letter->actions()->resolve(), m_actions->reopen);
    connect(new ReopenController(m_actions->reopen, m_workspace, *m_letters, this), &ReopenController::notified,
            m_notice, &WindowNotice::showOutcome);
    table->addActions(
        {m_actions->copyAsLetters, m_actions->copyAsTable, m_actions->exportLetters, table->columns().menuAction()});
    connect(m_letters, &LettersPane::letterChosen, m_letter, &LetterPane::showLetter);
    connect(m_letters, &LettersPane::severalChosen, m_letter, &LetterPane::showSeveral);
    m_ticket = new TicketController(m_workspace, *m_letters, *m_letter, *m_notes, m_settings,
                                    this); // hears of a selection after the pane
    table->insertAction(m_actions->copyAsLetters, m_ticket->action());
    connect(m_letters, &LettersPane::rebindRequested, m_controller, &ConnectionController::askRebind);
    connect(m_letters, &LettersPane::retryRequested, m_controller, &ConnectionController::reconnect);
    connect(m_letters, &LettersPane::editRequested, m_letter->actions()->edit(), &QAction::trigger);
    connect(m_letter, &LetterPane::letterRequested, m_letters, &LettersPane::showLetter);
    connect(m_letter, &LetterPane::exportRequested, m_actions->exportLetters, &QAction::trigger);
    connect(m_letter, &LetterPane::letterHandled, this, [this] {
        if (Session *session = m_workspace.current())
            session->depth().sampleNow(); // so that the chart shows what the action did
    });
    connect(m_actions->decryptionKeys, &QAction::triggered, m_letter, &LetterPane::openKeys);
    connect(m_actions->drafts, &QAction::triggered, drafts, &DraftsNotice::openDialog);
    connect(drafts, &DraftsNotice::connectRequested, m_controller, &ConnectionController::connectTo);
}

void MainWindow::addCausesAndConsumerGroups()
{
    auto *causes = new CausesPane(m_settings, this);
    m_layout->setPane(Pane::Causes, causes);
    causes->addCauseAction(m_ticket->causeLinkAction());
    causes->addCauseAction(m_ticket->action());
    m_causes = new CausesController(m_workspace, *causes, *m_letters, *m_notes, this);
    connect(m_causes, &CausesController::redriveRequested, m_many, &BulkRedriveController::ask);

    const auto *consumers = new ConsumerGroupsController(m_workspace, *m_tree, *m_many, *m_export, *m_purge, this);
    m_layout->setPane(Pane::ConsumerGroups, consumers->pane());
    connect(consumers, &ConsumerGroupsController::notified, m_notice, &WindowNotice::showOutcome);
    connect(consumers, &ConsumerGroupsController::messagesRequested, this, [this] {
        m_layout->show(Pane::Messages);
        m_letters->filterBy({});
    });
}

void MainWindow::addStatusLine()
{
    auto *line = new StatusLine(this);
    DepthStrip *strip = m_depthFlow->strip();
    line->setLeading(strip);
    line->setTrailing(m_runCard);
    auto *summary = new QueueSummary(m_workspace, *strip, *m_runCard);
    m_letter->setSummary(summary);
    connect(summary, &QueueSummary::causeRequested, m_causes, &CausesController::showCause);
    // Queued, because the summary is also hidden while the window is being destroyed.
    connect(
        summary, &QueueSummary::visibilityChanged, this,
        [this, summary] { m_layout->setShowsSummary(summary->isVisibleTo(m_letter)); }, Qt::QueuedConnection);
    setStatusBar(line);
    connect(strip, &DepthStrip::expandRequested, this, [this](bool expand) {
        if (expand)
            m_layout->show(Pane::Depth);
        else
            m_layout->hide(Pane::Depth);
    });
    const auto updateStrip = [this, strip] {
        strip->setExpanded(m_layout->isShown(Pane::Depth));
        strip->setVisible(!m_layout->onStartPage() && !FileBroker::of(m_workspace.current()));
    };
    connect(m_layout, &WindowLayout::changed, strip, updateStrip);
    connect(&m_workspace, &Workspace::currentChanged, strip, updateStrip, Qt::QueuedConnection);
    connect(m_ticket, &TicketController::told, line,
            [line](const QString &sentence) { line->showMessage(sentence, 10'000); });
    connect(m_copy, &LetterCopy::told, line, [line](const QString &sentence) { line->showMessage(sentence, 10'000); });
    connect(m_letters->table(), &LetterTableView::selectionDropped, line, [line] {
        line->showMessage(tr("Selection cleared: it would be split into thousands of ranges."), 15'000);
    });
}

void MainWindow::addSharing()
{
    m_fixes = new FixController(m_workspace, *m_letter, *m_many, dataFile(u"fixes.json"_s), this);
    m_links = new LinkController(m_workspace, *m_tree, *m_letters, this);
    m_files = new FileController(m_workspace, this);
    m_incidents = new IncidentController(m_workspace,
                                         {.notes = *m_notes,
                                          .fixes = *m_fixes,
                                          .links = *m_links,
                                          .exports = *m_export,
                                          .exportAction = *m_actions->exportLetters},
                                         this);
    m_links->acceptLinksIn(m_letters->findChild<QLineEdit *>(u"letterFilter"_s));
    m_links->acceptLinksIn(m_tree->findChild<QLineEdit *>(u"findConnection"_s));
    m_letters->table()->insertAction(m_ticket->action(), m_links->copyAction());
    m_band->addIndicator(m_incidents->indicator());
    m_closeGuard->setUnsavedIncidentCheck([this] { return m_incidents->hasUnsavedWork(); });
    connect(m_links, &LinkController::connectRequested, m_controller, &ConnectionController::connectTo);
    connect(m_links, &LinkController::listRequested, this, [this] {
        m_layout->leaveStartPage();
        m_layout->show(Pane::Messages);
    });
    connect(m_links, &LinkController::copied, this,
            [this](const QString &sentence) { statusBar()->showMessage(sentence, 10'000); });
    connect(m_files, &FileController::progressed, this,
            [this](const QString &sentence) { statusBar()->showMessage(sentence); });
    connect(m_files, &FileController::opened, m_notice, &WindowNotice::forgetError);
    connect(m_files, &FileController::opened, m_incidents, &IncidentController::showNotesOf);
    connect(m_files, &FileController::opened, m_tree, [this](const Session *session) {
        if (session && session->queues().size() == 1)
            m_tree->selectPlace(session->profile().id, session->queues().front().name, {});
    });
    connect(m_files, &FileController::notified, m_notice, &WindowNotice::showOutcome);
    for (const SessionController *flow : std::initializer_list<SessionController *>{m_links, m_incidents})
        connect(flow, &SessionController::notified, m_notice, &WindowNotice::showOutcome);
}

void MainWindow::bringToFront()
{
    m_closing->showWindow();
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
    if (auto *dialog = qobject_cast<QDialog *>(QApplication::activeModalWidget()))
        connect(
            dialog, &QDialog::finished, this, [this, target] { openLinkOrFile(target); },
            Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection)); // NOLINT(*EnumCastOutOfRange): flags
    else if (DeepLink::isIn(target))
        m_links->openText(target);
    else
        m_files->open(target);
}

void MainWindow::addMenusAndBars()
{
    buildMenus(*this, *m_actions, *m_letter->actions(),
               {.edit = *m_edit,
                .docks = m_layout->toggleActions(),
                .goTo = m_navigator->actions(),
                .fixes = m_fixes->menuActions(),
                .sharing = {m_links->copyAction(), m_ticket->causeLinkAction(), m_ticket->action()},
                .openFile = m_files->action(),
                .saveIncident = m_incidents->saveAction(),
                .masking = {m_masking->rulesAction(), m_masking->revealAction()},
                .range = m_letters->rangeAction()});
    m_actions->alertRules->setVisible(false); // until setAlerts()
    m_actions->alertForQueue->setVisible(false);
    buildToolBar(*this, *m_actions, *m_letter->actions());
    addToolBarBreak(Qt::TopToolBarArea);
    QToolBar *bar = addToolBar(tr("Connection"));
    bar->setObjectName(u"bandBar"_s);
    bar->setMovable(false);
    bar->setFloatable(false);
    bar->setContextMenuPolicy(Qt::PreventContextMenu);
    bar->toggleViewAction()->setVisible(false); // what one is connected to is never hidden
    m_band->addIndicator(m_masking->indicator());
    bar->addWidget(m_band);
    bar->layout()->setContentsMargins(0, 0, 0, 0);
}

void MainWindow::connectRuns()
{
    new HistoryWindow({m_actions->listRuns, m_letter->actions()->unfinished(), m_actions->trash}, this);
    new RunActions(*m_actions, *m_many, *m_runs, this);
    m_runCard->setUnfinishedAction(m_letter->actions()->unfinished());
    connect(m_letter->actions(), &LetterActions::severalRequested, this,
            [this](RedriveAction action) { m_many->ask(action, m_letters->table()->selectedLetters()); });
    connect(m_many, &BulkRedriveController::exportRequested, this, [this](const LetterList &letters) {
        if (letters.empty())
            m_actions->exportLetters->trigger();
        else
            m_export->openForPlace(tr("this review", "All dead letters of …"), letters);
    });
    connect(m_actions->trash, &QAction::triggered, m_trash, &TrashController::open);
    connect(m_purge, &PurgeController::notified, m_notice, &WindowNotice::showOutcome);
    connect(m_moves, &MoveController::notified, m_notice, &WindowNotice::showOutcome);
    connect(m_moves, &MoveController::exportRequested, m_export, &ExportController::openForAll);
    connect(m_moves, &MoveController::progressRequested, m_many, &BulkRedriveController::showMove);
    connect(m_moves, &MoveController::progressRequested, m_notice, &WindowNotice::forgetError);
    connect(m_moves, &MoveController::started, m_notice, &WindowNotice::forgetError);
}

void MainWindow::connectWindowActions()
{
    connect(m_actions->practice, &QAction::triggered, this, &MainWindow::practiceRequested);
    connect(m_actions->startPage, &QAction::triggered, this, &MainWindow::showStartPage);
    connect(m_layout, &WindowLayout::changed, m_actions, [this] {
        WindowActions::permit(m_actions->startPage,
                              m_layout->onStartPage() ? tr("The start page is already shown.") : QString());
    });
    connect(m_actions->quit, &QAction::triggered, this, [this] {
        if (m_alertTray)
            m_alertTray->quit(); // closing alone may leave the program in the tray
        else
            close();
    });
    connect(m_actions->findLetters, &QAction::triggered, this, [this] {
        if (m_edit->findInWidget() || !m_workspace.current())
            return;
        m_layout->show(Pane::Messages);
        m_letters->focusFilter();
    });
    connect(m_actions->findQueue, &QAction::triggered, this, [this] {
        m_layout->show(Pane::Connections);
        m_tree->focusFind();
    });
    auto *zoom = new TextZoom(*m_actions, m_settings, *this);
    zoom->apply();
    connect(m_actions->resetLayout, &QAction::triggered, this, [this, zoom] {
        zoom->setPercent(100);
        m_layout->reset();
        m_letters->table()->columns().restore({});
        Q_EMIT m_letters->table()->columnsChanged();
    });
    connect(m_actions->about, &QAction::triggered, this, [this] { openAboutDialog(this); });
    connect(m_actions->manual, &QAction::triggered, this, [this] { ManualWindow::open(this); });
    connect(m_actions->commandPalette, &QAction::triggered, this, [this] {
        m_edit->update();
        auto *commands = new CommandPalette(*this);
        connect(commands, &CommandPalette::linkEntered, m_links, &LinkController::openText);
        commands->popup();
    });
}

void MainWindow::connectPreferences()
{
    auto *preferences = new Preferences(m_settings, this);
    const auto limitCache = [preferences](Session *session) {
        session->loader().setMemoryLimit(qint64(preferences->cacheMiB()) * 1024 * 1024);
    };
    const auto limitCaches = [this, limitCache] { std::ranges::for_each(m_workspace.sessions(), limitCache); };
    connect(&m_workspace, &Workspace::sessionOpened, preferences, limitCache);
    connect(preferences, &Preferences::cacheSizeChanged, this, limitCaches);
    limitCaches();
    connect(m_actions->preferences, &QAction::triggered, this, [this, preferences] {
        (new PreferencesDialog(*preferences, m_trash->keeper(), platform::Autostart::ofUser(), this))->open();
    });
}

void MainWindow::setAlerts(AlertWatch &watch)
{
    auto *pane = new AlertsPane(watch, this);
    m_layout->setPane(Pane::Alerts, pane);
    m_actions->alertRules->setVisible(true);
    m_actions->alertForQueue->setVisible(true);
    m_tree->addTreeAction(m_actions->alertForQueue);
    m_depthFlow->setAlerts(watch);
    auto *flow = new AlertsController(watch, *m_actions, *m_tree, *pane, this);
    connect(flow, &AlertsController::connectRequested, m_controller, &ConnectionController::connectTo);
    connect(flow, &AlertsController::chartRequested, this, [this] { m_layout->show(Pane::Depth); });
    connect(flow, &AlertsController::firingCountChanged, m_band, &ConnectionBand::setFiringAlerts);
    connect(flow, &AlertsController::firingCountChanged, m_layout, &WindowLayout::setAlertCount);
    auto *unwatched = new UnwatchedNotice(watch, this);
    m_layout->addNotice(unwatched);
    connect(unwatched, &UnwatchedNotice::connectRequested, m_controller, &ConnectionController::connectTo);
    m_alertTray = new AlertTray(watch, *m_closing, this);
    const auto showAlerts = [this] { m_navigator->goTo(Pane::Alerts); };
    connect(m_band, &ConnectionBand::alertsRequested, this, showAlerts);
    connect(m_alertTray, &AlertTray::alertsRequested, this, showAlerts);
    connect(m_alertTray, &AlertTray::lettersRequested, flow, &AlertsController::showLetters);
}

void MainWindow::setDepthKeeper(DepthKeeper &keeper)
{
    m_depthFlow->setKeeper(keeper);
}

void MainWindow::setRepeatFailureMonitor(RepeatFailureMonitor &watch)
{
    m_runCard->setWatch(watch);
    connect(&watch, &RepeatFailureMonitor::diedAgain, m_badges, &RepeatBadges::refreshSoon);
}

void MainWindow::showError(const Error &error)
{
    m_notice->showError(error);
}

void MainWindow::showWarning(const sentences::Message &message)
{
    auto *banner = hiddenBanner("startWarning"_L1, this);
    m_layout->addNotice(banner);
    banner->show(Banner::Kind::Warning, message);
}

void MainWindow::suggestFirstStep(const QString &practiceId)
{
    m_firstStep->suggest(practiceId);
}

void MainWindow::showStartPage()
{
    m_layout->showStartPage();
}

void MainWindow::showSession(Session *session)
{
    if (session) {
        session->runs().setKeySource([keys = QPointer(m_keys)] { return DecryptionKeys::values(keys); });
        session->setKeyRing(m_keys->ring());
        connect(m_keys, &DecryptionKeys::changed, session, &Session::reloadDecoders, Qt::UniqueConnection);
    }
    m_band->setSession(session);
    m_letters->setSession(session);
    m_many->setSession(session);
    m_runs->setSession(session);
    m_export->setSession(session);
    m_copy->setSession(session);
    m_purge->setSession(session);
    m_moves->setSession(session);
    m_letter->setSession(session);
    m_depth->setSession(session);
    m_activity->setSession(session);
    m_notice->setSession(session);
    m_limitation->setSession(session);
    setWindowTitle(session ? tr("%1 – Dead Letter Office").arg(visible(session->profile().name))
                           : tr("Dead Letter Office"));
    if (!session)
        return;
    m_layout->leaveStartPage();
    connect(session, &Session::stateChanged, this, &MainWindow::showBrokerFeatures, Qt::UniqueConnection);
    showBrokerFeatures();
}

void MainWindow::showBrokerFeatures()
{
    const Session *session = m_workspace.current();
    if (!session)
        return;
    const ActionPolicy &policy = session->policy();
    m_actions->purge->setVisible(policy.exists(Ability::Purge));
    m_actions->moveAll->setVisible(policy.exists(Ability::MoveAll));
    m_actions->redrivePolicy->setVisible(policy.exists(Ability::SetPolicy));
    m_layout->setHasConsumerGroups(policy.exists(Ability::ListGroups) && !FileBroker::of(session));
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    event->setAccepted(m_closeGuard->allowsClosing());
    if (event->isAccepted())
        saveSettings();
}

bool MainWindow::prepareForSignOut()
{
    saveSettings();
    m_settings.sync();
    if (m_closeGuard->allowsClosing())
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
