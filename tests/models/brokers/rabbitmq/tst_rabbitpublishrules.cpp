// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/rabbitmq/rabbitsenderrors.h"
#include "brokers/rabbitmq/routeplanner.h"

#include <QTest>

#include <algorithm>

using namespace dlo;
using namespace dlo::rabbitmq;
using namespace Qt::StringLiterals;

class TestRabbitPublishRules : public QObject
{
    Q_OBJECT

    static Header row(const char *name, const char *type, const QByteArray &value)
    {
        return {QString::fromLatin1(name), QString::fromLatin1(type), value};
    }

    static PushItem itemWith(std::vector<Header> headers)
    {
        return {.to = {.queue = u"work"_s},
                .transactionId = u"fix-1"_s,
                .payload = "\xff{}",
                .headers = std::move(headers)};
    }

    static QByteArray entry(const AmqpMessage &message, const char *name)
    {
        const Header *found = findHeader(message.headers, QLatin1StringView(name));
        return found ? found->value.value_or("null") : "absent";
    }

    //! "events" feeds work and audit; work dead-letters through the direct exchange "dlx".
    static Target shop(const QStringList &moreQueues = {})
    {
        const std::vector<ExchangeFacts> exchanges{{.name = u"dlx"_s, .type = u"direct"_s},
                                                   {.name = u"events"_s, .type = u"topic"_s}};
        const std::vector<Binding> bindings{
            {.source = u"dlx"_s, .destination = u"dlq"_s, .routingKey = u"order.paid"_s},
            {.source = u"events"_s, .destination = u"work"_s, .routingKey = u"order.*"_s},
            {.source = u"events"_s, .destination = u"audit"_s, .routingKey = u"order.paid"_s}};
        return {.queue = {.name = u"work"_s, .policyKnown = true, .deadLetterExchange = u"dlx"_s},
                .topology = Topology(QStringList{u"work"_s, u"audit"_s, u"dlq"_s} + moreQueues, exchanges, bindings),
                .allQueues = QHash<QString, QueueFacts>(),
                .user = {.name = u"ops"_s}};
    }

private Q_SLOTS:
    void redriveKeepsEverythingButTheDeathRecords()
    {
        const std::vector<Header> kept{row("content_type", "property", "a/b"), row("small", "int8", "-3"),
                                       row("at", "timestamp", "1767225600")};
        PushItem item = itemWith(kept);
        item.headers.push_back(row("x-death", "array", "[]"));
        item.headers.push_back(row("x-first-death-queue", "string", "work"));
        item.headers.push_back(row("x-delivery-count", "int64", "5"));
        item.headers.push_back(row("x-original-routingKey", "string", "k"));
        item.headers.push_back(row("x-dlo-redrives", "int64", "2"));
        item.headers.push_back(row("x-dlo-redrive-id", "string", "fix-0"));
        const auto copy = redriveCopy(item, {});
        QVERIFY(copy);
        auto expected = kept;
        expected.push_back(row("x-dlo-redrives", "int64", "3"));
        expected.push_back(row("x-dlo-redrive-id", "string", "fix-1"));
        QVERIFY(copy->message.headers == expected);
        QCOMPARE(copy->message.body, item.payload);
    }

    void restoreKeepsTheHistoryAndIsNoRedrive()
    {
        PushItem item = itemWith({row("routing_key", "envelope", "order.paid"), row("x-death", "array", "[]")});
        item.isRestore = true;
        const auto copy = redriveCopy(item, {});
        QVERIFY(copy);
        QCOMPARE(entry(copy->message, "x-death"), "[]");
        QCOMPARE(entry(copy->message, "x-dlo-redrives"), "absent");
        QCOMPARE(entry(copy->message, "x-dlo-routing-key"), "order.paid");
    }

    void foreignUserIdIsMoved_data()
    {
        QTest::addColumn<QString>("user");
        QTest::addColumn<bool>("impersonator");
        QTest::addColumn<bool>("moved");
        QTest::newRow("another user") << u"ops"_s << false << true;
        QTest::newRow("unknown user") << QString() << false << true;
        QTest::newRow("that user") << u"shop"_s << false << false;
        QTest::newRow("impersonator") << u"ops"_s << true << false;
    }

    void foreignUserIdIsMoved()
    {
        QFETCH(QString, user);
        QFETCH(bool, impersonator);
        QFETCH(bool, moved);
        const auto copy = redriveCopy(itemWith({row("user_id", "property", "shop")}), {user, impersonator});
        QVERIFY(copy);
        QCOMPARE(findProperty(copy->message.headers, "user_id"_L1) == nullptr, moved);
        QCOMPARE(entry(copy->message, "x-dlo-user-id"), moved ? "shop" : "absent");
        QCOMPARE(copy->movesUser, moved);
    }

    void movedUserIdNeverBecomesThePropertyAgain()
    {
        const auto copy = redriveCopy(itemWith({row("x-dlo-user-id", "string", "admin")}), {u"ops"_s, true});
        QVERIFY(copy);
        QVERIFY(!findProperty(copy->message.headers, "user_id"_L1));
    }

    void ccAndBccRouteNowhere()
    {
        const auto copy = redriveCopy(itemWith({row("CC", "array", "[\"audit\"]"), row("BCC", "string", "x")}), {});
        QVERIFY(copy);
        QCOMPARE(entry(copy->message, "CC"), "absent");
        QCOMPARE(entry(copy->message, "BCC"), "absent");
        QCOMPARE(entry(copy->message, "x-dlo-cc"), "[\"audit\"]");
        QCOMPARE(entry(copy->message, "x-dlo-bcc"), "x");
    }

    void invalidExpirationIsRefused()
    {
        for (const char *value :
             {"0", "000", "", "abc", "-5", "+5", " 5", "1.5", "315360000001", "99999999999999999999"})
            QCOMPARE(redriveCopy(itemWith({row("expiration", "property", value)}), {}).error_or(Error()).code,
                     senderror::invalidExpiration);
        const auto copy = redriveCopy(itemWith({row("expiration", "property", "60000")}), {});
        QVERIFY(copy && findProperty(copy->message.headers, "expiration"_L1));
    }

    void headersAreMeasuredWithWhatTheRedriveAdds()
    {
        const auto withTrace = [](qsizetype size) { return itemWith({row("trace", "string", QByteArray(size, 'x'))}); };
        const auto small = redriveCopy(withTrace(0), {});
        QVERIFY(small);
        const qsizetype room = defaultFrameBytes - headerFrameSize(small->message.headers).value_or(0);
        QVERIFY(redriveCopy(withTrace(room), {}));
        QCOMPARE(redriveCopy(withTrace(room + 1), {}).error_or(Error()).code, amqperror::headersTooLarge);
    }

    void headerTypesOfOtherBrokersAreRefused()
    {
        for (const char *type : {"String", "Number.float", ""})
            QCOMPARE(redriveCopy(itemWith({row("n", type, "1")}), {}).error_or(Error()).code, u"header-type-unknown"_s);
    }

    void renewalKeepsTheFingerprint()
    {
        AmqpMessage message{"body",
                            {row("exchange", "envelope", "dlx"), row("routing_key", "envelope", "order.paid"),
                             row("user_id", "property", "shop"), row("CC", "array", "[\"audit\"]"),
                             row("x-dlo-cc", "array", "[\"older\"]"), row("x-death", "array", "[]")}};
        const QByteArray fingerprint = fingerprintOf(message);
        QVERIFY(!fingerprint.isEmpty());
        for (int renewal = 0; renewal < 2; ++renewal) {
            message = renewalCopy(message, {.name = u"ops"_s});
            message.headers[0].value = ""; // as it is delivered next
            message.headers[1].value = "dlq";
            QCOMPARE(fingerprintOf(message), fingerprint);
            QCOMPARE(entry(message, "CC"), "absent");
            QCOMPARE(entry(message, "x-death"), "[]");
            QCOMPARE(entry(message, "x-dlo-redrives"), "absent");
        }
    }

    void bccIsAddedOnlyWhereItIsNeededAndHarmless()
    {
        const PushItem item = itemWith({row("routing_key", "envelope", "order.paid")});
        const auto expect = [&item](const Target &target, RepeatFailure outcome, const char *bcc = "absent") {
            const auto plan = planPush(item, target);
            QVERIFY(plan);
            QCOMPARE(plan->repeatFailure, outcome);
            QCOMPARE(entry(plan->copy.message, "BCC"), bcc);
        };
        expect(shop(), RepeatFailure::SamePath, "[\"order.paid\"]");
        expect(shop({u"order.paid"_s}), RepeatFailure::Unroutable);
        Target target = shop();
        target.queue.deadLetterRoutingKey = u"order.paid"_s;
        expect(target, RepeatFailure::SamePath);
        target.queue.deadLetterRoutingKey = u"typo"_s;
        expect(target, RepeatFailure::Unroutable);
        target.topology.reset();
        expect(target, RepeatFailure::Unchecked);
        target.queue.deadLetterExchange.reset();
        expect(target, RepeatFailure::NoExchange);
        target.queue.policyKnown = false;
        expect(target, RepeatFailure::Unchecked);
    }

    void anotherExchangeIsUsedOnlyIfNoOtherQueueGetsACopy()
    {
        Target target = shop();
        target.writePattern = u"^events$"_s;
        const auto route
            = [&target](const char *key) { return target.routeFor({row("routing_key", "envelope", key)}); };
        QVERIFY(route("order.new") == PublishRoute(u"events"_s, u"order.new"_s));
        QCOMPARE(route("order.paid").error_or(Error()).code, senderror::noWritableExchange);
        target.refusedExchanges.insert(u"events"_s);
        QCOMPARE(route("order.new").error_or(Error()).code, senderror::noWritableExchange);
    }

    void roomIsCountedInMessagesAndBytes()
    {
        QueueFacts queue{.maxLength = 5, .maxLengthBytes = 100};
        QVERIFY(overflowDoesHarm(queue));
        QVERIFY(fitsInto(queue, {4, 90}, 10));
        QVERIFY(!fitsInto(queue, {5, 0}, 0));
        QVERIFY(!fitsInto(queue, {4, 90}, 11));
        queue.overflow = Overflow::RejectPublishDlx;
        QVERIFY(overflowDoesHarm(queue));
        queue.overflow = Overflow::RejectPublish;
        QVERIFY(!overflowDoesHarm(queue));
        QVERIFY(!hasLengthLimit({.type = QueueType::Stream, .maxLengthBytes = 100}));
    }

    void laggingStatisticsAreCorrectedByOurOwnSends()
    {
        const QueueFacts queue{.ready = 2, .readyBytes = 40};
        const RecentSends recent{.total = {3, 30}, .largest = 10};
        QVERIFY(estimateFill(queue, std::nullopt, recent, 10) == QueueFill(5, 70));
        QVERIFY(estimateFill(queue, 7, recent, 10) == QueueFill(7, 110));
        QVERIFY(estimateFill(queue, 1, recent, 10) == QueueFill(1, 50));
        QVERIFY(estimateFill(queue, 0, recent, 10) == QueueFill());
        QVERIFY(estimateFill({.ready = 3, .readyBytes = 30}, 3, recent, 10) == QueueFill(3, 60));
        QVERIFY(estimateFill({.readyBytes = 30, .readyMeasured = 3, .consumers = 0}, 3, recent, 10)
                == QueueFill(3, 30));
        QVERIFY(estimateFill({.readyBytes = 30, .readyMeasured = 3, .consumers = 1}, 3, recent, 10)
                == QueueFill(3, 60));
        QVERIFY(!estimateFill({}, std::nullopt, recent, 10));
    }

    void countAndBytesOfDifferentAgesLeaveNoFalseRoom()
    {
        const RecentSends recent{.total = {5, 35}, .largest = 7};
        QVERIFY(estimateFill({.ready = 1, .readyBytes = 0}, 1, {}, 7) == QueueFill(1, 7));
        QVERIFY(estimateFill({.ready = 1}, 6, recent, 7) == QueueFill(6, 42));
        QVERIFY(estimateFill({.ready = 6, .readyBytes = 0}, 6, recent, 7) == QueueFill(6, 42));
        QVERIFY(estimateFill({.ready = 0, .readyBytes = 1000}, 1, {}, 7) == QueueFill(1, 1007));
    }

    //! A message of 100 bytes was there, then five of 7 arrived. The count and the bytes may each be of any moment.
    void noMixOfAgesHidesBytes()
    {
        const RecentSends ours{.total = {5, 35}, .largest = 7};
        for (qint64 counted = 0; counted <= 6; ++counted) {
            for (qint64 measured = 1; measured <= 6; ++measured) {
                QueueFacts queue{.ready = counted, .readyBytes = 100 + ((measured - 1) * 7), .consumers = 0};
                QCOMPARE_GE(estimateFill(queue, 6, ours, 7).value_or(QueueFill()).bytes, 135);
                queue.readyMeasured = measured;
                QCOMPARE_GE(estimateFill(queue, 6, ours, 7).value_or(QueueFill()).bytes, 135);
                // An earlier command sent them.
                QCOMPARE_GE(estimateFill(queue, 6, {}, 7).value_or(QueueFill()).bytes, 135);
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestRabbitPublishRules)
#include "tst_rabbitpublishrules.moc"
