// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/base/core/httphelpers.h"

#include "base/core/writeconnections.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

class WriteConnectionsTest : public QObject
{
    Q_OBJECT

    static HttpRequest write(const RawServer &server, const QByteArray &body = "{}")
    {
        return {.verb = "POST", .url = server.url(), .body = body, .idempotent = false};
    }
    //! Answers the first request of a connection, and closes it at the second.
    static RawScript closingAtTheSecond()
    {
        return {RawStep::read(), RawStep::write(RawServer::answer("a")), RawStep::read(), RawStep::close()};
    }
    //! A stall of the machine lets a waiting connection expire, so this tries until one has been used again.
    static Result<HttpResponse> sendOnUsedConnection(HttpClient &client, RawServer &server, const QByteArray &body,
                                                     const RawScript &next)
    {
        for (;;) {
            server.always(closingAtTheSecond());
            if (auto first = sendNow(client, repeatable(write(server, body))); !first)
                return first;
            const size_t count = server.requests().size();
            server.always(next);
            auto second = sendNow(client, repeatable(write(server, body)));
            if (server.requests().at(count).connection == server.requests().at(count - 1).connection)
                return second;
        }
    }

private Q_SLOTS:
    void repeatableWritesShareAConnection()
    {
        constexpr int count = 50;
        RawScript script;
        for (int each = 0; each < count; ++each)
            std::ranges::copy(answering(RawServer::answer("a")), std::back_inserter(script));
        RawServer server;
        server.always(script);
        HttpClient client;
        for (int each = 0; each < count; ++each)
            QVERIFY(sendNow(client, repeatable(write(server))));
        QCOMPARE(server.requests().size(), size_t(count));
        QCOMPARE_LT(server.connections(), count / 5); // one, unless the machine stalls
        QTRY_COMPARE(server.gone(), server.connections());
    }

    void aClosedConnectionCostsOneRepeat_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QByteArray>("response");
        for (const QByteArray &body : {""_ba, "{}"_ba}) {
            QTest::addRow("accepted, %lld", qlonglong(body.size()))
                << body << RawServer::answer("b", "200 OK", "Connection: close\r\n");
            QTest::addRow("gone, %lld", qlonglong(body.size())) << body << RawServer::answer("b", "404 Not Found");
            QTest::addRow("closed again, %lld", qlonglong(body.size())) << body << QByteArray();
        }
    }
    void aClosedConnectionCostsOneRepeat()
    {
        QFETCH(const QByteArray, body);
        QFETCH(const QByteArray, response);
        RawServer server;
        HttpClient client;
        const auto result = sendOnUsedConnection(client, server, body, answeringAndClosing(response));
        if (response.contains("200 OK"))
            QCOMPARE(result.value().body, "b");
        else
            QVERIFY(!result && result.error().mayHaveHappened);
        client.close();
        QTRY_COMPARE(server.gone(), server.connections());
        const auto last = std::span(server.requests()).last(3);
        QCOMPARE(last[1].connection, last[0].connection);
        QCOMPARE_NE(last[2].connection, last[1].connection);
        QCOMPARE(last[2].header("connection"), "close");
    }

    void anotherWriteNeverGetsAUsedConnection()
    {
        RawServer server;
        server.always(closingAtTheSecond());
        HttpClient client;
        QVERIFY(sendNow(client, repeatable(write(server))));
        for (int each = 0; each < 20; ++each)
            QVERIFY(sendNow(client, write(server)));
        QCOMPARE(server.requests().size(), 21U);
    }

    void aConnectionIsOpenedAheadAndItsWriteIsSentOnce_data()
    {
        QTest::addColumn<QByteArray>("fields");
        QTest::newRow("the server says that it closes") << "Connection: close\r\n"_ba;
        QTest::newRow("it does not") << QByteArray();
    }
    void aConnectionIsOpenedAheadAndItsWriteIsSentOnce()
    {
        QFETCH(const QByteArray, fields);
        RawServer server;
        server.always(answeringAndClosing(RawServer::answer("a", "200 OK", fields)));
        HttpClient client;
        const auto usesEarlierConnection = [&] {
            const int before = server.connections();
            return sendNow(client, write(server)) && server.requests().back().connection < before;
        };
        QVERIFY(QTest::qWaitFor(usesEarlierConnection, 60s));
        QTRY_VERIFY(size_t(server.connections()) > server.requests().size());

        const size_t count = server.requests().size();
        server.always({RawStep::read(), RawStep::close()});
        const auto lost = sendNow(client, write(server));
        QVERIFY(!lost && lost.error().mayHaveHappened);
        QTRY_COMPARE(server.gone(), server.connections());
        QCOMPARE(server.requests().size(), count + 1);
    }
};

QTEST_GUILESS_MAIN(WriteConnectionsTest)
#include "tst_writeconnections.moc"
