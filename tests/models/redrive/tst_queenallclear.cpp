// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/dlqscan.h"
#include "brokers/queueselection.h"
#include "models/redrive/queenshop.h"
#include "monitoring/depth/depthcheck.h"
#include "monitoring/depth/depthsurvey.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

//! Queen can accept a failure without filing it, list only a part, and hold failures as ordinary messages.
class QueenAllClearTest : public QObject
{
    Q_OBJECT

    static void buryOrders(QueenShop &shop, int count)
    {
        for (int order = 0; order < count; ++order)
            shop.bury(u"t-%1"_s.arg(order), R"({"orderId":"A-)" + QByteArray::number(order) + R"("})", {u"billing"_s},
                      u"p%1"_s.arg(order));
    }

    static CheckStatus statusOf(QueenShop &shop, const QStringList &names)
    {
        const DepthCheck check{.warning = CheckRange::parse(u"1"_s)};
        const auto selection = await(selectQueues(shop.client.get(), names)).value();
        auto depths = await(surveyDepths(shop.client.get(), selection, {})).value();
        check.dropHarmless(depths);
        return check.statusOf(depths);
    }

private Q_SLOTS:
    void aRedriveHoldsOnlyIfFailuresAreFiled_data()
    {
        QTest::addColumn<bool>("fails");
        QTest::newRow("the copies fail") << true;
        QTest::newRow("another queue fails") << false;
    }
    void aRedriveHoldsOnlyIfFailuresAreFiled()
    {
        QFETCH(const bool, fails);
        QueenShop shop;
        buryOrders(shop, 3);
        shop.server.backdate(shop.queue, 5min); // so that the statistics show these failures apart
        QCOMPARE(shop.redrive({.letters = shop.letters()}), QStringList());
        shop.server.setDlqLimits({.totalBytes = 1});
        shop.server.addDeadLetter(u"mail"_s, u"p"_s, u"mailer"_s, u"m"_s, "{}", u"boom"_s);
        QCOMPARE(shop.consume(fails ? u"broken"_s : QString()).size(), 3);
        QCOMPARE(shop.server.deadLetters(), 0);
        QCOMPARE(shop.verify().reason, Verification::Reason::MayBeLost);
        // By then, the statistics tell the queues apart.
        QCOMPARE(shop.verify(70s).reason, fails ? Verification::Reason::MayBeLost : Verification::Reason::None);
    }

    void earlierUnfiledFailuresCastNoDoubt()
    {
        QueenShop shop;
        buryOrders(shop, 3);
        shop.server.setDlqLimits({.totalBytes = 1});
        shop.server.addDeadLetter(u"mail"_s, u"p"_s, u"mailer"_s, u"m"_s, "{}", u"boom"_s);
        shop.server.setDlqLimits({});
        QCOMPARE(shop.redrive({.letters = shop.letters()}), QStringList());
        QCOMPARE(shop.consume().size(), 3);
        QCOMPARE(shop.verify().state(), Verification::State::Held);
    }

    void aPacedRunPausesAtUnfiledFailures()
    {
        QueenShop shop;
        buryOrders(shop, 40);
        shop.server.setDlqLimits({.totalBytes = 1});
        RedriveRunner runner({.letters = shop.letters(), .pace = {.isPaced = true}}, shop.who.origin, shop.who.journal);
        runner.redriver().setBroker(shop.client.get());
        runner.setRun(await(shop.who.journal.beginRun({.broker = shop.who.origin.broker})).value());
        runner.start();
        const auto hasStopped = [&] {
            shop.consume(u"broken"_s);
            return runner.state() == RedriveRunner::State::Paused || runner.state() == RedriveRunner::State::Finished;
        };
        QTRY_VERIFY(hasStopped());
        QCOMPARE(runner.haltReason(), HaltReason::PacingUnchecked);
        QCOMPARE_GE(shop.server.deadLetters(), 20);
    }

    void aPartialListIsNeverOk()
    {
        QueenShop shop;
        buryOrders(shop, 2);
        shop.server.addDeadLetter(u"mail"_s, u"p"_s, u"mailer"_s, u"m"_s, "{}", u"boom"_s);
        shop.server.takeDownSubCluster({shop.queue});
        QCOMPARE(statusOf(shop, {}), CheckStatus::Unknown);
        QCOMPARE(statusOf(shop, {u"ref*"_s}), CheckStatus::Unknown);
        QCOMPARE(statusOf(shop, {shop.queue}), CheckStatus::Unknown);
        QCOMPARE(statusOf(shop, {u"mail"_s}), CheckStatus::Ok);
        QVERIFY(shop.client->info().listGap());

        DlqScan all(shop.client.get(), {});
        const auto outcome = await(all.forEach([](const DeadLetter &) { }));
        QCOMPARE(outcome.read, 1);
        QCOMPARE(outcome.error.value().code.text(), u"list_incomplete"_s);

        shop.server.clearFaults();
        QCOMPARE(statusOf(shop, {}), CheckStatus::Warning);
        QVERIFY(!shop.client->info().listGap());
    }

    void aGroupOfAMissingQueueIsNotCalledGone()
    {
        QueenShop shop;
        buryOrders(shop, 2);
        const RedrivePlan plan{.letters = shop.letters()};
        shop.server.takeDownSubCluster({shop.queue});
        QVERIFY(!shop.redrive(plan).contains(u"group-missing"_s));
        QCOMPARE(shop.server.deadLetters(), 2);
    }

    void aQueueThatAnswersStaysUsable()
    {
        QueenShop shop;
        buryOrders(shop, 2);
        shop.server.addDeadLetter(u"mail"_s, u"p"_s, u"mailer"_s, u"m"_s, "{}", u"boom"_s);
        QCOMPARE(await(shop.client->queues())->size(), 2U);
        shop.server.takeDownSubCluster({u"mail"_s});
        QVERIFY(await(shop.client->probe()));
        const auto queues = await(shop.client->queues()).value();
        QCOMPARE(queues.back().name, u"mail"_s);
        QCOMPARE(queues.back().deadLetters, std::nullopt);
        QCOMPARE(shop.redrive({.letters = shop.letters()}), QStringList());
        QCOMPARE(shop.consume().size(), 2);
        QCOMPARE(shop.verify().state(), Verification::State::Held);
    }

    void failuresInAnotherFormAreNotZero_data()
    {
        QTest::addColumn<QJsonObject>("payload");
        QTest::addColumn<bool>("isFailure");
        const QJsonObject order{{u"orderId"_s, 1}};
        const QJsonArray headers{QJsonObject{{u"k"_s, u"kafka_dlt-original-topic"_s}, {u"v"_s, u"cGF5"_s}}};
        QTest::newRow("salesDlq") << order << true;
        QTest::newRow("leftovers") << QJsonObject{{u"queryId"_s, 1}, {u"attempts"_s, 4}, {u"error"_s, 1}} << true;
        QTest::newRow("pay.second") << QJsonObject{{u"v"_s, u"e30="_s}, {u"h"_s, headers}} << true;
        QTest::newRow("deadlines") << order << false;
        QTest::newRow("error-reports") << order << false;
    }
    void failuresInAnotherFormAreNotZero()
    {
        QFETCH(const QJsonObject, payload);
        QFETCH(const bool, isFailure);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        QueenShop shop;
        shop.push(name, u"p"_s, {payload, payload});
        QCOMPARE(statusOf(shop, {name}), isFailure ? CheckStatus::Unknown : CheckStatus::Ok);
        QCOMPARE(statusOf(shop, {}), isFailure ? CheckStatus::Unknown : CheckStatus::Ok);
        QCOMPARE(await(shop.client->role(name)).has_value(), !isFailure);
        shop.client->setLiveQueues({name});
        QCOMPARE(statusOf(shop, {name}), CheckStatus::Ok);
    }

    void aFilteredGroupIsCountedOnce_data()
    {
        QTest::addColumn<practice::Profile>("profile");
        QTest::newRow("2.10") << practice::Profile::Raft210;
        QTest::newRow("3.0") << practice::Profile::Raft30;
    }
    void aFilteredGroupIsCountedOnce()
    {
        QFETCH(const practice::Profile, profile);
        QueenShop shop(profile);
        QCOMPARE(shop.client->info().generation, QString::fromLatin1(QTest::currentDataTag()));
        shop.server.filterGroup(shop.queue, u"billing"_s, u"kind"_s, u"paid"_s);
        shop.bury(u"t"_s, R"({"kind":"paid"})", {u"billing"_s});
        QCOMPARE(await(shop.client->queues())->front().deadLetters, 1);
        const auto readings = await(shop.client->depth()).value();
        QCOMPARE(readings.size(), 2U);
        for (const DepthReading &reading : readings)
            QCOMPARE(reading.depth, 1);
        QCOMPARE(shop.letters().size(), 1U);
    }
};

QTEST_GUILESS_MAIN(QueenAllClearTest)
#include "tst_queenallclear.moc"
