// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/kafkadepth.h"
#include "brokers/kafka/kafkaledger.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkareader.h"
#include "brokers/kafka/rdtransport.h"
#include "brokers/kafka/topiclog.h"
#include "support/await.h"
#include "support/faketransport.h"
#include "support/kafkamock.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::kafka;
using dlo::test::await;
using dlo::test::FakeTransport;
using Call = FakeTransport::Call;

namespace {

class FixedLedger final : public Ledger
{
public:
    Result<TopicMarks> result = TopicMarks();

    QCoro::Task<Result<TopicMarks>> marks(TopicRef, std::vector<OffsetRange>) override
    {
        co_return Result<TopicMarks>(result);
    }
    QCoro::Task<Result<Handling>> markOf(RecordRef) override { co_return Handling(); }
    QCoro::Task<Result<bool>> isOpen(RecordRef) override { co_return true; }
    QCoro::Task<Result<bool>> mark(RecordRef, Handling) override { co_return false; }
    QCoro::Task<Result<bool>> reopen(RecordRef, LetterKey) override { co_return false; }
    void close() override { }
};

struct ReadResult
{
    std::vector<DeadLetter> letters = {};
    LetterPage last = {};
    std::optional<Error> error = std::nullopt;

    [[nodiscard]] QString ids() const
    {
        QStringList all;
        for (const DeadLetter &letter : letters)
            all.append(letter.messageId);
        return all.join(u' ');
    }
};

ReadResult readRest(const std::shared_ptr<LetterReader> &reader)
{
    ReadResult read;
    while (!reader->atEnd()) {
        auto page = await(reader->next());
        if (!page) {
            read.error = page.error();
            break;
        }
        std::ranges::move(page->letters, std::back_inserter(read.letters));
        read.last = *std::move(page);
    }
    return read;
}

} // namespace

class TestKafkaReader : public QObject
{
    Q_OBJECT

    const QString m_dlt = u"dlt"_s;
    std::shared_ptr<FakeTransport> m_cluster;
    std::shared_ptr<FixedLedger> m_ledger;
    std::shared_ptr<KafkaConnection> m_connection;

    void reconnect()
    {
        m_connection = std::make_shared<KafkaConnection>(m_cluster);
        m_connection->ledger = m_ledger;
        m_connection->longestDepthScan = std::chrono::hours(1); // only the limits on records apply
    }
    void add(int partition, EpochMs time, const QByteArray &value = "v")
    {
        m_cluster->append(m_dlt, {.partition = partition, .timestamp = time, .value = value});
    }
    void fill(int count)
    {
        for (int time = 1; time <= count; ++time)
            add(0, time);
    }
    void handle(qint64 begin, qint64 end, qint64 step = 1)
    {
        for (qint64 offset = begin; offset < end; offset += step)
            m_ledger->result->set(0, offset, {HandledState::Discarded, u"ann"_s, 7, u"stale"_s});
    }
    std::shared_ptr<LetterReader> reader(const ReadRange &range = {}, ReadAhead ahead = ReadAhead::None)
    {
        return makeReader(m_connection, {.queue = m_dlt, .range = range}, ahead, {});
    }
    DepthReading depth() { return await(openDepths(m_connection, {m_dlt})).at(0).value_or(DepthReading()); }

private Q_SLOTS:
    void init()
    {
        m_cluster = std::make_shared<FakeTransport>();
        m_ledger = std::make_shared<FixedLedger>();
        m_cluster->addTopic(m_dlt, 3, {{u"retention.ms"_s, u"1000"_s}});
        reconnect();
    }

    void mergesPartitionsNewestFirst_data()
    {
        QTest::addColumn<ReadAhead>("ahead");
        QTest::newRow("on demand") << ReadAhead::None;
        QTest::newRow("prefetch") << ReadAhead::Allowed;
    }
    void mergesPartitionsNewestFirst()
    {
        QFETCH(ReadAhead, ahead);
        constexpr int count = 4000;
        for (int time = 1; time <= count; ++time)
            add(time <= 300 ? 2 : time % 7 == 0, time);
        const auto pass = reader({}, ahead);
        auto first = await(pass->nextPacked());
        QVERIFY(first);
        unpack(*first);
        QCOMPARE(first->letters.front().expiresAt, count + 1000);
        QCOMPARE_LE(m_cluster->recordsFetched(), 400);
        add(0, count + 1); // after the end offsets were fixed
        const auto rest = readRest(pass);
        first->letters.insert(first->letters.end(), rest.letters.begin(), rest.letters.end());
        QCOMPARE(first->letters.size(), count);
        for (EpochMs time = count; const DeadLetter &letter : first->letters)
            QCOMPARE(letter.failedAt, time--);
        QCOMPARE(rest.last.total, count);
        QVERIFY(rest.last.tellsAll());
        QCOMPARE(m_cluster->recordsFetched(), count);
        QCOMPARE(m_cluster->openFetches(), 0);
    }

    void readsAllTopics()
    {
        add(0, 1);
        add(1, 3);
        m_cluster->addTopic(u"compact"_s, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        m_cluster->append(u"compact"_s, {.timestamp = 2, .key = "k"_ba});
        const auto lister
            = []() -> QCoro::Task<Result<QStringList>> { co_return QString(u"dlt gone compact"_s).split(u' '); };
        const auto read = readRest(makeReader(m_connection, {}, ReadAhead::Allowed, lister));
        QCOMPARE(read.ids(), u"1:0 0:0 0:0"_s);
        QCOMPARE(read.letters[1].address.queue, u"compact"_s);
        QVERIFY(!read.letters[1].expiresAt);

        m_cluster->topic(u"compact"_s).denied = {Call::Fetch};
        const Error denied = readRest(makeReader(m_connection, {}, ReadAhead::None, lister)).error.value_or(Error());
        QCOMPARE(denied.kind, ErrorKind::Forbidden);
        QVERIFY(denied.serverText.contains(u"compact"));
        m_cluster->deleteTopic(m_dlt);
        QCOMPARE(readRest(reader()).error.value_or(Error()).kind, ErrorKind::NotFound);
    }

    void filtersUnorderedTimestamps()
    {
        for (const EpochMs time : {10, 50, 20, 5, 90, 30, 60})
            add(0, time);
        add(1, 1);
        QCOMPARE(readRest(reader({.since = 20, .until = 60})).ids(), u"0:5 0:2 0:1"_s);
        QCOMPARE(m_cluster->recordsFetched(), 6);
        const auto none = readRest(reader({.since = 100}));
        QVERIFY(!none.error && none.letters.empty());
    }

    void stopsEarlyWithLogAppendTime()
    {
        fill(50);
        m_cluster->topic(m_dlt).config.insert(u"message.timestamp.type"_s, u"LogAppendTime"_s);
        QCOMPARE(readRest(reader({.since = 3, .until = 5})).ids(), u"0:3 0:2"_s);
        QCOMPARE(m_cluster->recordsFetched(), 2);
    }

    void filtersByStateAndSkipsHandledStretches()
    {
        fill(5000);
        handle(1, 4997);
        handle(4998, 4999);
        QCOMPARE(readRest(reader()).ids(), u"0:4999 0:4997 0:0"_s);
        QCOMPARE(m_cluster->recordsFetched(), 4);
        const auto handled = readRest(reader({.states = StateFilter::Handled, .since = 4997}));
        QCOMPARE(handled.ids(), u"0:4998 0:4996"_s);
        QVERIFY(handled.letters.front().handling == (Handling{HandledState::Discarded, u"ann"_s, 7, u"stale"_s}));
        const auto all = readRest(reader({.states = StateFilter::All, .since = 4999}));
        QCOMPARE(all.ids(), u"0:4999 0:4998"_s);
        QCOMPARE(all.letters.front().handling.state, HandledState::Open);

        m_ledger->result = fail({.kind = ErrorKind::Unavailable});
        QCOMPARE(readRest(reader()).error.value_or(Error()).kind, ErrorKind::Unavailable);
        QVERIFY(!depth().depth);
    }

    void crossesHugeGapsInFewFetches()
    {
        add(0, 1);
        m_cluster->skip(m_dlt, 0, 5'000'000'000);
        add(0, 2);
        QCOMPARE(readRest(reader()).ids(), u"0:5000000001 0:0"_s);
        QCOMPARE_LT(m_cluster->calls(Call::Fetch), 30);
    }

    void shrinksAWindowOfLargeRecords()
    {
        const QByteArray large(qsizetype(1024) * 1024, 'x'); // shared by all
        for (int time = 1; time <= 300; ++time)
            add(0, time, large);
        const auto pass = reader();
        const auto first = await(pass->next());
        QVERIFY(first);
        QCOMPARE(first->letters.size(), 16);
        QCOMPARE(first->letters.front().messageId, u"0:299"_s);
        QCOMPARE_LT(m_cluster->recordsFetched(), 200);
        QCOMPARE(readRest(pass).letters.size(), 300 - 16);
    }

    void reportsRetentionAndOpenTransactions()
    {
        fill(1000);
        m_cluster->topic(m_dlt).partitions[0].lastStable = 990;
        m_connection->transactions.listLimit = {};
        const auto pass = reader();
        QCOMPARE(await(pass->next()).value_or(LetterPage()).letters.size(), 400);
        m_cluster->expireBefore(m_dlt, 0, 100);
        const auto rest = readRest(pass);
        QCOMPARE(rest.letters.size(), 490);
        QCOMPARE(rest.last.report.expired, 100);
        QCOMPARE(rest.last.unseen, 10);
        QCOMPARE(rest.last.report.unseenReason, UnseenReason::OpenTransaction);
    }

    void waitsForTheTransactionsThatWereOpenAtItsStart()
    {
        fill(10);
        m_connection->transactions.listLimit = std::chrono::hours(1);
        auto &stable = m_cluster->topic(m_dlt).partitions[0].lastStable;
        stable = 7;
        m_cluster->intercept = [&](Call call, const QString &) {
            if (call == Call::Offsets) { // a transaction is always open
                add(0, 11);
                ++*stable;
            }
            return std::optional<Error>();
        };
        const auto all = readRest(reader());
        QCOMPARE_GE(all.letters.size(), 10);
        QVERIFY(all.last.tellsAll());
    }

    void retriesAFailedPageWithoutLoss()
    {
        fill(1000);
        const auto pass = reader();
        m_cluster->failNext(Call::Offsets, {.kind = ErrorKind::Timeout});
        QVERIFY(!await(pass->next()));
        QCOMPARE(await(pass->next()).value_or(LetterPage()).letters.size(), 400);
        m_cluster->failNext(Call::Fetch, {.kind = ErrorKind::Network});
        QVERIFY(!await(pass->next()));
        QCOMPARE(readRest(pass).letters.size(), 600);
    }

    void retriesWithTwoWindowsPending()
    {
        fill(4000);
        const auto pass = reader({}, ReadAhead::Allowed);
        QVERIFY(await(pass->next()));
        QCOMPARE(m_cluster->openFetches(), 2);
        m_cluster->failNext(Call::Fetch, {.kind = ErrorKind::Network});
        QVERIFY(!await(pass->next()));
        const auto rest = readRest(pass);
        QCOMPARE(rest.letters.size(), 3600);
        for (EpochMs time = 3600; const DeadLetter &letter : rest.letters)
            QCOMPARE(letter.failedAt, time--);
        QTRY_COMPARE(m_cluster->openFetches(), 0);
    }

    void failsIfTheTopicIsRecreated_data()
    {
        QTest::addColumn<int>("records");
        QTest::newRow("shorter") << 1;
        QTest::newRow("as long") << 500;
    }
    void failsIfTheTopicIsRecreated()
    {
        QFETCH(int, records);
        fill(500);
        const auto pass = reader();
        QVERIFY(await(pass->next()));
        m_cluster->addTopic(m_dlt, 3);
        fill(records);
        const auto rest = readRest(pass);
        QVERIFY(rest.letters.empty());
        QCOMPARE(rest.error.value_or(Error()).code, errors::recreatedInRead);
    }

    void stopsPrefetchingWhenDroppedOrClosed()
    {
        fill(3000);
        auto pass = reader({}, ReadAhead::Allowed);
        QVERIFY(await(pass->next()));
        QCOMPARE(m_cluster->openFetches(), 1);
        pass.reset();
        QTRY_COMPARE(m_cluster->openFetches(), 0);
        QCOMPARE_LT(m_cluster->recordsFetched(), 3000);

        pass = reader({}, ReadAhead::Allowed);
        QVERIFY(await(pass->next()));
        m_connection->close();
        QCOMPARE(readRest(pass).error.value_or(Error()).kind, ErrorKind::Cancelled);
        QTRY_COMPARE(m_cluster->openFetches(), 0);
    }

    void fetchesTheOriginalOfAShareGroupRecord()
    {
        const Record original{.timestamp = 5, .key = "k"_ba, .value = "body"_ba, .headers = {{"t", "1"_ba}}};
        m_cluster->append(u"pay"_s, original);
        m_cluster->append(m_dlt,
                          {.timestamp = 10,
                           .headers = {{"__dlq.errors.topic", "pay"_ba},
                                       {"__dlq.errors.partition", "0"_ba},
                                       {"__dlq.errors.offset", "0"_ba}}});
        const DeadLetter listed = readRest(reader()).letters.at(0);
        QVERIFY(listed.bodyNotKept && !listed.payload.isPresent());
        const auto details = [this](const DeadLetter &letter) { return await(letterDetails(m_connection, letter)); };
        DeadLetter whole = details(listed).value_or(DeadLetter());
        QCOMPARE(whole.key(), listed.key());
        const Record copy = toRecord(whole.payload.bytes(), whole.headers).value_or(Record());
        QVERIFY(copy.key == original.key && copy.value == original.value);
        QCOMPARE(copy.headers.size(), 4);
        QVERIFY(copy.headers.front() == original.headers.front());
        whole.payload = {};
        QVERIFY(details(whole).value_or(DeadLetter()).headers == whole.headers);

        const auto isMissing = [&] {
            const auto letter = details(listed);
            return letter && !letter->payload.isPresent();
        };
        m_cluster->topic(u"pay"_s).denied = {Call::Fetch};
        QVERIFY(!details(listed));
        m_cluster->expireBefore(u"pay"_s, 0, 1);
        QVERIFY(isMissing());
        m_cluster->deleteTopic(u"pay"_s);
        QVERIFY(isMissing());
        m_cluster->append(u"pay"_s, {.timestamp = 100'000, .value = "another"_ba});
        QVERIFY(isMissing());
    }

    void fetchesAPayloadThatWasLeftOut()
    {
        add(1, 1, "body");
        DeadLetter letter = readRest(reader()).letters.at(0);
        letter.payload = {};
        QCOMPARE(await(letterDetails(m_connection, letter)).value_or(DeadLetter()).payload.bytes(), "body");
        m_cluster->addTopic(m_dlt, 3);
        add(1, 1, "another");
        QVERIFY(!await(letterDetails(m_connection, letter)));
    }

    void countsOpenRecordsOnly()
    {
        for (int time = 1; time <= 10; ++time) {
            add(0, time); // at the even offsets
            m_cluster->skip(m_dlt, 0);
        }
        QCOMPARE(depth().depth, 10);
        QCOMPARE(depth().oldest, 1);
        QCOMPARE(m_cluster->recordsFetched(), 10); // the second poll fetched nothing
        handle(0, 8, 2);
        QCOMPARE(depth().depth, 6);
        QCOMPARE(depth().oldest, 5);
        m_cluster->remove(m_dlt, 0, 6); // handled, then compacted
        m_cluster->remove(m_dlt, 0, 12);
        m_cluster->expireBefore(m_dlt, 0, 3);
        QCOMPARE(readRest(reader({.states = StateFilter::All})).letters.size(), 6);
        QCOMPARE(depth().depth, 5);
        handle(8, 20, 2);
        reconnect();
        QCOMPARE(depth().depth, 0);
        QVERIFY(!depth().oldest);

        m_cluster->addTopic(m_dlt, 3);
        m_ledger->result = TopicMarks();
        fill(30);
        QCOMPARE(depth().depth, 30);
        QCOMPARE(readRest(reader()).letters.size(), 30);
    }

    void notesCompactionLater()
    {
        m_cluster->topic(m_dlt).config.insert(u"cleanup.policy"_s, u"compact"_s);
        fill(3);
        QCOMPARE(depth().depth, 3);
        m_cluster->remove(m_dlt, 0, 1);
        m_connection->census[m_dlt].trustedUntil = {};
        QCOMPARE(depth().depth, 2);
    }

    void boundsEachPoll()
    {
        fill(13'000);
        QCOMPARE(depth().depth, 13'000);
        QCOMPARE(depth().depth, 13'000);
        QCOMPARE(m_cluster->recordsFetched(),
                 10'000 + m_cluster->fetchLimit); // no gap so far, so the rest stays unread

        m_cluster->remove(m_dlt, 0, 5);
        m_cluster->remove(m_dlt, 0, 12'000);
        reconnect();
        QCOMPARE(depth().depth, 12'999);
        QCOMPARE(depth().depth, 12'998);

        handle(0, 5);
        handle(6, 12'000);
        handle(12'001, 13'000);
        reconnect();
        QCOMPARE(depth().depth, 0);
    }

    void givesAnUpperBoundWithoutReadAccess()
    {
        add(0, 1);
        m_cluster->skip(m_dlt, 0);
        m_cluster->topic(m_dlt).denied = {Call::Fetch, Call::Config};
        QCOMPARE(depth().depth, 2);
        QCOMPARE(depth().depth, 2);
        QCOMPARE(m_cluster->calls(Call::Fetch), 1);
    }

    void readsTheMockClusterWithoutSideEffects()
    {
        test::KafkaMock mock;
        mock.createTopic(m_dlt, 2);
        std::vector<Record> records;
        records.reserve(900);
        for (int at = 0; at < 900; ++at)
            records.push_back({.partition = at % 2, .timestamp = at + 1, .value = QByteArray::number(at)});
        records.back().key = QByteArray::fromHex("00ff");
        records.back().value.reset();
        records.back().headers = {{"t", ""_ba}, {"t", std::nullopt}};
        mock.produce(m_dlt, records);
        m_connection = std::make_shared<KafkaConnection>(makeTransport({.bootstrap = {mock.bootstrap()}}));
        m_connection->ledger = m_ledger;
        const auto read = readRest(reader({}, ReadAhead::Allowed));
        QCOMPARE(depth().depth, 900);
        m_connection->close();
        QCOMPARE(read.error.value_or(Error()).code, QString());
        QCOMPARE(read.letters.size(), records.size());
        for (const DeadLetter &letter : read.letters) {
            Record copy = toRecord(letter.payload.bytes(), letter.headers).value_or(Record());
            copy.partition = letter.address.partitionId.toInt();
            copy.timestamp = letter.failedAt;
            QVERIFY(copy == records.back());
            records.pop_back();
        }
        QCOMPARE(mock.requests(test::KafkaMock::Api::JoinGroup), 0);
        QCOMPARE(mock.requests(test::KafkaMock::Api::OffsetCommit), 0);
    }
};

QTEST_GUILESS_MAIN(TestKafkaReader)
#include "tst_kafkareader.moc"
