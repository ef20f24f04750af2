// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/queenshop.h"
#include "redrive/plan/readingsources.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! What the default redrive reads from Queen's log and routes.
class QueenDefaultsTest : public QObject
{
    Q_OBJECT

    static QJsonObject order(int number, const QString &status = u"PAID"_s)
    {
        return {{u"orderId"_s, u"A-%1"_s.arg(number)}, {u"status"_s, status}};
    }

    static RedrivePlan planFor(QueenShop &shop, const QString &dlq)
    {
        const auto queues = await(shop.client->queues()).value();
        return shop.defaultPlan(await(withReadingSources(shop.client.get(), listAll(*shop.client, dlq), queues)));
    }

private Q_SLOTS:
    void aBusyMinuteHidesNoNewerEvent()
    {
        QueenShop shop;
        shop.push(shop.queue, u"busy"_s, {order(1)});
        shop.push(shop.queue, u"quiet"_s, {order(2)});
        shop.consume(u"broken"_s);
        QJsonArray later{order(1, u"CANCELLED"_s)};
        for (int number = 100; number < 12'000; ++number)
            later += order(number);
        shop.push(shop.queue, u"busy"_s, later);
        QCOMPARE(shop.redrive({.letters = shop.letters()}), QStringList{u"newer-record"_s});
        QCOMPARE(shop.letters().size(), 1U);
        QCOMPARE(shop.letters().front().address.partition, u"busy"_s);
    }

    void aLaterEventCountsUnlessItFailedInTheSameGroup_data()
    {
        QTest::addColumn<bool>("isLeftOut");
        QTest::newRow("billing") << false;
        QTest::newRow("audit") << true;
    }
    void aLaterEventCountsUnlessItFailedInTheSameGroup()
    {
        QFETCH(const bool, isLeftOut);
        QueenShop shop;
        shop.bury(u"paid"_s, R"({"orderId":"A-1","status":"PAID"})", {u"billing"_s});
        const RedrivePlan plan{.letters = shop.letters(), .overrides = {.allowed = {u"all-groups"_s}}};
        shop.bury(u"cancelled"_s, R"({"orderId":"A-1","status":"CANCELLED"})",
                  {QString::fromLatin1(QTest::currentDataTag())});
        QCOMPARE(shop.redrive(plan).contains(u"newer-record"_s), isLeftOut);
    }

    void aReadingQueueIsRedrivenThroughItsSources()
    {
        QueenShop shop;
        const QString paid = u"paid"_s;
        shop.push(u"returns"_s, u"q"_s, {order(0, u"OPEN"_s)});
        shop.server.addReadingQueue(paid, shop.queue, u"status"_s, u"PAID"_s);
        shop.server.addReadingQueue(paid, u"returns"_s, u"status"_s, u"PAID"_s);
        shop.push(shop.queue, u"p"_s, {order(1)});
        shop.push(u"returns"_s, u"q"_s, {order(2)});
        QCOMPARE(shop.consume(u"broken"_s, u"billing"_s, paid).size(), 2);
        QCOMPARE(shop.redrive(planFor(shop, paid)), QStringList());
        QCOMPARE(shop.server.messages(shop.queue).size(), 2U);
        QVERIFY(shop.server.messages(shop.queue).back().payload.contains("A-1"));
        QVERIFY(shop.server.messages(u"returns"_s).back().payload.contains("A-2"));
        QCOMPARE(shop.consume({}, u"billing"_s, paid).size(), 2);
        QCOMPARE(shop.verify().state(), Verification::State::Held);
    }

    void aLaterEventFromAnotherSourceCounts()
    {
        QueenShop shop;
        const QString all = u"all"_s;
        shop.server.addReadingQueue(all, shop.queue);
        shop.server.addReadingQueue(all, u"cancels"_s);
        for (const int number : {1, 2})
            shop.push(shop.queue, QString::number(number), {order(number)});
        shop.consume(u"broken"_s, u"billing"_s, all);
        shop.push(u"cancels"_s, u"1"_s, {order(1, u"CANCELLED"_s)});
        QCOMPARE(shop.redrive(planFor(shop, all)), QStringList{u"newer-record"_s});
        QCOMPARE(listAll(*shop.client, all).size(), 1U);
        QVERIFY(shop.server.messages(shop.queue).back().payload.contains("A-2"));
    }

    void aLaterEventCountsForABodyThatWasNotKept()
    {
        QueenShop shop;
        shop.server.setBodyBudget(1);
        for (const int number : {1, 2}) {
            shop.push(shop.queue, u"shop"_s, {order(number)});
            shop.consume(u"broken"_s);
        }
        shop.push(shop.queue, u"shop"_s, {order(2, u"CANCELLED"_s)});
        QVERIFY(shop.letters().front().bodyNotKept);
        QCOMPARE(shop.redrive(shop.defaultPlan(shop.letters())), QStringList{u"newer-record"_s});
        QCOMPARE(shop.server.deadLetters(), 1);
        QVERIFY(shop.server.messages(shop.queue).back().payload.contains("A-1"));
    }

    void everyOtherReaderOfTheSourceIsChecked_data()
    {
        QTest::addColumn<QString>("queue");
        QTest::addColumn<QString>("error");
        QTest::addColumn<bool>("isRepeat");
        QTest::newRow("a group of the source") << u"refunds"_s << QString() << true;
        QTest::newRow("another group of the reading queue") << u"paid"_s << QString() << true;
        QTest::newRow("another reading queue") << u"all"_s << QString() << true;
        QTest::newRow("a reading queue that does not match") << u"void"_s << QString() << false;
        QTest::newRow("a group of the source that failed too") << u"refunds"_s << u"broken"_s << false;
    }
    void everyOtherReaderOfTheSourceIsChecked()
    {
        QFETCH(const QString, queue);
        QFETCH(const QString, error);
        QFETCH(const bool, isRepeat);
        QueenShop shop;
        shop.server.addReadingQueue(u"paid"_s, shop.queue, u"status"_s, u"PAID"_s);
        shop.server.addReadingQueue(u"void"_s, shop.queue, u"status"_s, u"VOID"_s);
        shop.server.addReadingQueue(u"all"_s, shop.queue);
        shop.push(shop.queue, u"other"_s, {order(2, u"VOID"_s)});
        shop.consume({}, u"audit"_s, queue);
        shop.push(shop.queue, u"p"_s, {order(1)});
        shop.consume(u"broken"_s, u"billing"_s, u"paid"_s);
        shop.consume(error, u"audit"_s, queue);
        QCOMPARE(shop.redrive(planFor(shop, u"paid"_s)), isRepeat ? QStringList{u"all-groups"_s} : QStringList());
        QCOMPARE(shop.server.deadLetters(u"paid"_s), isRepeat ? 1 : 0);
    }

    void aBodyThatWasNotKeptComesFromTheLog()
    {
        QueenShop shop;
        shop.bury(u"t"_s, R"({"n":1})", {u"billing"_s});
        shop.server.setBodyBudget(1);
        shop.bury(u"u"_s, R"({"n":2.50})", {u"billing"_s});
        const auto letters = shop.letters();
        QVERIFY(letters.front().bodyNotKept);
        QCOMPARE(letters.front().error, letters.back().error);
        QCOMPARE(shop.redrive(shop.defaultPlan(letters)), QStringList());
        QVERIFY(shop.arrived().contains(R"({"n":2.50})"));
        QCOMPARE(shop.server.deadLetters(), 0);
    }
};

QTEST_GUILESS_MAIN(QueenDefaultsTest)
#include "tst_queendefaults.moc"
