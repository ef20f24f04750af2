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

    static DeadLetter failed(int number, const QString &source, const QString &error, std::optional<int> minutesAgo)
    {
        DeadLetter letter = sampleLetter(number, u"dlq"_s, {});
        letter.sourceQueue = source;
        letter.error = error;
        letter.failedAt.reset();
        letter.statedFailedAt = minutesAgo.transform(
            [](EpochMs minutes) { return QDateTime::currentMSecsSinceEpoch() - (minutes * 60'000); });
        return letter;
    }

private Q_SLOTS:
    void countsMessagesWithARecentCause()
    {
        FakeBroker broker;
        BrokerInfo info = broker.info();
        info.capabilities.reading = ReadEffect::Received;
        info.capabilities.removal = RemovalReach::RowOnly;
        broker.setInfo(info);
        const std::vector letters{
            failed(1, u"orders"_s, u"order 17 timed out"_s, 1), failed(2, u"orders"_s, u"order 99 timed out"_s, 600),
            failed(3, u"mail"_s, u"order 99 timed out"_s, 600), failed(4, u"orders"_s, u"no stock"_s, 11),
            failed(5, u"orders"_s, u"no time"_s, {}),           failed(6, u"orders"_s, u"wrong clock"_s, -120)};
        Operator who;
        RedrivePlan plan{.action = RedriveAction::Republish, .letters = letters};
        const auto report = [&] { return who.preflight(plan, broker, Preflight::Mode::Preview)->report(); };
        QCOMPARE(report().stillOccurring, 2);
        QCOMPARE(report().lastOccurredAt, letters.front().statedFailedAt);
        QCOMPARE(broker.pages.count(), 0);

        plan.to = Destination{u"parking"_s, {}};
        QVERIFY(!report().effects.contains(Effect::StillOccurring));
    }
};

QTEST_GUILESS_MAIN(StillOccurringTest)
#include "tst_stilloccurring.moc"
