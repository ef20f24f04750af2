// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "windowfixture.h"

#include "redrive/plan/savedplan.h"
#include "practice/practicebroker.h"
#include "redrive/arrivalsplit.h"
#include "redrive/redriverunner.h"
#include "support/await.h"
#include "views/common/plainlabel.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/runpane.h"
#include "views/redrive/history/runscontroller.h"
#include "views/redrive/history/actionpane.h"

#include <QAction>
#include <QListWidget>
#include <QPushButton>
#include <QTcpServer>
#include <QTcpSocket>
#include <QToolButton>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! The window behind a forwarded port that drops, and that comes back to the same broker or to another one.
class TestLostLink : public QObject
{
    Q_OBJECT

    static constexpr int messages = 60;

    struct Forward : QTcpServer
    {
        int target = 0; //!< 0: down
        QByteArray dropsAt; //!< the request that contains this is lost, with the link

        void incomingConnection(qintptr descriptor) override
        {
            auto *client = new QTcpSocket(this);
            client->setSocketDescriptor(descriptor);
            if (target == 0)
                return client->deleteLater();
            auto *server = new QTcpSocket(this);
            server->connectToHost(QHostAddress::LocalHost, quint16(target));
            connect(server, &QTcpSocket::readyRead, client, [=] { client->write(server->readAll()); });
            connect(server, &QTcpSocket::disconnected, client, &QTcpSocket::disconnectFromHost);
            connect(client, &QTcpSocket::readyRead, server, [this, client, server] {
                const QByteArray bytes = client->readAll();
                if (!dropsAt.isEmpty() && bytes.contains(dropsAt))
                    leadTo(0);
                else
                    server->write(bytes);
            });
        }
        void leadTo(int port)
        {
            target = port;
            dropsAt.clear();
            for (QTcpSocket *socket : findChildren<QTcpSocket *>())
                socket->abort();
        }
    };

    std::unique_ptr<practice::PracticeBroker> m_staging;
    std::unique_ptr<practice::PracticeBroker> m_production;
    std::unique_ptr<Forward> m_forward;
    std::unique_ptr<WindowFixture> m_fixture;
    ConnectionProfile m_profile;

    [[nodiscard]] Session *session() const { return m_fixture->workspace.session(m_profile.id); }
    [[nodiscard]] QString cardText() const { return m_fixture->find<PlainLabel>("runCardText")->fullText(); }
    static QByteArray payload(int number) { return R"({"n":)" + QByteArray::number(number) + '}'; }

    RedriveRunner *republishUntilTheLinkDrops(bool keepOrder = true)
    {
        auto letters = await(session()->client()->read({}, ReadAhead::None)->next()).value().letters;
        std::ranges::reverse(letters);
        m_forward->dropsAt = payload(messages / 2);
        auto *controller = m_fixture->window->findChild<BulkRedriveController *>();
        SavedPlan plan{.head = {.action = RedriveAction::Republish}, .letters = std::move(letters)};
        plan.head.pace.keepOrder = keepOrder;
        plan.head.pace.concurrency = 8;
        controller->beginOn(*session(), plan);
        RedriveRunner *run = controller->current()->run();
        [run] { QTRY_COMPARE(run->state(), RedriveRunner::State::Paused); }();
        return run;
    }
    void verifyAllArrivedOnceInOrder() const
    {
        QTRY_COMPARE(m_staging->deadLetters(), 0);
        const auto arrived = m_staging->messages(u"parcels"_s);
        QCOMPARE(std::ssize(arrived), messages);
        for (int number = 0; const auto &message : arrived)
            QCOMPARE(message.payload, payload(number++));
        QVERIFY(m_production->messages(u"parcels"_s).empty());
        QCOMPARE(m_production->deadLetters(), messages);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        for (auto *broker : {&m_staging, &m_production}) {
            *broker = std::make_unique<practice::PracticeBroker>(practice::Options{.letters = 0, .consumers = false});
            QVERIFY((*broker)->start());
            for (int number = 0; number < messages; ++number)
                (*broker)->addDeadLetter(u"parcels"_s, u"p"_s, u"billing"_s, u"t%1"_s.arg(number), payload(number),
                                         u"boom"_s);
        }
        m_forward = std::make_unique<Forward>();
        QVERIFY(m_forward->listen(QHostAddress::LocalHost));
        m_forward->leadTo(m_staging->url().port());
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->resize(1366, 768);
        m_fixture->window->show();
        m_profile = {.id = u"s"_s,
                     .name = u"staging"_s,
                     .url = QUrl(u"http://127.0.0.1:%1"_s.arg(m_forward->serverPort())),
                     .environment = Environment::Staging,
                     .samplePace = 1};
        QVERIFY(m_fixture->profiles.put(m_profile));
        m_fixture->window->showPane(Pane::Messages);
        m_fixture->workspace.open(m_profile.id);
        QTRY_VERIFY(session() && session()->letters().total() == messages);
    }
    void cleanup() { m_fixture.reset(); }

    void aRunWaitsForItsOwnBrokerAndOffersToResume()
    {
        const RedriveRunner *run = republishUntilTheLinkDrops();
        QTRY_COMPARE(cardText(), u"Paused: connection lost."_s);
        QVERIFY(run->counts().of(RowState::Unknown) > 0);

        m_forward->leadTo(m_production->url().port());
        QTRY_VERIFY(cardText().contains(u"leads to another one"_s));

        m_forward->leadTo(m_staging->url().port());
        QTRY_COMPARE(cardText(), u"Paused: the connection is back."_s);
        QCOMPARE(run->counts().of(RowState::Unknown) + run->counts().of(RowState::SentNotRemoved), 0);
        auto *resume = m_fixture->find<QToolButton>("runCardPause");
        QVERIFY(resume->isVisible());
        resume->click();
        verifyAllArrivedOnceInOrder();
    }

    void anEarlyResumeResolvesFirst()
    {
        RedriveRunner *run = republishUntilTheLinkDrops();
        run->resume();
        QTRY_COMPARE(run->state(), RedriveRunner::State::Paused);
        m_forward->leadTo(m_staging->url().port());
        // A request may still meet a connection that the forwarder has just closed, which pauses the run again.
        const auto resumeWhileLost = [run] {
            if (run->link() == RedriveRunner::Link::Lost)
                run->resume();
            return run->state();
        };
        QTRY_COMPARE(resumeWhileLost(), RedriveRunner::State::Finished);
        verifyAllArrivedOnceInOrder();
    }

    void unfinishedActionsFollowTheBrokerToAnotherPort()
    {
        const qsizetype unknown = republishUntilTheLinkDrops()->counts().of(RowState::Unknown);
        m_profile.url = m_staging->url();
        QVERIFY(m_fixture->workspace.save(m_profile, std::nullopt, false));
        m_fixture->workspace.open(m_profile.id);
        QTRY_VERIFY(session()->isReady() && session()->policy().unfinished().size() >= unknown);

        // The first unknown message is declared to have arrived, so its dead letter goes and the later ones stay.
        m_fixture->find<QAction>("actionUnfinished")->trigger();
        auto *table = m_fixture->find<QTableView>("historyMessages");
        const auto arrived = std::ssize(m_staging->messages(u"parcels"_s));
        QTRY_VERIFY(table->model()->rowCount() >= unknown && !table->isColumnHidden(HistoryMessageModel::CopyId));
        table->selectRow(table->model()->rowCount() - int(unknown));
        const auto selected = test::await(
            m_fixture->journal.entry(m_fixture->window->findChild<ActionPane *>()->selectedKeys().value(0)));
        QCOMPARE(selected.value().letter.transactionId, u"t%1"_s.arg(arrived));
        m_fixture->find<QPushButton>("unfinishedArrivedUpTo")->click();
        QTRY_VERIFY(m_fixture->window->findChild<QPushButton *>("batchConfirm"_L1));
        QTRY_VERIFY(m_fixture->find<QPushButton>("batchConfirm")->isEnabled());
        m_fixture->find<QPushButton>("batchConfirm")->click();
        QTRY_VERIFY(session()->policy().unfinished().isEmpty() && table->model()->rowCount() == 0);
        QCOMPARE(m_staging->deadLetters(), messages - arrived - 1);
        QCOMPARE(std::ssize(m_staging->messages(u"parcels"_s)), arrived);
    }

    void historyResolvesBeforeItResumes()
    {
        republishUntilTheLinkDrops();
        m_profile.url = m_staging->url();
        QVERIFY(m_fixture->workspace.close(m_profile.id));
        QTRY_VERIFY(!session());
        QVERIFY(m_fixture->workspace.save(m_profile, std::nullopt, false));
        m_fixture->workspace.open(m_profile.id);
        auto *runs = m_fixture->window->findChild<RunsController *>();
        QTRY_VERIFY(session() && session()->isReady() && runs->interruptedRuns() == 1);
        m_fixture->find<QAction>("actionHistory")->trigger();
        for (const char *name : {"historyResume", "goOnConfirm"}) {
            QTRY_VERIFY(m_fixture->window->findChild<QPushButton *>(name)
                        && m_fixture->find<QPushButton>(name)->isVisible()
                        && m_fixture->find<QPushButton>(name)->isEnabled());
            m_fixture->find<QPushButton>(name)->click();
        }
        verifyAllArrivedOnceInOrder();
    }

    void anUnorderedRunHasNoLastArrival()
    {
        republishUntilTheLinkDrops(false);
        QTRY_VERIFY(!session()->policy().unfinished().isEmpty());
        const JournalEntry entry = session()->policy().unfinished().first();
        QVERIFY(ArrivalSplit::isPossible(entry, session()->info().capabilities));
        QVERIFY(
            !await(ArrivalSplit::at(&session()->journal(), entry, {entry}, session()->info().capabilities)).value());
    }

    void theLastArrivalSaysNothingAboutOtherInterruptions()
    {
        Journal &journal = session()->journal();
        const qint64 run = await(journal.beginRun({.broker = session()->broker(), .keepsOrder = true})).value();
        const auto letters = await(session()->client()->read({}, ReadAhead::None)->next()).value().letters;
        std::vector<JournalEntry> open;
        for (std::size_t number = 0; number < 6; ++number) {
            JournalEntry entry{.broker = session()->broker(),
                               .action = RedriveAction::Republish,
                               .step = Step::Sending,
                               .letter = letters[number].key(),
                               .to = {.queue = u"parcels"_s},
                               .run = run};
            entry.id = await(journal.claimAll({{&entry, &letters[number]}})).value().front().value();
            if (number == 1 || number == 4)
                QVERIFY(await(journal.updateAll({{.id = entry.id, .step = Step::Done}})).value().front());
            else
                open.push_back(entry);
        }
        const auto split = await(ArrivalSplit::at(&journal, open[1], open, session()->info().capabilities))
                               .value()
                               .value_or(ArrivalSplit());
        QVERIFY(std::ranges::equal(split.arrived, std::array{open[1].id}, {}, &JournalEntry::id));
        QVERIFY(std::ranges::equal(split.missing, std::array{open[2].id}, {}, &JournalEntry::id));
    }

    void aSwitchWhileIdleIsReportedAndCanBeRebound()
    {
        const QString bound = m_fixture->profiles.find(m_profile.id)->options.value(accountOption);
        QVERIFY(!bound.isEmpty());
        m_forward->leadTo(m_production->url().port());
        QTRY_COMPARE(session()->error().value_or(Error()).code, u"other-cluster"_s);
        m_fixture->find<QAction>("lettersRebind")->trigger();
        m_fixture->find<QPushButton>("rebindConfirm")->click();
        QTRY_VERIFY(session()->isReady() && !session()->error());
        QVERIFY(session()->info().identity.contradicts(bound));
        QCOMPARE(m_fixture->profiles.find(m_profile.id)->options.value(accountOption),
                 session()->info().identity.toString());
    }

    void anUnboundProductionConnectionAtTheAddressLendsItsLock()
    {
        QVERIFY(!session()->writeLock().isLocked());
        QVERIFY(m_fixture->profiles.put(
            {.id = u"p"_s, .name = u"live"_s, .url = m_profile.url, .environment = Environment::Production}));
        QVERIFY(session()->writeLock().isLocked());
        QVERIFY(!session()->writeLock().unlock(m_profile.name));
        QVERIFY(m_fixture->profiles.bind(u"p"_s, {.identity = {.members = {u"other"_s}}}));
        QVERIFY(!session()->writeLock().isLocked());
    }
};

QTEST_MAIN(TestLostLink)
#include "tst_lostlink.moc"
