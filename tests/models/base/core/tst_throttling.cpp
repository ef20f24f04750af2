// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "httphelpers.h"

#include "base/core/requestrate.h"
#include "base/core/requestthrottle.h"
#include "support/await.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <stop_token>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

class TestThrottling : public QObject
{
    Q_OBJECT
    using Time = RequestRate::Time;
    using Pending = std::shared_ptr<std::optional<Result<HttpResponse>>>;

    std::unique_ptr<RawServer> m_server;
    std::unique_ptr<HttpClient> m_client;
    int m_refusals = 0; //!< still to come
    QByteArray m_retryAfter;
    int m_exchanges = 0;

    [[nodiscard]] HttpRequest change(const QByteArray &path = "/") const
    {
        return {.verb = "POST", .url = m_server->url(path), .body = "{}", .idempotent = false};
    }
    Pending start(HttpRequest request)
    {
        auto pending = std::make_shared<Pending::element_type>();
        m_client->send(std::move(request)).then([pending](Result<HttpResponse> result) {
            *pending = std::move(result);
        });
        return pending;
    }
    void refuse(int requests, const QByteArray &retryAfter)
    {
        m_refusals = requests;
        m_retryAfter = retryAfter.isEmpty() ? QByteArray() : "Retry-After: " + retryAfter + "\r\n";
    }

private Q_SLOTS:
    void init()
    {
        m_refusals = m_exchanges = 0;
        m_server = std::make_unique<RawServer>();
        m_server->respondWith([this](const RawRequest &) {
            return m_refusals-- > 0 ? RawServer::answer("", "429 X", m_retryAfter + "Connection: close\r\n")
                                    : RawServer::answer("", "200 OK", "Connection: close\r\n");
        });
        m_client = std::make_unique<HttpClient>();
        m_client->throttle().enable();
        connect(m_client.get(), &HttpClient::exchanged, this, [this] { ++m_exchanges; });
    }
    void cleanup()
    {
        m_client.reset();
        m_server.reset();
    }

    void staysBelowASharedLimit_data()
    {
        QTest::addColumn<double>("limit");
        QTest::addColumn<double>("burst");
        QTest::addColumn<double>("application"); // its share of the limit
        QTest::newRow("5 a second") << 5.0 << 25.0 << 0.5;
        QTest::newRow("10 a second") << 10.0 << 50.0 << 0.5;
        QTest::newRow("busy application") << 50.0 << 250.0 << 0.9;
        QTest::newRow("small burst") << 300.0 << 30.0 << 0.2;
    }
    //! Ten simulated minutes of a token bucket, and of a client that always has more to send.
    void staysBelowASharedLimit()
    {
        QFETCH(const double, limit);
        QFETCH(const double, burst);
        QFETCH(const double, application);
        constexpr Time tick = 1ms;
        constexpr Time end = 10min;
        RequestRate rate;
        double tokens = burst;
        const auto admits = [&tokens] {
            const bool hasToken = tokens >= 1;
            tokens -= hasToken ? 1 : 0;
            return hasToken;
        };
        double theirs = 0;
        int theirsRefused = 0;
        int ours = 0;
        for (int step = 1; step * tick < end; ++step) {
            const Time now = step * tick;
            tokens = std::min(burst, tokens + limit * tick.count());
            if (theirs < now.count() * limit * application) {
                ++theirs;
                theirsRefused += admits() ? 0 : 1;
            }
            if (rate.nextSlot() > now)
                continue;
            rate.noteSent(now);
            if (admits()) {
                rate.noteAccepted(now, now);
                ++ours;
            } else {
                rate.noteRefused(now, now, 1s);
            }
        }
        QCOMPARE_LE(theirsRefused, theirs / 200);
        QCOMPARE_GE(ours, limit * (1 - application) * end.count() / 3);
    }

    void oneRefusalIsForgotten()
    {
        RequestRate rate;
        rate.noteSent(1s);
        QVERIFY(!rate.perSecond(1s) && rate.nextSlot() <= 1s);
        rate.noteRefused(1s, 2s, 7s);
        rate.noteRefused(1s, 2s, 0s); // it was in flight too
        QVERIFY(rate.nextSlot() == 9s);
        QCOMPARE(rate.perSecond(9s), 1);
        QVERIFY(!rate.perSecond(69s));
    }

    void anOpenServerIsNotWaitedFor()
    {
        for (int request = 0; request < 3; ++request)
            start(change());
        QCOMPARE(m_client->inFlight(), 3);
        QTRY_COMPARE(m_exchanges, 3);
        QVERIFY(!m_client->throttle().isLimiting() && !m_client->throttle().perSecond());
    }

    void aRefusedRequestIsRepeated_data()
    {
        QTest::addColumn<QByteArray>("retryAfter");
        QTest::newRow("no time") << QByteArray();
        QTest::newRow("now") << "0"_ba;
        QTest::newRow("seconds") << "2"_ba;
        QTest::newRow("date") << "Sun, 06 Nov 1994 08:49:37 GMT"_ba;
    }
    void aRefusedRequestIsRepeated()
    {
        QFETCH(const QByteArray, retryAfter);
        m_client->throttle().setSpeed(100);
        m_client->throttle().setPatience(24h);
        refuse(3, retryAfter);
        QCOMPARE(sendNow(*m_client, change()).value().status, 200);
        QCOMPARE(m_server->requests().size(), 4U);
    }

    void requestsKeepTheirOrder()
    {
        const auto throttle = std::make_shared<RequestThrottle>();
        throttle->enable();
        throttle->setSpeed(1000);
        throttle->setPatience(24h);
        QByteArray sent;
        const HttpRequest request = change();
        const auto exchangeOf = [&sent](char name) -> RequestThrottle::Exchange {
            return [&sent, name]() -> QCoro::Task<Result<HttpResponse>> {
                sent += name;
                co_return HttpResponse{.status = sent.size() <= 2 ? 429 : 200, .headers = {{"Retry-After", "100"}}};
            };
        };
        const std::array exchanges{exchangeOf('a'), exchangeOf('b'), exchangeOf('c')};
        for (const auto &exchange : exchanges)
            throttle->send(&request, &exchange);
        QTRY_COMPARE(sent, "aaabc");
    }

    void anUrgentRequestPassesARefusedOne()
    {
        const auto throttle = std::make_shared<RequestThrottle>();
        throttle->enable();
        throttle->setUrgent([](const HttpRequest &request) { return request.url.path() == u"/urgent"; });
        throttle->setSpeed(1000);
        throttle->setPatience(24h);
        QByteArray sent;
        const HttpRequest usual = change();
        const HttpRequest urgent = change("/urgent");
        const auto exchangeOf = [&sent](char name) -> RequestThrottle::Exchange {
            return [&sent, name]() -> QCoro::Task<Result<HttpResponse>> {
                sent += name;
                co_return HttpResponse{.status = sent.size() == 1 ? 429 : 200};
            };
        };
        const std::array exchanges{exchangeOf('a'), exchangeOf('u')};
        throttle->send(&usual, &exchanges.front());
        throttle->send(&urgent, &exchanges.back());
        QTRY_COMPARE(sent, "aua");
    }

    void aLongWaitIsReported()
    {
        refuse(1, "600");
        QCOMPARE(sendNow(*m_client, change()).value().retryAfter(), 600s);
        const Error error = sendNow(*m_client, change()).error();
        QCOMPARE(error.kind, ErrorKind::RateLimited);
        QVERIFY(error.retryAfter && !error.mayHaveHappened);
        QCOMPARE(m_server->requests().size(), 1U);
    }

    void endlessThrottlingEnds()
    {
        m_client->throttle().setSpeed(200);
        refuse(1000, "1");
        QCOMPARE(sendNow(*m_client, change()).value().status, 429);
        QCOMPARE_LE(m_server->requests().size(), 13U);
    }

    void aWithdrawableRequestGoesBackToItsCaller()
    {
        refuse(1, "10");
        const std::stop_source source;
        HttpRequest request = change();
        request.withdrawal = source.get_token();
        QCOMPARE(sendNow(*m_client, request).value().status, 429);
    }

    void aDelegatedRequestNeverWaits()
    {
        RequestThrottle &throttle = m_client->throttle();
        const auto delegation = throttle.delegateWaiting();
        const std::stop_source source;
        HttpRequest request = change();
        request.withdrawal = source.get_token();
        QVERIFY(!throttle.needsSlot());
        refuse(1, "60");
        QCOMPARE(sendNow(*m_client, request).value().status, 429);
        QVERIFY(throttle.needsSlot() && throttle.isLimiting());
        const Pending unsent = start(request);
        QVERIFY(*unsent && !(*unsent)->error().mayHaveHappened);
        QCOMPARE(await(throttle.awaitSlot()).error().kind, ErrorKind::RateLimited);
        QCOMPARE(m_server->requests().size(), 1U);
    }

    void aSlotKeepsItsPlace()
    {
        const auto throttle = std::make_shared<RequestThrottle>();
        throttle->enable();
        throttle->setSpeed(10);
        const auto delegation = throttle->delegateWaiting();
        const std::stop_source source;
        const HttpRequest patient = change();
        HttpRequest delegated = change();
        delegated.withdrawal = source.get_token();
        QByteArray events;
        const RequestThrottle::Exchange exchange = [&events]() -> QCoro::Task<Result<HttpResponse>> {
            events += 'r';
            co_return HttpResponse{.status = events.size() == 1 ? 429 : 200, .headers = {{"Retry-After", "3"}}};
        };
        throttle->send(&delegated, &exchange);
        throttle->send(&patient, &exchange);
        throttle->awaitSlot().then([&events](const Result<void> &slot) { events += slot ? 's' : '!'; });
        throttle->send(&patient, &exchange);
        QTRY_COMPARE(events, "rrsr");
    }

    void aWaitCanBeEnded_data()
    {
        QTest::addColumn<ErrorKind>("kind");
        QTest::newRow("stop") << ErrorKind::Cancelled;
        QTest::newRow("close") << ErrorKind::Cancelled;
        QTest::newRow("destroy") << ErrorKind::Cancelled;
        QTest::newRow("hurry") << ErrorKind::RateLimited;
    }
    void aWaitCanBeEnded()
    {
        refuse(1, "60");
        std::stop_source source;
        HttpRequest request = change();
        request.stop = source.get_token();
        const Pending refused = start(request);
        QTRY_COMPARE(m_exchanges, 1);
        const Pending unsent = start(request);
        QVERIFY(!*refused && !*unsent && m_client->throttle().isLimiting());
        const QByteArray how = QTest::currentDataTag();
        if (how == "stop")
            source.request_stop();
        else if (how == "close")
            m_client->close();
        else if (how == "destroy")
            m_client.reset();
        else
            std::ignore = m_client->throttle().hurry();
        QTRY_VERIFY(*refused && *unsent);
        QTEST((*unsent)->error().kind, "kind");
        QVERIFY(!(*unsent)->error().mayHaveHappened);
        QVERIFY(**refused ? (**refused)->status == 429 : !(*refused)->error().mayHaveHappened);
        QCOMPARE(m_server->requests().size(), 1U);
    }
};

QTEST_GUILESS_MAIN(TestThrottling)
#include "tst_throttling.moc"
