// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/dialer.h"
#include "loopbackproxy.h"
#include "support/rawserver.h"

#include <QTest>
#include <QtConcurrentRun>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

class TestDialer : public QObject
{
    Q_OBJECT

    static Result<Dialer::Route> routeOf(const ProxyOptions &options, const HostPort &server,
                                         std::chrono::milliseconds timeout = 50s)
    {
        auto future = QtConcurrent::run([=] { return Dialer(options).route(server, timeout, [] { return false; }); });
        [&] { QTRY_VERIFY(future.isFinished()); }();
        return future.takeResult();
    }

private Q_SLOTS:
    void readsAMap()
    {
        const auto map
            = AddressMap::parse(u"Kafka_0.Corp:9094 = localhost:1,\n[0:0::1]:2=b:3  b:3=c:4, d:5=d:5 e:443=[::1]:6"_s);
        QVERIFY(map);
        QCOMPARE(map->target(HostPort::of(u"kafka_0.CORP"_s, 9094)).toString(), u"localhost:1"_s);
        QCOMPARE(map->target(HostPort::of(u"kafka_0.corp"_s, 9095)).toString(), u"kafka_0.corp:9095"_s);
        QCOMPARE(map->target(HostPort::of(u"::1"_s, 2)).toString(), u"b:3"_s);
        QCOMPARE(map->target(QUrl(u"https://e/a%2Fb?c"_s)).toEncoded(), "https://[::1]:6/a%2Fb?c");
        QVERIFY(map->bypassesProxy({u"e"_s, 443}) && map->bypassesProxy({u"d"_s, 5}));
        QVERIFY(!map->bypassesProxy({u"b"_s, 3}) && !map->bypassesProxy({u"localhost"_s, 1}));
    }

    void refusesABadMap()
    {
        for (const char *text : {"a:1", "a=b", "a:1=b", "a:0=b:1", "a:1=b:65536", "a:1=b:2=c:3", "=b:2",
                                 "a:1=http://b:2", "ann:hunter2@a:1=b:2", "a:1=b:2,A:1=c:3"}) {
            const QString problem = AddressMap::problem(QString::fromLatin1(text));
            QVERIFY2(!problem.isEmpty() && !problem.contains(u"hunter2"), text);
        }
        const auto route = routeOf({.addressMap = u"a:1"_s}, {u"a"_s, 1});
        QVERIFY(!route && route.error().code == ErrorCode::BadOption);
    }

    void aTunnelServesOneClientUpToTheLastByte()
    {
        const QByteArray bytes(300'000, 'x');
        for (const char *prefix : {"socks5://", "http://"}) {
            LoopbackProxy proxy;
            RawServer server;
            server.always({RawStep::read(), RawStep::wait(), RawStep::write(bytes), RawStep::close()});
            const auto route = routeOf({.setting = proxy.setting(prefix)}, {u"broker.localhost"_s, server.port()});
            QVERIFY(route);
            QTcpSocket first;
            first.connectToHost(route->address.host, route->address.port);
            first.write("GET / HTTP/1.1\r\n\r\n");
            QTRY_COMPARE(server.waiting(), 1);
            QTcpSocket second;
            second.connectToHost(route->address.host, route->address.port);
            QTRY_COMPARE(second.state(), QAbstractSocket::UnconnectedState);
            QCOMPARE(proxy.passed, 1);
            server.release();
            QTRY_COMPARE(first.state(), QAbstractSocket::UnconnectedState);
            QCOMPARE(first.readAll().size(), bytes.size());
        }
    }

    void aFailureNamesTheProxy()
    {
        using enum LoopbackProxy::Behaviour;
        const RawServer server;
        for (const char *prefix : {"socks5://", "http://"}) {
            for (const auto behaviour : {Deny, Close, Silent}) {
                LoopbackProxy proxy;
                proxy.behaviour = behaviour;
                const auto route = routeOf({.setting = proxy.setting(prefix)}, {u"127.0.0.1"_s, server.port()},
                                           behaviour == Silent ? 50ms : 50'000ms);
                QVERIFY(!route);
                QCOMPARE(route.error().code.value(),
                         behaviour == Silent ? ErrorCode::ProxyTimeout : ErrorCode::ProxyTunnel);
                QVERIFY(route.error().serverText.startsWith(proxy.setting("")));
            }
        }
        QCOMPARE(server.connections(), 0);
    }
};

QTEST_GUILESS_MAIN(TestDialer)
#include "tst_dialer.moc"
