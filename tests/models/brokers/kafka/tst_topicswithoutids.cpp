// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaclient.h"
#include "brokers/kafka/topiclog.h"
#include "brokers/logposition.h"
#include "journal/journal.h"
#include "journal/marks/journalmarks.h"

#include "support/await.h"
#include "support/faketransport.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::FakeTransport;

namespace {

constexpr QLatin1StringView unidentifiedDlq("orders-dlt");
constexpr QLatin1StringView unidentifiedLedger("ledger");

//! Replaces the DLQ by one with a record for each character, which is its value.
void createDlqWithoutId(FakeTransport &cluster, QByteArrayView values, EpochMs time = 1000, int partitions = 1)
{
    cluster.addTopic(unidentifiedDlq, partitions).id.clear();
    for (int count = 0; const char value : values)
        cluster.append(unidentifiedDlq,
                       {.partition = count++ % partitions, .timestamp = time, .value = QByteArray(1, value)});
}

//! Like Queen's Kafka port: one cluster ID for all, no topic IDs and no topic settings.
std::shared_ptr<FakeTransport> clusterWithoutIds()
{
    auto cluster = std::make_shared<FakeTransport>();
    cluster->state().cluster.clusterId = u"queen"_s;
    FakeTransport::Topic &ledger = cluster->addTopic(unidentifiedLedger);
    ledger.id.clear();
    ledger.config.clear();
    return cluster;
}

//! One start of the program.
struct DlqUser
{
    DlqUser(const FakeTransport &cluster, Journal &journal, const QString &ledgerTopic)
        : transport(cluster.another())
        , client({.options = {{u"ledgerTopic"_s, ledgerTopic}, {u"detectByHeaders"_s, u"no"_s}},
                  .marks = handledMarks(journal, u"kafka"_s)},
                 transport)
    { }

    std::vector<DeadLetter> messages(StateFilter states = StateFilter::Open, QByteArray *position = nullptr)
    {
        std::vector<DeadLetter> all;
        const LetterQuery query{
            .queue = unidentifiedDlq, .range = {states}, .after = position ? *position : QByteArray()};
        for (const auto reader = client.read(query, ReadAhead::None); !reader->atEnd();) {
            const LetterPage page = await(reader->next()).value();
            all.insert(all.end(), page.letters.begin(), page.letters.end());
            if (position && page.report.position)
                *position = page.report.position->token();
        }
        return all;
    }
    //! Their values, sorted.
    QByteArray listed(StateFilter states = StateFilter::Open, QByteArray *position = nullptr)
    {
        QByteArray values;
        for (const DeadLetter &message : messages(states, position))
            values += message.payload.view();
        std::ranges::sort(values);
        return values;
    }
    DeadLetter message(char value)
    {
        const auto all = messages(StateFilter::All);
        const auto found = std::ranges::find(all, value, [](const auto &each) { return each.payload.view().front(); });
        return all.at(std::size_t(found - all.begin()));
    }
    qint64 depth() { return await(client.depth()).value().at(0).depth.value_or(-1); }
    bool reserve(const DeadLetter &which) { return await(client.lease()->reserve(which)).value() == Reservation::Held; }
    bool settle(const DeadLetter &which, HandledState as = HandledState::Redriven)
    {
        return await(client.lease()->settleAs(which, {as})).value().status == RemoveStatus::Removed;
    }
    void redrive(QByteArrayView values)
    {
        for (const char value : values) {
            const DeadLetter which = message(value);
            QVERIFY(reserve(which));
            QVERIFY(settle(which));
        }
    }

    std::shared_ptr<FakeTransport> transport;
    kafka::KafkaClient client;
};

} // namespace

//! Handled marks on a broker that has no topic IDs.
class TopicsWithoutIdsTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Journal> m_journal;
    std::shared_ptr<FakeTransport> m_cluster;

    [[nodiscard]] DlqUser start(const FakeTransport &cluster) const
    {
        QFETCH_GLOBAL(const QString, ledgerTopic);
        return {cluster, *m_journal, ledgerTopic};
    }
    [[nodiscard]] DlqUser start() const { return start(*m_cluster); }

private Q_SLOTS:
    void initTestCase_data() const
    {
        QTest::addColumn<QString>("ledgerTopic");
        QTest::newRow("local") << QString();
        QTest::newRow("shared") << QString(unidentifiedLedger);
    }
    void init()
    {
        m_journal.reset();
        m_folder = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_folder->filePath(u"journal.sqlite"_s));
        m_cluster = clusterWithoutIds();
        createDlqWithoutId(*m_cluster, "abcd", 1000, 2);
    }

    void marksAndReopens()
    {
        start().redrive("c");
        const DeadLetter redriven = start().message('c');
        const DeadLetter discarded = start().message('b');
        QVERIFY(start().settle(discarded, HandledState::Discarded));
        QCOMPARE(start().depth(), 2);
        QCOMPARE(start().listed(), "ad");
        QCOMPARE(start().listed(StateFilter::Handled), "bc");
        QVERIFY(!start().reserve(redriven));
        QVERIFY(!start().settle(redriven));
        QCOMPARE(await(start().client.lease()->markOf(discarded.key())).value().state, HandledState::Discarded);

        QCOMPARE(await(start().client.reopen(redriven.key())), true);
        QCOMPARE(await(start().client.reopen(redriven.key())), false);
        QCOMPARE(start().listed(), "acd");
        QVERIFY(start().reserve(redriven));
    }

    void aRecreatedTopicInheritsNothing_data()
    {
        QTest::addColumn<QByteArray>("values");
        QTest::addColumn<int>("time");
        QTest::addColumn<int>("partitions");
        QTest::addColumn<bool>("restarts");
        for (const bool restarts : {false, true}) {
            const auto row = [restarts](const char *name, const QByteArray &values, int time, int partitions) {
                QTest::addRow("%s%s", name, restarts ? ", restarted" : "") << values << time << partitions << restarts;
            };
            row("the same values", "abcd", 2000, 2);
            row("the same times", "WXYZ", 1000, 2);
            row("fewer records", "X", 2000, 2);
            row("more records", "STUVWXYZ", 2000, 2);
            row("fewer partitions", "WXYZ", 2000, 1);
        }
    }
    void aRecreatedTopicInheritsNothing()
    {
        QFETCH(const QByteArray, values);
        QFETCH(const int, time);
        QFETCH(const int, partitions);
        QFETCH(const bool, restarts);
        DlqUser running = start();
        const DeadLetter stale = running.message('d');
        running.redrive("abc");
        QByteArray position;
        QCOMPARE(running.listed(StateFilter::Open, &position), "d");
        QCOMPARE(running.depth(), 1);

        createDlqWithoutId(*m_cluster, values, time, partitions);
        DlqUser restarted = start();
        DlqUser &user = restarts ? restarted : running;
        QCOMPARE(user.depth(), values.size());
        QCOMPARE(user.listed(StateFilter::Open, &position), values);
        QVERIFY(!user.reserve(stale));
        user.redrive(values.last(1));
        QCOMPARE(start().listed(), values.chopped(1));
    }

    void aLateMarkOfTheDeletedTopicChangesNothing()
    {
        createDlqWithoutId(*m_cluster, "abc");
        DlqUser user = start();
        const DeadLetter sent = user.message('a');
        QVERIFY(user.reserve(sent));
        createDlqWithoutId(*m_cluster, "XYZ", 2000);
        user.redrive("Y");
        QVERIFY(user.settle(sent));
        QCOMPARE(user.listed(), "XZ");
        QCOMPARE(start().listed(), "XZ");
    }

    void aReadFailsIfTheTopicIsRecreatedMeanwhile()
    {
        DlqUser user = start();
        user.redrive("a");
        int fetches = 0;
        user.transport->intercept = [&](FakeTransport::Call call, const QString &topic) {
            // The first only confirms the topic.
            if (call == FakeTransport::Call::Fetch && topic == unidentifiedDlq && ++fetches == 2)
                createDlqWithoutId(*m_cluster, "WXYZ", 2000, 2);
            return std::optional<Error>();
        };
        const auto reader = user.client.read({.queue = unidentifiedDlq}, ReadAhead::None);
        QCOMPARE(await(reader->next()).error_or(Error()).code, kafka::errors::recreatedInRead);
        QCOMPARE(user.listed(), "WXYZ");
    }

    void aPositionWithoutARecordSkipsNothing()
    {
        createDlqWithoutId(*m_cluster, "ab");
        m_cluster->expireBefore(unidentifiedDlq, 0, 2);
        QByteArray position;
        QCOMPARE(start().listed(StateFilter::Open, &position), "");
        createDlqWithoutId(*m_cluster, "XYZ", 2000);
        QCOMPARE(start().listed(StateFilter::Open, &position), "XYZ");
    }

    void brokersWithOneClusterIdKeepTheirOwnMarks()
    {
        const auto staging = clusterWithoutIds();
        createDlqWithoutId(*staging, "STUVWXYZ", 2000, 2);
        staging->expireBefore(unidentifiedDlq, 0, 2);
        // Marks from before the shared ledgers must each reach their own.
        DlqUser(*m_cluster, *m_journal, {}).redrive("ab");
        DlqUser(*staging, *m_journal, {}).redrive("T");
        start(*staging).redrive("VZ");
        start().redrive("d");
        QCOMPARE(start(*staging).listed(), "WXY");
        QCOMPARE(start().listed(), "c");
    }

    void aClusterIdThatAllBrokersReportIsNoIdentity()
    {
        QVERIFY(await(start().client.probe()).value().identity.isEmpty());
        kafka::KafkaClient bound({.options = {{accountOption, u"queen"_s}}}, m_cluster->another());
        QVERIFY(!await(bound.probe()).value().identity.contradicts(u"queen"_s));
    }

    void twoUsersWhoBeginAtOnceSeeAllMarks()
    {
        DlqUser anna = start();
        DlqUser ben = start();
        const DeadLetter first = anna.message('a');
        const DeadLetter second = ben.message('d');
        QVERIFY(anna.reserve(first) && ben.reserve(second) && ben.reserve(first));
        QVERIFY(anna.settle(first));
        QVERIFY(ben.settle(second));
        QVERIFY(!ben.settle(first));
        QVERIFY(!anna.reserve(second));
        QCOMPARE(anna.listed(), "bc");
        QCOMPARE(start().depth(), 2);
        QCOMPARE(await(anna.client.reopen(second.key())), true);
        QCOMPARE(ben.listed(), "bcd");
    }

    void marksOutliveRetentionAndCompaction()
    {
        createDlqWithoutId(*m_cluster, "abcdefgh");
        DlqUser running = start();
        running.redrive("abcdfh");
        m_cluster->expireBefore(unidentifiedDlq, 0, 1);
        for (const qint64 offset : {1, 2, 7})
            m_cluster->remove(unidentifiedDlq, 0, offset);
        QCOMPARE(start().listed(StateFilter::Handled), "df");
        QCOMPARE(running.listed(), "eg");
        QCOMPARE(running.depth(), 2);
    }

    void aMarkedRecordIsNotSentIfTheTopicMayNotBeRead()
    {
        start().redrive("a");
        const DeadLetter redriven = start().message('a');
        m_cluster->topic(unidentifiedDlq).denied = {FakeTransport::Call::Fetch};
        QVERIFY(!start().reserve(redriven));
        QCOMPARE(start().depth(), 4); // an upper bound
    }

    void countingReadsFewOfTheHandledRecords()
    {
        createDlqWithoutId(*m_cluster, QByteArray(40, 'a'));
        DlqUser user = start();
        for (const DeadLetter &message : user.messages())
            QVERIFY(user.reserve(message) && user.settle(message));
        DlqUser watcher = start();
        QCOMPARE(watcher.depth(), 0);
        const qint64 atStart = watcher.transport->recordsFetched();
        QCOMPARE_LE(atStart - std::ssize(m_cluster->records(unidentifiedLedger)), 8);
        QCOMPARE(watcher.depth(), 0);
        QCOMPARE_LE(watcher.transport->recordsFetched() - atStart, 2); // one of the DLQ, and one of a shared ledger
    }
};

QTEST_GUILESS_MAIN(TopicsWithoutIdsTest)
#include "tst_topicswithoutids.moc"
