// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The profile raft-3.0 and its controls. tst_queenlive_differential compares its responses with those of Queen.

#include "practicerust.h"

using namespace dlo::test;

class TestPracticeQueen3 : public QObject, PracticeRust
{
    Q_OBJECT

    [[nodiscard]] QByteArray push(const QString &transactionId, const QString &queue = u"orders"_s) const
    {
        const QString body = uR"({"items":[{"queue":"%1","partition":"eu-1","transactionId":"%2","payload":2}]})"_s;
        const auto answer = post("/api/v1/push", body.arg(queue, transactionId).toUtf8());
        return text(QJsonDocument::fromJson(answer.body).array().at(0).toObject(), "status"_L1);
    }

    [[nodiscard]] QJsonValue fetch(const QString &queue, int offset) const
    {
        const QString body = uR"({"entries":[{"queue":"%1","partition":"eu-1","offset":%2}]})"_s.arg(queue).arg(offset);
        return object(post("/api/v1/fetch", body.toUtf8())).value("entries"_L1)[0];
    }

    [[nodiscard]] int failedAcks() const
    {
        int sum = 0;
        const auto series = object(get("/api/v1/analytics/queue-ops?queue=orders")).value("series"_L1).toArray();
        for (const auto &minute : series)
            sum += minute["ackFailed"_L1].toInt();
        return sum;
    }

    [[nodiscard]] bool hasMetric(const QByteArray &sample) const
    {
        return get("/metrics/prometheus").body.split('\n').contains(sample);
    }

private Q_SLOTS:
    void init() { begin(Profile::Raft30); }

    void filteredGroupsBelongToTheirQueue()
    {
        m_broker->filterGroup(u"orders"_s, u"billing"_s, u"kind"_s, u"paid"_s);
        QCOMPARE(push(u"placed"_s), "queued");
        kill(u"billing"_s, R"({"kind":"paid"})");
        kill(u"audit"_s, R"({"kind":"paid"})");
        QCOMPARE(m_broker->deadLetters(u"orders"_s), 2);
        QCOMPARE(m_broker->deadLetters(u"orders\001billing"_s), 1);
        const auto queue = object(get("/api/v1/resources/queues")).value("queues"_L1)[0];
        QCOMPARE(queue["messages"_L1]["deadLetter"_L1].toInt(), 2);

        // The row has its source's name, but the partition ID and the offset of the hidden queue.
        const auto filtered = row(1);
        QCOMPARE(text(filtered, "queue"_L1), "orders");
        QCOMPARE(filtered.value("offset"_L1).toInt(-1), 0);
        QCOMPARE(row().value("offset"_L1).toInt(), 1);
        const QByteArray address = "/api/v1/messages/" + text(row(), "partitionId"_L1) + "/t-1";
        QCOMPARE(object(ask(port(), "DELETE", address)).value("deleted"_L1).toInt(), 1);
        const QByteArray replay = "/api/v1/dlq/" + text(filtered, "id"_L1) + "/replay";
        QCOMPARE(text(object(post(replay)), "queue"_L1), "orders");
        QCOMPARE(text(object(post(replay)), "result"_L1), "gone");
    }

    void readingQueuesTakeMessagesOnlyFromTheirSource()
    {
        m_broker->addReadingQueue(u"orders"_s, u"events"_s, u"kind"_s, u"paid"_s);
        QCOMPARE(push(u"direct"_s), "error");
        QCOMPARE(push(u"unmatched"_s, u"events"_s), "queued");
        kill(u"billing"_s, R"({"kind":"paid"})");
        QCOMPARE(m_broker->deadLetters(u"events"_s), 0);
        const QByteArray replay = "/api/v1/dlq/" + text(row(), "id"_L1) + "/replay";
        QCOMPARE(text(object(post(replay)), "reason"_L1), "reading_queue");
        QCOMPARE(post(replay, R"({"queue":"events"})").status(), 200);
        QCOMPARE(fetch(u"orders"_s, 0)["records"_L1].toArray().size(), 2);

        m_broker->expireMessages(u"events"_s);
        QCOMPARE(fetch(u"orders"_s, 0)["error"_L1].toString(), u"OFFSET_OUT_OF_RANGE"_s);
        QCOMPARE(ask(port(), "DELETE", "/api/v1/resources/queues/events").status(), 409);
        QCOMPARE(ask(port(), "DELETE", "/api/v1/resources/queues/orders").status(), 200);
        QCOMPARE(push(u"after"_s, u"events"_s), "queued");
    }

    void theBudgetTakesTheBodyAndThenTheRow()
    {
        const QByteArray payload = '"' + QByteArray(500, 'x') + '"';
        QCOMPARE(post("/_practice/dlq-limits", R"({"total":1})").status(), 400);
        QCOMPARE(post("/_practice/dlq-limits", R"({"totalBytes":2000})").status(), 200);
        for (const auto &id : {u"whole"_s, u"bodiless"_s, u"unfiled"_s})
            kill(u"billing"_s, payload, id);
        QCOMPARE(m_broker->deadLetters(), 2);
        QVERIFY(row().value("data"_L1).isNull());
        QVERIFY(row(1).value("data"_L1).isString());
        QVERIFY(hasMetric("queen_dlq_bodies_not_kept_total 1"));
        QVERIFY(hasMetric(R"(queen_dlq_not_filed_total{reason="total"} 1)"));
        QCOMPARE(failedAcks(), 3);
        QCOMPARE(fetch(u"orders"_s, 1)["records"_L1][0]["payload"_L1].toString().size(), 500);
    }

    void theOldestRowsPastTheLimitAreRemoved()
    {
        kill(u"billing"_s, "1", u"old"_s);
        kill(u"billing"_s, "2", u"new"_s);
        m_broker->setDlqLimits({.rowsPerQueue = 1});
        QTRY_COMPARE(m_broker->deadLetters(), 1);
        QCOMPARE(text(row(), "transactionId"_L1), "new");
    }

    void staleMetricsCatchUp()
    {
        kill();
        m_broker->arm(Fault::StaleMetrics);
        kill(u"audit"_s);
        QCOMPARE(failedAcks(), 1);
        m_broker->clearFaults();
        QCOMPARE(failedAcks(), 2);
    }

    void anIdCanBeUsedAgainAfterTheWindow()
    {
        kill(u"billing"_s, "1");
        QCOMPARE(push(u"t-1"_s), "duplicate");
        const QByteArray failedAt = text(row(), "failedAt"_L1);
        QCOMPARE(post("/_practice/backdate", R"({"queue":"orders","seconds":3600})").status(), 200);
        QVERIFY(text(row(), "failedAt"_L1) < failedAt);
        kill(u"billing"_s, "2");
        const QByteArray address = "/api/v1/messages/" + text(row(), "partitionId"_L1) + "/t-1";
        QCOMPARE(object(get(address)).value("data"_L1).toInt(), 1);
        QCOMPARE(object(ask(port(), "DELETE", address)).value("deleted"_L1).toInt(), 2);
        m_broker->expireMessages(u"orders"_s);
        QCOMPARE(get(address).status(), 404);
        QCOMPARE(push(u"t-1"_s), "duplicate");
    }

    void listsSayThatASubClusterIsDown()
    {
        kill();
        const QByteArray replay = "/api/v1/dlq/" + text(row(), "id"_L1) + "/replay";
        m_broker->addDeadLetter(u"mail"_s, u"p"_s, u"mailer"_s, u"m"_s, "1", u"boom"_s);
        m_broker->takeDownSubCluster({u"orders"_s});
        for (const auto *path : {"/api/v1/resources/queues", "/api/v1/resources/queues?stats=lanes&partial=true",
                                 "/api/v1/status/queues", "/api/v1/dlq", "/api/v1/consumer-groups"}) {
            const auto list = get(path);
            QCOMPARE(list.header("x-queen-incomplete"), "true");
            QVERIFY2(list.body.contains("mail") && !list.body.contains("orders"), path);
            QCOMPARE(object(list).value("incomplete"_L1).toBool(), list.body.startsWith('{'));
        }
        QCOMPARE(get("/api/v1/resources/queues?stats=lanes").status(), 503);
        QCOMPARE(get("/api/v1/dlq?queue=orders").status(), 503);
        QCOMPARE(post(replay).status(), 503);
        QVERIFY(get("/api/v1/dlq?queue=mail").header("x-queen-incomplete").isEmpty());
        QCOMPARE(push(u"new"_s, u"mail"_s), "queued");

        m_broker->clearFaults();
        QVERIFY(get("/api/v1/resources/queues").header("x-queen-incomplete").isEmpty());
        QCOMPARE(post(replay).status(), 200);
        QCOMPARE(post("/_practice/fault", R"({"fault":"sub-cluster-down"})").status(), 400);
        QCOMPARE(post("/_practice/fault", R"({"fault":"sub-cluster-down","queues":["mail"]})").status(), 200);
        QCOMPARE(get("/api/v1/dlq?queue=mail").status(), 503);
    }

    void aLargePageIsCut()
    {
        const QByteArray payload = '"' + QByteArray(qsizetype(8) * 1024 * 1024, 'x') + '"';
        kill(u"billing"_s, "1", u"small"_s);
        kill(u"billing"_s, payload, u"large"_s);
        const QByteArray page = get("/api/v1/dlq").body;
        QVERIFY(page.endsWith(R"("total":2,"pagination":{"limit":100,"offset":0,"nextOffset":1,"hasMore":true}})"));
    }

    void theProxyLetsOnlyConsumersReadTheLog()
    {
        const auto status = [](const Options &options, const QByteArray &credential) {
            PracticeBroker broker(options);
            const QByteArray header = "Authorization: Bearer " + credential + "\r\n";
            return broker.start() ? ask(quint16(broker.url().port()), "POST", "/api/v1/fetch", "{}", header).status()
                                  : 0;
        };
        QCOMPARE(status({.profile = Profile::Raft30, .auth = true, .letters = 0}, "practice-read-only"), 200);
        QCOMPARE(status({.profile = Profile::Raft30, .proxy = true, .letters = 0}, "qk_practice_read"), 403);
        QCOMPARE(status({.profile = Profile::Raft30, .proxy = true, .letters = 0}, "qk_practice_consume"), 200);
    }
};

QTEST_GUILESS_MAIN(TestPracticeQueen3)
#include "tst_practicequeen3.moc"
