// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaclient.h"
#include "brokers/kafka/kafkaredrivesearch.h"
#include "brokers/kafka/kafkasender.h"
#include "base/core/displaytime.h"
#include "journal/marks/journalmarks.h"
#include "redrive/preflight/preflight.h"
#include "redrive/redriverunner.h"
#include "support/await.h"
#include "support/faketransport.h"

#include <QTemporaryDir>
#include <QTest>
#include <QtEndian>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::kafka;
using namespace dlo::test;

namespace {

//! One person's computer: a journal and a connection of its own.
struct TeamMember
{
    explicit TeamMember(const FakeTransport &cluster, const QMap<QString, QString> &options = {})
        : transport(cluster.another())
        , client({.kind = u"kafka"_s,
                  .url = QUrl(u"kafka://127.0.0.1:1"_s),
                  .options = options,
                  .marks = handledMarks(journal, origin.broker)},
                 transport)
    {
        QVERIFY(await(client.probe()));
    }

    RedrivePlan plan()
    {
        std::vector<DeadLetter> open;
        for (const auto reader = client.read({.queue = u"pay-dlt"_s}, ReadAhead::None); !reader->atEnd();)
            std::ranges::copy(await(reader->next()).value().letters, std::back_inserter(open));
        std::ranges::reverse(open); // oldest first
        return {.action = RedriveAction::Republish, .letters = open};
    }
    RedriveCounts run(const RedrivePlan &wanted)
    {
        RedriveRunner runner(wanted, origin, journal);
        runner.redriver().setBroker(&client);
        runner.start();
        [&] { QTRY_COMPARE(runner.state(), RedriveRunner::State::Finished); }();
        return runner.counts();
    }
    PreflightReport preview(const RedrivePlan &wanted)
    {
        Preflight preflight(wanted, origin, journal);
        preflight.setBroker(&client);
        preflight.start();
        [&] { QTRY_COMPARE(preflight.state(), Preflight::State::Finished); }();
        return preflight.report();
    }
    Verdict send(const DeadLetter &letter, bool knowsSentBefore = false)
    {
        Redriver redriver(origin, journal);
        redriver.setBroker(&client);
        return await(redriver.execute(
            RedriveRequest::republish(letter, letter.payload.bytes(), letter.home(), true, knowsSentBefore)));
    }

    QTemporaryDir folder;
    Journal journal{folder.filePath(u"journal.db"_s)};
    Redriver::Origin origin{.broker = u"kafka"_s};
    std::shared_ptr<FakeTransport> transport;
    KafkaClient client;
};

} // namespace

//! Two people without a shared ledger redrive the same dead letters.
class ForeignCopiesTest : public QObject
{
    Q_OBJECT

    const QString m_pay = u"pay"_s;
    const QString m_dlt = u"pay-dlt"_s;
    std::shared_ptr<FakeTransport> m_kafka;

    //! It failed in partition 2 of "pay".
    void bury(const QByteArray &value, std::optional<qint64> offset, std::vector<RecordHeader> headers = {},
              std::optional<EpochMs> timestamp = std::nullopt)
    {
        headers.push_back({"kafka_dlt-original-topic", "pay"});
        headers.push_back({"kafka_dlt-original-partition", QByteArray("\0\0\0\2", 4)});
        if (offset) {
            QByteArray bytes(8, '\0');
            qToBigEndian(*offset, bytes.data());
            headers.push_back({"kafka_dlt-original-offset", bytes});
        }
        m_kafka->append(m_dlt, {.timestamp = timestamp, .value = value, .headers = std::move(headers)});
    }
    void produce(int partition, qint64 count, std::optional<EpochMs> timestamp = std::nullopt)
    {
        for (qint64 i = 0; i < count; ++i)
            m_kafka->append(m_pay, {.partition = partition, .timestamp = timestamp, .value = "live"_ba});
    }
    [[nodiscard]] QByteArrayList copies() const
    {
        QByteArrayList values;
        for (const Record &record : m_kafka->records(m_pay)) {
            if (record.value != "live"_ba)
                values << record.value.value();
        }
        return values;
    }
    static void withAndWithoutOffsets()
    {
        QTest::addColumn<bool>("hasOffsets");
        QTest::newRow("original offsets") << true;
        QTest::newRow("none") << false;
    }
    static std::optional<qint64> offsetIfKnown(qint64 offset)
    {
        QFETCH(const bool, hasOffsets);
        return hasOffsets ? std::optional(offset) : std::nullopt;
    }

private Q_SLOTS:
    void init()
    {
        m_kafka = std::make_shared<FakeTransport>();
        m_kafka->addTopic(m_pay, 3);
        m_kafka->addTopic(m_dlt);
    }

    void editedCopiesAreSkippedByAnOlderPlan_data() { withAndWithoutOffsets(); }
    void editedCopiesAreSkippedByAnOlderPlan()
    {
        for (int i = 0; i < 3; ++i)
            bury(QByteArray::number(i), offsetIfKnown(i));
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        const RedrivePlan older = bob.plan();
        const Findings quiet = bob.preview(older).findings;
        QVERIFY(!quiet.contains(finding::alreadyRedriven) && !quiet.contains(finding::redrivesUnchecked));

        RedrivePlan edited = ann.plan();
        edited.letters = edited.letters.only({0, 1});
        edited.payload = [](const DeadLetter &) { return "fixed"_ba; };
        QCOMPARE(ann.run(edited).of(RowState::Done), 2);

        QCOMPARE(bob.run(older).of(RowState::Refused), 2);
        QCOMPARE(copies(), (QByteArrayList{"fixed", "fixed", "2"}));
        const PreflightReport report = bob.preview(bob.plan());
        QCOMPARE(report.refusals.value({VerdictCode::SentBefore}), 2);
        QCOMPARE(report.findings.countOf(finding::alreadyRedriven), 2);
        const EpochMs sentAt = m_kafka->records(m_pay).at(0).headers.back().value->toLongLong();
        QVERIFY(report.findings.find(finding::alreadyRedriven)->text().contains(DisplayTime::minute(sentAt)));
    }

    void aCopyOfALostRecordIsNoCopyOfTheNextAtItsOffset_data() { withAndWithoutOffsets(); }
    void aCopyOfALostRecordIsNoCopyOfTheNextAtItsOffset()
    {
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        for (int round = 0; TeamMember * member : {&ann, &ann, &bob}) {
            m_kafka->truncate(m_dlt, 0, 0);
            bury("v", offsetIfKnown(round), {}, now + round);
            QCOMPARE(member->run(member->plan()).of(RowState::Done), 1);
            QCOMPARE(copies().size(), ++round);
        }
    }

    void oneMessageIsSentAgainOnlyOnPurpose()
    {
        bury("v", 7);
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        ann.run(ann.plan());
        RedrivePlan again = bob.plan();
        const Verdict refused = bob.send(again.letters[0]);
        QCOMPARE(refused.code, VerdictCode::SentBefore);
        QCOMPARE(refused.earlier.value().at, m_kafka->records(m_pay).at(0).headers.back().value->toLongLong());
        QCOMPARE(copies().size(), 1);

        again.overrides = Overrides::sendingAgain();
        const PreflightReport report = bob.preview(again);
        QVERIFY(report.isAllDone() && report.findings.warnsOf(finding::alreadyRedriven));
        QCOMPARE(bob.send(again.letters[0], true).outcome, Outcome::Done);
        QCOMPARE(copies().size(), 2);
    }

    void reopenedRecordIsSentDespiteOwnCopy()
    {
        bury("v", 7);
        TeamMember ann(*m_kafka);
        const RedrivePlan first = ann.plan();
        ann.run(first);
        QVERIFY(await(ann.client.reopen(first.letters.key(0))).value());
        QVERIFY(!ann.preview(ann.plan()).findings.contains(finding::alreadyRedriven));
        QCOMPARE(ann.run(ann.plan()).of(RowState::Done), 1);
        QCOMPARE(copies().size(), 2);
    }

    //! Even if it still names the first original.
    void copyThatFailedAgainIsNotRedrivenYet_data() { withAndWithoutOffsets(); }
    void copyThatFailedAgainIsNotRedrivenYet()
    {
        bury("v", offsetIfKnown(7));
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        TeamMember eve(*m_kafka);
        ann.run(ann.plan());
        bury("v", offsetIfKnown(7), m_kafka->records(m_pay).at(0).headers);
        const DeadLetter again = bob.plan().letters[1];
        QCOMPARE(again.redrives, 1);
        QCOMPARE(bob.send(again).outcome, Outcome::Done);
        QCOMPARE(eve.send(again).code, VerdictCode::SentBefore);
        QCOMPARE(copies().size(), 2);
    }

    void anotherGroupsDeadLetterIsTheSameMessage()
    {
        bury("v", 7, {{"kafka_dlt-original-consumer-group", "billing"}});
        bury("v", 7, {{"kafka_dlt-original-consumer-group", "mailer"}});
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        QCOMPARE(ann.send(ann.plan().letters[0]).outcome, Outcome::Done);
        QCOMPARE(bob.send(bob.plan().letters[1]).code, VerdictCode::SentBefore);
    }

    void recreatedDlqHasOtherRecords_data() { withAndWithoutOffsets(); }
    void recreatedDlqHasOtherRecords()
    {
        bury("v", offsetIfKnown(7));
        TeamMember ann(*m_kafka);
        ann.run(ann.plan());
        m_kafka->addTopic(m_dlt);
        bury("v", offsetIfKnown(8));
        TeamMember bob(*m_kafka);
        QCOMPARE(bob.run(bob.plan()).of(RowState::Done), 1);
    }

    void aRecreatedDestinationWithoutAnIdIsReadAgain()
    {
        m_kafka->topic(m_pay).id.clear();
        produce(2, 1);
        bury("v", 7);
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        QVERIFY(!bob.preview(bob.plan()).findings.contains(finding::alreadyRedriven));
        m_kafka->addTopic(m_pay, 3).id.clear();
        QCOMPARE(ann.run(ann.plan()).of(RowState::Done), 1);
        QCOMPARE(bob.run(bob.plan()).of(RowState::Refused), 1);
        QCOMPARE(copies(), QByteArrayList{"v"});
    }

    void copyIsFoundWithAKeptTimestampInAnotherPartition()
    {
        const EpochMs producedAt = QDateTime::currentMSecsSinceEpoch() - 86'400'000; // within the retention
        bury("v", 7, {{"kafka_dlt-original-timestamp", QByteArray::number(producedAt)}});
        TeamMember ann(*m_kafka, {{keepTimestampsOption, u"yes"_s}});
        TeamMember bob(*m_kafka);
        RedrivePlan moved = ann.plan();
        moved.to = Destination{m_pay, u"0"_s};
        ann.run(moved);
        QCOMPARE(m_kafka->records(m_pay).at(0).timestamp, producedAt);
        QCOMPARE(bob.run(bob.plan()).of(RowState::Refused), 1);
    }

    void readsOnlyNewRecordsAndEachOnce()
    {
        produce(2, 500, 1000);
        bury("v", std::nullopt);
        produce(1, 40);
        TeamMember bob(*m_kafka);
        const RedrivePlan plan = bob.plan();
        qint64 fetched = 0;
        bob.transport->intercept = [&](FakeTransport::Call call, const QString &topic) {
            fetched += call == FakeTransport::Call::Fetch && topic == m_pay ? 1 : 0;
            return std::optional<Error>();
        };
        bob.transport->fetchLimit = 10;
        QVERIFY(!bob.preview(plan).findings.contains(finding::redrivesUnchecked));
        QVERIFY(fetched >= 4 && fetched <= 5);
        fetched = 0;
        QCOMPARE(bob.run(plan).of(RowState::Done), 1);
        QCOMPARE(fetched, 0);
    }

    void busyTopicIsSearchedInPart()
    {
        bury("a", 1);
        bury("b", 2);
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        const RedrivePlan plan = bob.plan();
        produce(0, KafkaRedriveSearch::quickToRead + 1);
        ann.send(plan.letters[0]);
        const PreflightReport report = bob.preview(plan);
        QCOMPARE(report.findings.countOf(finding::alreadyRedriven), 1);
        QVERIFY(report.findings.contains(finding::redrivesUnchecked));
        QCOMPARE_LT(bob.transport->recordsFetched(), 100);
    }

    void theNewestCopyIsFoundHoweverSoonTheSearchEnds()
    {
        bury("a", 1);
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        const RedrivePlan plan = bob.plan();
        produce(2, 9000);
        ann.send(plan.letters[0]);
        bob.transport->fetchLimit = 100;
        int fetches = 0;
        bob.transport->intercept = [&](FakeTransport::Call call, const QString &topic) {
            const bool isTooLate = call == FakeTransport::Call::Fetch && topic == m_pay && ++fetches > 10;
            return isTooLate ? std::optional(Error{.kind = ErrorKind::Unavailable}) : std::nullopt;
        };
        QCOMPARE(bob.preview(plan).findings.countOf(finding::alreadyRedriven), 1);
    }

    void whatCannotBeSeenIsANote_data()
    {
        using Obstacle = std::function<void(FakeTransport &)>;
        QTest::addColumn<Obstacle>("obstacle");
        const QString pay = m_pay;
        QTest::newRow("denied") << Obstacle(
            [pay](auto &kafka) { kafka.topic(pay).denied = {FakeTransport::Call::Fetch}; });
        QTest::newRow("open transaction")
            << Obstacle([pay](auto &kafka) { kafka.topic(pay).partitions.at(2).lastStable = 1; });
        QTest::newRow("retention") << Obstacle([pay](auto &kafka) { kafka.expireBefore(pay, 2, 1); });
        QTest::newRow("too many offsets")
            << Obstacle([pay](auto &kafka) { kafka.skip(pay, 2, 2 * KafkaRedriveSearch::mostRecords); });
    }
    void whatCannotBeSeenIsANote()
    {
        QFETCH(const std::function<void(FakeTransport &)>, obstacle);
        bury("v", 7);
        produce(2, 3);
        obstacle(*m_kafka);
        TeamMember bob(*m_kafka);
        const Findings found = bob.preview(bob.plan()).findings;
        QVERIFY(found.contains(finding::redrivesUnchecked) && !found.warnsOf(finding::redrivesUnchecked));
        QCOMPARE(bob.run(bob.plan()).of(RowState::Done), 1);
    }

    void aSearchThatFailsIsAHarm()
    {
        bury("v", 7);
        TeamMember bob(*m_kafka);
        const RedrivePlan plan = bob.plan();
        bob.transport->failNext(FakeTransport::Call::OffsetsAt, {.kind = ErrorKind::Timeout});
        const Findings found = bob.preview(plan).findings;
        QVERIFY(found.contains(finding::redrivesUnchecked) && found.hasHarm(finding::checkFailed));
        QVERIFY(!bob.preview(plan).findings.contains(finding::checkFailed));
    }

    void aRunSendsNothingUntilItsSearchIsAnswered()
    {
        bury("a", 1);
        bury("b", 2);
        bury("c", 3);
        TeamMember ann(*m_kafka);
        TeamMember bob(*m_kafka);
        const RedrivePlan plan = bob.plan();
        QVERIFY(!bob.preview(plan).findings.contains(finding::alreadyRedriven));
        ann.send(plan.letters[0]);
        bob.transport->failNext(FakeTransport::Call::OffsetsAt, {.kind = ErrorKind::Unavailable});
        const RedriveCounts counts = bob.run(plan);
        QCOMPARE(copies(), (QByteArrayList{"a", "b", "c"}));
        QCOMPARE(counts.of(RowState::Done), 2);
        QCOMPARE(counts.of(RowState::Refused), 1);
    }

    void anUnansweredSearchFailsASingleMessageUnlessAllowed()
    {
        bury("v", 7);
        TeamMember bob(*m_kafka);
        RedrivePlan plan = bob.plan();
        bob.transport->intercept = [](FakeTransport::Call call, const QString &) {
            const bool isSearch = call == FakeTransport::Call::OffsetsAt;
            return isSearch ? std::optional(Error{.kind = ErrorKind::Timeout, .mayHaveHappened = true}) : std::nullopt;
        };
        QCOMPARE(bob.send(plan.letters[0]).outcome, Outcome::Failed);
        QCOMPARE(copies(), QByteArrayList());
        plan.overrides.allowed += QLatin1StringView(finding::checkFailed.code);
        QCOMPARE(bob.run(plan).of(RowState::Done), 1);
        QCOMPARE(copies(), QByteArrayList{"v"});
    }

    void unreadOffsetsAreTakenNewestFirst()
    {
        CopyLog log({}, {});
        log.noteRead({{0, 20, 30}, {0, 30, 50}, {0, 70, 90}}, 50);
        QVERIFY(!log.hasHoles());
        QCOMPARE(log.newestUnread({0, 0, 100}, 50), (OffsetRange{0, 90, 100}));
        QCOMPARE(log.newestUnread({0, 0, 80}, 5), (OffsetRange{0, 65, 70}));
        QCOMPARE(log.newestUnread({0, 10, 50}, 50), (OffsetRange{0, 10, 20}));
        QCOMPARE(log.newestUnread({1, 10, 50}, 50), (OffsetRange{1, 10, 50}));
        const OffsetRange none = log.newestUnread({0, 25, 45}, 50);
        QCOMPARE(none.begin, none.end);
        log.noteRead({{0, 0, 20}}, 19);
        QVERIFY(log.hasHoles());
    }
};

QTEST_GUILESS_MAIN(ForeignCopiesTest)
#include "tst_foreigncopies.moc"
