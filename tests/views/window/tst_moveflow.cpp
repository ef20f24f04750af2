// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/await.h"
#include "views/review/send/readingtime.h"
#include "views/redrive/movedialog.h"
#include "views/redrive/movepane.h"
#include "windowfixture.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/redrive/runcard.h"

#include <QAction>
#include <QComboBox>
#include <QDateTime>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QTableView>
#include <QToolButton>
#include <QCheckBox>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The broker's own move of a dead-letter queue, and the policies by which letters come there.
class TestMoveFlow : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    MainWindow &window() { return *m_fixture->window; }
    test::FakeBroker &broker() { return *m_fixture->broker; }
    QAction *action() { return m_fixture->find<QAction>("actionMoveAll"); }
    MoveDialog *dialog() { return window().findChild<MoveDialog *>(u"moveDialog"_s); }
    MovePane *progress() { return window().findChild<MovePane *>(u"moveProgress"_s); }
    QDialog *policy() { return window().findChild<QDialog *>(u"queueDialog"_s); }
    QString text(const char *name) { return m_fixture->find<QLabel>(name)->text(); }
    QString cardText() { return m_fixture->find<PlainLabel>("runCardText")->fullText(); }

    void list(const QString &queue)
    {
        m_session->loader().load({.queue = queue});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
    }
    void setQueues()
    {
        broker().setQueues({{.name = u"orders"_s,
                             .policy = RedrivePolicy{.deadLetterQueue = u"orders-dead"_s, .maxReceiveCount = 5},
                             .fifo = false},
                            {.name = u"orders-dead"_s, .sources = {u"orders"_s}, .fifo = false},
                            {.name = u"emails.fifo"_s, .fifo = true},
                            {.name = u"nobodys"_s, .fifo = false}});
        m_session->refresh();
        QTRY_COMPARE(m_session->queues().size(), size_t(4));
    }
    void confirm()
    {
        QTRY_VERIFY(m_fixture->find<QPushButton>("moveConfirm")->isEnabled() && dialog()->readingTime()->isOver());
        QTest::keyClick(dialog()->focusWidget(), Qt::Key_Return, Qt::ControlModifier);
        QTRY_VERIFY(!dialog());
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        window().show();
        QVERIFY(QTest::qWaitForWindowExposed(&window()));
        auto letters = test::sampleLetters(3, u"orders-dead"_s);
        for (auto &letter : letters)
            letter.sourceQueue = u"orders"_s;
        m_session = m_fixture->open(m_fixture->addProfile(u"payments"_s), letters);
        m_session->moves().setPace(std::chrono::milliseconds(1));
        setQueues();
        list(u"orders-dead"_s);
    }
    void cleanup() { m_fixture.reset(); }

    void movesAndShowsHowFarItIs()
    {
        QTRY_VERIFY(action()->isEnabled());
        action()->trigger();
        QVERIFY(dialog());
        QVERIFY(text("moveText").contains(u"orders-dead"_s));
        auto *destination = m_fixture->find<QComboBox>("moveDestination");
        destination->setCurrentIndex(destination->findText(u"nobodys"_s));
        broker().moveReads.hold();
        confirm();
        QTRY_VERIFY(progress());
        QTRY_COMPARE(cardText(), u"In progress: 0 of about 3 redriven"_s);
        QVERIFY(!progress()->isVisible());
        m_fixture->find<QToolButton>("runCardDetails")->click();
        QTRY_VERIFY(progress()->isVisible());
        const auto &[asked] = broker().moveStarts.calls().front();
        QCOMPARE(asked.queue, u"orders-dead"_s);
        QCOMPARE(asked.destination, std::optional(u"nobodys"_s));
        QTRY_VERIFY(text("moveProgressText").startsWith(u"In progress: 0 "_s));
        broker().openAll();
    }

    void aMoveThatEnds()
    {
        broker().moveReads.always([](MoveTask task) {
            task.moved = 3;
            task.toMove = 3;
            task.skipped = 2;
            task.state = MoveState::Done;
            return task;
        });
        QTRY_VERIFY(action()->isEnabled());
        action()->trigger();
        confirm();
        QTRY_VERIFY(progress());
        QCOMPARE(std::get<0>(broker().moveStarts.calls().front()).destination, std::nullopt);
        QTRY_COMPARE(text("moveProgressText"), u"Done: 3 of about 3 redriven, 2 skipped"_s);
        QVERIFY(text("moveProgressNote").contains(u"Skipped messages"_s));
        m_fixture->window->showPane(Pane::Causes);
        QTRY_VERIFY(text("summaryRedrive").endsWith(u"Server-side redrive"_s));
        QVERIFY(!m_fixture->find<QPushButton>("moveProgressStop")->isEnabled());
    }

    void isStopped()
    {
        QTRY_VERIFY(action()->isEnabled());
        action()->trigger();
        confirm();
        QTRY_VERIFY(progress());
        QTRY_VERIFY(m_fixture->find<QPushButton>("moveProgressStop")->isEnabled());
        broker().moveStops.failNext({.kind = ErrorKind::Forbidden});
        m_fixture->find<QPushButton>("moveProgressStop")->click();
        QTRY_VERIFY(text("moveProgressNote").contains(u"Could not stop"_s));
        QVERIFY(cardText().contains(u"Could not stop"_s));
        QTRY_VERIFY(m_fixture->find<QPushButton>("moveProgressStop")->isEnabled());
        m_fixture->find<QToolButton>("runCardStop")->click();
        QTRY_VERIFY(text("moveProgressText").startsWith(u"Stopped"_s));
    }

    //! While one runs, the action shows it instead of asking for another.
    void oneThatRunsIsShown()
    {
        m_session->moves().watch({.id = u"m"_s, .queue = u"orders-dead"_s, .state = MoveState::Running});
        QVERIFY(action()->isEnabled());
        action()->trigger();
        QTRY_VERIFY(progress()->isVisible());
        QVERIFY(!dialog());
        QCOMPARE(broker().moveStarts.count(), 0);
    }

    void isNotPossible_data()
    {
        QTest::addColumn<QString>("queue");
        QTest::addColumn<bool>("able");
        QTest::addColumn<QString>("why");
        QTest::newRow("not this broker") << u"orders-dead"_s << false << u"Not supported by this broker"_s;
        QTest::newRow("no sources") << u"nobodys"_s << true << u"has no source queue"_s;
    }

    void isNotPossible()
    {
        QFETCH(const QString, queue);
        QFETCH(const bool, able);
        QFETCH(const QString, why);
        auto info = broker().info();
        info.capabilities.set(able ? Ability::MoveAllElsewhere : Ability::MoveAll, Reason::NotOfThisBroker);
        broker().setInfo(info);
        list(queue);
        QTRY_VERIFY(!action()->isEnabled());
        QTRY_VERIFY(action()->toolTip().contains(why));
    }

    //! A move that keeps the time of sending loses what is older than the queue keeps.
    void whatWouldBeGoneOnArrivalIsSaid()
    {
        auto info = broker().info();
        info.capabilities.replayed.set(Trait::EnqueuedAt, Fate::Kept, FateReason::NotEstablished);
        broker().setInfo(info);
        auto letters = test::sampleLetters(4, u"orders-dead"_s);
        for (auto &letter : letters)
            letter.sourceQueue = u"orders"_s;
        letters[0].enqueuedAt = 1;
        letters[1].enqueuedAt = QDateTime::currentMSecsSinceEpoch();
        letters[2].enqueuedAt = std::nullopt;
        letters[3].enqueuedAt = letters[1].enqueuedAt;
        broker().setLetters(letters);
        broker().setQueues({{.name = u"orders"_s, .fifo = false, .retentionSeconds = 3600},
                            {.name = u"orders-dead"_s, .sources = {u"orders"_s}, .fifo = false}});
        m_session->refresh();
        QTRY_COMPARE(m_session->queues().size(), size_t(2));
        list(u"orders-dead"_s); // the tree may have chosen another when queues went
        QTRY_VERIFY(m_session->letters().letter(0) && m_session->letters().letter(0)->enqueuedAt == 1);
        QTRY_VERIFY(action()->isEnabled());
        action()->trigger();
        QTRY_VERIFY(text("moveExpiry").contains(u"1 message of 4 listed"_s));
        QVERIFY(text("moveExpiry").contains(u"could not be checked for 1 message"_s));
        const auto *move = m_fixture->find<QPushButton>("moveConfirm");
        QVERIFY(!move->isEnabled());
        m_fixture->find<QCheckBox>("moveAcceptLoss")->click();
        QTRY_VERIFY(move->isEnabled());

        QVERIFY(m_fixture->find<QLabel>("moveIrreversible")->isVisible());
        QVERIFY(text("moveIrreversible").contains(u"cannot be undone"_s));
        m_fixture->find<QPushButton>("moveExport")->click();
        QTRY_VERIFY(!dialog());
        QVERIFY(m_fixture->find<QDialog>("exportDialog")->isVisible());
        QVERIFY(!m_session->moves().isRunning(u"orders-dead"_s));
    }

    void repeatingASentMessageNeedsTheOverride()
    {
        const DeadLetter letter = broker().lettersThere().front();
        const auto request = RedriveRequest::republish(letter, letter.payload.bytes(), {u"orders"_s, {}}, false);
        QCOMPARE(test::await(m_session->redriver().execute(request)).outcome, Outcome::Done);
        QTRY_VERIFY(action()->isEnabled());
        action()->trigger();
        QTRY_VERIFY(m_fixture->find<QCheckBox>("moveAllowRepeats")->isVisible());
        QVERIFY(text("moveRepeats").contains(u"1 message"_s));
        QVERIFY(!m_fixture->find<QPushButton>("moveConfirm")->isEnabled());
        m_fixture->find<QCheckBox>("moveAllowRepeats")->click();
        confirm();
        QTRY_COMPARE(broker().moveStarts.count(), 1);
    }

    //! Of letters that came from nowhere it is only said where they cannot go.
    void whatHasNoSourcesGoesElsewhere()
    {
        list(u"nobodys"_s);
        QTRY_VERIFY(action()->isEnabled());
        action()->trigger();
        QVERIFY(text("moveWhyNot").contains(u"has no source queue"_s));
        QVERIFY(!m_fixture->find<QPushButton>("moveConfirm")->isEnabled());
        auto *destination = m_fixture->find<QComboBox>("moveDestination");
        destination->setCurrentIndex(destination->findText(u"orders"_s));
        QTRY_VERIFY(m_fixture->find<QPushButton>("moveConfirm")->isEnabled());
    }

    void setsAndClearsAPolicy()
    {
        m_fixture->find<QAction>("actionQueueSettings")->trigger();
        QVERIFY(policy());
        QCOMPARE(m_fixture->find<QComboBox>("policyQueue")->currentText(), u"orders"_s);
        QCOMPARE(m_fixture->find<QSpinBox>("policyCount")->value(), 5);
        QVERIFY(text("policyNow").contains(u"orders-dead after 5 receives"_s));
        m_fixture->find<QSpinBox>("policyCount")->setValue(7);
        m_fixture->find<QPushButton>("queueConfirm")->click();
        QTRY_VERIFY(!policy());
        const auto &[queue, set] = broker().policies.calls().back();
        QCOMPARE(queue, u"orders"_s);
        QCOMPARE(set, std::optional(RedrivePolicy{.deadLetterQueue = u"orders-dead"_s, .maxReceiveCount = 7}));

        m_fixture->find<QAction>("actionQueueSettings")->trigger();
        broker().policies.failNext({.kind = ErrorKind::Forbidden});
        m_fixture->find<QComboBox>("policyDeadLetters")->setCurrentIndex(0);
        QVERIFY(text("policyNote").contains(u"are then lost"_s));
        QVERIFY(!m_fixture->find<QPushButton>("queueConfirm")->isDefault());
        m_fixture->find<QPushButton>("queueConfirm")->click();
        QTRY_VERIFY(text("queueStatus").startsWith(u"The policy was not changed."_s));
        QCOMPARE(broker().policies.count(), 2);
        QCOMPARE(std::get<1>(broker().policies.calls().back()), std::nullopt);
    }

    void aPolicyIsCheckedBefore_data()
    {
        QTest::addColumn<QString>("queue");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("why");
        QTest::newRow("itself") << u"orders"_s << u"orders"_s << u"its own"_s;
        QTest::newRow("fifo to standard") << u"emails.fifo"_s << u"nobodys"_s << u"must also be a FIFO queue"_s;
        QTest::newRow("standard to fifo") << u"nobodys"_s << u"emails.fifo"_s << u"must also be a standard queue"_s;
    }

    void aPolicyIsCheckedBefore()
    {
        QFETCH(const QString, queue);
        QFETCH(const QString, to);
        QFETCH(const QString, why);
        m_fixture->find<QAction>("actionQueueSettings")->trigger();
        QVERIFY(policy());
        for (const auto &[box, name] : {std::pair{"policyQueue", queue}, std::pair{"policyDeadLetters", to}}) {
            auto *combo = m_fixture->find<QComboBox>(box);
            combo->setCurrentIndex(combo->findText(name));
        }
        QVERIFY2(text("policyNote").contains(why), qPrintable(text("policyNote")));
        m_fixture->find<QPushButton>("queueConfirm")->click();
        QVERIFY(text("queueStatus").contains(why));
        QCOMPARE(broker().policies.count(), 0);
    }

    //! Where a list is not read unasked, what reading does is said, and the button has it read.
    void readingIsAskedForFirst_data()
    {
        QTest::addColumn<ReadEffect>("effect");
        QTest::addColumn<QString>("said");
        QTest::newRow("audited") << ReadEffect::Audited << u"logs who reads"_s;
        QTest::newRow("received") << ReadEffect::Received << u"counts as a delivery"_s;
    }

    void readingIsAskedForFirst()
    {
        QFETCH(const ReadEffect, effect);
        QFETCH(const QString, said);
        auto again = std::make_unique<test::FakeBroker>();
        again->setLetters(test::sampleLetters(3));
        auto info = again->info();
        info.capabilities.reading = effect;
        again->setInfo(info);
        again->pages.answerWith([](const LetterQuery &, const LetterCursor &) {
            return LetterPage{.letters = test::sampleLetters(3), .unseen = 4};
        });
        auto *fake = again.get();
        m_session->open(std::move(again));
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Held);
        QCOMPARE(fake->pages.count(), 0);
        auto *banner = m_fixture->find<QWidget>("lettersReading");
        QVERIFY(banner->isVisible());
        QVERIFY(banner->findChild<QLabel *>(u"bannerText"_s)->text().contains(said));
        m_session->refresh(); // neither by F5 before it was said
        QCOMPARE(fake->pages.count(), 0);
        m_fixture->find<QAction>("lettersReadAllTheSame")->trigger();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QVERIFY(banner->isVisible());
        QVERIFY(banner->findChild<QLabel *>(u"bannerText"_s)->text().contains(u"About 4 more messages"_s));
        m_session->refresh();
        QTRY_COMPARE(fake->pages.count(), 2);
        QTRY_VERIFY(!banner->isVisible());
    }

    void aPlanOffersItAndTheCardFollows()
    {
        auto info = broker().info();
        info.capabilities.deadLetterQueues = true;
        broker().setInfo(info);
        list(u"orders-dead"_s);
        m_fixture->find<QTableView>("letterTable")->selectAll();
        auto *republish = m_fixture->find<QAction>("actionRepublish");
        QTRY_VERIFY2(republish->isEnabled(), qPrintable(republish->toolTip()));
        republish->trigger();
        auto *offer = m_fixture->find<QPushButton>("planMove");
        QVERIFY(offer->isVisible());
        offer->click();
        QVERIFY(dialog());
        const auto *line = m_fixture->find<QWidget>("runCard");
        QVERIFY(!line->isVisible());
        confirm();
        QTRY_VERIFY(line->isVisible());
        QCOMPARE(broker().pushes.count(), 0);
    }

    void aLetterIsFoundAndShownByItsSource()
    {
        m_session->letters().setFilter(u"queue:orders"_s);
        QCOMPARE(m_session->letters().rowCount(), 3);
        const auto cell = m_session->letters().index(0, LetterTableModel::Queue);
        QCOMPARE(cell.data(LetterTableModel::SortRole).toString(), u"orders → orders-dead"_s);
    }

    void runAndMovesShareHistoryAndOneLine()
    {
        m_session->moves().watch({.queue = u"nobodys"_s, .state = MoveState::Running, .moved = 7});
        broker().replays.hold();
        m_fixture->find<QTableView>("letterTable")->selectAll();
        QTRY_VERIFY(m_fixture->find<QAction>("actionReplay")->isEnabled());
        m_fixture->find<QAction>("actionReplay")->trigger();
        QTRY_VERIFY(m_fixture->find<QPushButton>("planConfirm")->isEnabled());
        m_fixture->find<QPushButton>("planConfirm")->click();
        const auto *run = m_fixture->find<QWidget>("runPane");
        m_fixture->find<QAction>("actionShowRun")->trigger();
        QTRY_VERIFY(run->isVisible() && !progress()->isVisible());
        QTRY_VERIFY2(cardText().endsWith(u"0 of 3 · 1 more in progress"_s), qPrintable(cardText()));
        broker().openAll();
        QTRY_COMPARE(cardText(), u"In progress: 7 redriven"_s);
        m_fixture->find<QAction>("actionShowRun")->trigger();
        QTRY_VERIFY(progress()->isVisible());
        QCOMPARE(m_fixture->find<PlainLabel>("historyTitle")->fullText(), u"Server-side redrive: nobodys"_s);
    }

    void onlyAWholeMoveEndsGreen_data()
    {
        QTest::addColumn<MoveState>("state");
        QTest::addColumn<int>("skipped");
        QTest::addColumn<bool>("green");
        QTest::newRow("done") << MoveState::Done << 0 << true;
        QTest::newRow("done, but not empty") << MoveState::Done << 0 << false;
        QTest::newRow("some left") << MoveState::Done << 1 << false;
        QTest::newRow("stopped") << MoveState::Cancelled << 0 << false;
        QTest::newRow("failed") << MoveState::Failed << 0 << false;
        QTest::newRow("forgotten") << MoveState::Lost << 0 << false;
    }

    void onlyAWholeMoveEndsGreen()
    {
        QFETCH(const MoveState, state);
        QFETCH(const int, skipped);
        const qint64 remaining = qstrcmp(QTest::currentDataTag(), "done, but not empty") == 0 ? 3 : 0;
        broker().setQueues({{.name = u"orders-dead"_s, .deadLetters = remaining, .sources = {u"orders"_s}}});
        m_session->moves().watch({.queue = u"orders-dead"_s, .state = state, .skipped = skipped});
        if (state == MoveState::Done)
            QTRY_COMPARE(m_session->moves().task(u"orders-dead"_s).value_or(MoveTask()).remaining, remaining);
        const auto *banner = m_fixture->find<Banner>("moveBanner");
        QVERIFY(!banner->isHidden());
        QTEST(banner->kind() == Banner::Kind::Success, "green");
        const auto kind = m_fixture->find<RunCard>("runCard")->status().kind;
        QTEST(kind == RunStatus::Kind::Unchecked, "green"); // never Clean: its messages cannot be tracked
        QCOMPARE(kind == RunStatus::Kind::Unknown, state == MoveState::Lost);
        m_session->moves().watch({.queue = u"orders-dead"_s, .state = MoveState::Running});
        QVERIFY(banner->isHidden());
    }

    void aHalfReadListIsNotTakenForAll()
    {
        auto info = broker().info();
        info.capabilities.replayed.set(Trait::EnqueuedAt, Fate::Kept, FateReason::NotEstablished);
        broker().setInfo(info);
        list(u"nobodys"_s);
        broker().setPageSize(2);
        broker().pages.hold();
        m_session->loader().load({.queue = u"orders-dead"_s});
        QTRY_COMPARE(broker().pages.waiting(), 1);
        broker().pages.release();
        QTRY_COMPARE(m_session->letters().total(), 2);
        action()->trigger();
        QTRY_VERIFY(text("moveExpiry").contains(u"not fully loaded"_s));
        broker().openAll();
        QTRY_COMPARE(text("moveExpiry"), u"Expiry could not be checked for 3 messages."_s);
    }

    void aLongEndingIsNotCut()
    {
        m_session->moves().watch({.queue = u"orders-dead"_s, .state = MoveState::Running});
        action()->trigger();
        QTRY_VERIFY(progress()->isVisible());
        m_session->moves().watch(
            {.queue = u"orders-dead"_s, .state = MoveState::Failed, .failure = u"no right "_s.repeated(150)});
        const auto *note = m_fixture->find<QLabel>("moveProgressNote");
        QTRY_VERIFY(note->height() >= note->heightForWidth(note->width()));
    }
};

QTEST_MAIN(TestMoveFlow)
#include "tst_moveflow.moc"
