// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenerrors.h"
#include "brokers/queen/queentraces.h"
#include "base/json/jsonprecision.h"
#include "models/brokers/probedqueen.h"

#include <QTest>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonArray>

using namespace dlo;
using namespace dlo::test;

namespace {

QByteArray jsonOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson();
}

} // namespace

class TestQueenResponses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    //! The codes of Queen's error reference that a push, replay or delete can get.
    void writeMayHaveHappened_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<bool>("isUnknown");
        const auto add = [](int status, const QByteArray &codes, bool isUnknown) {
            for (const QByteArray &code : codes.split(' '))
                QTest::newRow(code.constData()) << status << isUnknown;
        };
        add(400, "bad_body bad_request too_many_items cluster_version reading_queue invalid_request", false);
        add(401, "unauthorized token_expired", false);
        add(403,
            "forbidden quota_exceeded storage_quota_exceeded push_blocked cluster_suspended feature_gated "
            "client_blocked scope_denied scope_invalid csrf_rejected",
            false);
        add(404, "no_such_route route_blocked", false);
        add(409, "no_body", false);
        add(413, "name_too_long payload_too_large", false);
        add(421, "cluster_unknown", false);
        add(429, "overloaded rate_limited client_rate_limited", false);
        add(500, "internal", true);
        add(502, "bad_gateway", true);
        add(503, "standby busy memory_pressure raft_phase1_unsupported scope_unsupported not_configured", false);
        add(503, "retry no_leader timeout outcome_unknown a_future_code", true);
        add(504, "upstream_timeout request_timeout", true);
        add(507, "storage_full", false);
    }
    void writeMayHaveHappened()
    {
        QFETCH(const int, status);
        QFETCH(const bool, isUnknown);
        const HttpResponse response{.status = status,
                                    .body = jsonOf({{u"code"_s, QLatin1StringView(QTest::currentDataTag())}})};
        QCOMPARE(queen::errorOf(response, queen::Intent::Change).mayHaveHappened, isUnknown);
    }

    void numbersNearThePrecisionLimit()
    {
        for (const char *json :
             {"94.95886283158104", "[1,-0.00012345678901234567]", R"({"a":1e+23})", "9007199254740992.0", "5e-324"})
            QVERIFY2(mayHaveRoundedNumbers(json), json);
        for (const char *json :
             {"19.99", "18446744073709551615", "1790000000.123", "0.0", "1e-7", R"("94.95886283158104")", ""})
            QVERIFY2(!mayHaveRoundedNumbers(json), json);
    }

    void aListThatIsAlwaysNullIsAnError()
    {
        Queen queen(probe14);
        queen.server().always({RawStep::read(),
                               RawStep::write(RawServer::answer("null", "200 OK", "Connection: close\r\n")),
                               RawStep::close()});
        QCOMPARE(await(queen.client().letters({}, {})).error_or(Error()).code, u"page-unreadable"_s);
    }

    void theNewestTracesAreKept()
    {
        QJsonArray events;
        for (int ms = 100; ms < 250; ++ms)
            events.append(QJsonObject{{u"created_at"_s, u"1970-01-01T00:00:00.%1Z"_s.arg(ms)},
                                      {u"trace_names"_s, QJsonArray{u"a"_s}},
                                      {u"data"_s, 1.5}});
        const auto traces = queen::readTraces(jsonOf({{u"traces"_s, events}}), queen::Generation::Rust14);
        QVERIFY(traces && traces->hasOlder);
        QCOMPARE(traces->events.size(), 100U);
        QCOMPARE(traces->events.front().at, 249);
        QCOMPARE(traces->events.front().names, QStringList{u"a"_s});
        QCOMPARE(traces->events.front().data, u"1.5"_s);
    }

    void curlCommandsNameTheCluster()
    {
        const queen::QueenClient client({.url = QUrl(u"http://queen.example"_s), .options = {{u"cluster"_s, u"eu"_s}}});
        QVERIFY(client.curl(CurlOf::Remove, orderLetter()).contains(u"-H 'x-queen-act-cluster: eu'"));
    }

    void anOptionCannotAddAHeader()
    {
        const auto made = makeBroker(
            {.kind = u"queen"_s, .url = QUrl(u"http://queen.example"_s), .options = {{u"cluster"_s, u"eu\r\nX: y"_s}}});
        QCOMPARE(made.error_or(Error()).code, u"bad-option"_s);
    }
};

QTEST_GUILESS_MAIN(TestQueenResponses)
#include "tst_queenresponses.moc"
