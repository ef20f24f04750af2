// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/dlqindex.h"
#include "windowfixture.h"

#include "views/messages/list/lettertableview.h"

#include <QAction>
#include <QScrollBar>

using namespace Qt::StringLiterals;
using namespace dlo;

class AutoRefreshTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    static std::vector<DeadLetter> upTo(int newest, const QList<int> &without = {})
    {
        std::vector<DeadLetter> letters;
        for (int number = newest; number > 0; --number) {
            if (!without.contains(number))
                letters.push_back(test::sampleLetter(number));
        }
        return letters;
    }
    static void finish(const QCoro::Task<> &task) { QTRY_VERIFY(task.isReady()); }
    test::FakeBroker &broker() { return *m_fixture->broker; }
    QAction *action() { return m_fixture->find<QAction>("actionAutoRefresh"); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_fixture->window.get()));
        m_session = m_fixture->open(m_fixture->addProfile(u"payments"_s), upTo(400));
        auto info = broker().info();
        info.capabilities.newestFirst = true;
        broker().setInfo(info);
        m_session->loader().load({.queue = u"orders"_s});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_COMPARE(m_session->counts().ofList(), std::optional<qint64>(400));
    }
    void cleanup() { m_fixture.reset(); }

    void onlyTheSummaryFollowsTheIndex()
    {
        DlqIndex &failures = m_session->index();
        failures.setPace({std::chrono::milliseconds(0), std::chrono::milliseconds(0)});
        failures.start();
        QTRY_VERIFY(failures.isIdle() && failures.history({u"orders"_s, {}}));
        broker().setLetters(upTo(409));
        m_session->depth().sampleNow();
        QTRY_COMPARE(failures.history({u"orders"_s, {}})->count(), 409);
        QCOMPARE(m_session->letters().total(), 400);
        m_fixture->window->showPane(Pane::Causes);
        QTRY_COMPARE(m_session->letters().total(), 409);
    }

    void newLettersCostOnlyTheirPages()
    {
        broker().setPageSize(100);
        broker().setLetters(upTo(550));
        const int before = broker().pages.count();
        finish(m_session->autoRefresh().look());
        QCOMPARE(m_session->letters().total(), 550);
        QCOMPARE(broker().pages.count() - before, 2);
    }

    void whatIsInSightAndSelectedStays()
    {
        auto *table = m_fixture->find<LetterTableView>("letterTable");
        table->selectRow(202);
        QTRY_VERIFY(table->verticalScrollBar()->maximum() > 200);
        table->verticalScrollBar()->setValue(200);
        m_session->depth().setInterval(std::chrono::milliseconds(50));
        action()->trigger();
        for (const auto &letters : {upTo(430), upTo(430, {410, 300, 5})}) {
            broker().setLetters(letters);
            m_session->depth().sampleNow();
            QTRY_COMPARE(m_session->letters().total(), int(letters.size()));
            QCOMPARE(m_session->letters().letter(table->rowAt(0))->rowId, u"row-200"_s);
            QCOMPARE(table->selectedCount(), 1);
            QCOMPARE(table->selectedLetters().front().key().rowId, u"row-198"_s);
        }
    }

    void aLatePageBringsNothingBack()
    {
        broker().pages.hold();
        auto looking = m_session->autoRefresh().look();
        m_session->letters().removeLetters({test::sampleLetter(400).key()});
        broker().openAll();
        finish(looking);
        QCOMPARE(m_session->letters().total(), 399);
    }

    void aSeparateDlqIsReadInFullAfterAnAction()
    {
        auto info = broker().info();
        info.capabilities.deadLetterQueues = true;
        broker().setInfo(info);
        broker().setQueues({{.name = u"orders"_s, .marked = true}});
        m_session->catalogue().refresh();
        QTRY_VERIFY(m_session->queues().front().marked);
        m_session->refreshAfterRun();
        QTRY_VERIFY(m_session->loader().tellsAll());
        QVERIFY(m_session->loader().followsAction());
        m_session->depth().setInterval(std::chrono::milliseconds(50));
        action()->trigger();
        QTRY_VERIFY(m_session->loader().tellsAll() && !m_session->loader().followsAction());
    }

    void anErrorIsShownAndPasses()
    {
        broker().pages.failNext({.kind = ErrorKind::Network});
        finish(m_session->autoRefresh().look());
        QCOMPARE(m_session->loader().state(), LetterLoader::State::Failed);
        m_session->depth().setInterval(std::chrono::milliseconds(50));
        action()->trigger();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
    }

    void notWhereReadingIsADelivery()
    {
        auto info = broker().info();
        info.capabilities.reading = ReadEffect::Received;
        broker().setInfo(info);
        QVERIFY(!action()->isEnabled());
        const int before = broker().pages.count();
        finish(m_session->autoRefresh().look());
        QCOMPARE(broker().pages.count(), before);
    }
};

QTEST_MAIN(AutoRefreshTest)
#include "tst_autorefresh.moc"
