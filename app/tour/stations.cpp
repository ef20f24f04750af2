// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "tour/stations.h"

#include "application.h"
#include "messages/list/lettertablemodel.h"
#include "practice/fulfilmentorders.h"
#include "practice/practicebroker.h"
#include "practice/routine.h"
#include "session/consumergroupmodel.h"
#include "triage/workspace/queuetreemodel.h"
#include "triage/workspace/workspace.h"
#include "tour/driver.h"
#include "tour/effortcounter.h"
#include "views/overview/causes/causelist.h"
#include "views/common/theme.h"
#include "views/overview/depth/depthpane.h"
#include "views/review/send/preflightpanel.h"
#include "views/window/mainwindow.h"
#include "views/overview/overviewcontroller.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QTabBar>
#include <QTabWidget>
#include <QTableView>
#include <QTextBrowser>
#include <QTreeWidget>

using namespace Qt::StringLiterals;

namespace dlo::tour {

Stations::Stations(Application &office, Driver &driver)
    : m_office(office)
    , m_driver(driver)
{ }

QCoro::Task<> Stations::run()
{
    for (const auto station : {&Stations::depthChart, &Stations::consumerGroups, &Stations::replay, &Stations::history,
                               &Stations::routine, &Stations::find, &Stations::activity, &Stations::commandPalette,
                               &Stations::preferences, &Stations::manual, &Stations::overview})
        co_await (this->*station)();
}

QCoro::Task<> Stations::depthChart()
{
    Driver::say(u"DLQ depth"_s);
    m_driver.clickTab("centreTabs", 0);
    const auto isCurrent = [this] {
        const int depth = m_office.practiceBroker()->deadLetters(QLatin1StringView(practice::fulfilment::queue));
        const auto *pane = m_driver.shown<DepthPane>("depthPane");
        return pane && pane->latestDepth() == depth && m_driver.text("queueDepth").startsWith(u"%L1 "_s.arg(depth))
            && m_driver.shown("depthChart") && !m_driver.shown("depthEmpty");
    };
    co_await m_driver.until(isCurrent, u"the heading and the chart show the broker's depth"_s);
    if (m_office.workspace().current()->info().capabilities.removal != RemovalReach::LiveMessage) {
        const auto hasStopped
            = [this] { return !m_driver.text("depthStatus").contains("growing"_L1, Qt::CaseInsensitive); };
        co_await m_driver.until(hasStopped, u"it no longer says that the DLQ is growing"_s);
    }
    co_await m_driver.screenshot(u"depth"_s);
    auto *tree = m_driver.shown<QTreeView>("connectionTree");
    Driver::click(*tree, tree->model()->index(0, 0));
    const auto hasAllQueues = [this] {
        return m_driver.shown<DepthPane>("depthPane")->latestDepth() == m_office.practiceBroker()->deadLetters()
            && m_driver.text("groupsAmount").contains(u" %L1 messages"_s.arg(m_office.practiceBroker()->deadLetters()))
            && Driver::rowWith(m_driver.shown<QTableView>("connectionCauses"), u"payload version"_s, {}).isValid();
    };
    co_await m_driver.until(hasAllQueues, u"the connection's summary has all queues"_s);
    co_await m_driver.activate(&m_driver.window());
    m_driver.shown("depthChart")->setFocus();
    for (int step = 0; step < 25; ++step)
        Driver::press(Qt::Key_Left);
    co_await m_driver.screenshot(u"connection"_s);
}

QCoro::Task<> Stations::consumerGroups()
{
    Driver::say(u"Consumer groups"_s);
    auto *tree = m_driver.shown<QTreeView>("connectionTree");
    Driver::click(*tree, tree->model()->index(0, 0)); // the connection: the groups of all queues
    m_driver.clickTab("centreTabs", 2);
    const auto isCurrent = [this] {
        const auto *table = m_driver.shown<QAbstractItemView>("consumerGroupsTable");
        const QModelIndex billing = Driver::rowWith(table, u"billing"_s, {});
        return Driver::rowWith(table, u"ledger"_s, {}).isValid()
            && billing.siblingAtColumn(ConsumerGroupModel::DeadLetters).data().toString()
            == u"%L1"_s.arg(m_office.practiceBroker()->deadLetters(u"orders"_s, u"billing"_s));
    };
    co_await m_driver.until(isCurrent, u"the table has the groups of all queues, and the broker's count"_s);
    auto *table = m_driver.shown<QAbstractItemView>("consumerGroupsTable");
    Driver::click(*table, Driver::rowWith(table, u"billing"_s, {}));
    co_await m_driver.screenshot(u"consumer-groups"_s);
}

//! Selects a payment that failed for a temporary reason.
QCoro::Task<> Stations::showTimeout()
{
    m_driver.clickTab("centreTabs", 0);
    co_await m_driver.shortcut(Qt::CTRL | Qt::Key_K);
    co_await m_driver.until([this] { return m_driver.shown("paletteList"); }, u"Ctrl+K opens the search"_s);
    Driver::type("ledger"_L1);
    Driver::press(Qt::Key_Return);
    const auto cause
        = [this] { return Driver::rowWith(m_driver.shown<QTableView>("groupsTable"), u"timeout after"_s, {}); };
    const auto isListed = [this, cause] {
        const int count = m_office.practiceBroker()->deadLetters(u"payments"_s, u"ledger"_s);
        return m_driver.text("groupsAmount").contains(u" %L1 message"_s.arg(count)) && cause().isValid();
    };
    co_await m_driver.until(isListed, u"it finds payments › ledger, where requests timed out"_s);
    Driver::click(*m_driver.shown<QTableView>("groupsTable"), cause());
    const auto isShown = [this] { return m_driver.text("letterError").contains("timeout after"_L1); };
    co_await m_driver.until(isShown, u"one of these messages is shown"_s);
}

QCoro::Task<> Stations::replay()
{
    Driver::say(u"Replay"_s);
    co_await showTimeout();
    const int before = m_office.practiceBroker()->deadLetters(u"payments"_s);
    co_await m_driver.clickButton("buttonRedrive");
    const auto isChecked = [this] {
        const QWidget *confirm = m_driver.shown("sendConfirm");
        return confirm && confirm->isEnabled();
    };
    co_await m_driver.until(isChecked, u"the dialog shows the effects"_s);
    co_await m_driver.screenshot(u"replay"_s);
    if (!m_office.workspace().current()->can(Ability::Replay)) {
        const bool saysWhy = m_driver.check(m_driver.text("redriveMethod").contains("replay is unavailable"_L1),
                                            u"this broker has no replay, and the dialog says so"_s);
        co_await closeWindow("sendDialog");
        co_await m_driver.endUnless(saysWhy);
        co_return;
    }
    co_await m_driver.confirm("sendConfirm");
    const auto isReplayed = [this, before] {
        return m_office.practiceBroker()->deadLetters(u"payments"_s) == before - 1
            && m_office.practiceBroker()->messages(u"payments"_s).size() == 1
            && m_driver.text("runCardText").startsWith("1 replayed"_L1);
    };
    co_await m_driver.until(isReplayed, u"the message is back in its queue, and the card says so"_s);
}

QCoro::Task<> Stations::history()
{
    Driver::say(u"History"_s);
    co_await m_driver.shortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_J);
    const auto rowOfTheFix = [this] {
        const auto *table = m_driver.shown<QTableView>("historyActions");
        const QAbstractItemModel *model = table ? table->model() : nullptr;
        return model ? model->match(model->index(0, 1), Qt::DisplayRole, u"Fixed and redrove"_s).value(0)
                     : QModelIndex();
    };
    co_await m_driver.until([&] { return rowOfTheFix().isValid(); }, u"Ctrl+Shift+J lists the run"_s);
    Driver::click(*m_driver.shown<QTableView>("historyActions"), rowOfTheFix());
    const auto hasMessages = [this] {
        const QAbstractItemModel *model = m_driver.shown<QTableView>("historyMessages")->model();
        return m_driver.text("historyTitle").startsWith("Fixed and redrove"_L1) && m_driver.shown("trashLetterTabs")
            && !model->index(1, 0).data().toString().isEmpty();
    };
    co_await m_driver.until(hasMessages, u"its messages are listed below"_s);
    co_await m_driver.screenshot(u"history"_s);
    co_await m_driver.shortcut(Qt::CTRL | Qt::Key_3);
}

QCoro::Task<> Stations::find()
{
    Driver::say(u"Find a list of orders"_s);
    const QLatin1StringView queue(practice::fulfilment::queue);
    const auto idOf
        = [](const QByteArray &payload) { return QJsonDocument::fromJson(payload)["orderId"_L1].toString(); };
    QStringList dead;
    for (const QByteArray &payload : m_office.practiceBroker()->deadPayloads(queue))
        dead.append(idOf(payload));
    QStringList sent;
    for (const auto &message : m_office.practiceBroker()->messages(queue))
        sent.append(idOf(message.payload));
    const bool keptOriginals = dead.contains(sent.value(0));
    dead.removeIf([&sent](const QString &id) { return sent.contains(id); });
    QStringList orders = dead.mid(0, 14);
    orders.insert(1, sent.value(0));
    orders.insert(2, sent.value(sent.size() - 1));
    orders.insert(3, u"ORD-99999"_s);
    const QString counts = keptOriginals ? u"16 open"_s : u"14 open · 2 redriven"_s;

    co_await m_driver.shortcut(Qt::CTRL | Qt::Key_K);
    co_await m_driver.until([this] { return m_driver.shown("paletteList"); }, u"Ctrl+K opens the search"_s);
    const QString usersText = QGuiApplication::clipboard()->text();
    QGuiApplication::clipboard()->setText(orders.join(u'\n'));
    Driver::press(Qt::CTRL | Qt::Key_V);
    QGuiApplication::clipboard()->setText(usersText);
    Driver::press(Qt::Key_Return);
    const auto hasEnded = [this] { return m_driver.shown("findPage") && !m_driver.shown("findCancel"); };
    co_await m_driver.until(hasEnded, u"a pasted list is searched in all DLQs and the history"_s);
    co_await m_driver.screenshot(u"find"_s);
    const QString shown = m_driver.text("findCounts");
    Driver::say(u"  It says: "_s + shown);
    const bool isFound = m_driver.text("findHeading").endsWith(" of orderId"_L1) && shown.startsWith(counts)
        && shown.contains("1 not found"_L1);
    co_await m_driver.require(isFound, u"it proposes the field, and each order has the state that the broker shows"_s);
    co_await m_driver.shortcut(Qt::Key_Return);
    const auto isOpened = [this, order = orders.first()] {
        const auto *editor = m_driver.shown<QPlainTextEdit>("payloadEditor");
        return editor && editor->toPlainText().contains(order) && m_driver.shown("bandResults");
    };
    co_await m_driver.until(isOpened, u"Enter opens the first one in its queue"_s);
}

QCoro::Task<> Stations::activity()
{
    Driver::say(u"Activity"_s);
    co_await m_driver.shortcut(Qt::CTRL | Qt::Key_7);
    const auto hasRequests = [this] {
        const auto *table = m_driver.shown<QTableView>("activityTable");
        return table && table->model()->rowCount() > 0;
    };
    co_await m_driver.until(hasRequests, u"Ctrl+7 lists the requests"_s);
    co_await m_driver.screenshot(u"activity"_s);
    co_await m_driver.shortcut(Qt::ALT | Qt::Key_7);
}

QCoro::Task<> Stations::commandPalette()
{
    Driver::say(u"Command palette"_s);
    co_await m_driver.shortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_P);
    co_await m_driver.until([this] { return m_driver.shown("paletteList"); }, u"Ctrl+Shift+P opens it"_s);
    Driver::type("re"_L1);
    co_await m_driver.screenshot(u"palette"_s);
    Driver::press(Qt::CTRL | Qt::Key_A);
    Driver::type("prefer"_L1);
    const auto *list = m_driver.shown<QTreeWidget>("paletteList");
    const bool isFound = list && list->currentIndex().data().toString().startsWith("Preferences"_L1);
    co_await m_driver.require(isFound, u"typing finds a command"_s);
    Driver::press(Qt::Key_Return);
    co_await m_driver.until([this] { return m_driver.shown("preferencesDialog"); }, u"Enter runs it"_s);
}

//! The command palette has opened them.
QCoro::Task<> Stations::preferences()
{
    Driver::say(u"Preferences"_s);
    const auto offers = [this](const char *name) {
        const auto *box = m_driver.shown<QComboBox>(name);
        return box && box->count() > 1;
    };
    const bool offersAll = offers("preferencesTheme") && offers("preferencesLanguage") && offers("preferencesZone");
    co_await m_driver.require(offersAll, u"they offer themes, languages and time zones"_s);
    co_await m_driver.screenshot(u"preferences"_s);
    co_await closeWindow("preferencesDialog");
}

QCoro::Task<> Stations::manual()
{
    Driver::say(u"Manual"_s);
    co_await m_driver.shortcut(Qt::Key_F1);
    const auto isOpen = [this] {
        const auto *page = m_driver.shown<QTextBrowser>("manualText");
        return page && page->toPlainText().startsWith("Getting started"_L1)
            && m_driver.shown<QListWidget>("manualPages")->count() > 1;
    };
    co_await m_driver.until(isOpen, u"F1 opens it at its first page"_s);
    co_await m_driver.screenshot(u"manual"_s);
    co_await closeWindow("manualWindow");
}

QCoro::Task<> Stations::closeWindow(const char *name)
{
    co_await m_driver.activate(m_driver.shown(name));
    Driver::press(Qt::Key_Escape);
    co_await m_driver.until([this, name] { return !m_driver.shown(name); }, u"Escape closes the window"_s);
}

QCoro::Task<> Stations::overview()
{
    Driver::say(u"Overview"_s);
    co_await m_driver.shortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_W);
    const OverviewController *flow = m_office.window().overview();
    const auto table = [flow] { return flow->window()->findChild<QTableView *>("overviewTable"_L1); };
    const auto isOpen = [flow] { return flow->window() && flow->window()->isVisible(); };
    co_await m_driver.until(isOpen, u"Ctrl+Shift+W opens it in a separate window"_s);
    QTabBar *tabs = flow->window()->findChild<QTabWidget *>("overviewTabs"_L1)->tabBar();
    co_await m_driver.settle();
    Driver::click(*tabs, tabs->tabRect(1).center());
    const auto isCurrent = [this, table] { return table()->isVisible() && matchesBroker(*table()->model()); };
    co_await m_driver.until(isCurrent, u"the tab Queues shows the broker's depths"_s);
    co_await overviewPictures(flow->window());
    co_await m_driver.activate(flow->window());
    Driver::press(Qt::Key_Down);
    const bool isOnQueue = table()->hasFocus() && table()->currentIndex().isValid();
    co_await m_driver.require(isOnQueue, u"the arrow keys lead to its queues"_s);
    const QString queue = table()->currentIndex().siblingAtColumn(0).data().toString();
    Driver::press(Qt::Key_Return);
    const auto isSelected = [this, queue] {
        return m_driver.shown<QTreeView>("connectionTree")->currentIndex().data(QueueTreeModel::QueueRole) == queue;
    };
    co_await m_driver.until(isSelected, u"Enter selects %1 in the main window"_s.arg(queue));
}

QCoro::Task<> Stations::routine()
{
    if (!m_office.practiceOptions().hasRoutine)
        co_return;
    Driver::say(u"Clear the routine"_s);
    co_await m_driver.activate(&m_driver.window());
    co_await m_driver.clickButton("sidebarOverview");
    const practice::PracticeBroker &broker = *m_office.practiceBroker();
    const auto arrived = [&broker] {
        qsizetype count = 0;
        for (const char *queue : practice::routine::timeoutQueues)
            count += std::ssize(broker.messages(QLatin1StringView(queue)));
        return count;
    };
    const qsizetype left = broker.deadLetters() - practice::routine::total + arrived(); // replay() may have sent one
    const EffortCounter effort;
    co_await reviewAll();
    // This broker deletes the stored message with its dead letter, which other groups may not have read.
    if (m_office.workspace().current()->info().capabilities.removal == RemovalReach::LiveMessage) {
        co_await m_driver.require(m_driver.text("combinedCounts").startsWith("0 of "_L1),
                                  u"it leaves all of them out"_s);
        co_await closeWindow("combinedDialog");
        co_return;
    }
    co_await confirmAll();
    const auto isCleared = [&] { return broker.deadLetters() == left && arrived() == practice::routine::redriven; };
    co_await m_driver.until(isCleared, u"the routine has left the DLQs, and all but the junk has arrived"_s);
    const auto isHeld = [this] { // the last run's card says "checked" once the earlier runs have held too
        return m_driver.text("runCardText").contains(u" · Held (observed) · checked"_s);
    };
    co_await m_driver.until(isHeld, u"the card says “Held”"_s);
    Driver::say(u"routine_clicks: %1"_s.arg(effort.clicks()));
    Driver::say(u"routine_dialogs: %1"_s.arg(effort.dialogs()));
    co_await m_driver.screenshot(u"cleared"_s);
    co_await m_driver.require(isCleared(), u"nothing has failed again"_s);
}

QCoro::Task<> Stations::reviewAll()
{
    const auto heading
        = [this] { return Driver::rowWith(m_driver.shown<QTableView>("overviewCauses"), u"Decided"_s, {}); };
    co_await m_driver.until([heading] { return heading().isValid(); }, u"the overview has decided causes"_s);
    auto *table = m_driver.shown<CauseList>("overviewCauses");
    table->scrollTo(heading());
    Driver::click(*table->viewport(), table->controlRect(heading().siblingAtColumn(CauseListModel::Step)).center());
    const auto isChecked = [this] {
        const QString counts = m_driver.text("combinedCounts");
        return !counts.isEmpty() && !counts.contains("being checked"_L1);
    };
    co_await m_driver.until(isChecked, u"Review all has checked their messages"_s);
    co_await m_driver.screenshot(u"review-all"_s);
}

QCoro::Task<> Stations::confirmAll()
{
    co_await m_driver.require(!m_driver.text("combinedCounts").contains("left out"_L1), u"all of them are ready"_s);
    qsizetype warnings = 0;
    for (const auto *preflight : m_driver.shown("combinedDialog")->findChildren<PreflightPanel *>())
        warnings += preflight->report()->findings.warnings();
    Driver::say(u"routine_warnings: %1"_s.arg(warnings));
    co_await m_driver.require(warnings == 0, u"it has no warning"_s);
    co_await m_driver.confirm("combinedConfirm");
}

bool Stations::matchesBroker(const QAbstractItemModel &overview) const
{
    constexpr int depthColumn = 2;
    int total = 0;
    for (int row = 0; row < overview.rowCount(); ++row) {
        const int depth = overview.index(row, depthColumn).data().toInt();
        if (depth != m_office.practiceBroker()->deadLetters(overview.index(row, 0).data().toString()))
            return false;
        total += depth;
    }
    return total == m_office.practiceBroker()->deadLetters();
}

//! A virtual screen has one theme and one scale, so the others are made here.
QCoro::Task<void> Stations::overviewPictures(QWidget *window)
{
    const QPalette own = window->palette();
    for (const bool dark : {false, true}) {
        window->setPalette(dark ? theme::darkPalette() : theme::lightPalette());
        co_await m_driver.settle();
        for (const int scale : {1, 2}) {
            QPixmap picture(window->size() * scale);
            picture.setDevicePixelRatio(scale);
            window->render(&picture);
            m_driver.save(picture, u"overview-%1-%2"_s.arg(dark ? u"dark"_s : u"light"_s).arg(100 * scale));
        }
    }
    window->setPalette(own);
}

} // namespace dlo::tour
