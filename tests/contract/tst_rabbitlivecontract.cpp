// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "contract/cases.h"
#include "journal/entries/journalrescues.h"
#include "support/rabbitserver.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::contract;
using namespace Qt::StringLiterals;

namespace {

class RabbitHarness final : public Harness
{
public:
    explicit RabbitHarness(RabbitServer::QueueType type)
    {
        m_server.declareDlq(destination.queue, queue, type);
        if (type == RabbitServer::QueueType::Quorum)
            m_server.awaitStatistics(queue); // they have the delivery limit
        BrokerEndpoint endpoint = m_server.endpoint();
        endpoint.rescues
            = journalRescues(journal(), [] { return JournalEntry{.broker = u"contract"_s}; }, [] { return true; });
        broker = makeBroker(endpoint).value();
        headerType = u"string"_s;
        hasPages = false;
        readsSnapshot = true;
        releasesLater = type == RabbitServer::QueueType::Quorum;
    }
    ~RabbitHarness() override { broker.reset(); }

    //! Not by a rejection: x-death has the time, and identical messages would differ if a second ends between them.
    void addDeadLetter(const QByteArray &payload) override { m_server.publish(queue, {{.body = payload}}); }
    QByteArrayList deadPayloads() override
    {
        [this] { QTRY_COMPARE(held(), 0); }();
        return m_server.bodies(queue);
    }
    std::vector<Stored> arrived() override
    {
        std::vector<Stored> messages;
        for (RabbitMessage &message : m_server.peek(destination.queue)) {
            message.headers.remove(u"x-dlo-redrive-id");
            message.headers.remove(u"x-dlo-redrives");
            Stored stored{.payload = message.body};
            for (auto it = message.headers.constBegin(); it != message.headers.constEnd(); ++it)
                stored.headers.insert(it.key(), it->toString().toUtf8());
            messages.push_back(stored);
        }
        return messages;
    }
    qsizetype held() override { return m_server.unacked(queue); }
    void awaitDepth() override { m_server.awaitStatistics(queue); }

private:
    RabbitServer m_server;
};

} // namespace

//! The broker contract against the real RabbitMQ.
class TestRabbitLiveContract : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(RabbitServer().isRunning()); }
    void contract_data()
    {
        addRows({{"classic", [] { return std::make_unique<RabbitHarness>(RabbitServer::QueueType::Classic); }},
                 {"quorum", [] { return std::make_unique<RabbitHarness>(RabbitServer::QueueType::Quorum); }}});
    }
    void contract() { runRow(); }
};

QTEST_GUILESS_MAIN(TestRabbitLiveContract)
#include "tst_rabbitlivecontract.moc"
