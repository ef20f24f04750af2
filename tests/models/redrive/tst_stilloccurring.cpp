// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/queenworld.h"
#include "support/fakebroker.h"

using namespace dlo;
using namespace dlo::test;

//! On a broker whose DLQ a preview may not read, and whose messages state their own failure time.
class StillOccurringTest : public QObject
{
    Q_OBJECT

    static constexpr EpochMs readAt = 1'800'000'000'000;

    static DeadLetter failed(int number, const QString &source, const QString &error, std::optional<EpochMs> at)
    {
        DeadLetter letter = sampleLetter(number, u"dlq"_s, {});
        letter.sourceQueue = source;
        letter.error = error;
        letter.failedAt.reset();
        letter.statedFailedAt = at;
        return letter;
    }

private Q_SLOTS:
    void comparesWithTheUsualGap_data()
    {
        QTest::addColumn<QList<int>>("secondsAgo");
        QTest::addColumn<bool>("isOccurring");
        QTest::newRow("steady") << QList{1, 3, 5, 7, 9} << true;
        QTest::newRow("steady, and stopped") << QList{6, 8, 10, 12, 14} << false;
        QTest::newRow("slow") << QList{700, 1300, 1900, 2500} << true;
        QTest::newRow("in batches") << QList{25, 25, 26, 55, 55, 56, 85, 86} << true;
        QTest::newRow("a burst just now") << QList{0, 0, 0, 0, 1, 1, 1, 1} << false;
        QTest::newRow("a burst that has ended") << QList{5, 6, 7, 8, 9} << false;
        QTest::newRow("two bursts") << QList{10, 11, 12, 900, 901, 902} << false;
        QTest::newRow("once") << QList{1} << false;
        QTest::newRow("hours ago") << QList{4000, 8000, 12000, 16000} << false;
        QTest::newRow("wrong clock") << QList{-7200, -7202, -7204, -7206} << false;
    }
    void comparesWithTheUsualGap()
    {
        QFETCH(QList<int>, secondsAgo);
        RecentFailures recent(readAt);
        for (const EpochMs ago : std::as_const(secondsAgo))
            recent.add(failed(1, u"orders"_s, u"order %1 timed out"_s.arg(qAbs(ago)), readAt - ago * 1000));
        QTEST(recent.isOccurring(failed(2, u"orders"_s, u"order 5 timed out"_s, {})), "isOccurring");
        QTEST(recent.latest().has_value(), "isOccurring");
    }

    void countsMessagesWithAnOccurringCause()
    {
        FakeBroker broker;
        BrokerInfo info = broker.info();
        info.capabilities.reading = ReadEffect::Received;
        info.capabilities.removal = RemovalReach::RowOnly;
        broker.setInfo(info);
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        std::vector letters{failed(1, u"mail"_s, u"order 99 timed out"_s, now),
                            failed(2, u"orders"_s, u"no stock"_s, now),
                            failed(3, u"orders"_s, u"order 7 timed out"_s, {})};
        for (const int minutes : {3, 6, 9, 12})
            letters.push_back(
                failed(10 + minutes, u"orders"_s, u"order 17 timed out"_s, now - EpochMs(minutes) * 60'000));
        Operator who;
        RedrivePlan plan{.action = RedriveAction::Republish, .letters = letters};
        const auto findings = [&] { return who.preflight(plan, broker, Preflight::Mode::Preview)->report().findings; };
        QVERIFY(findings().warnsOf(finding::stillOccurring));
        QCOMPARE(findings().find(finding::stillOccurring)->rows(), (Finding::Rows{2, 3, 4, 5, 6}));
        QCOMPARE(broker.pages.count(), 0);

        plan.madeAt = now - 120'000; // the cause may have been fixed since
        QVERIFY(findings().contains(finding::stillOccurring) && !findings().warnsOf(finding::stillOccurring));

        plan.to = Destination{u"parking"_s, {}};
        QVERIFY(!findings().contains(finding::stillOccurring));
    }
};

QTEST_GUILESS_MAIN(StillOccurringTest)
#include "tst_stilloccurring.moc"
