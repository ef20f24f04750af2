// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaclient.h"
#include "messages/diagnosis/cause/causekey.h"
#include "monitoring/dlq/dlqindex.h"
#include "journal/marks/journalmarks.h"
#include "session/session.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "support/faketransport.h"
#include "support/seed.h"

#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

namespace {

const QString indexedDlq = u"orders-dlt"_s;

//! A DLQ that outlives the clients that read it.
class ChangingDlq
{
public:
    virtual ~ChangingDlq() = default;
    virtual std::unique_ptr<Broker> connect(Journal &journal) = 0;
    virtual void add(int number, const QString &error) = 0;
    virtual void remove(qsizetype position) = 0; //!< as a colleague; 0 is the newest
    virtual void expire(qsizetype count) = 0;
    virtual void recreate() = 0;
    virtual void loseNewest(qsizetype count) = 0;
    virtual std::vector<DeadLetter> letters() = 0; //!< by a fresh read
};

//! Listed newest first, as on Queen.
class TableDlq final : public ChangingDlq
{
public:
    std::unique_ptr<Broker> connect(Journal &) override
    {
        auto broker = std::make_unique<FakeBroker>();
        BrokerInfo info = broker->info();
        info.capabilities.newestFirst = true;
        broker->setInfo(info);
        broker->setQueues({{.name = indexedDlq}});
        broker->setPageSize(7);
        broker->depths.always([this] { return std::vector<DepthReading>{{indexedDlq, {}, std::ssize(m_letters)}}; });
        m_client = broker.get();
        publish();
        return broker;
    }
    void add(int number, const QString &error) override
    {
        m_letters.insert(m_letters.begin(), sampleLetter(number, indexedDlq))->error = error;
        publish();
    }
    void remove(qsizetype position) override
    {
        m_letters.erase(m_letters.begin() + position);
        publish();
    }
    void expire(qsizetype count) override
    {
        m_letters.resize(m_letters.size() - size_t(count));
        publish();
    }
    void recreate() override { expire(std::ssize(m_letters)); }
    void loseNewest(qsizetype) override { }
    std::vector<DeadLetter> letters() override { return m_letters; }

private:
    void publish()
    {
        if (m_client)
            m_client->setLetters(m_letters);
    }

    std::vector<DeadLetter> m_letters;
    QPointer<FakeBroker> m_client;
};

//! A Kafka topic with a shared ledger.
class LogDlq final : public ChangingDlq
{
public:
    LogDlq()
    {
        m_cluster->addTopic(u"orders"_s);
        m_cluster->addTopic(u"ledger"_s, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        recreate();
        m_colleague.loader().load({.queue = u"orders"_s});
        m_colleague.open(connect(m_journal));
        QTRY_VERIFY(m_colleague.isReady());
    }
    std::unique_ptr<Broker> connect(Journal &journal) override
    {
        return std::make_unique<kafka::KafkaClient>(
            BrokerEndpoint{.options = {{u"ledgerTopic"_s, u"ledger"_s}}, .marks = handledMarks(journal, u"kafka"_s)},
            m_cluster->another());
    }
    void add(int number, const QString &error) override
    {
        m_cluster->append(
            indexedDlq,
            {.partition = number % partitions,
             .timestamp = sampleLetter(number).failedAt,
             .value = "{}",
             .headers = {{"kafka_dlt-original-topic", "orders"}, {"kafka_dlt-exception-message", error.toUtf8()}}});
        if (number % 5 == 0)
            m_cluster->skip(indexedDlq, number % partitions); // a transaction marker
    }
    void remove(qsizetype position) override
    {
        QVERIFY(await(m_colleague.redriver().execute(RedriveRequest::remove(letters().at(size_t(position)), u"test"_s)))
                    .removed);
    }
    void expire(qsizetype count) override
    {
        const auto records = m_cluster->records(indexedDlq);
        for (const kafka::Record &record : records | std::views::take(count))
            m_cluster->expireBefore(indexedDlq, record.partition, record.offset + 1);
    }
    void recreate() override { m_cluster->addTopic(indexedDlq, partitions); }
    void loseNewest(qsizetype count) override
    {
        for (int partition = 0; const auto &log : m_cluster->topic(indexedDlq).partitions)
            m_cluster->truncate(indexedDlq, partition++, std::max(log.begin, log.end - count));
    }
    std::vector<DeadLetter> letters() override
    {
        std::vector<DeadLetter> all;
        for (const auto reader = m_colleague.client()->read({.queue = indexedDlq}, ReadAhead::None); !reader->atEnd();)
            std::ranges::move(await(reader->next()).value().letters, std::back_inserter(all));
        return all;
    }

private:
    static constexpr int partitions = 3;
    std::shared_ptr<FakeTransport> m_cluster = std::make_shared<FakeTransport>();
    QTemporaryDir m_folder;
    Journal m_journal{m_folder.filePath(u"journal.sqlite"_s)};
    Session m_colleague{{.id = u"colleague"_s, .samplePace = 3600}, m_journal, QThreadPool::globalInstance()};
};

} // namespace

//! The index has the same causes as the broker after any sequence of changes and restarts.
class TestIndexProperty : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<ChangingDlq> m_dlq;
    std::unique_ptr<Session> m_session;
    QRandomGenerator m_random;
    int m_serial = 0;
    QStringList m_steps;

    void start()
    {
        m_steps += u"start"_s;
        const ConnectionProfile profile{.id = u"shop"_s, .url = QUrl(u"http://broker.example"_s), .samplePace = 3600};
        m_session = std::make_unique<Session>(profile, *m_journal, QThreadPool::globalInstance());
        m_session->index().setPace({.ofAQueue = {}, .longestPause = {}});
        m_session->index().start();
        m_session->loader().setDeferral([](const LetterQuery &) { return true; });
        m_session->open(m_dlq->connect(*m_journal));
        QTRY_VERIFY(m_session->depth().sampledAt() > 0);
        QTRY_VERIFY(!m_session->queues().empty());
        QTRY_VERIFY(m_session->index().isIdle());
    }

    void poll()
    {
        const QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        m_session->depth().sampleNow();
        QVERIFY(QTest::qWaitFor([&] { return !sampled.isEmpty() && m_session->index().isIdle(); }, 60'000));
    }

    void change()
    {
        static const QStringList errors{u"Disk full"_s, u"Card declined"_s, u"Carrier timed out"_s,
                                        u"Ledger is closed"_s};
        const auto depth = int(m_dlq->letters().size());
        const int kind = depth == 0 ? 0 : depth > 80 ? 8 : m_random.bounded(10);
        if (kind < 2) {
            m_steps += u"lose"_s;
            m_dlq->loseNewest(m_random.bounded(1, 5));
        }
        if (kind < 5) {
            m_steps += u"arrive"_s;
            for (int count = m_random.bounded(1, 16); count > 0; --count)
                m_dlq->add(++m_serial, errors[m_random.bounded(errors.size())]);
        } else if (kind < 7) {
            m_steps += u"remove"_s;
            m_dlq->remove(m_random.bounded(depth));
        } else if (kind < 9) {
            m_steps += u"expire"_s;
            m_dlq->expire(m_random.bounded(1, depth + 1));
        } else {
            m_steps += u"recreate"_s;
            m_dlq->recreate();
        }
    }

    [[nodiscard]] QMap<QString, qint64> indexed() const
    {
        QMap<QString, qint64> counts;
        if (const auto history = m_session->index().history({indexedDlq, {}})) {
            for (const CauseHistory &cause : history->causes) {
                if (cause.count > 0)
                    counts[CauseKey::parse(cause.text).statement] = cause.count;
            }
        }
        return counts;
    }

private Q_SLOTS:
    void cleanup()
    {
        if (QTest::currentTestFailed())
            qInfo().noquote() << m_steps.join(u' ');
        m_session.reset();
        m_dlq.reset();
        m_journal.reset();
    }

    void theShownListFollowsALogThatReusesOffsets()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_folder->filePath(u"journal.sqlite"_s));
        m_dlq = std::make_unique<LogDlq>();
        m_dlq->add(1, u"Lost"_s);
        start();
        m_session->loader().setDeferral({});
        m_session->loader().load({.queue = indexedDlq});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        m_dlq->loseNewest(1);
        m_dlq->add(4, u"New"_s);
        poll();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QCOMPARE(m_session->letters().total(), 1);
        QCOMPARE(m_session->letters().store().entries()[0].error(), u"New"_s);
        QTRY_COMPARE(indexed(), (QMap<QString, qint64>{{u"New"_s, 1}}));
    }

    void followsTheBroker_data()
    {
        QTest::addColumn<bool>("isLog");
        QTest::newRow("table") << false;
        QTest::newRow("log") << true;
    }

    void followsTheBroker()
    {
        QFETCH(const bool, isLog);
        m_random.seed(seed());
        m_steps.clear();
        m_folder = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_folder->filePath(u"journal.sqlite"_s));
        m_dlq = isLog ? std::unique_ptr<ChangingDlq>(std::make_unique<LogDlq>()) : std::make_unique<TableDlq>();
        start();
        for (int step = 0; step < 40 && !QTest::currentTestFailed(); ++step) {
            if (m_random.bounded(4) > 0) {
                change();
            } else {
                m_steps += u"quit"_s;
                m_session.reset();
                for (int count = m_random.bounded(5); count > 0; --count)
                    change();
                start();
            }
            poll();
            poll();
            QMap<QString, qint64> expected;
            const auto letters = m_dlq->letters();
            for (const DeadLetter &letter : letters)
                ++expected[letter.error];
            QCOMPARE(indexed(), expected);
            QCOMPARE(m_session->counts().of(indexedDlq), std::ssize(letters));
        }
    }
};

QTEST_GUILESS_MAIN(TestIndexProperty)
#include "tst_indexproperty.moc"
