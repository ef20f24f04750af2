// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "groupfixture.h"
#include "letters/groups/failurecounts.h"

#include <QDateTime>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestFailureCounts : public QObject
{
    Q_OBJECT

    QThreadPool m_pool;

    FailureCounts counted(const LetterSnapshot &snapshot)
    {
        const std::atomic_bool cancelled = false;
        const auto counts = countFailures(snapshot, m_pool, cancelled);
        [&] { QVERIFY(counts); }();
        return counts.value_or(FailureCounts());
    }
    static LetterSnapshot of(std::vector<LetterStore::Entry> letters)
    {
        return {.letters = std::make_shared<const EntryList>(std::move(letters))};
    }
    static LetterStore::Entry failedAt(std::optional<EpochMs> at)
    {
        DeadLetter letter;
        letter.failedAt = at;
        return test::entryOf(std::move(letter));
    }

private Q_SLOTS:
    void countsEachOnceWhereItBelongs()
    {
        QRandomGenerator random(21);
        for (const EpochMs span : {EpochMs(1), EpochMs(900), EpochMs(60'000), EpochMs(86'400'000),
                                   EpochMs(86'400'000) * 400, EpochMs(86'400'000) * 40'000}) {
            LetterSnapshot snapshot;
            constexpr int many = test::scaled(1000, 9000);
            for (int i = 0; i < many; ++i) {
                const auto at = test::nineOClock + EpochMs(random.generateDouble() * double(span));
                test::add(snapshot, failedAt(i % 10 == 0 ? std::nullopt : std::optional(at)));
            }
            const FailureCounts counts = counted(snapshot);
            QCOMPARE(counts.letters, many - many / 10);
            QCOMPARE(counts.unknown, many / 10);
            QVERIFY(counts.counts.size() <= FailureCounts::mostBuckets && !counts.counts.empty());
            QVERIFY(counts.counts.front() > 0 && counts.counts.back() > 0);
            QCOMPARE(counts.from % counts.width, 0);
            for (size_t bucket = 0; bucket < counts.counts.size(); ++bucket) {
                const auto [from, to] = counts.range(bucket, bucket);
                const auto expected = std::ranges::count_if(*snapshot.letters, [&](const auto &letter) {
                    const auto at = letter.failedAt();
                    return at && *at >= from && *at <= to;
                });
                QCOMPARE(counts.counts[bucket], qint64(expected));
                QCOMPARE(counts.bucketAt(from), bucket);
                QCOMPARE(counts.bucketAt(to), bucket);
            }
            QCOMPARE(counts.count(0, counts.counts.size() - 1), many - many / 10);
        }
    }

    void countsOnlyWhatIsFound()
    {
        LetterSnapshot snapshot{.letters = test::mixedLetters(3000, 22)};
        const FailureCounts all = counted(snapshot);
        snapshot.search = *LetterSearch::read(u"queue:orders"_s, QDateTime::currentDateTime());
        const FailureCounts some = counted(snapshot);
        const auto expected = std::ranges::count_if(
            *snapshot.letters, [&](const auto &letter) { return snapshot.search.matches(letter); });
        QCOMPARE(some.letters + some.unknown, qint64(expected));
        QCOMPARE(all.letters + all.unknown, 3000);
    }

    void bearsTimesBeyondReason()
    {
        const FailureCounts counts
            = counted(of({failedAt(std::numeric_limits<EpochMs>::min()), failedAt(std::numeric_limits<EpochMs>::max()),
                          failedAt(-1), failedAt(0), failedAt(8'640'000'000'000'000)}));
        QCOMPARE(counts.letters, 3);
        QCOMPARE(counts.unknown, 2);
        QCOMPARE(counts.count(0, counts.counts.size()), 3);
        QVERIFY(counts.from < 0);
    }

    void countsNothing()
    {
        QVERIFY(counted({}).isEmpty());
        const FailureCounts unknown = counted(of({failedAt(std::nullopt)}));
        QVERIFY(unknown.isEmpty());
        QCOMPARE(unknown.unknown, 1);
        QCOMPARE(unknown.bucketAt(7), size_t(0));
        QCOMPARE(unknown.count(0, 3), 0);
    }

    void stops()
    {
        const std::atomic_bool cancelled = true;
        QVERIFY(!countFailures(of({failedAt(1)}), m_pool, cancelled));
    }
};

QTEST_GUILESS_MAIN(TestFailureCounts)
#include "tst_failurecounts.moc"
#include "support/scale.h"
