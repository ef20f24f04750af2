// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The profile raft-2.7: message headers and the body budget.

#include "practicerust.h"

using namespace dlo::test;

class TestPracticeHeaders : public QObject, PracticeRust
{
    Q_OBJECT

    [[nodiscard]] RawAnswer push(const QByteArray &headers) const
    {
        return post("/api/v1/push",
                    R"({"items":[{"queue":"q","transactionId":"t","payload":[1,2],"headers":)" + headers + "}]}");
    }

    [[nodiscard]] static QByteArray header(const QByteArray &name, const QByteArray &value)
    {
        return "{\"" + name + "\":\"" + value + "\"}";
    }

private Q_SLOTS:
    void headersComeBackOnEveryRead()
    {
        begin(Profile::Raft27);
        QCOMPARE(push(R"({"z":"1","a":"\u00e9"})").status(), 201);
        const QByteArray sorted = R"("headers":{"a":"é","z":"1"})";
        for (const auto *target : {"/api/v1/messages?queue=q", "/api/v1/messages/1/t", "/api/v1/pop/queue/q"})
            QVERIFY2(get(target).body.contains(sorted), target);
        QCOMPARE(post("/api/v1/ack", R"({"transactionId":"t","partitionId":"1","status":"dlq"})").status(), 200);
        QVERIFY(get("/api/v1/dlq").body.contains(sorted));
        QCOMPARE(post("/api/v1/dlq/" + text(row(), "id"_L1) + "/replay").status(), 200);
        QVERIFY(get("/api/v1/pop/queue/q").body.contains(sorted));
    }

    void invalidHeadersAreRefused()
    {
        begin(Profile::Raft27);
        const QByteArrayList invalid{"[]",
                                     R"({"a":1})",
                                     R"({"A":"x"})",
                                     R"({"":"x"})",
                                     R"({"queen-a":"x"})",
                                     header(QByteArray(65, 'a'), "x"),
                                     header("a", QByteArray(8192, 'x'))};
        for (const auto &headers : invalid) {
            const auto response = push(headers);
            QCOMPARE(response.status(), 400);
            QCOMPARE(text(object(response), "code"_L1), "bad_body");
        }
        QVERIFY(m_broker->messages(u"q"_s).empty());
        QCOMPARE(push(header("a", QByteArray(8191, 'x'))).status(), 201);
    }

    void olderProfilesIgnoreHeaders()
    {
        begin(Profile::Raft2);
        QCOMPARE(push(R"({"A":1,"a":"x"})").status(), 201);
        QVERIFY(!get("/api/v1/pop/queue/q").body.contains("headers"));
        QCOMPARE(post("/_practice/body-budget", R"({"bytes":1})").status(), 400);
    }

    void theBudgetCountsTheBodiesThatAreStored()
    {
        begin(Profile::Raft27);
        QCOMPARE(post("/_practice/body-budget", R"({"bytes":5})").status(), 200);
        kill(u"g"_s, "12345", u"fits"_s);
        kill(u"g"_s, "6", u"dropped"_s);
        QVERIFY(row().value("data"_L1).isNull());
        QCOMPARE(text(row(), "errorMessage"_L1),
                 "boom (body not kept: the dead letters held QUEEN_DLQ_MAX_BYTES_TOTAL)");
        QCOMPARE(post("/api/v1/dlq/" + text(row(), "id"_L1) + "/replay").status(), 409);
        QCOMPARE(post("/api/v1/dlq/" + text(row(1), "id"_L1) + "/replay").status(), 200);
        kill(u"g"_s, "7", u"fits-again"_s);
        QCOMPARE(row().value("data"_L1).toInt(), 7);
    }

    void theSeedHasBothKindsOfLetters()
    {
        begin(Profile::Raft27, 100);
        QSet<bool> hasHeaders;
        QSet<int> messageStatusOfDropped;
        const auto rows = object(get("/api/v1/dlq")).value("messages"_L1).toArray();
        QCOMPARE(rows.size(), 100);
        for (const auto &value : rows) {
            const auto letter = value.toObject();
            hasHeaders.insert(letter.contains("headers"_L1));
            if (text(letter, "errorMessage"_L1).contains("body not kept")) {
                messageStatusOfDropped.insert(get("/api/v1/messages/" + text(letter, "partitionId"_L1) + '/'
                                                  + text(letter, "transactionId"_L1).toPercentEncoding())
                                                  .status());
            }
        }
        QCOMPARE(hasHeaders.size(), 2);
        QCOMPARE(messageStatusOfDropped, (QSet{200, 404}));
    }
};

QTEST_GUILESS_MAIN(TestPracticeHeaders)
#include "tst_practiceheaders.moc"
