// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practiceanswers.h"
#include "fullwindow.h"
#include "legibility.h"
#include "practice/practicebroker.h"
#include "redrive/redriverunner.h"
#include "views/common/theme.h"
#include "views/connections/connectiontreepane.h"
#include "triage/repeats/repeatfailuremonitor.h"

#include <QApplication>
#include <QCheckBox>
#include <QFileDialog>
#include <QLibraryInfo>
#include <QMenu>
#include <QPushButton>
#include <QTabWidget>
#include <QTableWidget>
#include <QTemporaryFile>
#include <QTranslator>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! Gives the offscreen platform a laptop's screen. It must exist before the application does.
class LaptopScreen
{
public:
    LaptopScreen()
    {
        if (!m_file.open())
            qFatal("Cannot write the screen configuration");
        m_file.write("{\"screens\":[{\"name\":\"laptop\",\"x\":0,\"y\":0,\"width\":1366,\"height\":768,"
                     "\"logicalDpi\":96,\"logicalBaseDpi\":96,\"dpr\":1}]}");
        m_file.close();
        qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + QFile::encodeName(m_file.fileName()));
    }

private:
    QTemporaryFile m_file;
};

class LaptopApplication : private LaptopScreen, public QApplication
{
public:
    using QApplication::QApplication;
};

} // namespace

//! Every state and dialog of the window can be read and operated on a laptop, in each language and theme.
class TestLegibility : public QObject
{
    Q_OBJECT

    std::array<QTranslator, 2> m_translators;
    std::unique_ptr<practice::PracticeBroker> m_broker;
    std::unique_ptr<test::FullWindow> m_fixture;
    std::unique_ptr<RepeatFailureMonitor> m_failedAgain;
    Session *m_session = nullptr;
    QStringList m_problems;
    QSet<const QAction *> m_opened;

    MainWindow &window() { return *m_fixture->window; }

    //! The window in front, or null if there is only the main window.
    QWidget *topWindow()
    {
        if (QWidget *modal = QApplication::activeModalWidget())
            return modal;
        for (QWidget *top : QApplication::topLevelWidgets()) {
            if (top->isVisible() && top != &window())
                return top;
        }
        return nullptr;
    }

    void settle()
    {
        test::waitForPreflights(&window());
        m_fixture->pool.waitForDone();
        QThreadPool::globalInstance()->waitForDone();
        for (int round = 0; round < 4; ++round) // a layout request climbs one parent at a time
            QCoreApplication::processEvents();
    }

    void check(const QString &state, const QWidget &shown)
    {
        settle();
        QStringList found;
        // A worker's result may just have changed a text that is not laid out yet.
        const int timeout = m_problems.isEmpty() ? test::tryTimeout() : 200; // the test has failed already
        if (QTest::qWaitFor([&] { return (found = test::Legibility::problems(shown)).isEmpty(); }, timeout))
            return;
        for (const QString &problem : std::as_const(found)) {
            if (std::ranges::none_of(m_problems, [&](const QString &known) { return known.endsWith(problem); }))
                m_problems.append(state + u": "_s + problem);
        }
    }

    void checkEachTab(const QString &state, const QWidget &shown, QTabWidget &tabs)
    {
        const int current = tabs.currentIndex();
        for (int i = 0; i < tabs.count(); ++i) {
            if (!tabs.isTabVisible(i))
                continue;
            tabs.setCurrentIndex(i);
            check(state + u", "_s + tabs.tabText(i), shown);
        }
        tabs.setCurrentIndex(current);
    }

    //! As it opens, and with each choice that changes its form.
    void checkDialog(const QString &state, QWidget &dialog)
    {
        check(state, dialog);
        for (auto *tabs : dialog.findChildren<QTabWidget *>())
            checkEachTab(state, dialog, *tabs);
        if (const auto *add = dialog.findChild<QPushButton *>(u"stepAdd"_s); add && add->isVisible()) {
            for (QAction *step : add->menu()->actions()) {
                step->trigger();
                check(state + u", "_s + step->text(), dialog);
                for (auto *remove : dialog.findChildren<QAbstractButton *>(u"stepRemove"_s)) {
                    if (remove->isVisible()) {
                        remove->click();
                        break;
                    }
                }
            }
        }
        if (auto *tabs = dialog.findChild<QTabWidget *>(u"queueTabs"_s))
            checkEachTab(state, dialog, *tabs);
        for (const QString &name : {u"connectionKind"_s, u"alertKind"_s}) {
            auto *kind = dialog.findChild<QComboBox *>(name);
            if (!kind || !kind->isVisible() || !kind->isEnabled())
                continue;
            for (int i = 0; i < kind->count(); ++i) {
                kind->setCurrentIndex(i);
                check(state + u", "_s + kind->currentText(), dialog);
                auto *tabs = dialog.findChild<QTabWidget *>(u"connectionTabs"_s);
                if (tabs && tabs->isTabVisible(tabs->count() - 1)) // only some brokers have the last one
                    checkEachTab(state + u", "_s + kind->currentText(), dialog, *tabs);
            }
            kind->setCurrentIndex(0);
        }
        for (auto *advanced : dialog.findChildren<QAbstractButton *>(QRegularExpression(u"^(plan|send)Advanced$"_s))) {
            advanced->click();
            check(state + u", Advanced"_s, dialog);
        }
    }

    void closeWindows()
    {
        // Bypasses reject(), in which some dialogs ask about unsaved changes.
        while (QWidget *top = topWindow()) {
            if (auto *dialog = qobject_cast<QDialog *>(top))
                dialog->QDialog::done(QDialog::Rejected);
            else
                top->close();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
    }

    static bool opensAWindow(const QAction *action)
    {
        const std::array withoutEllipsis{"actionOverview"_L1, "actionManual"_L1, "actionAbout"_L1};
        return action->text().endsWith(u'…') || std::ranges::contains(withoutEllipsis, action->objectName());
    }

    void openAndCheck(QAction *action)
    {
        m_opened.insert(action);
        action->trigger();
        QTRY_VERIFY2(topWindow(), qPrintable(action->objectName()));
        if (!qobject_cast<QFileDialog *>(topWindow())) // Qt's own
            checkDialog(action->objectName(), *topWindow());
        closeWindows();
    }

    void openRemainingMenuEntries()
    {
        for (QAction *action : test::commandsOf(window())) {
            if (opensAWindow(action) && action->isEnabled() && !m_opened.contains(action))
                openAndCheck(action);
        }
    }

    void click(const char *name)
    {
        const auto button = [&] { return window().findChild<QAbstractButton *>(QLatin1StringView(name)); };
        QTRY_VERIFY2(button() && button()->isVisible() && button()->isEnabled(), name);
        button()->click();
    }

    void openPractice(const practice::Options &options = {.consumers = false})
    {
        m_broker = std::make_unique<practice::PracticeBroker>(options);
        QVERIFY(m_broker->start());
        ConnectionProfile profile;
        profile.id = profile.name = u"practice"_s;
        profile.url = m_broker->url();
        QVERIFY(m_fixture->profiles.put(profile));
        test::savePracticeAnswers(m_fixture->workspace, profile.id);
        m_fixture->workspace.open(profile.id, Credential{}, false);
        m_session = m_fixture->workspace.session(profile.id);
        m_fixture->workspace.setCurrent(m_session);
        QTRY_VERIFY(window().findChild<ConnectionTreePane *>()->selectPlace(profile.id, u"orders"_s, u"billing"_s));
        window().showPane(Pane::Messages);
        QTRY_COMPARE(m_fixture->table()->model()->rowCount(), 138);
    }

    void editFirstMessage()
    {
        m_fixture->table()->selectRow(0);
        QPlainTextEdit *editor = m_fixture->editor();
        QTRY_VERIFY(editor->toPlainText().contains(u"\"version\": 7"_s) && !editor->isReadOnly());
        check(u"message"_s, window());
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->find(u"\"version\": 7"_s));
        editor->insertPlainText(u"\"version\": 3"_s);
        QTRY_VERIFY(m_fixture->find<QWidget>("fixReviewAll")->isVisible());
    }

    void expectNoProblems()
    {
        for (const QString &problem : std::as_const(m_problems)) // a failure message would be truncated
            qInfo().noquote() << problem;
        QCOMPARE(m_problems.size(), 0);
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QLocale>("locale");
        QTest::addColumn<QString>("firstMenu");
        QTest::addColumn<bool>("isDark");
        QTest::newRow("English") << QLocale(u"en_GB"_s) << u"&File"_s << false;
        QTest::newRow("German") << QLocale(u"de_DE"_s) << u"&Datei"_s << true;
    }

    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCOMPARE(QGuiApplication::primaryScreen()->availableSize(), QSize(1366, 768));
    }

    void init()
    {
        QFETCH_GLOBAL(QLocale, locale);
        QFETCH_GLOBAL(QString, firstMenu);
        QLocale::setDefault(locale);
        if (m_translators[0].load(locale, u"qtbase"_s, u"_"_s, QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
            QCoreApplication::installTranslator(m_translators.data());
        QVERIFY(m_translators[1].load(locale, u"dead-letter-office"_s, u"_"_s, u":/i18n"_s));
        QCoreApplication::installTranslator(&m_translators[1]);
        m_fixture = std::make_unique<test::FullWindow>();
        m_failedAgain = std::make_unique<RepeatFailureMonitor>(m_fixture->workspace);
        window().setRepeatFailureMonitor(*m_failedAgain);
        QCOMPARE(window().menuBar()->actions().first()->text(), firstMenu);
        QFETCH_GLOBAL(bool, isDark);
        theme::apply(isDark ? theme::Choice::Dark : theme::Choice::Light);
        m_fixture->show();
        window().showNormal();
        window().resize(1366, 740);
    }

    void cleanup()
    {
        m_fixture->window.reset();
        m_failedAgain.reset();
        m_fixture.reset();
        m_broker.reset();
        m_problems.clear();
        m_opened.clear();
        for (QTranslator &translator : m_translators)
            QCoreApplication::removeTranslator(&translator);
    }

    void theCheckFindsEachKindOfProblem()
    {
        QDialog dialog;
        dialog.resize(1400, 400);
        const auto place = [](QWidget *widget, int width, int height = 30) {
            widget->resize(width, height);
            return widget;
        };
        QWidget *faint = place(new QLabel(u"Faint label"_s, &dialog), 200);
        faint->move(600, 200);
        faint->setForegroundRole(QPalette::Base);
        place(new QLabel(u"Narrow label"_s, &dialog), 30);
        place(new PlainLabel(u"Wraps to several lines"_s, PlainLabel::Fit::Wrap, &dialog), 70, 20);
        QWidget *elided = place(new PlainLabel(u"Has no tooltip"_s, PlainLabel::Fit::Elide, &dialog), 50);
        place(new PlainLabel(u"Has a tooltip"_s, PlainLabel::Fit::Elide, &dialog), 50);
        place(new QPushButton(u"&Narrow button"_s, &dialog), 50);
        place(new QCheckBox(u"&Near the edge"_s, &dialog), 200)->move(1300, 0);
        place(new QLabel(u"2 minute(s)"_s, &dialog), 200);
        place(new QLabel(u"Sent to %1"_s, &dialog), 200);
        place(new QLabel(u"138 messages"_s, &dialog), 200)->setAccessibleName(u"Summary"_s);
        place(new QPushButton(u"Alerts (2)"_s, &dialog), 200)->setAccessibleName(u"Alerts"_s);
        auto *combo = new QComboBox(&dialog);
        combo->addItem(u"Narrow choice"_s);
        place(combo, 90);
        auto *edit = new QLineEdit(&dialog);
        edit->setPlaceholderText(u"Narrow hint"_s);
        place(edit, 50);
        auto *tabs = new QTabBar(&dialog);
        tabs->addTab(u"Narrow tab"_s);
        place(tabs, 50);
        auto *table = new QTableWidget(0, 1, &dialog);
        table->setHorizontalHeaderLabels({u"Narrow column"_s});
        table->setColumnWidth(0, 50);
        auto *area = new QScrollArea(&dialog);
        area->setFrameShape(QFrame::NoFrame);
        area->setWidget(place(new QWidget, 50, 150));
        place(area, 200, 100);
        auto *form = new QFormLayout(place(new QWidget(&dialog), 300, 120));
        for (const QString &name : {u"lower"_s, u"middle"_s, u"upper"_s}) {
            auto *field = new QLineEdit(form->parentWidget());
            field->setObjectName(name);
            form->insertRow(0, field);
        }
        dialog.show();
        elided->setToolTip({});
        QCOMPARE(test::Legibility::problems(dialog),
                 (QStringList{
                     u"larger than the screen: 1404×428"_s, u"too faint: Faint label"_s, u"too narrow: Narrow label"_s,
                     u"too low: Wraps to several lines"_s, u"elided: Has no tooltip"_s, u"too narrow: &Narrow button"_s,
                     u"cut off: &Near the edge"_s, u"unfilled: 2 minute(s)"_s, u"unfilled: Sent to %1"_s,
                     u"not in the accessible name: 138 messages"_s, u"not in the accessible name: Alerts (2)"_s,
                     u"too narrow: Narrow choice"_s, u"too narrow: Narrow hint"_s, u"tabs do not fit: Narrow tab"_s,
                     u"column too narrow: Narrow column"_s, u"scrolls: 50 px"_s,
                     u"same mnemonic: &Narrow button / &Near the edge"_s, u"tab order goes up: middle"_s}));
    }

    void theIncident()
    {
        check(u"start page"_s, window());
        openPractice();
        check(u"list"_s, window());
        editFirstMessage();
        checkEachTab(u"edit"_s, window(), *m_fixture->find<QTabWidget>("letterTabs"));

        m_fixture->trigger("actionRepublish");
        QTRY_VERIFY(topWindow());
        check(u"republish"_s, *topWindow());
        click("sendConfirm");
        QTRY_COMPARE(m_fixture->table()->model()->rowCount(), 137);
        QTRY_VERIFY(m_fixture->find<QWidget>("verdictBanner")->isVisible());
        check(u"verdict"_s, window());
        click("verdictDetails");
        check(u"verdict details"_s, window());

        click("fixReviewAll");
        QTRY_VERIFY(topWindow());
        QTRY_VERIFY(m_fixture->find<QPushButton>("planConfirm")->isEnabled());
        check(u"review"_s, *topWindow());
        click("planRemember");
        check(u"review, saving the fix"_s, *topWindow());
        click("planAdvanced");
        check(u"review, Advanced"_s, *topWindow());
        click("pacePaced"); // no consumer runs
        QTRY_VERIFY(m_fixture->find<QPushButton>("planConfirm")->isEnabled());
        click("planConfirm");
        // Unlike QTRY_VERIFY, this looks after each turn of the event loop, and the run takes many.
        const auto *bar = m_fixture->find<QWidget>("runCardBar");
        QVERIFY(QTest::qWaitFor([bar] { return bar->isVisible(); }, test::tryTimeout()));
        check(u"running"_s, window());
        QTRY_VERIFY(m_fixture->find<QWidget>("runCardCheck")->isVisible());
        click("runCardCheck");
        const auto *card = m_fixture->find<PlainLabel>("runCardText");
        QTRY_VERIFY2(card->fullText().contains(u"orders"_s), qPrintable(card->fullText()));
        check(u"run card"_s, window());
        QTRY_COMPARE(card->text(), card->fullText());
        m_fixture->trigger("actionHistory");
        auto *trash = m_fixture->find<QTableView>("historyMessages");
        QTRY_VERIFY(m_fixture->find<QWidget>("trashLetterTabs")->isVisible());
        check(u"history"_s, window());

        m_fixture->trigger("actionTrash");
        QTRY_VERIFY(trash->model()->rowCount() > 0);
        trash->selectRow(0);
        QTRY_VERIFY(m_fixture->find<QPushButton>("historyRedrive")->isVisible());
        check(u"trash"_s, window());
        click("historyRedrive");
        QTRY_VERIFY(QApplication::activeModalWidget());
        check(u"republish from the trash"_s, *topWindow());
        closeWindows();
        expectNoProblems();
    }

    void aRunThatFailsAgain()
    {
        openPractice({.consumers = true});
        m_fixture->table()->setFocus();
        m_fixture->table()->selectAll();
        QTRY_VERIFY(m_fixture->find<QAction>("actionReplay")->isEnabled());
        m_fixture->trigger("actionReplay");
        click("planAdvanced");
        QVERIFY(topWindow());
        check(u"paced review"_s, *topWindow());
        click("planConfirm");
        QTRY_COMPARE(m_session->runs().open().size(), 1U);
        const RedriveRunner *run = m_session->runs().open().front();
        QTRY_COMPARE(run->haltReason(), HaltReason::FailedAgain);
        QTRY_COMPARE(run->state(), RedriveRunner::State::Paused);
        check(u"paused card"_s, window());
        click("runCardDetails");
        QTRY_VERIFY(m_fixture->find<QWidget>("runPane")->isVisible());
        check(u"paused run"_s, window());
        m_fixture->find<QPushButton>("runRetry")->menu()->actions().constFirst()->trigger();
        QVERIFY(run->retries().due());
        check(u"waiting run"_s, window());
        expectNoProblems();
    }

    void everyPane()
    {
        QVERIFY(m_fixture->rules.put({.id = u"rule"_s, .name = u"Depth"_s, .limit = 5, .notify = false}));
        openPractice();
        editFirstMessage();
        window().showPane(Pane::Alerts);
        QTRY_VERIFY(m_fixture->find<QAbstractItemView>("alertsTable")->model()->rowCount() > 0);
        for (int number = 1; number <= 9; ++number) {
            m_fixture->trigger(qPrintable(u"actionGoToPane%1"_s.arg(number)));
            check(u"pane %1"_s.arg(number), window());
        }
        openAndCheck(m_fixture->find<QAction>("actionAlertRules"));
        for (const QMenu *menu : window().findChildren<QMenu *>()) { // also those of buttons
            if (window().actions().contains(menu->menuAction())) // only the palette lists these
                continue;
            QStringList texts;
            std::ranges::transform(menu->actions(), std::back_inserter(texts), &QAction::text);
            m_problems += test::mnemonicClashes(texts);
        }
        expectNoProblems();
    }

    void everyDialogOfTheMenus()
    {
        openPractice();
        editFirstMessage();
        openRemainingMenuEntries();
        m_fixture->trigger("actionRevert");
        m_fixture->table()->selectAll();
        check(u"many messages"_s, window());
        for (const char *name : {"actionReplay", "actionRepublish", "actionDelete"}) {
            QTRY_VERIFY2(m_fixture->find<QAction>(name)->isEnabled(), name);
            openAndCheck(m_fixture->find<QAction>(name));
        }

        // The practice broker's Queen has no redrive policies, and its connection is not locked.
        m_session = m_fixture->open(m_fixture->addProfile(u"cloud"_s), test::sampleLetters(3, u"orders-dead"_s));
        m_fixture->broker->setQueues(
            {{.name = u"orders"_s, .policy = RedrivePolicy{.deadLetterQueue = u"orders-dead"_s, .maxReceiveCount = 5}},
             {.name = u"orders-dead"_s, .sources = {u"orders"_s}}});
        m_session->refresh();
        QTRY_COMPARE(m_session->queues().size(), size_t(2));
        m_session->loader().load({.queue = u"orders-dead"_s});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_VERIFY(m_fixture->find<QAction>("actionMoveAll")->isEnabled());
        m_fixture->table()->selectRow(0);
        QTRY_VERIFY(m_fixture->find<QAction>("actionReplayElsewhere")->isEnabled());
        openRemainingMenuEntries();
        BrokerInfo unlisted = m_session->info();
        unlisted.capabilities.deadLetterQueues = true;
        unlisted.capabilities.set(Ability::ListQueues, Reason::CredentialMayNot);
        m_fixture->broker->setInfo(unlisted);
        QVERIFY(window().findChild<ConnectionTreePane *>()->selectPlace(m_session->profile().id, u"orders"_s, {}));
        openRemainingMenuEntries(); // marking and adding a queue
        m_fixture->open(m_fixture->addProfile(u"payments"_s, Environment::Production, true), test::sampleLetters(3));
        m_fixture->table()->selectRow(0);
        check(u"production"_s, window());
        openRemainingMenuEntries();

        ConnectionProfile signedOut;
        signedOut.id = signedOut.name = u"signed out"_s;
        signedOut.url = QUrl(u"http://signed-out.invalid"_s);
        signedOut.credentialKind = CredentialKind::Token;
        QVERIFY(m_fixture->profiles.put(signedOut));
        window().search(u"Order ID\n1\n2\n404404"_s);
        QTRY_VERIFY(m_fixture->find<QAction>("actionConnectForSearch")->isEnabled());
        QTRY_VERIFY(m_fixture->find<QWidget>("findExport")->isEnabled());
        check(u"search results"_s, window());
        openRemainingMenuEntries();

        QStringList neverOpened;
        for (const QAction *action : test::commandsOf(window())) {
            if (opensAWindow(action) && !m_opened.contains(action))
                neverOpened.append(action->objectName());
        }
        expectNoProblems();
        // These need a handled record, a fix, or an action whose outcome is unknown.
        QCOMPARE(neverOpened.join(u' '), u"actionReopen actionFixFromCsv actionResolve"_s);
    }
};

DLO_TEST_MAIN(TestLegibility, LaptopApplication)
#include "tst_legibility.moc"
