// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "passhelpers.h"
#include "queuemodel.h"

#include "brokers/broker.h"
#include "brokers/rabbitmq/passerrors.h"
#include "support/rabbitserver.h"
#include "support/scale.h"

#include <QJsonArray>
#include <QSet>
#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

class StreamMarksInMemory final : public HandledMarks
{
public:
    // NOLINTBEGIN(performance-unnecessary-value-param)
    QCoro::Task<Result<bool>> mark(LetterKey letter) override
    {
        const bool isNew = !m_keys.contains(letter);
        m_keys += letter;
        co_return isNew;
    }
    QCoro::Task<Result<QSet<LetterKey>>> markedAmong(std::vector<LetterKey> letters) override
    {
        co_return QSet<LetterKey>(letters.begin(), letters.end()) & m_keys;
    }
    QCoro::Task<Result<qint64>> count(QString /*queue*/) override { co_return m_keys.size(); }
    // NOLINTEND(performance-unnecessary-value-param)

private:
    QSet<LetterKey> m_keys;
};

} // namespace

class TestRabbitLivePasses : public QObject
{
    Q_OBJECT

    using Type = RabbitServer::QueueType;
    const QString m_dlq = u"orders.dlq"_s;
    std::unique_ptr<RabbitServer> m_server;
    std::shared_ptr<MemoryRescueLog> m_log;
    std::unique_ptr<Broker> m_broker;

    void fill(Type type, const std::vector<RabbitMessage> &messages, const QJsonObject &arguments = {})
    {
        m_server->declareDlq(u"orders"_s, m_dlq, type, arguments);
        m_server->deadLetter(u"orders"_s, m_dlq, messages);
    }
    Result<LetterPage> read(bool anyway = false)
    {
        return readWhole(m_broker->read({.queue = m_dlq, .whateverItDoes = anyway}, ReadAhead::Allowed));
    }
    std::vector<DeadLetter> letters() { return read().value_or(LetterPage()).letters; }

private Q_SLOTS:
    void init()
    {
        m_server = std::make_unique<RabbitServer>();
        QVERIFY(m_server->isRunning());
        m_log = std::make_shared<MemoryRescueLog>();
        auto endpoint = m_server->endpoint();
        endpoint.rescues = m_log;
        endpoint.marks = std::make_shared<StreamMarksInMemory>();
        auto broker = makeBroker(endpoint);
        QVERIFY(broker);
        m_broker = *std::move(broker);
        QVERIFY(await(m_broker->probe()));
    }

    void cleanup()
    {
        if (m_broker)
            await(m_broker->giveBack());
        m_broker.reset();
        m_server.reset();
    }

    void keepsTheOrder_data()
    {
        QTest::addColumn<bool>("quorum");
        QTest::newRow("classic") << false;
        QTest::newRow("quorum") << true;
    }

    void keepsTheOrder()
    {
        QFETCH(const bool, quorum);
        fill(quorum ? Type::Quorum : Type::Classic, RabbitServer::numbered(400));
        const auto all = letters();
        QCOMPARE(all.size(), 400U);
        auto expected = bodiesOf(all);
        QCOMPARE(bodiesOf(letters()), expected);
        QCOMPARE(settled(*m_broker->lease(), all[3]), RemoveStatus::Removed);
        await(m_broker->giveBack());
        expected.removeAt(3);
        QCOMPARE(m_server->bodies(m_dlq), expected);
    }

    void repeatedReadsLoseAndDoubleNothing_data()
    {
        QTest::addColumn<int>("limit");
        QTest::addColumn<int>("reads");
        QTest::newRow("default") << -1 << scaled(24, 50);
        QTest::newRow("1") << 1 << 4;
        QTest::newRow("0") << 0 << 3;
    }

    void repeatedReadsLoseAndDoubleNothing()
    {
        QFETCH(const int, limit);
        QFETCH(const int, reads);
        auto messages = RabbitServer::withBodies({"a", "twin", "twin", "b", "c"});
        messages[4].headers = {{u"tenant"_s, 7}, {u"CC"_s, QJsonArray{u"nowhere"_s}}};
        fill(Type::Quorum, messages, limit < 0 ? QJsonObject() : QJsonObject{{u"x-delivery-limit"_s, limit}});
        QSet<LetterKey> keys;
        qint64 renewed = 0;
        for (int i = 0; i < reads; ++i) {
            const auto page = read();
            QCOMPARE(codeOf(page), u"no error"_s);
            QCOMPARE(page->letters.size(), 5U);
            QVERIFY2(page->tellsAll(),
                     qPrintable(
                         u"%1 unseen, reason %2"_s.arg(page->unseen.value_or(0)).arg(int(page->report.unseenReason))));
            renewed += page->report.renewals.renewed;
            for (const DeadLetter &letter : page->letters)
                keys += letter.key();
        }
        QCOMPARE_GE(renewed, 5);
        QCOMPARE(keys.size(), 5);
        QTRY_COMPARE(m_server->ready(m_dlq), 5);
        QVERIFY(m_log->entries.empty());
    }

    void settlesAfterARenewal()
    {
        fill(Type::Quorum, RabbitServer::numbered(5));
        const auto all = letters();
        QCOMPARE(all.size(), 5U);
        m_server->spendDeliveries(m_dlq, 19);
        QCOMPARE(settled(*m_broker->lease(), all.at(1)), RemoveStatus::Removed);
        await(m_broker->giveBack());
        QCOMPARE(inAnyOrder(m_server->bodies(m_dlq)), bodiesOf({all[0], all[2], all[3], all[4]}));
    }

    void aReadOnlyConnectionRefusesAUsedQueue()
    {
        fill(Type::Quorum, RabbitServer::numbered(3));
        m_server->spendDeliveries(m_dlq, 20);
        m_server->awaitStatistics(m_dlq);
        m_log->writable = false;
        QCOMPARE(codeOf(read()), rabbitmq::passerror::readOnly);
        QCOMPARE(m_server->ready(m_dlq), 3);
        QCOMPARE(read(true)->report.renewals.dropped, 1);
        QCOMPARE(m_log->entries.size(), 1U);
        QCOMPARE(read(true).error_or(Error()).deliveriesLeft, 0);
        QCOMPARE(m_server->ready(m_dlq), 2);
    }

    void theCountOfAQuorumSourceIsNoLoss()
    {
        m_server->declareQueue(m_dlq, Type::Quorum);
        m_server->declareQueue(u"strict"_s, Type::Quorum,
                               {{u"x-dead-letter-exchange"_s, u""_s}, {u"x-dead-letter-routing-key"_s, m_dlq}});
        m_server->publish(u"strict"_s, RabbitServer::numbered(3));
        m_server->spendDeliveries(u"strict"_s, 20);
        m_server->startConsumer(u"strict"_s, 3);
        m_server->stopConsumers();
        QTRY_COMPARE(m_server->ready(m_dlq), 3);
        m_server->awaitStatistics(m_dlq);
        m_log->writable = false;
        QCOMPARE(letters().size(), 3U);
        QCOMPARE(read(true).value_or(LetterPage()).letters.size(), 3U);
        QVERIFY(m_log->entries.empty());
    }

    void aConcurrentRunRemovesExactlyItsMessages()
    {
        const int count = scaled(640, 4992);
        fill(Type::Quorum, RabbitServer::numbered(count));
        const auto all = letters();
        const auto lease = m_broker->lease();
        QCOMPARE(await(lease->reserve(all.at(1))), Reservation::Held); // so that the pass is never idle
        for (size_t first = 0; first < all.size(); first += 64) {
            std::vector<QCoro::Task<Result<RemoveReceipt>>> window;
            for (size_t i = first; i < first + 64; i += 2)
                window.push_back(lease->settle(all.at(i)));
            for (auto &each : window)
                QCOMPARE(codeOf(await(std::move(each))), u"no error"_s);
        }
        lease->release(all.at(1));
        await(m_broker->giveBack());
        const auto left = letters();
        QCOMPARE(std::ssize(left), count / 2);
        for (size_t i = 0; i < left.size(); ++i) {
            QCOMPARE(left[i].key(), all[2 * i + 1].key());
            QCOMPARE(left[i].deliveriesLeft, 18);
        }
    }

    void ourOwnPassIsNotTakenForAConsumer()
    {
        fill(Type::Quorum, RabbitServer::numbered(3));
        const auto all = letters();
        QCOMPARE(m_server->take(m_dlq).size(), 3U);
        m_server->publish(m_dlq, RabbitServer::withBodies({"later"}));
        QCOMPARE(settled(*m_broker->lease(), all.at(0)), RemoveStatus::Gone);
    }

    void aCompetingConsumerIsNeverTakenForAbsence()
    {
        fill(Type::Classic, RabbitServer::numbered(3));
        const auto all = letters();
        m_server->startConsumer(m_dlq);
        m_server->awaitStatistics(m_dlq);
        QCOMPARE(codeOf(read()), rabbitmq::passerror::hasConsumers);
        const auto page = read(true);
        QCOMPARE(page->letters.size(), 2U);
        QCOMPARE(page->unseen, 1);
        QCOMPARE(codeOf(settled(*m_broker->lease(), all.at(0))), u"held-by-another"_s);
    }

    void aConsumerTimeoutLosesTheLease()
    {
        fill(Type::Classic, RabbitServer::numbered(3));
        const auto all = letters();
        const auto lease = m_broker->lease();
        QCOMPARE(await(lease->reserve(all.at(0))), Reservation::Held);
        m_server->setPolicy(u"timeout"_s, m_dlq, {{u"consumer-timeout"_s, 1}});
        QTRY_COMPARE(await(lease->reserve(all.at(0))), Reservation::LeaseLost);
        QCOMPARE(codeOf(settled(*lease, all.at(0))), leaseLostError().code);
        QTRY_COMPARE(m_server->ready(m_dlq), 3);
    }

    void readsAStreamAndMarksItsMessages()
    {
        m_server->declareQueue(m_dlq, Type::Stream);
        m_server->publish(m_dlq, RabbitServer::numbered(100));
        const auto all = letters();
        QCOMPARE(all.size(), 100U);
        QCOMPARE(settled(*m_broker->lease(), all[0]), RemoveStatus::Removed);
        QCOMPARE(settled(*m_broker->lease(), all[0]), RemoveStatus::Gone);
        QCOMPARE(bodiesOf(letters()), bodiesOf(all).mid(1));

        m_server->deleteQueue(m_dlq);
        m_server->declareQueue(m_dlq, Type::Stream);
        m_server->publish(m_dlq, RabbitServer::withBodies({"new"}));
        QCOMPARE(bodiesOf(letters()), QByteArrayList{"new"});
    }
};

QTEST_GUILESS_MAIN(TestRabbitLivePasses)
#include "tst_rabbitlivepasses.moc"
