// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerregistry.h"
#include "brokers/kafka/kafkaclient.h"
#include "brokers/kafka/kafkafindings.h"
#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkasender.h"
#include "journal/marks/journalmarks.h"
#include "journal/redriveresult.h"
#include "redrive/pacing/canarywatch.h"
#include "redrive/copysearch.h"
#include "redrive/preflight/preflight.h"
#include "redrive/redriverunner.h"
#include "redrive/unfinishedbatch.h"
#include "support/await.h"
#include "support/faketransport.h"
#include "support/seed.h"
#include "redrive/verification/verifier.h"
#include "triage/history/redrivesummary.h"
#include "monitoring/depth/depthcheck.h"
#include "messages/list/entrylist.h"
#include "models/redrive/journalpeek.h"

#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QRandomGenerator>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::kafka;
using namespace dlo::test;
using Call = FakeTransport::Call;

//! Redrive, discard, preview and recovery through the real client, on a cluster in memory.
class KafkaRedriveTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.db"_s));
        m_kafka = std::make_shared<FakeTransport>();
        m_kafka->addTopic(m_pay, 3);
        m_kafka->addTopic(m_dlt);
        m_redriver = std::make_unique<Redriver>(m_origin, *m_journal);
        m_redriver->copySearch()->setSettleLimit(0ms);
        connectClient();
    }
    void cleanup()
    {
        m_redriver.reset();
        m_client.reset();
        m_journal.reset();
    }

    //! spring-kafka#2549 and #2000
    void copyIsExactWithoutRetryHeaders()
    {
        const QByteArray value = "\"eyJuIjoxfQ==\"";
        const QByteArray key("\0\xff", 2);
        m_kafka->append(m_dlt,
                        {.key = key,
                         .value = value,
                         .headers = {{"t", "1"},
                                     {"retry_topic-attempts", QByteArray("\0\0\0\2", 4)},
                                     {"kafka_original-topic", "pay"},
                                     {"kafka_original-partition", QByteArray("\0\0\0\2", 4)},
                                     {"t", std::nullopt},
                                     {"retry_topic-attempts", QByteArray("\0\0\0\3", 4)},
                                     {"x-dlo-redrives", "1"},
                                     {"x-dlo-redrive-id", "old"},
                                     {"x-dlo-redriven-from", "old"}}});
        const Verdict verdict = redrive(letters().at(0));
        QCOMPARE(verdict.outcome, Outcome::Done);
        const Record copy = m_kafka->records(m_pay).at(0);
        QCOMPARE(copy.partition, 2);
        QCOMPARE(copy.key, key);
        QCOMPARE(copy.value, value);
        const std::vector<RecordHeader> expected{{"t", "1"},
                                                 {"t", std::nullopt},
                                                 {"x-dlo-redrives", "2"},
                                                 {"x-dlo-redrive-id", verdict.newTransactionId.toUtf8()},
                                                 {"x-dlo-redriven-from", "pay-dlt@0:0"},
                                                 {"x-dlo-redriven-at", copy.headers.back().value}};
        QVERIFY(copy.headers == expected);
        const Handling handling = letters(StateFilter::Handled).at(0).handling;
        QCOMPARE(handling.state, HandledState::Redriven);
        QCOMPARE(handling.reason, u"→ pay@2:0"_s);
    }

    void nullAndEmptyStayApart()
    {
        m_kafka->append(m_dlt, {.key = ""_ba, .headers = {{"kafka_dlt-original-topic", "pay"}}});
        m_kafka->append(m_dlt, {.value = ""_ba, .headers = {{"kafka_dlt-original-topic", "pay"}}});
        m_kafka->addTopic(m_pay);
        QCOMPARE(run(plan()).of(RowState::Done), 2);
        const auto copies = m_kafka->records(m_pay);
        QVERIFY(copies.at(0).key == ""_ba && !copies.at(0).value);
        QVERIFY(!copies.at(1).key && copies.at(1).value == ""_ba);
    }

    void anotherTopicIsPartitionedByKey()
    {
        bury(1);
        m_kafka->addTopic(u"other"_s, 2); // it has no partition 2
        RedrivePlan moved = plan();
        moved.to = Destination{u"other"_s, {}};
        QVERIFY(noteCodes(moved).contains("partition-by-key"_L1));
        QCOMPARE(run(moved).of(RowState::Done), 1);
        QCOMPARE(m_kafka->records(u"other"_s).size(), 1U);
    }

    void keysFollowTheProducersPartitioner()
    {
        m_kafka->addTopic(u"other"_s, 7);
        bury(12);
        for (int i = 0; i < 12; ++i) {
            const QByteArray key = "user-" + QByteArray::number(i);
            m_kafka->append(u"other"_s, {.partition = partitionOfKey(Partitioner::Crc32, key, 7), .key = key});
        }
        RedrivePlan moved = plan();
        moved.to = Destination{u"other"_s, {}};
        QVERIFY(!preview(moved).findings.hasHarm(findings::partitionByKey));
        connectClient(); // a run needs no preview
        QCOMPARE(run(moved).of(RowState::Done), 12);
        for (const Record &record : m_kafka->records(u"other"_s))
            QCOMPARE(record.partition, partitionOfKey(Partitioner::Crc32, record.key.value_or(QByteArray()), 7));
    }

    void configuredPartitionerAppliesToAnEmptyTopic()
    {
        m_kafka->addTopic(u"other"_s, 7);
        bury(12);
        connectClient({{partitionerOption, u"fnv1a"_s}});
        RedrivePlan moved = plan();
        moved.to = Destination{u"other"_s, {}};
        QCOMPARE(run(moved).of(RowState::Done), 12);
        for (const Record &record : m_kafka->records(u"other"_s))
            QCOMPARE(record.partition, partitionOfKey(Partitioner::Fnv1a, record.key.value_or(QByteArray()), 7));
    }

    void unknownPartitionerHarmsOnlyRecordsThatArePlacedByKey()
    {
        for (int i = 0; i < 30; ++i)
            m_kafka->append(m_pay, {.partition = 0, .key = "user-" + QByteArray::number(i)});
        bury(2);
        m_kafka->append(m_dlt, {.key = "lost"_ba, .value = "v"_ba, .headers = {{"kafka_dlt-original-topic", "pay"}}});
        QCOMPARE(harmed(plan(), findings::partitionByKey), QByteArrayList{"v"});
    }

    void onlyGroupsThatDidNotFailARecordGetItTwice()
    {
        const auto failIn = [this](const QByteArray &group) {
            auto headers = originHeaders();
            headers.push_back({"kafka_dlt-original-consumer-group", group});
            m_kafka->append(m_dlt, {.value = group, .headers = headers});
        };
        failIn("bill");
        failIn("audit");
        setGroups({u"bill"_s, u"console-consumer-7"_s}, m_pay);
        QCOMPARE(harmed(plan(), finding::allGroups, {u"bill"_s}), QByteArrayList{"audit"});
        setGroups({u"shop.bill"_s}, m_pay);
        QCOMPARE(harmed(plan(), finding::allGroups, {u"shop.bill"_s}), QByteArrayList{"audit"});
        setGroups({u"bill"_s, u"audit"_s}, m_pay);
        QCOMPARE(harmed(plan(), finding::allGroups, {u"audit"_s}), QByteArrayList{"bill"});
        QCOMPARE(harmed(plan(), finding::allGroups, {u"bill"_s}), QByteArrayList{"audit"});

        m_kafka->addTopic(u"other"_s);
        setGroups({u"bill"_s, u"audit"_s}, u"other"_s);
        RedrivePlan moved = plan();
        moved.to = Destination{u"other"_s, {}};
        QVERIFY(!preview(moved).findings.contains(finding::allGroups)); // they never had the originals
    }

    void topicWithoutGroupsIsAHarmOnlyAsAnotherDestination()
    {
        bury(1);
        m_kafka->addTopic(u"typo"_s);
        RedrivePlan moved = plan();
        moved.to = Destination{u"typo"_s, {}};
        setGroups({u"unrelated"_s}, u"mail"_s);
        for (const RedrivePlan &each : {plan(), moved}) {
            const Findings found = preview(each).findings;
            QVERIFY(found.contains(findings::noConsumers) && !found.hasHarm(findings::noConsumers));
        }
        setGroups({u"bill"_s}, m_pay);
        QCOMPARE(harmed(moved, findings::noConsumers), QByteArrayList{"0"});
    }

    void onlyRecordsThatAReprocessorHasPassedAreConsumed()
    {
        bury(3);
        m_kafka->state().groups = {{.name = u"bill-dlt"_s, .offsets = {{m_dlt, 0, 3}}},
                                   {.name = u"console-consumer-7"_s, .offsets = {{m_dlt, 0, 3}}},
                                   {.name = u"replayer"_s, .offsets = {{m_dlt, 0, 1}}}};
        QCOMPARE(harmed(plan(), finding::alreadyConsumed), QByteArrayList{"0"});
        QCOMPARE(harmed(plan(), finding::alreadyConsumed, {u"replayer"_s}), QByteArrayList{"0"});
    }

    void onlyRecordsWithAnInheritedSourceAreInDoubt()
    {
        bury(2);
        m_kafka->addTopic(u"raw"_s);
        m_kafka->append(m_dlt, {.value = "v"_ba, .headers = {{"kafka_dlt-original-topic", "raw"}}});
        setGroups({u"bill"_s}, m_pay);
        QCOMPARE(harmed(plan(), findings::sourceInDoubt), QByteArrayList{"v"});
    }

    void runFillsItsWindowInOffsetOrderWithoutListing()
    {
        bury(30);
        RedrivePlan all = plan();
        all.pace = defaultPace(all.action, m_client->info().capabilities, all.letters);
        QVERIFY(std::exchange(all.pace.keepOrder, false));
        const qint64 fetched = m_kafka->recordsFetched();
        m_kafka->gate(Call::Produce).hold();
        RedriveRunner runner(all, m_origin, *m_journal);
        runner.redriver().setBroker(m_client.get());
        runner.start();
        QTRY_COMPARE(m_kafka->gate(Call::Produce).waiting(), 8);
        m_kafka->gate(Call::Produce).open();
        QTRY_COMPARE(runner.state(), RedriveRunner::State::Finished);
        QCOMPARE(m_kafka->recordsFetched(), fetched);
        const auto copies = m_kafka->records(m_pay);
        QCOMPARE(copies.size(), 30U);
        for (int i = 0; const Record &copy : copies)
            QCOMPARE(copy.value, QByteArray::number(i++));
    }

    void discardKeepsTheRecordAndBlocksAStaleRedrive()
    {
        bury(1);
        const DeadLetter letter = letters().at(0);
        RedrivePlan discard = plan();
        discard.action = RedriveAction::Remove;
        QCOMPARE(noteCodes(discard), QStringList());
        QCOMPARE(await(m_redriver->execute(RedriveRequest::remove(letter, u"test order"_s))).outcome, Outcome::Done);
        const DeadLetter handled = letters(StateFilter::Handled).at(0);
        QCOMPARE(handled.handling.state, HandledState::Discarded);
        QCOMPARE(handled.handling.reason, u"test order"_s);
        QCOMPARE(redrive(letter).outcome, Outcome::Gone);
        QCOMPARE(redrive(handled).code, VerdictCode::AlreadyHandled);
        QCOMPARE(m_kafka->calls(Call::Produce), 0);
    }

    void recordHandledSinceTheListWasReadIsNoDuplicate()
    {
        m_kafka->addTopic(u"ledger"_s, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        connectClient({{u"ledgerTopic"_s, u"ledger"_s}});
        auto headers = originHeaders();
        headers.push_back({"kafka_dlt-original-offset", QByteArray(8, '\0')});
        m_kafka->append(m_dlt, {.value = "1"_ba, .headers = headers});
        RedrivePlan stale = plan();
        QCOMPARE(run(stale).of(RowState::Done), 1);

        Journal colleague(m_dir->filePath(u"colleague.db"_s));
        for (const RedriveAction action : {RedriveAction::Republish, RedriveAction::Push}) {
            stale.action = action;
            Preflight preflight(stale, m_origin, colleague);
            preflight.setBroker(m_client.get());
            preflight.setMode(Preflight::Mode::Preview);
            preflight.setListed({std::make_shared<EntryList>(), LoadedList::Coverage::Queues});
            preflight.start();
            QTRY_COMPARE(preflight.state(), Preflight::State::Finished);
            const auto &notes = preflight.report().findings;
            const bool isSent = action == RedriveAction::Push;
            QCOMPARE(std::ranges::contains(notes, "origin-redriven"_L1, &Finding::code), isSent);
            QCOMPARE(std::ranges::contains(notes, "handled-since"_L1, &Finding::code), !isSent);
        }
    }

    void refusalLeavesTheRecordOpen_data()
    {
        using Setup = std::function<void(FakeTransport &)>;
        QTest::addColumn<Setup>("setup");
        QTest::addColumn<QString>("previewed");
        const QString pay = m_pay;
        QTest::newRow("missing topic") << Setup([pay](auto &kafka) { kafka.deleteTopic(pay); })
                                       << QString(senderror::noTopic);
        QTest::newRow("missing partition")
            << Setup([pay](auto &kafka) { kafka.addTopic(pay, 2); }) << QString(senderror::noPartition);
        QTest::newRow("too large") << Setup([pay](auto &kafka) {
            kafka.addTopic(pay, 3, {{u"max.message.bytes"_s, u"90"_s}});
        }) << QString(senderror::tooLarge);
        QTest::newRow("no key") << Setup([pay](auto &kafka) {
            kafka.addTopic(pay, 3, {{u"cleanup.policy"_s, u"compact"_s}});
        }) << QString(senderror::needsKey);
        QTest::newRow("denied") << Setup([pay](auto &kafka) { kafka.topic(pay).denied = {Call::Produce}; })
                                << QString();
    }
    void refusalLeavesTheRecordOpen()
    {
        QFETCH(const std::function<void(FakeTransport &)>, setup);
        QFETCH(const QString, previewed);
        m_kafka->append(m_dlt, {.value = "v"_ba, .headers = originHeaders()});
        setup(*m_kafka);
        const PreflightReport report = preview(plan());
        QCOMPARE(report.refusals.isEmpty() ? QString() : codeName(report.refusals.firstKey()), previewed);
        QCOMPARE(redrive(letters().at(0)).outcome, Outcome::Refused);
        QCOMPARE(letters().size(), 1U);
    }

    void recordWithoutSourceIsNotSentToItsOwnTopic()
    {
        m_kafka->append(m_dlt, {.value = "v"_ba});
        QCOMPARE(redrive(letters().at(0)).code, VerdictCode::NoSource);
        QCOMPARE(m_kafka->calls(Call::Produce), 0);
    }

    //! kafka#22849
    void timestampIsKeptOnlyOnRequestAndWithinTheRetention()
    {
        const EpochMs recent = QDateTime::currentMSecsSinceEpoch() - 3'600'000;
        m_kafka->addTopic(m_pay, 3, {{u"retention.ms"_s, u"86400000"_s}});
        bury(1, recent);
        QCOMPARE(redrive(letters().at(0)).outcome, Outcome::Done);
        connectClient({{keepTimestampsOption, u"yes"_s}});
        bury(1, recent);
        QVERIFY(!noteCodes(plan()).contains("timestamp-expired"_L1));
        QCOMPARE(redrive(letters().at(0)).outcome, Outcome::Done);
        bury(1, 300'000'000);
        QVERIFY(noteCodes(plan()).contains("timestamp-expired"_L1));
        QCOMPARE(redrive(letters().at(0)).outcome, Outcome::Done);
        const auto copies = m_kafka->records(m_pay);
        QVERIFY(copies.at(0).timestamp > recent);
        QCOMPARE(copies.at(1).timestamp, recent);
        QVERIFY(copies.at(2).timestamp > recent);
    }

    void previewNamesGroupsAndCompaction()
    {
        m_kafka->addTopic(m_pay, 3, {{u"cleanup.policy"_s, u"compact"_s}});
        m_kafka->append(m_dlt, {.key = "k"_ba, .headers = originHeaders()});
        Findings found = preview(plan()).findings;
        QVERIFY(found.contains(finding::compacted));
        QCOMPARE(found.warnings(), 0); // the key of the tombstone has no newer value
        setGroups({u"bill"_s, u"audit"_s}, m_pay);
        QCOMPARE(harmed(plan(), finding::allGroups, {u"audit"_s, u"bill"_s}).size(), 1);
        m_kafka->topic(m_pay).denied = {Call::Config};
        m_kafka->failNext(Call::Groups, {.kind = ErrorKind::Forbidden});
        found = preview(plan()).findings;
        QVERIFY(found.contains(finding::groupsUnchecked));
        m_kafka->topic(m_pay).denied = {Call::Offsets};
        found = preview(plan()).findings;
        QVERIFY(found.contains(finding::newerUnchecked) && found.warnsOf(finding::compacted));
    }

    void aCheckThatFailsIsAHarmUnlessItIsForbidden()
    {
        m_kafka->append(m_pay, {.partition = 0, .key = "k"_ba, .value = "new"_ba});
        m_kafka->append(m_dlt, {.key = "k"_ba, .value = "v"_ba, .headers = {{"kafka_dlt-original-topic", "pay"}}});
        const RedrivePlan listed = plan();
        QVERIFY(!preview(listed).findings.contains(finding::checkFailed));
        for (const Call call : {Call::Groups, Call::OffsetsAt}) {
            for (const ErrorKind kind : {ErrorKind::Timeout, ErrorKind::Forbidden}) {
                m_kafka->failNext(call, {.kind = kind}, call == Call::Groups ? 1 : 2);
                QCOMPARE(preview(listed).findings.hasHarm(finding::checkFailed), kind == ErrorKind::Timeout);
            }
        }
    }

    void importedTypedHeadersBecomeBytes()
    {
        DeadLetter foreign{.rowId = u"m-1"_s, .address = {.queue = u"sqs-dlq"_s, .partition = u"fifo-group"_s}};
        foreign.headers = {{u"n"_s, u"Number"_s, "7"_ba}};
        foreign.payload = Slice::of("body"_ba);
        const RedrivePlan import{.action = RedriveAction::Push, .letters = {foreign}, .to = Destination{m_pay, {}}};
        QVERIFY(noteCodes(import).contains("header-types-lost"_L1));
        QCOMPARE(run(import).of(RowState::Done), 1);
        QVERIFY(m_kafka->records(m_pay).at(0).headers.at(0) == (RecordHeader{"n", "7"}));
    }

    void lostReportIsResolvedAtOnce()
    {
        bury(2);
        m_kafka->failAfterProducing(lostReport());
        QCOMPARE(redrive(letters().at(0)).outcome, Outcome::Done);
        m_kafka->failNext(Call::Produce, lostReport());
        const Verdict absent = redrive(letters().at(0));
        QCOMPARE(absent.code, VerdictCode::NotStored);
        QVERIFY(ruleOn(absent).mayTryAgain);
        QCOMPARE(redrive(letters().at(0)).outcome, Outcome::Done);
        QCOMPARE(m_kafka->records(m_pay).size(), 2U);
    }

    void resolveSharesOneScanAndKeepsTheReason()
    {
        bury(4);
        for (int i = 0; const DeadLetter &letter : letters())
            lose(letter, i++ % 2 == 0);
        const int scans = m_kafka->calls(Call::OffsetsAt);
        QCOMPARE(resolveAll(), (QStringList{u"already-there"_s, u"sent-now"_s, u"already-there"_s, u"sent-now"_s}));
        QCOMPARE(m_kafka->calls(Call::OffsetsAt), scans + 1);
        QCOMPARE(m_kafka->records(m_pay).size(), 4U);
        const auto handled = letters(StateFilter::Handled);
        QCOMPARE(handled.size(), 4U);
        for (const DeadLetter &letter : handled)
            QVERIFY(letter.handling.state == HandledState::Redriven && letter.handling.reason == "fixed"_L1);
    }

    void resolvingDoesNotOvertakeWithinARun()
    {
        bury(4);
        const auto all = letters();
        for (const DeadLetter &letter : all)
            lose(letter, false);
        std::ignore = peek(m_journal->file(), u"UPDATE entries SET run=1"_s);
        const auto resolve
            = [this](qint64 id) { return await(m_redriver->resolve(await(m_journal->entry(id)).value())).code; };
        QCOMPARE(resolve(2), VerdictCode::NotStored);
        QCOMPARE(resolve(1), VerdictCode::SentNow);
        QCOMPARE(resolve(3), VerdictCode::NotStored);
        QCOMPARE(m_kafka->records(m_pay).size(), 1U);
        QCOMPARE(redrive(all.at(1)).outcome, Outcome::Done);
        QCOMPARE(redrive(all.at(2)).outcome, Outcome::Done);
        QCOMPARE(resolve(4), VerdictCode::SentNow);
        QCOMPARE(m_kafka->records(m_pay).size(), 4U);
    }

    void requestStillInFlightIsWaitedFor()
    {
        bury(1);
        lose(letters().at(0), true);
        const Record late = m_kafka->records(m_pay).at(0);
        m_kafka->topic(m_pay).partitions.at(2) = {};
        m_redriver->copySearch()->setSettleLimit(1s);
        bool isFirstFetch = true;
        m_kafka->intercept = [&](Call call, const QString &) { // it arrives when the first scan has its end offsets
            if (call == Call::OffsetsAt && std::exchange(isFirstFetch, false))
                m_kafka->append(m_pay, late);
            return std::optional<Error>();
        };
        QCOMPARE(resolveAll(), QStringList{u"already-there"_s});
        QCOMPARE(m_kafka->records(m_pay).size(), 1U);
    }

    void anOutageDoesNotUseUpTheSettleTime()
    {
        bury(1);
        lose(letters().at(0), true);
        const Record late = m_kafka->records(m_pay).at(0);
        m_kafka->topic(m_pay).partitions.at(2) = {};
        m_redriver->copySearch()->setSettleLimit(200ms);
        bool isDown = true;
        m_kafka->intercept = [&](Call call, const QString &) {
            if (call == Call::OffsetsAt && std::exchange(isDown, false)) {
                QTest::qSleep(200); // the outage
                QTimer::singleShot(100ms, Qt::PreciseTimer, this, [this, late] { m_kafka->append(m_pay, late); });
            }
            return std::optional<Error>();
        };
        QCOMPARE(resolveAll(), QStringList{u"already-there"_s});
        QCOMPARE(m_kafka->records(m_pay).size(), 1U);
    }

    void copyIsFoundWhateverItsTimestamp_data()
    {
        QTest::addColumn<bool>("isKept");
        QTest::newRow("kept, and the option is off again") << true;
        QTest::newRow("the broker's clock is behind") << false;
    }
    void copyIsFoundWhateverItsTimestamp()
    {
        QFETCH(const bool, isKept);
        constexpr EpochMs old = 1'600'000'000'000;
        bury(1, old);
        if (isKept) {
            connectClient({{keepTimestampsOption, u"yes"_s}});
        } else {
            m_kafka->addTopic(m_pay, 3, {{u"message.timestamp.type"_s, u"LogAppendTime"_s}});
            m_kafka->state().now = old;
        }
        lose(letters().at(0), true);
        for (int i = 0; i < 6; ++i)
            m_kafka->append(m_pay, {.partition = 2, .timestamp = old + 1, .value = "later"_ba});
        connectClient();
        QCOMPARE(resolveAll(), QStringList{u"already-there"_s});
    }

    void absenceThatProvesNothingStaysUnknown_data()
    {
        QTest::addColumn<QString>("cause");
        QTest::addColumn<QString>("code");
        QTest::newRow("retention") << u"retention"_s << u"copy-unprovable"_s;
        QTest::newRow("compaction") << u"compaction"_s << u"copy-unprovable"_s;
        QTest::newRow("transaction") << u"transaction"_s << u"copy-hidden"_s;
        QTest::newRow("acl") << u"acl"_s << u"scan-failed"_s;
    }
    void absenceThatProvesNothingStaysUnknown()
    {
        QFETCH(const QString, cause);
        QFETCH(const QString, code);
        bury(1);
        lose(letters().at(0), true);
        FakeTransport::Topic &topic = m_kafka->topic(m_pay);
        m_kafka->append(m_pay, {.partition = 2, .key = "k0"_ba, .value = "newer"_ba});
        if (cause == "retention"_L1) {
            m_kafka->expireBefore(m_pay, 2, 1);
        } else if (cause == "compaction"_L1) {
            topic.config[u"cleanup.policy"_s] = u"compact"_s;
            m_kafka->compact(m_pay);
        } else if (cause == "transaction"_L1) {
            topic.partitions.at(2).lastStable = 0;
        } else {
            topic.denied = {Call::Fetch};
        }
        QCOMPARE(resolveAll(), QStringList{code});
        QCOMPARE(m_kafka->calls(Call::Produce), 1);
        QCOMPARE(letters().size(), 1U);
        resolveAll(UnfinishedBatch::Mode::Sent);
        const Handling handling = letters(StateFilter::Handled).at(0).handling;
        QVERIFY(handling.state == HandledState::Redriven && handling.reason == "fixed"_L1);
    }

    void earlierCopyWithTheSameIdDoesNotCount()
    {
        bury(1);
        const DeadLetter letter = letters().at(0);
        QCOMPARE(redrive(letter).outcome, Outcome::Done);
        auto &sentAt = m_kafka->topic(m_pay).partitions.at(2).records.at(0).headers.back().value;
        sentAt = QByteArray::number(sentAt.value_or("").toLongLong() - 1); // even if both fall into one millisecond
        QVERIFY(await(m_client->reopener()->reopen(letter.key())).value_or(false));
        lose(letter, false);
        QCOMPARE(resolveAll(), QStringList{u"sent-now"_s});
        QCOMPARE(m_kafka->records(m_pay).size(), 2U);
    }

    void olderCopyOfAnotherDesktopProvesNothing()
    {
        bury(1);
        lose(letters().at(0), true);
        auto &sentAt = m_kafka->topic(m_pay).partitions.at(2).records.at(0).headers.back().value;
        sentAt = QByteArray::number(sentAt.value_or("").toLongLong() - 3'600'000);
        QCOMPARE(resolveAll(), QStringList{u"copy-unprovable"_s});
        QCOMPARE(m_kafka->calls(Call::Produce), 1);
        QCOMPARE(letters().size(), 1U);
    }

    void provenAbsenceClosesTheEntryEvenIfTheResendIsRefused()
    {
        bury(1);
        lose(letters().at(0), false);
        m_kafka->failNext(Call::Produce, {.kind = ErrorKind::Forbidden});
        QCOMPARE(resolveAll(), QStringList{u"not-stored"_s});
        QCOMPARE(redrive(letters().at(0)).outcome, Outcome::Done); // without "sent before"
    }

    void resolveReportsTheMarkOfAnotherCopy()
    {
        for (const auto &[copy, code] :
             {std::pair(u"→ pay@2:0"_s, u"was-gone"_s), {u"→ pay@2:2"_s, u"gone-meanwhile"_s}}) {
            bury(1);
            const DeadLetter letter = letters().at(0);
            lose(letter, true);
            if (code == u"gone-meanwhile")
                m_kafka->append(m_pay, Record(m_kafka->records(m_pay).back()));
            QVERIFY(await(m_client->lease()->settleAs(letter, {.state = HandledState::Redriven, .reason = copy})));
            QCOMPARE(resolveAll(), QStringList{code});
        }
    }

    void canaryThatFailsAgainStopsTheRun()
    {
        bury(3);
        RedrivePlan trial = plan();
        trial.pace.canary = Canary{.wait = 0ms};
        RedriveRunner runner(trial, m_origin, *m_journal);
        connect(&runner, &RedriveRunner::stateChanged, this, [&] {
            if (runner.state() != RedriveRunner::State::Watching)
                return;
            Record again = m_kafka->records(m_pay).at(0);
            again.partition = 0;
            std::ranges::copy(originHeaders(), std::back_inserter(again.headers));
            m_kafka->append(m_dlt, again);
        });
        runner.redriver().setBroker(m_client.get());
        runner.start();
        QTRY_COMPARE(runner.haltReason(), HaltReason::CanaryDied);
        QCOMPARE(m_kafka->records(m_pay).size(), 1U);
    }

    void noAllClearWithoutEvidence_data()
    {
        QTest::addColumn<int>("failing"); // a Call; negative: the record is hidden behind a transaction instead
        QTest::addColumn<quint32>("number");
        QRandomGenerator random(seed());
        for (int call = -1; call <= int(Call::Fetch); ++call) {
            for (int round = 0; round < 4; ++round)
                QTest::addRow("call %d, round %d", call, round) << call << random.generate();
        }
    }
    void noAllClearWithoutEvidence()
    {
        QFETCH(const int, failing);
        QFETCH(const quint32, number);
        QRandomGenerator random(number);
        m_kafka->addTopic(u"other-dlt"_s);
        bury(1);
        const DeadLetter letter = letters().at(0);
        CanaryWatch watch(*m_journal, m_origin.broker);
        addGroupThatHasRead(m_pay);
        if (random.bounded(4) > 0)
            takeBaseline(watch, m_pay);
        const Verdict verdict = redrive(letter);
        Record again = m_kafka->records(m_pay).at(0);
        again.partition = 0;
        if (random.bounded(2) == 0)
            again.headers.clear();
        if (random.bounded(2) == 0)
            again.value = R"({"failed":0})";
        const qint64 offset = m_kafka->append(m_dlt, again).offset;
        if (failing < 0)
            m_kafka->topic(m_dlt).partitions.front().lastStable = offset;
        const ErrorKind kind
            = std::array{ErrorKind::Timeout, ErrorKind::Forbidden, ErrorKind::Network}.at(random.bounded(3U));
        m_kafka->intercept = [failing, kind, spared = random.bounded(3)](Call call, const QString &) mutable {
            return int(call) == failing && spared-- <= 0 ? std::optional(Error{.kind = kind}) : std::nullopt;
        };

        const auto checked = await(watch.check(m_client.get(), {{verdict, letter}}));
        QVERIFY(!checked || checked->state() != Verification::State::Held);
        QVERIFY(checkStatus() != CheckStatus::Ok);
    }

    void aReadIsNoCheckWhileACopyMayHaveFailed_data()
    {
        QTest::addColumn<QString>("failsInto");
        QTest::newRow("consumed") << QString();
        QTest::newRow("old timestamp") << m_dlt;
        QTest::newRow("retry topic") << QString(m_pay + u"-retry-0"_s);
    }
    void aReadIsNoCheckWhileACopyMayHaveFailed()
    {
        QFETCH(const QString, failsInto);
        m_kafka->addTopic(m_pay + u"-retry-0"_s);
        bury(1);
        QCOMPARE(redrive(letters().at(0)).to.queue, m_pay);
        Record again = m_kafka->records(m_pay).at(0);
        again.partition = 0;
        again.headers.clear();
        again.timestamp = 1'000;
        if (!failsInto.isEmpty())
            m_kafka->append(failsInto, again);

        addGroupThatHasRead(m_pay);
        Verifier verifier(*m_journal, m_origin.broker);
        QVERIFY(await(verifier.load(m_client.get(), {.origins = {m_dlt}}))
                && await(verifier.readProgress(m_client.get())));
        const EpochMs beganAt = QDateTime::currentMSecsSinceEpoch();
        const std::vector<DeadLetter> page = letters();
        QCoro::waitFor(verifier.search(&page));
        verifier.noteRead(m_dlt, beganAt, false);
        QVERIFY(await(verifier.conclude(m_client.get(), Verifier::Reading::Harmless)));

        const auto summary = await(redrivesummary::latest(m_journal.get(), m_origin.broker)).value();
        QCOMPARE(summary.value_or(RedriveSummary()).checkedAt.has_value(), failsInto.isEmpty());
        for (const QString &queue : {m_dlt, u"other"_s})
            QCOMPARE(await(redrivesummary::latest(m_journal.get(), m_origin.broker, {}, queue)).value().has_value(),
                     queue == m_dlt);
    }

    void checkFindsADlqAmongManyTopics()
    {
        for (int i = 0; i < 80; ++i)
            m_kafka->append(u"live-%1"_s.arg(i), {});
        m_kafka->append(u"live-0"_s, {.headers = originHeaders()}); // a leaked header
        QCOMPARE(checkStatus(), CheckStatus::Ok);
        m_kafka->append(u"zombies"_s, {.headers = originHeaders()});
        connectClient();
        QCOMPARE(checkStatus(), CheckStatus::Critical);
    }

    void canarySeesTheFailureOrSaysItCannot_data()
    {
        using Headers = std::vector<RecordHeader>;
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("failsInto");
        QTest::addColumn<Headers>("headers"); // of the record there; one without a value gets the redrive id
        QTest::addColumn<QString>("expected");
        const RecordHeader id{"x-dlo-redrive-id", std::nullopt};
        const auto share = [](const QByteArray &offset) {
            return Headers{
                {"__dlq.errors.topic", "pay"}, {"__dlq.errors.partition", "0"}, {"__dlq.errors.offset", offset}};
        };
        const QString other = u"other"_s;
        QTest::newRow("unknown origin") << m_pay << m_dlt << Headers() << u"not-attributed"_s;
        QTest::newRow("no origin headers") << m_pay << m_dlt << Headers{id} << u"1"_s;
        QTest::newRow("retry topic") << m_pay << u"pay-retry-0"_s << Headers{id, originHeaders().front()} << u"1"_s;
        QTest::newRow("share group") << m_pay << m_dlt << share("0") << u"1"_s;
        QTest::newRow("share group, another record") << m_pay << m_dlt << share("7") << u"0"_s;
        QTest::newRow("share group, no position")
            << m_pay << m_dlt << Headers{share("0").front()} << u"not-attributed"_s;
        QTest::newRow("no known DLQ") << other << m_dlt << Headers() << u"no-dead-letter-queue"_s;
        QTest::newRow("no known DLQ, but it returns") << other << m_dlt << Headers{id} << u"1"_s;
    }
    void canarySeesTheFailureOrSaysItCannot()
    {
        QFETCH(const QString, to);
        QFETCH(const QString, failsInto);
        QFETCH(std::vector<RecordHeader>, headers);
        QFETCH(const QString, expected);
        m_kafka->addTopic(to);
        m_kafka->addTopic(u"pay-retry-0"_s);
        bury(1);
        const DeadLetter letter = letters().at(0);
        CanaryWatch watch(*m_journal, m_origin.broker);
        addGroupThatHasRead(to);
        takeBaseline(watch, to);
        const Verdict verdict
            = await(m_redriver->execute(RedriveRequest::republish(letter, letter.payload.bytes(), {to, {}}, true)));
        QCOMPARE(verdict.outcome, Outcome::Done);
        for (RecordHeader &header : headers)
            header.value = header.value.value_or(verdict.newTransactionId.toUtf8());
        m_kafka->append(failsInto, {.headers = headers});
        const Verification result = await(watch.check(m_client.get(), {{verdict, letter}})).value();
        const bool isKnown = result.failedAgain > 0 || result.state() == Verification::State::Held;
        QCOMPARE(isKnown ? QString::number(result.failedAgain) : CanaryWatch::errorOf(result).code.text(), expected);
    }

private:
    void addGroupThatHasRead(const QString &topic)
    {
        GroupInfo group{.name = u"billing"_s, .members = 1};
        for (int partition = 0; partition < std::ssize(m_kafka->topic(topic).partitions); ++partition)
            group.offsets.push_back({topic, partition, 1});
        m_kafka->state().groups.push_back(group);
    }

    void connectClient(const QMap<QString, QString> &options = {})
    {
        if (m_client) {
            m_client.reset(); // it closes its transport
            m_kafka = m_kafka->another();
        }
        const BrokerEndpoint endpoint{.kind = u"kafka"_s,
                                      .url = QUrl(u"kafka://127.0.0.1:1"_s),
                                      .options = options,
                                      .marks = handledMarks(*m_journal, m_origin.broker)};
        m_client = std::make_unique<KafkaClient>(endpoint, m_kafka);
        m_client->setRetryTimes({{u"*"_s, 0s}});
        m_client->connection()->transactions.listLimit = 0ms;
        m_client->connection()->transactions.verificationLimit = 0ms;
        QVERIFY(await(m_client->probe()));
        m_redriver->setBroker(m_client.get());
    }
    static std::vector<RecordHeader> originHeaders()
    {
        return {{"kafka_dlt-original-topic", "pay"}, {"kafka_dlt-original-partition", QByteArray("\0\0\0\2", 4)}};
    }
    void takeBaseline(CanaryWatch &watch, const QString &to)
    {
        const auto taking = watch.takeBaseline(m_client.get(), {{m_dlt, to}});
        QTRY_VERIFY(taking.isReady());
    }
    CheckStatus checkStatus()
    {
        const auto depths = await(selectQueues(m_client.get(), {})).and_then([this](const QueueSelection &all) {
            return await(surveyDepths(m_client.get(), all, {}));
        });
        return depths ? DepthCheck{.critical = CheckRange{.end = 0}}.statusOf(*depths) : CheckStatus::Unknown;
    }
    static Error lostReport() { return {.kind = ErrorKind::Timeout, .mayHaveHappened = true}; }
    void bury(int count, std::optional<EpochMs> timestamp = std::nullopt)
    {
        for (int i = 0; i < count; ++i)
            m_kafka->append(m_dlt,
                            {.timestamp = timestamp,
                             .key = 'k' + QByteArray::number(i),
                             .value = QByteArray::number(i),
                             .headers = originHeaders()});
    }
    std::vector<DeadLetter> letters(StateFilter states = StateFilter::Open)
    {
        std::vector<DeadLetter> all;
        for (const auto reader = m_client->read({.queue = m_dlt, .range = {.states = states}}, ReadAhead::None);
             !reader->atEnd();) {
            const auto page = await(reader->next());
            if (!page)
                break;
            std::ranges::copy(page->letters, std::back_inserter(all));
        }
        return all;
    }
    RedrivePlan plan() { return {.action = RedriveAction::Republish, .letters = letters()}; }
    Verdict redrive(const DeadLetter &letter, const QString &reason = {})
    {
        auto request = RedriveRequest::republish(letter, letter.payload.bytes(), letter.home(), true);
        request.reason = reason;
        return await(m_redriver->execute(request));
    }
    RedriveCounts run(const RedrivePlan &wanted)
    {
        RedriveRunner runner(wanted, m_origin, *m_journal);
        runner.redriver().setBroker(m_client.get());
        runner.start();
        [&] { QTRY_COMPARE(runner.state(), RedriveRunner::State::Finished); }();
        return runner.counts();
    }
    PreflightReport preview(const RedrivePlan &wanted)
    {
        Preflight preflight(wanted, m_origin, *m_journal);
        preflight.setBroker(m_client.get());
        preflight.start();
        [&] { QTRY_COMPARE(preflight.state(), Preflight::State::Finished); }();
        return preflight.report();
    }
    //! The payloads that the harms of \a type name, or only the harm about \a groups.
    QByteArrayList harmed(const RedrivePlan &wanted, const FindingType &type, const QStringList &groups = {})
    {
        QByteArrayList payloads;
        const PreflightReport report = preview(wanted);
        for (const Finding &each : report.findings) {
            if (&each.type() != &type || !each.isHarm() || (!groups.isEmpty() && each.subjects() != groups))
                continue;
            for (const quint32 row : each.rows())
                payloads += wanted.letters[row].payload.bytes();
        }
        return payloads;
    }
    void setGroups(const QStringList &names, const QString &topic)
    {
        m_kafka->state().groups.clear();
        for (const QString &name : names)
            m_kafka->state().groups.push_back({.name = name, .offsets = {{.topic = topic}}});
    }
    QStringList noteCodes(const RedrivePlan &wanted)
    {
        QStringList codes;
        const PreflightReport report = preview(wanted);
        for (const Finding &note : report.findings) {
            if (!std::ranges::contains(finding::all, &note.type())) // Kafka's own
                codes.append(note.code());
        }
        return codes;
    }
    //! Leaves an unknown outcome in the journal, as a crash would.
    void lose(const DeadLetter &letter, bool isStored)
    {
        if (isStored)
            m_kafka->failAfterProducing(lostReport());
        else
            m_kafka->failNext(Call::Produce, lostReport());
        m_kafka->failNext(Call::Cluster, {.kind = ErrorKind::Network});
        QCOMPARE(redrive(letter, u"fixed"_s).outcome, Outcome::Unknown);
    }
    QStringList resolveAll(UnfinishedBatch::Mode mode = UnfinishedBatch::Mode::FindOut)
    {
        QStringList codes;
        UnfinishedBatch batch(*m_redriver, *m_journal);
        connect(&batch, &UnfinishedBatch::reported, this,
                [&codes](const UnfinishedBatch::Report &report) { codes.append(codeName(report.verdict)); });
        await(batch.run(await(m_journal->unfinished()).value_or(std::vector<JournalEntry>()), mode));
        return codes;
    }

    const QString m_pay = u"pay"_s;
    const QString m_dlt = u"pay-dlt"_s;
    const Redriver::Origin m_origin{.broker = u"kafka"_s};
    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Journal> m_journal;
    std::shared_ptr<FakeTransport> m_kafka;
    std::unique_ptr<KafkaClient> m_client;
    std::unique_ptr<Redriver> m_redriver;
};

QTEST_GUILESS_MAIN(KafkaRedriveTest)
#include "tst_kafkaredrive.moc"
