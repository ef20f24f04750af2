// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/tray/alerttray.h"
#include "views/window/tray/closingcontroller.h"
#include "views/window/tray/trayicon.h"
#include "triage/watch/alertwatch.h"
#include "windowfixture.h"

#include <QAction>
#include <QGuiApplication>
#include <QMenu>
#include <QSignalSpy>
#include <QSystemTrayIcon>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Alerts in the tray: the icon, the messages, and a program that lives there.
class TestAlertTray : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    std::unique_ptr<AlertRuleStore> m_rules;
    std::unique_ptr<AlertWatch> m_watch;
    QPointer<AlertTray> m_tray;
    bool m_hasTray = true;
    int m_quits = 0;

    MainWindow &window() { return *m_fixture->window; }
    ClosingController &closing() { return *window().findChild<ClosingController *>(); }
    void addRule(qint64 limit, const QString &queue = {})
    {
        AlertRule rule;
        rule.id = u"r%1"_s.arg(m_rules->rules().size());
        rule.name = u"Depth"_s;
        rule.limit = limit;
        rule.queue = queue;
        QVERIFY(m_rules->put(rule));
    }
    Session *open(const QStringList &queues, int count)
    {
        std::vector<DeadLetter> letters;
        for (const auto &queue : queues) {
            for (const auto &letter : test::sampleLetters(count, queue))
                letters.push_back(letter);
        }
        return m_fixture->open(m_fixture->addProfile(u"pay<b>ments"_s), letters);
    }
    void sample(Session *session)
    {
        QSignalSpy sampled(&session->depth(), &DepthSampler::sampled);
        session->depth().sampleNow();
        QTRY_VERIFY(!sampled.isEmpty());
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_hasTray = true;
        m_quits = 0;
        m_fixture = std::make_unique<test::WindowFixture>();
        m_rules = std::make_unique<AlertRuleStore>(m_fixture->dir.filePath(u"alerts.json"_s));
        QVERIFY(m_rules->load());
        m_watch = std::make_unique<AlertWatch>(m_fixture->workspace, *m_rules);
        m_tray = new AlertTray(*m_watch, closing(), &window());
        m_tray->setSurroundings({.hasTray = [this] { return m_hasTray; }, .quit = [this] { ++m_quits; }});
        QTRY_VERIFY(m_watch->isReady());
    }
    void cleanup()
    {
        m_fixture->window.reset();
        m_watch.reset();
        m_fixture.reset();
        QVERIFY(QGuiApplication::quitOnLastWindowClosed());
    }

    void numbersThatFit()
    {
        QCOMPARE(TrayIcon::shortNumber(7), u"7"_s);
        QCOMPARE(TrayIcon::shortNumber(999), u"999"_s);
        QCOMPARE(TrayIcon::shortNumber(1000), u"1.0k"_s);
        QCOMPARE(TrayIcon::shortNumber(9999), u"9.9k"_s);
        QCOMPARE(TrayIcon::shortNumber(99'999), u"99k"_s);
        QCOMPARE(TrayIcon::shortNumber(1'250'000), u"1.2M"_s);
        QCOMPARE(TrayIcon::shortNumber(9'000'000'000'000), u"999M"_s);
    }

    void iconWhileThereAreRules()
    {
        QVERIFY(!m_tray->icon());
        addRule(100);
        QTRY_VERIFY(m_tray->icon());
        QVERIFY(m_rules->remove(u"r0"_s));
        QTRY_VERIFY(!m_tray->icon());
        m_hasTray = false;
        addRule(100);
        QTest::qWait(0);
        QVERIFY(!m_tray->icon());
    }

    void saysHowManyAndWhatIsNotWatched()
    {
        addRule(100);
        m_fixture->addProfile(u"clo<s>ed"_s);
        sample(open({u"orders"_s, u"mail"_s}, 3));
        QTRY_VERIFY(m_tray->icon()
                    && m_tray->icon()->findChild<QSystemTrayIcon *>()->toolTip().contains(u"Dead letters: 6"_s));
        const auto tip = m_tray->icon()->findChild<QSystemTrayIcon *>()->toolTip();
        QVERIFY2(tip.contains(u"Not monitored: clo‹s›ed"_s) && !tip.contains(u'<'), qPrintable(tip));
    }

    void oneAlertIsOneMessageAndOneClick()
    {
        addRule(2, u"orders"_s);
        QTRY_VERIFY(m_tray->icon());
        QSignalSpy told(m_tray->icon(), &TrayIcon::told);
        auto *session = open({u"orders"_s}, 3);
        sample(session);
        QTRY_COMPARE(m_watch->unacknowledged(), 1);
        QTRY_COMPARE(told.size(), 1);
        QCOMPARE(told.at(0).at(0).toString(), u"Depth: orders on pay‹b›ments"_s);
        QCOMPARE(told.at(0).at(1).toString(), u"DLQ depth 3 exceeds 2"_s);
        QSignalSpy letters(m_tray, &AlertTray::lettersRequested);
        Q_EMIT m_tray->icon()->messageClicked();
        QTRY_COMPARE(letters.size(), 1);
        QCOMPARE(letters.at(0), (QList<QVariant>{session->profile().id, u"orders"_s, QString()}));
        QVERIFY(window().isVisible());
        sample(session);
        QTest::qWait(400);
        QCOMPARE(told.size(), 1); // once
        m_watch->acknowledge(m_watch->alerts().at(0).id, {});
        QTRY_VERIFY(!m_tray->icon()->findChild<QSystemTrayIcon *>()->toolTip().contains(u"Depth"_s));
    }

    void severalAreOneMessage()
    {
        addRule(2);
        QTRY_VERIFY(m_tray->icon());
        QSignalSpy told(m_tray->icon(), &TrayIcon::told);
        sample(open({u"a"_s, u"b"_s, u"c"_s}, 3));
        QTRY_COMPARE(told.size(), 1);
        QVERIFY2(told.at(0).at(0).toString().startsWith(u"3 alert"_s), qPrintable(told.at(0).at(0).toString()));
        QSignalSpy letters(m_tray, &AlertTray::lettersRequested);
        QSignalSpy list(m_tray, &AlertTray::alertsRequested);
        Q_EMIT m_tray->icon()->messageClicked();
        QTRY_COMPARE(list.size(), 1);
        QVERIFY(letters.isEmpty());
    }

    void startsHiddenAndStays()
    {
        m_tray->startHidden();
        QVERIFY(m_tray->staysInTray() && m_tray->icon());
        QVERIFY(!window().isVisible());
        m_tray->icon()->menu()->findChild<QAction *>(u"trayShow"_s)->trigger();
        QTRY_VERIFY(window().isVisible());
        QVERIFY(!window().close()); // it goes back
        QVERIFY(!window().isVisible());
        QCOMPARE(m_quits, 0);
        m_tray->icon()->menu()->findChild<QAction *>(u"trayQuit"_s)->trigger();
        QTRY_COMPARE(m_quits, 1);
    }

    void startsShownWithoutATray()
    {
        m_hasTray = false;
        m_tray->startHidden();
        QVERIFY(window().isVisible());
        QVERIFY(!m_tray->staysInTray());
        QVERIFY(window().close());
    }

    void waitsForALateTray()
    {
        m_hasTray = false;
        m_tray->setSurroundings(
            {.hasTray = [this] { return m_hasTray; }, .quit = {}, .trayTimeout = std::chrono::hours(1)});
        m_tray->startHidden();
        QVERIFY(!m_tray->icon());
        m_hasTray = true;
        QTRY_VERIFY(m_tray->icon());
        QVERIFY(m_tray->staysInTray() && !window().isVisible());
    }

    void showsTheWindowIfNoTrayAppears()
    {
        m_tray->setSurroundings(
            {.hasTray = [] { return false; }, .quit = {}, .trayTimeout = std::chrono::milliseconds(50)});
        m_tray->startHidden();
        QTRY_VERIFY(window().isVisible());
    }

    //! The panel has crashed: the window is the only way to the program.
    void windowComesWhenTheTrayHasGone()
    {
        m_tray->startHidden();
        QVERIFY(!window().isVisible());
        m_hasTray = false;
        addRule(100); // whatever happens next
        QTRY_VERIFY(window().isVisible());
        QVERIFY(!m_tray->icon());
    }

    void withoutBeingStartedThereItCloses()
    {
        addRule(100);
        QTRY_VERIFY(m_tray->icon());
        window().show();
        QVERIFY(window().close());
    }

    void badgesCanBeSeen()
    {
        TrayIcon icon(nullptr);
        const auto imageOf = [&icon](std::optional<qint64> letters, int alerts) {
            icon.setCount(letters, alerts);
            return icon.findChild<QSystemTrayIcon *>()->icon().pixmap(22).toImage();
        };
        const QList images{imageOf(std::nullopt, 0), imageOf(17, 0), imageOf(17, 1), imageOf(0, 1),
                           imageOf(1'234'567, 2)};
        for (const QImage &image : images) {
            QVERIFY(!image.isNull());
            QCOMPARE(images.count(image), 1);
        }
        QCOMPARE(imageOf(0, 0), images.first());
    }
};

QTEST_MAIN(TestAlertTray)
#include "tst_alerttray.moc"
