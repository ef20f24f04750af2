// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "contract/cases.h"
#include "contract/fakes.h"
#include "contract/kafkaharness.h"
#include "contract/sqsharness.h"
#include "models/brokers/ezgh/ezghpractice.h"
#include "support/kafkamock.h"
#include "support/sqsstub.h"

#include "brokers/markhandled.h"
#include "brokers/queen/queenclient.h"
#include "journal/marks/journalmarks.h"
#include "practice/practicebroker.h"
#include "redrive/redriver.h"

#include <algorithm>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::contract;
using namespace Qt::StringLiterals;

namespace {

class QueenHarness final : public Harness
{
public:
    explicit QueenHarness(practice::Profile profile)
        : m_server({.profile = profile, .letters = 0, .consumers = false})
    {
        if (!m_server.start())
            qFatal("the practice broker does not start");
        queue = u"contract"_s;
        destination = {queue, u"p1"_s};
        hasPages = profile != practice::Profile::Cpp015;
        broker = std::make_unique<queen::QueenClient>(BrokerEndpoint{.url = m_server.url()},
                                                      queen::PageSize{.rows = 4, .overlap = 1});
    }

    void addDeadLetter(const QByteArray &payload) override
    {
        m_server.addDeadLetter(queue, u"p1"_s, u"billing"_s, u"dead-%1"_s.arg(++m_added), payload, u"failed"_s);
    }
    QByteArrayList deadPayloads() override
    {
        const auto payloads = m_server.deadPayloads(queue);
        return {payloads.begin(), payloads.end()};
    }
    std::vector<Stored> arrived() override
    {
        std::vector<Stored> messages;
        for (const auto &message : m_server.messages(queue)) {
            messages.push_back({.payload = message.payload});
            for (const auto &[name, value] : message.headers)
                messages.back().headers.insert(QString::fromUtf8(name), value);
        }
        return messages;
    }

private:
    practice::PracticeBroker m_server;
    int m_added = 0;
};

class EzghHarness final : public Harness
{
public:
    EzghHarness()
        : m_server({.letters = 0, .options = everythingConfirmed})
    {
        queue = QString::fromLatin1(practice::ezghnames::dead);
        headerType = u"string"_s;
        manyLetters = 105;
        broker = std::move(m_server.client);
    }

    void addDeadLetter(const QByteArray &payload) override
    {
        m_server.broker.with([&](practice::EzghWorld &world) {
            world.addDeadLetter(*world.named(practice::ezghnames::dead), world.named(practice::ezghnames::orders)->id,
                                {.body = payload});
        });
    }
    QByteArrayList deadPayloads() override
    {
        QByteArrayList payloads;
        for (const auto &message : m_server.lying(practice::ezghnames::dead))
            payloads += message.body;
        return payloads;
    }
    std::vector<Stored> arrived() override
    {
        std::vector<Stored> messages;
        for (const auto &message : m_server.lying(practice::ezghnames::orders)) {
            messages.push_back({.payload = message.body});
            for (const auto &[name, value] : message.attributes)
                messages.back().headers.insert(QString::fromUtf8(name), value);
        }
        return messages;
    }
    qsizetype held() override
    {
        return std::ranges::count_if(m_server.lying(practice::ezghnames::dead),
                                     [&](const auto &message) { return message.hiddenUntilMs > m_server.now(); });
    }
    void expireHolds() override { m_server.pass(std::chrono::seconds(20)); }

private:
    EzghPractice m_server;
};

class SqsStubHarness final : public SqsHarness
{
public:
    explicit SqsStubHarness(bool fifo)
        : m_fifo(fifo)
    {
        if (fifo) {
            queue += u".fifo"_s;
            destination = {u"orders.fifo"_s, u"group"_s};
        }
        manyLetters = 25;
        m_server.add(destination.queue, queue);
        m_server.add(queue);
        connectTo(m_server.url());
    }

    void addDeadLetter(const QByteArray &payload) override
    {
        const auto id = u"m-%1"_s.arg(++m_added);
        m_server.put(queue, id, QString::fromUtf8(payload), m_fifo ? id : QString());
    }
    QByteArrayList deadPayloads() override
    {
        QByteArrayList payloads;
        for (const auto &message : m_server.queue(queue).messages)
            payloads += message.body.toUtf8();
        return payloads;
    }
    std::vector<Stored> arrived() override
    {
        std::vector<Stored> messages;
        for (const auto &message : m_server.queue(destination.queue).messages)
            messages.push_back(stored(message.body, message.attributes));
        return messages;
    }
    qsizetype held() override { return m_server.hidden(queue); }

private:
    SqsStub m_server;
    bool m_fifo;
    int m_added = 0;
};

class FakeHarness final : public Harness
{
public:
    FakeHarness()
    {
        broker = std::make_unique<FakeBroker>();
        BrokerInfo info = fake().info();
        info.capabilities.headers.carried = true;
        fake().setInfo(info);
        fake().setPageSize(4);
    }

    void addDeadLetter(const QByteArray &payload) override
    {
        auto letters = fake().lettersThere();
        letters.insert(letters.begin(), sampleLetter(int(letters.size()), queue))->payload = Slice::of(payload);
        fake().setLetters(std::move(letters));
    }
    QByteArrayList deadPayloads() override
    {
        QByteArrayList payloads;
        for (const DeadLetter &letter : fake().lettersThere())
            payloads += letter.payload.bytes();
        return payloads;
    }
    std::vector<Stored> arrived() override
    {
        std::vector<Stored> messages;
        std::ranges::transform(fake().stored(), std::back_inserter(messages), storedOf);
        return messages;
    }

private:
    FakeBroker &fake() { return static_cast<FakeBroker &>(*broker); }
};

class IdlessHarness final : public Harness
{
public:
    IdlessHarness()
    {
        server->name = queue;
        broker = std::make_unique<IdlessBroker>(server);
    }

    void addDeadLetter(const QByteArray &payload) override { server->messages.push_back({.payload = payload}); }
    QByteArrayList deadPayloads() override
    {
        QByteArrayList payloads;
        for (const auto &message : server->messages)
            payloads += message.payload;
        return payloads;
    }
    std::vector<Stored> arrived() override { return fake().arrived; }
    qsizetype held() override
    {
        return std::ranges::count_if(server->messages, [](const auto &message) { return message.holder; });
    }
    PlainBroker &fake() { return static_cast<PlainBroker &>(*broker); }

    std::shared_ptr<AckQueue> server = std::make_shared<AckQueue>();
};

//! The journal's marks, with an error on demand.
class FaultyMarks final : public HandledMarks
{
public:
    explicit FaultyMarks(Journal &journal)
        : m_marks(handledMarks(journal, u"contract"_s))
    { }

    QCoro::Task<Result<bool>> mark(LetterKey letter) override
    {
        return broken ? failure<bool>() : m_marks->mark(std::move(letter));
    }
    QCoro::Task<Result<QSet<LetterKey>>> markedAmong(std::vector<LetterKey> letters) override
    {
        return broken ? failure<QSet<LetterKey>>() : m_marks->markedAmong(std::move(letters));
    }
    QCoro::Task<Result<qint64>> count(QString queue) override
    {
        return broken ? failure<qint64>() : m_marks->count(std::move(queue));
    }

    bool broken = false;

private:
    template <typename T>
    static QCoro::Task<Result<T>> failure()
    {
        co_return fail({.kind = ErrorKind::Unavailable, .code = u"journal"_s});
    }

    std::shared_ptr<HandledMarks> m_marks;
};

class AppendOnlyHarness final : public Harness
{
public:
    AppendOnlyHarness() { broker = std::make_unique<AppendOnlyBroker>(marks); }

    void addDeadLetter(const QByteArray &payload) override { fake().append(queue, payload); }
    //! The log, less what the journal has marked.
    QByteArrayList deadPayloads() override
    {
        const auto stored = handledMarks(journal(), u"contract"_s);
        QByteArrayList payloads;
        for (const DeadLetter &record : fake().lettersThere()) {
            if (await(stored->markedAmong({record.key()})) == QSet<LetterKey>())
                payloads += record.payload.bytes();
        }
        return payloads;
    }
    std::vector<Stored> arrived() override { return fake().arrived; }
    AppendOnlyBroker &fake() { return static_cast<AppendOnlyBroker &>(*broker); }

    std::shared_ptr<FaultyMarks> marks = std::make_shared<FaultyMarks>(journal());
};

template <typename Kind, typename... Args>
MakeHarness harnessOf(Args... args)
{
    return [=] { return std::make_unique<Kind>(args...); };
}

} // namespace

//! What every broker must do (cases.cpp), and what only the fakes can show.
class TestContract : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void contract_data()
    {
        addRows({{"queen-0.15", harnessOf<QueenHarness>(practice::Profile::Cpp015)},
                 {"queen-1.3", harnessOf<QueenHarness>(practice::Profile::Pg13)},
                 {"queen-1.4", harnessOf<QueenHarness>(practice::Profile::Pg14)},
                 {"queen-1.6", harnessOf<QueenHarness>(practice::Profile::Pg16)},
                 {"queen-2", harnessOf<QueenHarness>(practice::Profile::Raft2)},
                 {"queen-2.7", harnessOf<QueenHarness>(practice::Profile::Raft27)},
                 {"ezgh", harnessOf<EzghHarness>()},
                 {"sqs", harnessOf<SqsStubHarness>(false)},
                 {"sqs-fifo", harnessOf<SqsStubHarness>(true)},
                 {"kafka", harnessOf<KafkaHarness<KafkaMock>>()},
                 {"fake", harnessOf<FakeHarness>()},
                 {"idless", harnessOf<IdlessHarness>()},
                 {"append-only", harnessOf<AppendOnlyHarness>()}});
    }
    void contract() { runRow(); }

    void lostLeaseSettlesNothing()
    {
        IdlessHarness harness;
        harness.addDeadLetter("1");
        const auto letter = readAll(harness).at(0);
        const auto lease = harness.broker->lease();
        QCOMPARE(await(lease->reserve(letter)), Reservation::Held);
        harness.server->closeChannel();
        QCOMPARE(await(lease->settle(letter)).error_or(Error()).code, leaseLostError().code);
        QCOMPARE(await(lease->reserve(letter)), Reservation::LeaseLost);
        QCOMPARE(harness.deadPayloads(), QByteArrayList{"1"});
        QCOMPARE(await(harness.broker->lease()->reserve(letter)), Reservation::Held);
    }

    void leaseLostAfterThePushIsReported()
    {
        IdlessHarness harness;
        harness.addDeadLetter("1");
        harness.fake().pushes.answerWith([&](const PushItem &item) {
            harness.server->closeChannel();
            return PushReceipt{.to = item.to};
        });
        Redriver redriver({.broker = u"contract"_s}, harness.journal());
        redriver.setBroker(harness.broker.get());
        const auto request = RedriveRequest::republish(readAll(harness).at(0), "2", harness.destination, true);
        QCOMPARE(await(redriver.execute(request)).outcome, Outcome::SentNotRemoved);
        QCOMPARE(await(redriver.execute(request)).outcome, Outcome::Refused);
        QCOMPARE(harness.fake().pushes.count(), 1);
        QCOMPARE(harness.deadPayloads(), QByteArrayList{"1"});
    }

    void unreadableMarksAreAnError()
    {
        AppendOnlyHarness harness;
        for (int i = 0; i < 3; ++i)
            harness.addDeadLetter(QByteArray::number(i));
        const auto letters = readAll(harness);
        const auto lease = harness.broker->lease();
        QVERIFY(await(lease->settle(letters.at(0))));
        harness.marks->broken = true;
        const auto reader = harness.broker->read({}, ReadAhead::None);
        QCOMPARE(await(reader->next()).error_or(Error()).code, u"journal"_s);
        QCOMPARE(await(harness.broker->depth()).error_or(Error()).code, u"journal"_s);
        QCOMPARE(await(lease->reserve(letters.at(1))).error_or(Error()).code, u"journal"_s);
        QCOMPARE(await(lease->settle(letters.at(1))).error_or(Error()).code, u"journal"_s);

        // The retry delivers the page that could not be checked.
        harness.marks->broken = false;
        QVERIFY(!reader->atEnd());
        QCOMPARE(await(reader->next()).value_or(LetterPage()).letters.size(), 2U);
        QVERIFY(reader->atEnd());
        QCOMPARE(await(lease->reserve(letters.at(0))), Reservation::Gone);
        QCOMPARE(harness.fake().lettersThere().size(), 3U);
    }

    void depthLessMarksIsNeverAGuess()
    {
        AppendOnlyHarness harness;
        for (const auto &row : {u"0-0"_s, u"0-1"_s})
            QVERIFY(await(harness.marks->mark({.rowId = row, .queue = u"a"_s})));
        const auto readings = await(depthWithoutHandled({{.queue = u"a"_s, .depth = 5, .oldest = 7},
                                                         {.queue = u"a"_s, .depth = 1},
                                                         {.queue = u"a"_s},
                                                         {.queue = u"a"_s, .group = u"g"_s, .depth = 5},
                                                         {.queue = u"b"_s, .depth = 5, .oldest = 7}},
                                                        harness.marks));
        QVERIFY(readings);
        QList<qint64> depths;
        for (const DepthReading &reading : *readings)
            depths += reading.depth.value_or(-1);
        QCOMPARE(depths, (QList<qint64>{3, 0, -1, -1, 5}));
        QVERIFY(!readings->front().oldest && readings->back().oldest == 7);
    }
};

QTEST_GUILESS_MAIN(TestContract)
#include "tst_contract.moc"
