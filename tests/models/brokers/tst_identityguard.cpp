// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/await.h"
#include "support/gate.h"

#include "brokers/identityguard.h"
#include "brokers/queen/queenlists.h"
#include "brokers/rabbitmq/clusternames.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class TestIdentityGuard : public QObject
{
    Q_OBJECT

    const BrokerIdentity m_own{.members = {u"a"_s, u"b"_s}};
    Result<BrokerIdentity> m_found;
    Result<HttpResponse> m_response;
    int m_reads = 0;
    int m_requests = 0;
    Gate m_gate;
    std::shared_ptr<IdentityGuard> m_guard;
    const IdentityGuard::Request m_request = [this] { return respond(); };

    QCoro::Task<Result<BrokerIdentity>> identify()
    {
        ++m_reads;
        std::ignore = co_await m_gate.pass();
        co_return Result<BrokerIdentity>(m_found);
    }
    QCoro::Task<Result<HttpResponse>> respond()
    {
        ++m_requests;
        co_return std::exchange(m_response, HttpResponse{.status = 200});
    }

private Q_SLOTS:
    //! Leaves the guard just after a lost link.
    void init()
    {
        m_found = m_own;
        m_guard
            = std::make_shared<IdentityGuard>(m_own.toString(), [this](const BrokerIdentity &) { return identify(); });
        QVERIFY(m_guard->accept(m_own));
        m_response = fail({.kind = ErrorKind::Network});
        QVERIFY(!await(m_guard->write(m_request)));
        m_reads = m_requests = 0;
    }

    void anotherBrokerGetsNoWriteAndIsNotBelieved()
    {
        m_found = BrokerIdentity{.members = {u"c"_s}};
        QCOMPARE(await(m_guard->write(m_request)).error().code, u"other-cluster"_s);
        QCOMPARE(m_requests, 0);
        QCOMPARE(await(m_guard->read(m_request)).error().code, u"other-cluster"_s);
        m_found = BrokerIdentity{.members = {u"b"_s, u"c"_s}};
        QVERIFY(await(m_guard->write(m_request)));
    }

    void writesShareOneCheck()
    {
        auto first = m_guard->write(m_request);
        auto second = m_guard->write(m_request);
        QCOMPARE(m_requests, 0);
        QVERIFY(await(std::move(first)) && await(std::move(second)));
        QCOMPARE(m_reads, 1);
    }

    void aFailedCheckStopsOnlyWrites()
    {
        m_found = fail({.kind = ErrorKind::Unavailable});
        QVERIFY(!await(m_guard->write(m_request)));
        QCOMPARE(m_requests, 0);
        QVERIFY(await(m_guard->read(m_request)));
    }

    void aUserWhoMayNotReadItCanWrite()
    {
        QVERIFY(m_guard->accept({}));
        QVERIFY(await(m_guard->write(m_request)));
        QCOMPARE(m_reads, 0);
    }

    void storedText()
    {
        const BrokerIdentity identity{.id = u"x"_s, .name = u"eu/1 ä%"_s, .members = {u"rabbit@a"_s}};
        QCOMPARE(BrokerIdentity::fromString(identity.toString()), identity);
        QCOMPARE(BrokerIdentity::fromString(u"111122223333"_s).toString(), u"111122223333"_s);
        QVERIFY(!BrokerIdentity().contradicts(identity.toString()));
        QVERIFY(BrokerIdentity().contradicts(u"111122223333"_s));
    }

    void aQueenWithoutQueuesIsAnotherBrokerButBindsNothing()
    {
        const BrokerIdentity empty = queen::readIdentity(R"({"queues":[]})").value();
        QVERIFY(empty.contradicts(m_own.toString()));
        QCOMPARE(empty.toString(), QString());
    }

    void amqpClusterNames_data()
    {
        QTest::addColumn<QString>("nodes");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("now");
        QTest::addColumn<bool>("isSame");
        QTest::newRow("another node") << "r@a r@b" << "r@a.corp" << "r@b.corp" << true;
        QTest::newRow("a foreign node") << "r@a r@b" << "r@a.corp" << "r@b2.corp" << false;
        QTest::newRow("another namespace") << "r@n.live r@m.live" << "r@n.live" << "r@n.test" << false;
        QTest::newRow("nodes named by address") << "r@192.0.2.1 r@192.0.2.2" << "r@a" << "r@b" << true;
        QTest::newRow("unknown nodes") << "" << "r@a" << "r@b" << true;
        QTest::newRow("another single node") << "r@localhost" << "r@a" << "r@b" << false;
        QTest::newRow("another name") << "r@a" << "live" << "test" << false;
        QTest::newRow("no name") << "r@a" << "live" << "r@a" << false;
    }
    void amqpClusterNames()
    {
        QFETCH(const QString, nodes);
        QFETCH(const QString, before);
        QFETCH(const QString, now);
        rabbitmq::ClusterNames names;
        names.expect({.members = nodes.split(u' ', Qt::SkipEmptyParts)}, before);
        QTEST(names.check(now).has_value(), "isSame");
    }
};

QTEST_GUILESS_MAIN(TestIdentityGuard)
#include "tst_identityguard.moc"
