// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decisionstore.h"
#include "windowfixture.h"

#include "monitoring/dlq/dlqindex.h"
#include "messages/groups/groupreader.h"
#include "practice/practicebroker.h"
#include "triage/history/redrivesummary.h"
#include "redrive/plan/savedfix.h"
#include "views/overview/causes/causelist.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthpane.h"
#include "views/overview/depth/runmarks.h"
#include "views/common/plainlabel.h"
#include "triage/watch/changetracker.h"
#include "support/await.h"

#include <QCheckBox>
#include <QComboBox>
#include <QJsonDocument>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Deciding causes on the overview, and reviewing them the next day.
class TestRoutine : public QObject
{
    Q_OBJECT
    using Column = CauseListModel::Column;

    std::unique_ptr<practice::PracticeBroker> m_broker;
    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;
    int m_number = 0;

    void fail(const QString &queue, int count, const QByteArray &members, const QString &error,
              const QString &partition = {})
    {
        for (int i = 0; i < count; ++i) {
            const QString id = u"letter-%1"_s.arg(++m_number);
            m_broker->addDeadLetter(queue, partition.isEmpty() ? id : partition, u"g"_s, {},
                                    "{\"n\":" + QByteArray::number(m_number) + ',' + members + '}', error);
        }
    }
    void night()
    {
        for (const QString &queue : {u"mail"_s, u"stock"_s})
            fail(queue, 2, R"("type":"order.paid")", u"Connection timed out"_s);
        fail(u"stock"_s, 3, R"("type":"ping")", u"not supported"_s);
    }
    //! Again, as after a restart.
    void start()
    {
        m_fixture->window.reset();
        QVERIFY(!m_session || m_fixture->workspace.close(u"shop"_s));
        m_fixture->makeWindow();
        m_fixture->workspace.open(u"shop"_s, Credential{}, false);
        m_session = m_fixture->workspace.session(u"shop"_s);
        m_session->index().start();
        m_fixture->window->resize(1366, 768);
        m_fixture->window->show();
        m_fixture->window->showPane(Pane::Overview);
    }
    [[nodiscard]] CauseList *table() const { return m_fixture->find<CauseList>("overviewCauses"); }
    [[nodiscard]] QString column(int number) const
    {
        QStringList texts;
        for (int row = 0; row < table()->model()->rowCount(); ++row)
            texts += table()->model()->index(row, number).data().toString();
        return texts.join(u'|');
    }
    void select(const QString &title)
    {
        QTRY_VERIFY2(column(Column::Value).split(u'|').contains(title), qPrintable(column(Column::Value)));
        table()->setCurrentIndex(table()->model()->index(int(column(Column::Value).split(u'|').indexOf(title)), 0));
    }
    void step(const QString &title)
    {
        select(title);
        QTest::keyClick(table(), Qt::Key_Space);
    }
    void choose(const QString &title, const char *action)
    {
        select(title);
        auto *menu = table()->menu();
        Q_EMIT menu->aboutToShow();
        menu->findChild<QAction *>(QLatin1StringView(action))->trigger();
    }
    template <typename Widget>
    Widget *shown(const char *name) const
    {
        const auto all = m_fixture->window->findChildren<Widget *>(QLatin1StringView(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }
    void click(const char *name)
    {
        QTRY_VERIFY2(shown<QAbstractButton>(name) && shown<QAbstractButton>(name)->isEnabled(), name);
        shown<QAbstractButton>(name)->click();
    }
    void decide()
    {
        night();
        start();
        QTRY_COMPARE(column(Column::Count), u"4|3"_s);
        step(u"Connection timed out"_s);
        click("planRemember");
        click("planConfirm");
        QTRY_VERIFY(m_broker->deadLetters() == 3 && !m_session->isBusy() && m_session->runs().open().empty());
        choose(u"not supported"_s, "causeListDelete");
        click("planRemember");
        QTest::keyClicks(shown<QLineEdit>("planReason"), u"health checks"_s);
        click("planConfirm");
        QTRY_VERIFY(m_broker->deadLetters() == 0 && !m_session->isBusy());
        QTRY_COMPARE(column(Column::Value), u"2 decisions without messages"_s);
    }
    [[nodiscard]] bool shows(const QString &text) const
    {
        return std::ranges::any_of(m_fixture->window->findChildren<QLabel *>(), [&text](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    //! A redrive and a delete in "stock", and a fix, all in one partition. Opens Review all.
    void reviewOnePartition()
    {
        decide();
        fail(u"stock"_s, 2, R"("type":"order.paid")", u"Zone is closed"_s);
        const Change change = Change::of({.steps = {step::Merge{R"({"zone":1})"}}}).value();
        m_fixture->workspace.decisions().addFix({u"Add zone"_s, u"stock"_s, u"v2|Zone is closed"_s, change});
        start();
        QTRY_VERIFY(column(Column::Step).contains(u"Review fix…"_s));
        step(u"Zone is closed"_s);
        click("planRemember");
        click("planConfirm");
        QTRY_VERIFY(m_broker->deadLetters() == 0 && !m_session->isBusy() && m_session->runs().open().empty());
        fail(u"stock"_s, 1, R"("type":"ping")", u"not supported"_s, u"customer"_s);
        for (const QString &error : {u"Zone is closed"_s, u"Connection timed out"_s, u"Zone is closed"_s})
            fail(u"stock"_s, 1, R"("type":"order.paid")", error, u"customer"_s);
        start();
        QTRY_VERIFY(column(Column::Step).contains(u"Review all 4…"_s));
        step(u"Decided"_s);
        QTRY_VERIFY(shown<PlainLabel>("combinedCounts"));
        QTRY_COMPARE(shown<PlainLabel>("combinedCounts")->fullText(), u"4 of 4 ready"_s);
    }
    [[nodiscard]] PlannedLetters listed() const
    {
        const auto all = m_session->letters().store().snapshot();
        return PlannedLetters::of(std::vector<LetterEntry>(all->begin(), all->end()));
    }
    [[nodiscard]] QString headline() const { return m_fixture->find<PlainLabel>("overviewHeadline")->fullText(); }

private Q_SLOTS:
    void init()
    {
        m_broker = std::make_unique<practice::PracticeBroker>(practice::Options{.letters = 0, .consumers = false});
        QVERIFY(m_broker->start());
        m_fixture = std::make_unique<test::WindowFixture>();
        ConnectionProfile profile;
        profile.id = profile.name = u"shop"_s;
        profile.url = m_broker->url();
        QVERIFY(m_fixture->profiles.put(profile));
        m_session = nullptr;
    }
    void cleanup()
    {
        m_fixture.reset();
        m_broker.reset();
    }

    void aConditionCanBeRemovedInTheReview()
    {
        const auto chips = [this] {
            auto all = m_fixture->window->findChildren<QAbstractButton *>("planCondition"_L1);
            all.removeIf([](const QWidget *chip) { return !chip->isVisible(); });
            return all;
        };
        fail(u"stock"_s, 3, R"("tenant":"eu","version":1)", u"not supported"_s);
        start();
        choose(u"not supported"_s, "causeListDelete");
        click("planRemember");
        QTRY_COMPARE(chips().size(), 3);
        QVERIFY(chips().first()->text().startsWith(u"/tenant = eu"));
        chips().first()->click();
        QTRY_COMPARE(chips().size(), 2);
        QTest::keyClicks(shown<QLineEdit>("planReason"), u"old version"_s);
        click("planConfirm");
        QTRY_VERIFY(m_broker->deadLetters() == 0 && !m_session->isBusy());

        fail(u"stock"_s, 2, R"("tenant":"us","version":1)", u"not supported"_s);
        fail(u"stock"_s, 1, R"("tenant":"eu","version":3)", u"not supported"_s);
        start();
        QTRY_COMPARE(column(Column::Count), u"1||2"_s);
    }

    void confirmWaitsForTheConditions()
    {
        night();
        start();
        QTRY_COMPARE(column(Column::Count), u"4|3"_s);
        step(u"Connection timed out"_s);
        QTRY_VERIFY(shown<QAbstractButton>("planConfirm") && shown<QAbstractButton>("planConfirm")->isEnabled());
        click("planRemember");
        // Unless the check has already finished.
        QCOMPARE(shown<QAbstractButton>("planConfirm")->isEnabled(), shown<QLabel>("planRememberScope") != nullptr);
        click("planConfirm");
        QTRY_COMPARE(m_broker->deadLetters(), 3);
    }

    void rememberStaysTickedWhenTheMethodChanges()
    {
        night();
        start();
        QTRY_COMPARE(column(Column::Count), u"4|3"_s);
        step(u"Connection timed out"_s);
        click("planRemember");
        const QString method = shown<QAbstractButton>("switchMethod")->text();
        click("switchMethod");
        QTRY_VERIFY(shown<QAbstractButton>("switchMethod") && shown<QAbstractButton>("switchMethod")->text() != method);
        QTRY_VERIFY(shown<QAbstractButton>("planRemember") && shown<QAbstractButton>("planRemember")->isChecked());
    }

    void aScheduledRunIsInProgressWithoutATeam()
    {
        decide();
        night();
        start();
        QTRY_VERIFY(column(Column::Step).contains(u"Review all 7…"_s));
        m_session->select({.queue = u"mail"_s});
        QTRY_COMPARE(m_session->letters().total(), 2);
        const SavedPlan plan{.head = {.broker = m_session->broker()}, .letters = listed()};
        auto *launcher = RunLauncher::create(plan, std::bind_front(&RunRegistry::make, &m_session->runs()),
                                             m_fixture->journal, RunKeeper::Attended::Yes);
        QVERIFY(test::await(launcher->launch(QDateTime::currentMSecsSinceEpoch() + 3'600'000)));
        m_fixture->window->showPane(Pane::Overview);
        QTRY_COMPARE(column(Column::Value),
                     u"In progress|Connection timed out|Decided|not supported|Connection timed out"_s);
        QVERIFY(column(Column::Step).startsWith(u"|You are redriving · starts "));
        QVERIFY(column(Column::Step).contains(u"Review all 5…"_s));

        // It does not cover what arrives later.
        fail(u"mail"_s, 4, R"("type":"order.paid")", u"Connection timed out"_s);
        m_session->refresh();
        QTRY_COMPARE(column(Column::Count), u"|2||6|3"_s);

        launcher->runner().cancel();
        QTRY_VERIFY(column(Column::Step).startsWith(u"Review all 11…"_s));
    }

    void aColleaguesDeleteNeedsOneReview()
    {
        decide();
        DecisionStore &store = m_fixture->workspace.decisions();
        store.changeDecisions(m_session->decisionScope(), u"stock"_s, [](DecisionsByCause &decisions) {
            for (Decision &decision : decisions | std::views::join) {
                decision.by = u"night-shift"_s;
                decision.setConditions({});
            }
        });
        night();
        start();
        QTRY_COMPARE(column(Column::Value), u"not supported|Decided|Connection timed out"_s);
        QTRY_VERIFY2(column(Column::Step).startsWith(u"Review decision…|Review all 4…"_s),
                     qPrintable(column(Column::Step)));
        QCOMPARE(table()->rows().remarkAt(0, false),
                 u"Delete · by night-shift, not yet reviewed by you · “health checks”"_s);

        // Messages that the last run has left behind are counted separately, which must not make the others decided.
        store.setLeftBehind(m_session->decisionScope(), u"stock"_s, {1});
        start();
        QTRY_VERIFY(column(Column::Step).startsWith(u"Review decision…|Review all 4…"_s));

        step(u"not supported"_s);
        click("planConfirm");
        QTRY_VERIFY(m_broker->deadLetters() == 4 && !m_session->isBusy());
        fail(u"stock"_s, 1, R"("type":"ping")", u"not supported"_s);
        start();
        QTRY_VERIFY2(column(Column::Step).startsWith(u"Review all 5…"_s), qPrintable(column(Column::Step)));
        QVERIFY(column(Column::Step).endsWith(u"|Delete · by night-shift · “health checks”"_s));
    }

    void aNoteThatChangesInTheBackgroundIsNotOverwrittenByEnter()
    {
        night();
        start();
        choose(u"not supported"_s, "causeListNote");
        QTRY_VERIFY(shown<QLineEdit>("causeNote"));
        QTest::keyClicks(shown<QLineEdit>("causeNote"), u"mine"_s);
        QVERIFY(!shown<QWidget>("causeChangedElsewhere"));
        DecisionStore &store = m_fixture->workspace.decisions();
        const NoteId id{GroupBy().id(), GroupReader::valueOfCause(u"not supported"_s).key, u"stock"_s};
        store.setNotes(m_session->decisionScope(), {{id, {.text = u"<b>theirs</b>"_s}}});
        QTRY_VERIFY(shows(u"It is now: <b>theirs</b>"_s));
        QTest::keyClick(shown<QLineEdit>("causeNote"), Qt::Key_Return);
        QCOMPARE(store.causeNotes(m_session->decisionScope()).ofQueue(id.queue).value(id.key).text, u"<b>theirs</b>"_s);
    }

    void aRunTellsTheTeamNoMaskedValue()
    {
        fail(u"stock"_s, 2, R"("customer":"zoltan","type":"zoltan")", u"zoltan was refused"_s);
        start();
        QTRY_COMPARE(column(Column::Count), u"2"_s);
        m_session->select({.queue = u"stock"_s});
        QTRY_COMPARE(m_session->letters().total(), 2);
        RedriveRunner *run = m_session->runs().make({.letters = listed()});
        const auto *followed = new FollowedRun(*run, MaskRules({u"/customer"_s}, {}));
        QVERIFY(!followed->progress(FollowedRun::Causes::Shared));
        run->startAt(QDateTime::currentMSecsSinceEpoch() + 3'600'000);
        const auto shared
            = [followed] { return followed->progress(FollowedRun::Causes::Shared).value_or(RunProgress()); };
        QTRY_VERIFY(!shared().messages.isEmpty());
        QVERIFY(!QJsonDocument(runannouncement::write(shared())).toJson().contains("zoltan"));

        const RunProgress received = runannouncement::read(runannouncement::write(shared()));
        QCOMPARE(received, shared());
        const QString cause = followed->progress(FollowedRun::Causes::Plain)->messages.firstKey().second;
        QVERIFY2(cause.contains(u"zoltan"), qPrintable(cause));
        QVERIFY2(received.countOf(u"stock"_s, cause) == 2, qPrintable(received.messages.firstKey().second));
        QCOMPARE(received.countOf(u"stock"_s, cause + u" and now"_s), 0);
        QCOMPARE(received.countOf(u"mail"_s, cause), 0);
        run->cancel();
    }

    void tomorrowIsOneReview()
    {
        decide();
        night();
        fail(u"stock"_s, 1, R"("type":"order.refunded")", u"not supported"_s);
        start();
        QTRY_COMPARE(column(Column::Value),
                     u"not supported [type order.refunded]|Decided|Connection timed out|not supported"_s);
        QTRY_COMPARE(column(Column::FirstSeen), u"stock||2 queues|stock"_s);
        QCOMPARE(column(Column::Status), u"New type|||"_s);
        QTRY_COMPARE(column(Column::Step), u"Show messages|Review all 7…|Redrive|Delete · “health checks”"_s);
        QTRY_COMPARE(headline(), u"1 cause needs a decision"_s);
        QCOMPARE(m_fixture->window->findChild<ChangeTracker *>()->decidedCount(*m_session, {u"stock"_s, {}}), 5);
        QCOMPARE(m_broker->deadLetters(), 8); // the window starts nothing by itself

        step(u"Decided"_s);
        click("combinedConfirm");
        QTRY_COMPARE(m_broker->deadLetters(), 1);
        QCOMPARE(m_broker->messages(u"mail"_s).size() + m_broker->messages(u"stock"_s).size(), 8U);
        QVERIFY(m_broker->deadPayloads(u"stock"_s).front().contains("refunded"));

        QTRY_VERIFY(shows(u"4 redriven, 3 deleted."_s));
        QTRY_VERIFY(shows(u"4 redriven, 3 deleted in 3 runs"_s));
        // The notice and the card together are as high as two cards.
        QCOMPARE_GE(m_fixture->find<DepthPane>("overviewChart")->view()->plot().area.height(), 140);
        QTRY_COMPARE(m_fixture->find<DepthPane>("overviewChart")->findChild<RunMarks *>()->marks().size(),
                     5); // two are from yesterday

        // Each queue reports its own run.
        QTRY_VERIFY(!m_session->isBusy());
        const auto last
            = test::await(redrivesummary::latest(&m_fixture->journal, m_session->broker(), std::nullopt, u"mail"_s));
        QCOMPARE(last.value().value_or(RedriveSummary()).sentCount(), 2);
    }

    void anUntickedLineStays()
    {
        decide();
        night();
        start();
        QTRY_COMPARE(column(Column::Count), u"|4|3"_s);
        step(u"Decided"_s);
        QTRY_VERIFY(shown<QListView>("combinedConnections"));
        QAbstractItemModel *lines = shown<QListView>("combinedConnections")->model();
        QVERIFY(lines->setData(lines->index(1, 0), Qt::Unchecked, Qt::CheckStateRole));
        click("combinedConfirm");
        QTRY_VERIFY(m_broker->messages(u"stock"_s).size() == 4 && m_session->runs().open().empty());
        QCOMPARE(m_broker->deadLetters(), 3);
    }

    void oneRunKeepsTheOrderAcrossCauses()
    {
        reviewOnePartition();
        QCOMPARE(shown<QListView>("combinedConnections")->model()->rowCount(), 2);
        click("combinedConfirm");
        QTRY_COMPARE(m_broker->deadLetters(), 0);
        QList<int> sent;
        QList<int> zones;
        for (const auto &message : m_broker->messages(u"stock"_s)) {
            sent += QJsonDocument::fromJson(message.payload)["n"_L1].toInt();
            zones += QJsonDocument::fromJson(message.payload)["zone"_L1].toInt();
        }
        QCOMPARE(sent.mid(4), (QList{m_number - 2, m_number - 1, m_number}));
        QCOMPARE(zones.mid(4), (QList{1, 0, 1}));
    }

    void whatIsUntickedIsNotOvertaken()
    {
        reviewOnePartition();
        auto *lines = shown<QListView>("combinedConnections");
        const auto counts = [this] { return shown<PlainLabel>("combinedCounts")->fullText(); };
        QVERIFY(lines->model()->setData(lines->model()->index(0, 0), Qt::Unchecked, Qt::CheckStateRole));
        QTRY_COMPARE(counts(), u"0 of 4 ready · 4 left out"_s);
        QVERIFY(lines->model()->setData(lines->model()->index(0, 0), Qt::Checked, Qt::CheckStateRole));
        QTRY_COMPARE(counts(), u"4 of 4 ready"_s);

        lines->setCurrentIndex(lines->model()->index(1, 0));
        QTRY_VERIFY(shown<QListWidget>("planDecisions"));
        shown<QListWidget>("planDecisions")
            ->findItems(u"timed out"_s, Qt::MatchContains)
            .value(0)
            ->setCheckState(Qt::Unchecked);
        QTRY_COMPARE(counts(), u"2 of 4 ready · 2 left out"_s);
        click("combinedConfirm");
        QTRY_VERIFY(shows(u"1 redriven, 1 deleted."_s));
        QCOMPARE(m_broker->deadLetters(), 2);
    }

    void aNewTypeShowsOnlyItsMessages()
    {
        decide();
        night();
        fail(u"stock"_s, 1, R"("type":"order.refunded")", u"not supported"_s);
        start();
        step(u"not supported [type order.refunded]"_s);
        QTRY_VERIFY(m_session->letters().total() == 6 && m_session->letters().rowCount() == 1);
    }

    void oneDialogWaitsInAllQueuesAndTheRowForgetsIt()
    {
        night();
        start();
        QTRY_COMPARE(column(Column::Count), u"4|3"_s);
        choose(u"Connection timed out"_s, "causeListWait");
        QTest::keyClicks(m_fixture->find<QLineEdit>("causeAwaited"), u"release 4.2"_s);
        QTest::keyClicks(m_fixture->find<QLineEdit>("causeTicket"), u"OPS-412"_s);
        QTest::keyClick(m_fixture->find<QLineEdit>("causeTicket"), Qt::Key_Return);
        start();
        QTRY_COMPARE(column(Column::Count), u"3||4"_s);
        QCOMPARE(column(Column::Step), u"Show messages||Until release 4.2"_s);

        choose(u"Connection timed out"_s, "causeListForget");
        click("forgetConfirm");
        QTRY_COMPARE(headline(), u"2 causes need a decision"_s);
        QVERIFY(column(Column::Status).contains(u"OPS-412"));
    }

    void aSummaryReviewsTheDecisionOfItsQueue()
    {
        decide();
        night();
        start();
        QTRY_COMPARE(column(Column::Count), u"|4|3"_s);
        m_fixture->window->showPane(Pane::Causes);
        m_fixture->workspace.setCurrent(m_session);
        m_session->select({.queue = u"mail"_s});
        const auto *summary = m_fixture->find<CauseList>("groupsTable");
        const auto cell = [summary](int column) { return summary->model()->index(0, column).data().toString(); };
        QTRY_COMPARE(cell(Column::Step), u"Review decision…"_s);
        QCOMPARE(cell(Column::Status), u"Decided"_s);
        m_fixture->find<QAction>("groupsForget")->trigger();
        QTRY_VERIFY(shown<QAbstractButton>("forgetConfirm"));
        shown<QAbstractButton>("forgetConfirm")->window()->close();

        QTest::keyClick(m_fixture->find<CauseList>("groupsTable"), Qt::Key_Space);
        click("planConfirm");
        QTRY_COMPARE(m_broker->deadLetters(u"mail"_s), 0);
        QCOMPARE(m_broker->deadLetters(), 5); // the other queue has the same cause
    }

    void aRedriveEndsTheWait()
    {
        night();
        start();
        QTRY_COMPARE(column(Column::Count), u"4|3"_s);
        choose(u"Connection timed out"_s, "causeListWait");
        QTest::keyClicks(m_fixture->find<QLineEdit>("causeAwaited"), u"release 4.2"_s);
        QTest::keyClick(m_fixture->find<QLineEdit>("causeAwaited"), Qt::Key_Return);
        QTRY_COMPARE(column(Column::Count), u"3||4"_s);
        choose(u"Connection timed out"_s, "causeListRedrive");
        click("allow:waiting");
        click("planConfirm");
        QTRY_COMPARE(m_broker->deadLetters(), 3);
        QTRY_VERIFY(m_fixture->workspace.decisions().decisions(m_session->decisionScope()).isEmpty());
    }

    void storedStatusesAndFixesAreKeptAndDeleteNothing()
    {
        night();
        QFile notes(m_fixture->dir.filePath(u"group-notes.json"_s));
        const QByteArray stored = R"({"notes":[],"queueNotes":[{"connection":"shop","by":"signature","queue":"stock",
                                      "key":"tv2|not supported","note":"safe to delete","status":"wont-fix"}]})";
        QVERIFY(notes.open(QIODevice::WriteOnly) && notes.write(stored) > 0 && notes.flush());
        DecisionStore &store = m_fixture->workspace.decisions();
        const Change change = Change::of({.steps = {step::Set{u"/qty"_s, "1"}}}).value();
        store.addFix({u"Retry"_s, u"mail"_s, u"v2|Connection timed out"_s, change});
        store.addFix({u"Old"_s, u"gone"_s, u"v2|old"_s, change});
        start();
        QTRY_COMPARE(column(Column::Count), u"4||3|"_s);
        QTRY_COMPARE(column(Column::Step), u"Review fix…||Until further notice|Show"_s);

        step(u"1 decision without messages"_s);
        step(u"old"_s);
        click("forgetConfirm");
        QTRY_COMPARE(test::loadedStore(m_fixture->dir.path())->fixes().size(), 1U);
    }
};

QTEST_MAIN(TestRoutine)
#include "tst_routine.moc"
#include "support/loadedstore.h"
#include "redrive/plan/runlauncher.h"
#include "triage/team/followedrun.h"
#include "triage/team/runannouncement.h"
