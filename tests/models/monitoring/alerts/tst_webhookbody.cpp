// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/webhookbody.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using webhookbody::Event;

namespace {

AlertRecord backlog()
{
    return {.at = 1'800'000'000'000,
            .connectionName = u"payments"_s,
            .queue = u"orders"_s,
            .rule = u"r"_s,
            .ruleName = u"Backlog"_s,
            .value = 162,
            .limit = 100};
}

AlertRecord filledWith(const QString &text)
{
    return {.connectionName = text,
            .queue = text,
            .group = text,
            .ruleName = text,
            .kind = AlertKind::NewSignature,
            .value = 1,
            .detail = text};
}

QJsonDocument bodyOf(WebhookFormat format, const AlertRecord &alert, Event event = Event::Fired)
{
    const auto body = webhookbody::of(format, {.routingKey = Secret("key"_ba)}, alert, event);
    return QJsonDocument::fromJson(body.reveal().toByteArray());
}

} // namespace

class TestWebhookBody : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void jsonIsAsInRelease010()
    {
        const QByteArray expected = "{\"alertId\":\"" + webhookbody::alertId(backlog()).toLatin1()
            + "\",\"test\":false,\"kind\":\"depth\",\"rule\":\"Backlog\",\"connection\":\"payments\",\"queue\":"
              "\"orders\","
              "\"group\":\"\",\"value\":162,\"limit\":100,\"at\":\"2027-01-15T08:00:00.000Z\"}";
        QCOMPARE(webhookbody::of(WebhookFormat::Json, {}, backlog(), Event::Fired).reveal().toByteArray(), expected);
        QVERIFY(!webhookbody::hasEvent(WebhookFormat::Json, Event::Recovered));
        QVERIFY(!webhookbody::hasEvent(WebhookFormat::Json, Event::Dismissed));
    }

    void noFormatHasPrivateData()
    {
        AlertRecord alert = backlog();
        alert.kind = AlertKind::NewSignature;
        alert.detail = u"ledger is unreachable at postgres://billing:correcthorse@db/books, api_token=opensesame"_s;
        using enum WebhookFormat;
        for (const WebhookFormat format : {Json, Slack, Teams, PagerDuty}) {
            const QByteArray body = bodyOf(format, alert).toJson();
            QVERIFY2(!body.contains("correcthorse") && !body.contains("opensesame"), body.constData());
            QCOMPARE(body.contains("ledger is unreachable"), format != Json);
        }
    }

    void slack()
    {
        const auto body = bodyOf(WebhookFormat::Slack, backlog());
        QCOMPARE(body["text"_L1].toString(), u"Firing: Backlog"_s);
        QCOMPARE(body["blocks"_L1][1]["text"_L1]["text"_L1].toString(), u"DLQ depth 162 exceeds 100"_s);
        QCOMPARE(body["blocks"_L1][2]["text"_L1]["text"_L1].toString(), u"Connection: payments, Queue: orders"_s);
        QCOMPARE(bodyOf(WebhookFormat::Slack, backlog(), Event::Recovered)["text"_L1].toString(),
                 u"Resolved: Backlog"_s);
    }

    void teams()
    {
        const auto body = bodyOf(WebhookFormat::Teams, backlog(), Event::Test);
        QCOMPARE(body["type"_L1].toString(), u"message"_s);
        const auto attachment = body["attachments"_L1][0];
        QCOMPARE(attachment["contentType"_L1].toString(), u"application/vnd.microsoft.card.adaptive"_s);
        QCOMPARE(attachment["content"_L1]["type"_L1].toString(), u"AdaptiveCard"_s);
        QCOMPARE(attachment["content"_L1]["body"_L1][0]["inlines"_L1][0]["text"_L1].toString(), u"Test: Backlog"_s);
    }

    void pagerDuty()
    {
        const auto trigger = bodyOf(WebhookFormat::PagerDuty, backlog());
        QCOMPARE(trigger["routing_key"_L1].toString(), u"key"_s);
        QCOMPARE(trigger["event_action"_L1].toString(), u"trigger"_s);
        QCOMPARE(trigger["payload"_L1]["summary"_L1].toString(),
                 u"Firing: Backlog. Connection: payments, Queue: orders. DLQ depth 162 exceeds 100"_s);
        QCOMPARE(trigger["payload"_L1]["source"_L1].toString(), u"payments"_s);
        QCOMPARE(trigger["payload"_L1]["severity"_L1].toString(), u"error"_s);
        const QJsonObject resolve{
            {"routing_key"_L1, "key"_L1}, {"event_action"_L1, "resolve"_L1}, {"dedup_key"_L1, trigger["dedup_key"_L1]}};
        QCOMPARE(bodyOf(WebhookFormat::PagerDuty, backlog(), Event::Recovered).object(), resolve);
        QCOMPARE(bodyOf(WebhookFormat::PagerDuty, backlog(), Event::Dismissed).object(), resolve);
    }

    void textStaysTextAndWithinLimits_data()
    {
        QTest::addColumn<QString>("text");
        QTest::newRow("mention") << u"<!channel> <@U123> <at>Ann</at>"_s;
        QTest::newRow("link") << u"<https://x.example|Bank> [Bank](https://x.example)"_s;
        QTest::newRow("card function") << u"{{{DATE(2017-02-14T06:08:39Z)}}}"_s;
        QTest::newRow("lines") << u"a\nResolved: b\r\u202E"_s;
        QTest::newRow("grows when escaped") << QString(100'000, u'&');
        QTest::newRow("four bytes each") << u"😀"_s.repeated(5000).prepend(u'x');
        QTest::newRow("three bytes each") << QString(5000, u'€');
    }
    void textStaysTextAndWithinLimits()
    {
        QFETCH(const QString, text);
        const auto slack = bodyOf(WebhookFormat::Slack, filledWith(text));
        QVERIFY(!slack.toJson().contains('<'));
        const auto blocks = slack["blocks"_L1].toArray();
        QCOMPARE(blocks.size(), 3);
        for (const auto &block : blocks) {
            QCOMPARE(block["text"_L1]["type"_L1].toString(), u"plain_text"_s);
            const auto line = block["text"_L1]["text"_L1].toString();
            QVERIFY(line.size() <= 3000 && line.isValidUtf16() && !line.contains(u'\n') && !line.contains(u'\u202E'));
        }
        const auto teams = bodyOf(WebhookFormat::Teams, filledWith(text));
        const auto elements = teams["attachments"_L1][0]["content"_L1]["body"_L1].toArray();
        QCOMPARE(elements.size(), 3);
        for (const auto &element : elements) {
            QCOMPARE(element["inlines"_L1][0]["type"_L1].toString(), u"TextRun"_s);
            QVERIFY(!element["inlines"_L1][0]["text"_L1].toString().contains("{{"_L1));
        }
        QVERIFY(teams.toJson().size() < 28'000);
        const auto summary = bodyOf(WebhookFormat::PagerDuty, filledWith(text))["payload"_L1]["summary"_L1].toString();
        QVERIFY(!summary.isEmpty() && summary.toUtf8().size() <= 1024);
    }
};

QTEST_GUILESS_MAIN(TestWebhookBody)
#include "tst_webhookbody.moc"
