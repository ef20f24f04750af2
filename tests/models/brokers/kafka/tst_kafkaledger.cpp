// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "ledgerdesk.h"

#include "brokers/kafka/ledgererrors.h"

#include "support/faketransport.h"
#include "base/platform/user.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using test::await;
using test::FakeTransport;
using test::LedgerDesk;

class KafkaLedgerTest : public QObject
{
    Q_OBJECT
    using Call = FakeTransport::Call;
    const QString m_dlq = u"orders.DLT"_s;
    const QString m_team = u"team-ledger"_s;
    std::shared_ptr<FakeTransport> m_kafka;

    void createDlq()
    {
        m_kafka->addTopic(m_dlq, 2);
        for (int i = 0; i < 200; ++i)
            m_kafka->append(m_dlq, {.partition = i % 2, .timestamp = 1, .value = "payload"_ba});
    }
    void createLedger(const QString &policy = u"compact"_s)
    {
        m_kafka->addTopic(m_team, 3, {{u"cleanup.policy"_s, policy}});
    }
    [[nodiscard]] QByteArray keyOf(int offset) const
    {
        return u"fake-cluster/%1/0/%2"_s.arg(m_kafka->topic(m_dlq).id).arg(offset).toUtf8();
    }
    //! What compaction leaves, without tombstones.
    [[nodiscard]] QMap<QByteArray, QByteArray> stored() const
    {
        QMap<QByteArray, QByteArray> values;
        for (const kafka::Record &record : m_kafka->records(m_team)) {
            if (record.value)
                values.insert(record.key.value_or(QByteArray()), *record.value);
            else
                values.remove(record.key.value_or(QByteArray()));
        }
        return values;
    }
    [[nodiscard]] std::shared_ptr<kafka::Ledger> localLedger(std::shared_ptr<HandledMarks> marks) const
    {
        const auto client = m_kafka->another();
        return kafka::makeLedger(client, std::make_shared<kafka::LogWitness>(client), std::move(marks), {});
    }
    void bothLedgers() const
    {
        QTest::addColumn<QString>("shared");
        QTest::newRow("local") << QString();
        QTest::newRow("shared") << m_team;
    }

private Q_SLOTS:
    void init()
    {
        m_kafka = std::make_shared<FakeTransport>();
        createDlq();
        createLedger();
    }

    void marksAndReopens_data() { bothLedgers(); }
    void marksAndReopens()
    {
        QFETCH(const QString, shared);
        LedgerDesk desk(m_kafka, m_dlq, shared);
        const DeadLetter letter = desk.letter(3);
        const auto before = desk.marks().value();
        const EpochMs start = QDateTime::currentMSecsSinceEpoch();
        QCOMPARE(desk.reopen(letter), "open");
        QCOMPARE(desk.reserve(letter), "held");
        QCOMPARE(desk.settle(letter, HandledState::Discarded, u"Test \u00fc\n"_s), "marked");
        QCOMPARE(desk.reserve(letter), "gone");
        QCOMPARE(desk.settle(letter), "gone");
        QCOMPARE(desk.reserve(desk.letter(3, 1)), "held");
        QVERIFY(before.isEmpty());

        desk.reconnect(shared);
        const Handling handling = desk.marks().value().handling(0, 3);
        QVERIFY(handling.at >= start);
        QCOMPARE(handling, (Handling{HandledState::Discarded, platform::userName(), handling.at, u"Test \u00fc\n"_s}));

        QCOMPARE(desk.reopen(letter), "reopened");
        QCOMPARE(desk.state(3), HandledState::Open);
        QCOMPARE(desk.settle(letter), "marked");
        QCOMPARE(desk.state(3), HandledState::Redriven);
        QCOMPARE(m_kafka->records(m_team).empty(), shared.isEmpty());
    }

    void onlyOneOfTwoOverlappingMarksCounts_data() { bothLedgers(); }
    void onlyOneOfTwoOverlappingMarksCounts()
    {
        QFETCH(const QString, shared);
        LedgerDesk desk(m_kafka, m_dlq, shared);
        const DeadLetter letter = desk.letter(0);
        auto first = desk.lease->settle(letter);
        auto second = desk.lease->settle(letter);
        QVERIFY(await(std::move(first)).value().status != await(std::move(second)).value().status);
        QCOMPARE(desk.state(0), HandledState::Discarded);
    }

    void aRecreatedTopicInheritsNothing_data() { bothLedgers(); }
    void aRecreatedTopicInheritsNothing()
    {
        QFETCH(const QString, shared);
        LedgerDesk desk(m_kafka, m_dlq, shared);
        const DeadLetter handled = desk.letter(0);
        const DeadLetter stale = desk.letter(1);
        QCOMPARE(desk.settle(handled), "marked");
        m_kafka->deleteTopic(m_dlq);
        QCOMPARE(desk.reserve(stale), "gone");
        createDlq();
        QCOMPARE(desk.reserve(stale), "gone");
        QCOMPARE(desk.settle(stale, HandledState::Discarded), "gone");
        QCOMPARE(desk.reopen(handled), "record-gone");
        QCOMPARE(desk.settle(stale), "marked"); // its copy was sent before the topic went
        QVERIFY(desk.marks().value().isEmpty());
        QCOMPARE(desk.reserve(desk.letter(0)), "held");
    }

    void aRecordOutsideTheLogIsGone()
    {
        LedgerDesk desk(m_kafka, m_dlq);
        desk.reconnect({}, 1h);
        QCOMPARE(desk.reserve(desk.letter(100)), "gone");
        m_kafka->append(m_dlq, {.partition = 0, .timestamp = 1});
        QCOMPARE(desk.reserve(desk.letter(100)), "held"); // newer than the cached offsets
        m_kafka->expireBefore(m_dlq, 0, 5);
        QVERIFY(desk.marks().has_value());
        QCOMPARE(desk.reserve(desk.letter(4)), "gone");
        QCOMPARE(desk.settle(desk.letter(4), HandledState::Discarded), "gone");
        QCOMPARE(desk.reserve(desk.letter(5)), "held");
        QVERIFY(desk.marks().value().isEmpty());
    }

    void expiredLocalMarksArePruned()
    {
        LedgerDesk desk(m_kafka, m_dlq);
        for (const int offset : {0, 1, 2})
            QCOMPARE(desk.settle(desk.letter(offset)), "marked");
        // Offsets of an earlier topic of that name must not prune anything.
        QVERIFY(await(desk.ledger->marks(desk.topic(), {{0, 50, 60}})).has_value());
        m_kafka->expireBefore(m_dlq, 0, 2);
        QCOMPARE(desk.marks().value().count({0, 2, 100}), 1);
        desk.reconnect();
        QCOMPARE(desk.marks().value().offsets({0, 0, 100}, 10), std::vector<qint64>{2});
    }

    void anotherProcessAndAddressSeeTheSameState()
    {
        LedgerDesk desk(m_kafka, m_dlq);
        Journal sameFile(desk.journal.file());
        const auto other = localLedger(handledMarks(sameFile, u"other address"_s));
        const kafka::RecordRef record{desk.topic(), 0, 7};
        QCOMPARE(desk.reserve(desk.letter(7)), "held");
        QCOMPARE(await(other->mark(record, {})), true);
        QCOMPARE(desk.reserve(desk.letter(7)), "gone");
        QCOMPARE(await(other->reopen(record, {})), true);
        QCOMPARE(desk.reserve(desk.letter(7)), "held");
    }

    void refusesWhatItCannotTrack()
    {
        LedgerDesk desk(m_kafka, m_dlq);
        QCOMPARE(desk.reserve({.rowId = u"7b1c"_s}), "not-a-record");
        QCOMPARE(await(localLedger(nullptr)->marks(desk.topic(), {})).error().code, kafka::ledgererror::noJournal);
        Journal broken(desk.folder.path());
        QCOMPARE(await(localLedger(handledMarks(broken, QString()))->marks(desk.topic(), {})).error().code,
                 u"journal"_s);
        const DeadLetter letter = desk.letter(0);
        m_kafka->failNext(Call::Offsets, {.kind = ErrorKind::Timeout, .code = u"slow"_s});
        QCOMPARE(desk.reserve(letter), "slow");

        desk.ledger->close();
        QCOMPARE(desk.reserve(letter), "closed");
        QCOMPARE(desk.settle(letter), "closed");
    }

    void twoDesktopsSeeTheSameState()
    {
        LedgerDesk anna(m_kafka, m_dlq, m_team);
        const auto bensClient = m_kafka->another();
        LedgerDesk ben(bensClient, m_dlq, m_team);
        const DeadLetter letter = anna.letter(2);
        QCOMPARE(ben.state(2), HandledState::Open);
        QVERIFY(m_kafka->records(m_team).empty()); // reading writes nothing
        QCOMPARE(anna.settle(letter, HandledState::Redriven, u"fixed"_s), "marked");
        QCOMPARE(ben.reserve(letter), "gone");
        const Handling handling = ben.marks().value().handling(0, 2);
        const QString json
            = u"{'version':1,'state':'redriven','who':'%1','atMs':%2,'reason':'fixed','stamp':'200000000'}"_s
                  .arg(platform::userName())
                  .arg(handling.at)
                  .replace(u'\'', QChar(0x22));
        QCOMPARE(stored(), (QMap<QByteArray, QByteArray>{{keyOf(2), json.toUtf8()}}));
        QCOMPARE(ben.reopen(letter), "reopened");
        QCOMPARE(anna.reserve(letter), "held");
        QCOMPARE(ben.state(2), HandledState::Open);
        QCOMPARE(bensClient->recordsFetched(),
                 std::ssize(m_kafka->records(m_team)) + 1); // each once, and the marked record
    }

    void theLaterOfTwoDesktopsIsTold_data()
    {
        QTest::addColumn<bool>("isReopened");
        QTest::newRow("both marked it") << false;
        QTest::newRow("reopened in between") << true;
    }
    void theLaterOfTwoDesktopsIsTold()
    {
        QFETCH(const bool, isReopened);
        LedgerDesk anna(m_kafka->another(), m_dlq, m_team);
        LedgerDesk ben(m_kafka, m_dlq, m_team);
        const DeadLetter letter = anna.letter(2);
        QCOMPARE(ben.reserve(letter), "held");
        m_kafka->gate(Call::Produce).hold();
        auto late = ben.lease->settleAs(letter, {.state = HandledState::Redriven});
        QTRY_COMPARE(m_kafka->gate(Call::Produce).waiting(), 1);
        QCOMPARE(anna.settle(letter), "marked");
        if (isReopened)
            QCOMPARE(anna.reopen(letter), "reopened");
        m_kafka->gate(Call::Produce).open();
        QCOMPARE(await(std::move(late)).value().status, isReopened ? RemoveStatus::Removed : RemoveStatus::Gone);
        QCOMPARE(anna.state(2), HandledState::Redriven);
    }

    //! The read shares the transaction of the writes around it.
    void aLocalReadKeepsItsPlaceAndChangesNothing()
    {
        LedgerDesk desk(m_kafka, m_dlq);
        const auto marks = handledMarks(desk.journal, QString())->logMarks(u"cluster"_s);
        int changes = 0;
        const QObject context;
        connect(&desk.journal, &Journal::changed, &context, [&changes] { ++changes; });
        const Handling redriven{.state = HandledState::Redriven};
        auto first = marks->mark({.log = u"id"_s, .offset = 1, .handling = redriven});
        auto between = marks->changes(0);
        auto second = marks->mark({.log = u"id"_s, .offset = 2, .handling = redriven});
        QCOMPARE(await(std::move(between)).value().marks.size(), 1U);
        QCOMPARE(await(std::move(first)), true);
        QCOMPARE(await(std::move(second)), true);
        QCOMPARE(await(marks->changes(0)).value().marks.size(), 2U);
        QCOMPARE(changes, 2);
    }

    void overlappingReservationsShareTheirRequests()
    {
        LedgerDesk desk(m_kafka, m_dlq);
        desk.reconnect(m_team, 1h);
        const DeadLetter letter = desk.letter(0);
        QCOMPARE(desk.reserve(letter), "held");
        const int before = m_kafka->calls(Call::Offsets);
        std::vector<QCoro::Task<Result<Reservation>>> reservations;
        reservations.reserve(64);
        for (int i = 0; i < 64; ++i)
            reservations.push_back(desk.lease->reserve(letter));
        for (auto &reservation : reservations)
            QCOMPARE(await(std::move(reservation)), Reservation::Held);
        QCOMPARE(m_kafka->calls(Call::Offsets) - before, 2);
    }

    void aReservationNeverJoinsAnOlderRead()
    {
        LedgerDesk anna(m_kafka->another(), m_dlq, m_team);
        LedgerDesk ben(m_kafka, m_dlq, m_team);
        const DeadLetter letter = anna.letter(1);
        QCOMPARE(ben.reserve(letter), "held");
        QCOMPARE(anna.settle(anna.letter(0)), "marked");
        m_kafka->gate(Call::Fetch).hold();
        auto early = ben.lease->reserve(letter);
        QTRY_COMPARE(m_kafka->gate(Call::Fetch).waiting(), 1);
        QCOMPARE(anna.settle(letter), "marked");
        auto late = ben.lease->reserve(letter);
        m_kafka->gate(Call::Fetch).open();
        QCOMPARE(await(std::move(late)), Reservation::Gone);
        QVERIFY(await(std::move(early)).has_value());
    }

    void localMarksCountAndAreSharedAtTheFirstAction()
    {
        LedgerDesk anna(m_kafka, m_dlq);
        LedgerDesk ben(m_kafka->another(), m_dlq, m_team);
        QCOMPARE(anna.settle(anna.letter(0), HandledState::Discarded, u"old"_s), "marked");
        QCOMPARE(anna.settle(anna.letter(1)), "marked");
        const Handling original = anna.marks().value().handling(0, 0);
        anna.reconnect(m_team);
        QCOMPARE(anna.marks().value().handling(0, 0), original);
        QCOMPARE(ben.state(0), HandledState::Open);

        QCOMPARE(anna.reserve(anna.letter(0)), "gone");
        QCOMPARE(ben.marks().value().handling(0, 0), original);
        QCOMPARE(ben.reopen(ben.letter(0)), "reopened");
        m_kafka->compact(m_team);
        anna.reconnect(m_team);
        QCOMPARE(anna.reserve(anna.letter(0)), "held");
        anna.reconnect();
        QCOMPARE(anna.state(1), HandledState::Redriven);
    }

    void expiredSharedMarksGoWithNewOnesAndStayGone()
    {
        LedgerDesk anna(m_kafka, m_dlq, m_team);
        LedgerDesk ben(m_kafka->another(), m_dlq);
        ben.reconnect(m_team, 1h);
        const DeadLetter expired = anna.letter(0);
        QCOMPARE(ben.reserve(expired), "held");
        for (const int offset : {0, 1, 2})
            QCOMPARE(anna.settle(anna.letter(offset)), "marked");
        m_kafka->expireBefore(m_dlq, 0, 2);
        QCOMPARE(anna.settle(anna.letter(3), HandledState::Discarded), "marked");
        QCOMPARE(stored().keys(), (QByteArrayList{keyOf(2), keyOf(3)}));
        QCOMPARE(ben.reserve(expired), "gone"); // although his cached offsets still include it
    }

    void anUnusableLedgerIsAnError_data()
    {
        using Fault = std::function<void()>;
        QTest::addColumn<Fault>("fault");
        QTest::addColumn<QByteArray>("code");
        const auto deny = [this](Call call) { return Fault([this, call] { m_kafka->topic(m_team).denied = {call}; }); };
        const auto add = [this](const QByteArray &value, const QByteArray &key = {}) {
            return Fault([this, value, key] {
                m_kafka->append(m_team, {.key = key.isEmpty() ? keyOf(9) : key, .value = json(value)});
            });
        };
        QTest::newRow("missing") << Fault([this] { m_kafka->deleteTopic(m_team); }) << "ledger-missing"_ba;
        for (const QString &policy : {u"delete"_s, u"compact,delete"_s})
            QTest::newRow(qPrintable(policy))
                << Fault([this, policy] { createLedger(policy); }) << "ledger-not-compacted"_ba;
        QTest::newRow("no describe") << deny(Call::Describe) << "ledger-denied"_ba;
        QTest::newRow("no config") << deny(Call::Config) << "ledger-denied"_ba;
        QTest::newRow("no read") << Fault([this, deny] {
            m_kafka->append(m_team, {.key = keyOf(9)});
            deny(Call::Fetch)();
        }) << "ledger-denied"_ba;
        QTest::newRow("down") << Fault([this] {
            m_kafka->intercept = [this](Call call, const QString &topic) {
                return call == Call::Offsets && topic == m_team ? std::optional(Error()) : std::nullopt;
            };
        }) << "ledger-unreachable"_ba;
        QTest::newRow("no JSON") << add("hello") << "ledger-unreadable"_ba;
        QTest::newRow("no version") << add("{'state':'redriven'}") << "ledger-unreadable"_ba;
        QTest::newRow("other state") << add("{'version':1,'state':'open'}") << "ledger-unreadable"_ba;
        QTest::newRow("wrong type") << add("{'version':1,'state':'redriven','who':1}") << "ledger-unreadable"_ba;
        QTest::newRow("bad key") << add("{'version':1,'state':'redriven'}", "fake-cluster/id/0/+1")
                                 << "ledger-unreadable"_ba;
        QTest::newRow("newer") << add("{'version':2}", "another form of key") << "ledger-newer"_ba;
    }
    void anUnusableLedgerIsAnError()
    {
        QFETCH(const std::function<void()>, fault);
        QFETCH(const QByteArray, code);
        fault();
        LedgerDesk desk(m_kafka, m_dlq, m_team);
        const auto marks = desk.marks();
        QVERIFY(!marks);
        QCOMPARE(marks.error().code.text().toUtf8(), code);
        QVERIFY(marks.error().serverText.startsWith(m_team));
        QCOMPARE(desk.reserve(desk.letter(0)), code);
        QCOMPARE(desk.settle(desk.letter(0)), code);
        QCOMPARE(desk.reopen(desk.letter(0)), code);
        QCOMPARE(m_kafka->calls(Call::Produce), 0);
    }

    void aTombstoneRepairsAnUnreadableRecord()
    {
        LedgerDesk desk(m_kafka, m_dlq, m_team);
        m_kafka->append(m_team, {.key = "stray"_ba, .value = "x"_ba});
        m_kafka->append(m_team, {.key = "another-cluster/id/0/1"_ba, .value = "x"_ba});
        m_kafka->append(m_team, {.key = keyOf(1), .value = json("{'version':1,'state':'redriven','more':[]}")});
        QVERIFY(desk.marks().error().serverText.endsWith(" stray"_L1));
        m_kafka->append(m_team, {.key = "stray"_ba});
        QCOMPARE(desk.state(1), HandledState::Redriven);
    }

    void aLedgerThatLosesRecordsIsAnError()
    {
        m_kafka->addTopic(m_team, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        LedgerDesk desk(m_kafka, m_dlq, m_team);
        QCOMPARE(desk.reserve(desk.letter(0)), "held");
        auto &partition = m_kafka->topic(m_team).partitions.front();
        partition.lastStable = partition.end;
        QCOMPARE(desk.settle(desk.letter(0)), "marked");
        QCOMPARE(desk.reserve(desk.letter(0)), "ledger-incomplete");
        partition.lastStable.reset();
        QCOMPARE(desk.reserve(desk.letter(0)), "gone");
        createLedger();
        QCOMPARE(desk.reserve(desk.letter(0)), "ledger-replaced");
    }

    void aLedgerWithoutSettingsServesUntilItDeletesARecord()
    {
        m_kafka->addTopic(m_team).config.clear();
        LedgerDesk desk(m_kafka, m_dlq, m_team);
        QCOMPARE(desk.settle(desk.letter(0)), "marked");
        desk.reconnect(m_team);
        QCOMPARE(desk.reserve(desk.letter(0)), "gone");
        m_kafka->expireBefore(m_team, 0, m_kafka->topic(m_team).partitions.front().end);
        desk.reconnect(m_team);
        QCOMPARE(desk.reserve(desk.letter(0)), "ledger-not-compacted");
    }

    void failedWritesAreReported()
    {
        LedgerDesk desk(m_kafka, m_dlq, m_team);
        const DeadLetter letter = desk.letter(0);
        m_kafka->topic(m_team).denied = {Call::Produce};
        QCOMPARE(desk.state(0), HandledState::Open);
        QCOMPARE(desk.reserve(letter), "ledger-denied"); // before a copy is sent
        m_kafka->topic(m_team).denied.clear();
        QCOMPARE(desk.reserve(letter), "held");

        m_kafka->failNext(Call::Produce, {.kind = ErrorKind::Unavailable});
        QCOMPARE(desk.settle(letter), "ledger-unreachable");
        QCOMPARE(desk.reserve(letter), "held");
        m_kafka->failAfterProducing({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
        QVERIFY(await(desk.lease->settle(letter)).error().mayHaveHappened);
        QCOMPARE(desk.settle(letter), "gone");
    }

private:
    static QByteArray json(QByteArray text) { return text.replace('\'', char(0x22)); }
};

QTEST_GUILESS_MAIN(KafkaLedgerTest)
#include "tst_kafkaledger.moc"
