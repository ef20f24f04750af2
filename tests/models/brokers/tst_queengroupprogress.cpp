// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queengroupprogress.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

using GroupStatus = dlo::ConsumerProgress::Status;

//! One partition and one group, counted as Queen does. Each check starts from the stored JSON.
struct SimulatedQueen
{
    dlo::EpochMs now = 1'800'000'000'000;
    std::vector<dlo::EpochMs> log = {};
    qint64 start = 0;
    qint64 next = 0;
    qint64 consumed = 0;
    bool countsExpired = false;
    bool hasAges = true;
    bool isLeased = false;
    dlo::queen::GroupCopies copies = {};
    qint64 firstCopy = 0;
    qint64 lastCopy = 0;
    QSet<qint64> undelivered = {};
    QJsonArray baseline = {};
    QJsonArray state = {};

    [[nodiscard]] qint64 end() const { return std::ssize(log); }
    void push(int count) { log.insert(log.end(), std::size_t(count), now); }
    void consume(int count = 1000)
    {
        for (qint64 offset = std::max(next, start); offset < end() && count-- > 0; ++offset) {
            consumed += countsExpired ? offset + 1 - next : 1;
            next = offset + 1;
            undelivered.remove(offset);
        }
    }

    [[nodiscard]] dlo::queen::GroupSample sample() const
    {
        const qint64 head = std::max(next, start);
        const qint64 age = hasAges && head < end() ? (now - log[std::size_t(head)] + 500) / 1000 * 1000 : 0;
        return {{{u"a"_s, {consumed, end() - head, age, isLeased}}, {u"stuck"_s, {0, 9, 3'600'000}}},
                {{u"a"_s, end() - start}}};
    }

    void redrive(int count, int backlog = 0, int between = 0)
    {
        push(count);
        consume();
        push(backlog);
        now += 60'000;
        baseline = dlo::queen::GroupProgress::baselineOf({u"a"_s}, sample());
        copies = {{{u"a"_s, count}}, now, now};
        firstCopy = end() + between;
        while (count-- > 0) {
            push(between + 1);
            lastCopy = end() - 1;
            undelivered.insert(lastCopy);
        }
    }

    dlo::ConsumerProgress check(dlo::EpochMs after = 3000)
    {
        using enum dlo::queen::CopyExpiry;
        now += after;
        dlo::queen::GroupProgress progress(copies, baseline, state);
        progress.update(sample(), now);
        if (progress.needsExpiry())
            progress.applyExpiry(start <= firstCopy ? RuledOut : start <= lastCopy ? Unlikely : Possible);
        state = progress.toJson();
        return progress.result();
    }

    bool passes(bool isEstimated = false)
    {
        const auto progress = check();
        return progress.status == GroupStatus::Passed && progress.isEstimated == isEstimated;
    }
};

} // namespace

class QueenGroupProgressTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void countsDownToTheLastCopy()
    {
        SimulatedQueen queen{.hasAges = false};
        queen.redrive(2, 3);
        QCOMPARE(queen.check().ahead, std::optional<qint64>(5));
        QCOMPARE(queen.check(86'400'000).status, GroupStatus::Backlog);
        queen.push(50);
        queen.consume(4);
        queen.isLeased = true;
        QCOMPARE(queen.check().ahead, std::optional<qint64>(1));
        QCOMPARE(queen.check().status, GroupStatus::InFlight);
        queen.consume(1);
        QVERIFY(queen.passes());
    }

    void aLateFirstCheckPassesBehindANewerBacklog()
    {
        SimulatedQueen queen;
        queen.redrive(10);
        queen.consume();
        queen.now += qint64(3) * 86'400'000;
        queen.push(500);
        QVERIFY(queen.passes());
    }

    void consumedCopiesThatHaveExpiredSinceAreAnEstimate()
    {
        SimulatedQueen queen;
        queen.redrive(10);
        queen.consume();
        queen.start = queen.end();
        QVERIFY(queen.passes(true));
        queen.push(5);
        QVERIFY(queen.passes(true));
    }

    void aLeasedCopyCanOutliveItsExpiry()
    {
        SimulatedQueen queen{.isLeased = true};
        queen.redrive(1);
        queen.start = queen.end();
        QCOMPARE(queen.check().status, GroupStatus::InFlight);
        queen.isLeased = false;
        QCOMPARE(queen.check().status, GroupStatus::NotConsumed);
    }

    void aSeekCanBeUndone()
    {
        SimulatedQueen queen;
        queen.redrive(3);
        queen.next = queen.end();
        QVERIFY(queen.check(0).until > queen.now);
        QCOMPARE(queen.check().status, GroupStatus::NotConsumed);
        queen.next = queen.firstCopy;
        queen.consume();
        QVERIFY(queen.passes());
    }

    void oldMessagesThatAreReadAgainDoNotCount()
    {
        SimulatedQueen queen;
        queen.push(20);
        queen.redrive(3);
        QCOMPARE(queen.check().ahead, std::optional<qint64>(3));
        queen.next = 0;
        queen.consume(10);
        QCOMPARE(queen.check().ahead, std::optional<qint64>(16));
    }

    void aConflatingGroupNeedsTheCopyToBeTheNewest()
    {
        for (const auto &[count, later] : {std::pair(1, 0), std::pair(1, 1), std::pair(2, 0)}) {
            SimulatedQueen queen;
            queen.redrive(count, 5);
            queen.copies.conflates = true;
            queen.push(later);
            queen.consume();
            QCOMPARE(queen.check().status, count + later == 1 ? GroupStatus::Passed : GroupStatus::NotConsumed);
        }
    }

    void withoutABaseline()
    {
        SimulatedQueen queen;
        queen.redrive(3);
        queen.baseline = {};
        SimulatedQueen expired = queen;
        expired.start = expired.end();
        QCOMPARE(expired.check().status, GroupStatus::NotConsumed);
        for (int earlierChecks = 0; earlierChecks < 2; ++earlierChecks) {
            SimulatedQueen skipped = queen;
            skipped.next = skipped.end();
            QCOMPARE(skipped.check().status, GroupStatus::NotConsumed);
            QCOMPARE(queen.check().status, GroupStatus::Backlog);
        }
        queen.consume();
        SimulatedQueen trimmed = queen;
        trimmed.start = 1;
        QVERIFY(trimmed.passes(true));
        QVERIFY(queen.passes());
    }

    void oneOfThousandsOfPartitionsIsEnoughToWait()
    {
        using namespace dlo::queen;
        GroupCopies copies;
        GroupSample sample;
        for (int n = 0; n < 5000; ++n) {
            copies.counts.insert(QString::number(n), 1);
            sample.cursors.insert(QString::number(n), {.consumed = 1});
        }
        GroupProgress progress(copies,
                               GroupProgress::baselineOf({copies.counts.keyBegin(), copies.counts.keyEnd()}, {}), {});
        sample.cursors.remove(u"77"_s);
        progress.update(sample, 10'000);
        progress.applyExpiry(CopyExpiry::RuledOut);
        QCOMPARE(progress.result().ahead, std::optional<qint64>(1));
        sample.cursors.insert(u"77"_s, {.consumed = std::nullopt});
        progress.update(sample, 20'000);
        QCOMPARE(progress.result().status, GroupStatus::NoConsumptionCounts);
    }

    //! Each round has traffic, checks at random times, and at most one seek or expiry.
    void passesExactlyIfAllCopiesWereDelivered()
    {
        QRandomGenerator random(quint32(qEnvironmentVariableIntValue("DLO_TEST_SEED")));
        for (int round = 0; round < 1500; ++round) {
            SimulatedQueen queen{.countsExpired = random.bounded(2) == 0, .hasAges = random.bounded(4) > 0};
            queen.redrive(random.bounded(1, 6), random.bounded(8), random.bounded(3));
            const int faultAt = random.bounded(8);
            for (int step = 0; step < 12; ++step) {
                if (step == faultAt && !queen.undelivered.isEmpty()) {
                    (round % 2 == 0 ? queen.next : queen.start) = queen.end();
                    queen.push(1);
                }
                queen.now += random.bounded(1500);
                queen.push(random.bounded(4));
                queen.consume(random.bounded(6));
                if (random.bounded(3) == 0 && queen.check(0).status == GroupStatus::Passed)
                    QVERIFY2(queen.undelivered.isEmpty(), QByteArray::number(round).constData());
            }
            queen.consume();
            QVERIFY2(queen.undelivered.isEmpty() ? queen.passes() : queen.check().status == GroupStatus::NotConsumed,
                     QByteArray::number(round).constData());
        }
    }
};

QTEST_GUILESS_MAIN(QueenGroupProgressTest)
#include "tst_queengroupprogress.moc"
