// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "madecurves.h"
#include "monitoring/depth/depthsums.h"
#include "monitoring/depth/stackedcurve.h"
#include "monitoring/dlq/dlqtimeline.h"
#include "support/fakebroker.h"

#include <QRandomGenerator>
#include <QTest>

#include <numeric>
#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

/*! A DLQ with its own record of when each message came and left. The program polls it, reads it, redrives from it and
    restarts, while a colleague removes messages too. */
class SimulatedDlq
{
public:
    static constexpr EpochMs start = 1'700'000'000'000;
    static constexpr EpochMs pollInterval = 5000;
    static constexpr EpochMs readInterval = 30'000;
    static constexpr EpochMs end = start + 20 * readInterval;

    SimulatedDlq(quint32 seed, Identity identity, EpochMs lag, bool hasTimes = true)
        : m_random(seed)
        , m_identity(identity)
        , m_hasTimes(hasTimes)
    {
        addMessages();
        m_timeline.setIdentity(identity);
        for (EpochMs at = start; at <= end; at += pollInterval) {
            counts.runs.back().push_back(test::depthPoint(at, depthAt(at - m_random.bounded(lag + 1))));
            if ((at - start) % readInterval != 0)
                continue;
            read(at);
            if (m_random.bounded(5) == 0)
                restart();
            if (at < end && m_random.bounded(2) == 0)
                removeACause(at, m_random.bounded(2) == 0);
        }
    }

    //! \a cause empty: of all.
    [[nodiscard]] qint64 depthAt(EpochMs at, const QString &cause = {}) const
    {
        return std::ranges::count_if(m_all.rows, [&](const FailureRecord &row) {
            return row.time <= at && (row.isPresent() || at < row.leftAt)
                && (cause.isEmpty() || m_all.causes()[row.cause].key == cause);
        });
    }

    [[nodiscard]] CauseStack stack() const
    {
        return {{{DepthKey(), std::make_shared<FailureHistory>(m_timeline.build().at({}).history)}}, {}};
    }

    DepthCurve counts{.runs = {{}}};
    QList<DepthSpan> colleagues; //!< between the reads around each of their removals

private:
    void addMessages()
    {
        for (const auto &error : {u"Carrier timed out"_s, u"Bad date"_s, u"No such customer"_s, u"Disk full"_s}) {
            const EpochMs from = start + m_random.bounded(end - start) / 2;
            const EpochMs length = 1 + m_random.bounded(end - from) / (1 + m_random.bounded(20));
            for (int count = 5 + m_random.bounded(30); count > 0; --count) {
                DeadLetter letter = test::sampleLetter(int(m_all.rows.size()) + 1);
                letter.error = error;
                letter.failedAt = (from + m_random.bounded(length)) / 1000 * 1000; // as in RabbitMQ
                m_all.add(LetterEntry::of(letter), MessageDecoder());
            }
        }
    }

    //! Weak IDs are shared by some messages, and change now and then.
    [[nodiscard]] FailureRecord asRead(FailureRecord row)
    {
        if (m_identity == Identity::Weak)
            row.id = quint64(row.time) * 16 + quint64(row.cause) * 2 + (m_random.bounded(4) == 0 ? 1 : 0);
        if (!m_hasTimes) {
            row.time = 0;
            row.timeKind = FailureRecord::Time::None;
        }
        return row;
    }

    void read(EpochMs at)
    {
        DlqRead whole{.extent = DlqRead::Extent::Whole, .startedAt = at, .readAt = at, .records = m_all};
        whole.records.rows.clear();
        for (const FailureRecord &row : m_all.rows) {
            if (row.time <= at && row.isPresent())
                whole.records.rows.push_back(asRead(row));
        }
        m_timeline.apply(std::move(whole));
    }

    void restart()
    {
        if (auto loaded = DlqTimeline::load(m_timeline.save(0), end)) {
            m_timeline = *std::move(loaded);
            m_timeline.setIdentity(m_identity);
            m_timeline.addRemovals(m_journal);
        }
    }

    //! After the read at \a readAt, and in time for the counts to show it before the next.
    void removeACause(EpochMs readAt, bool isColleague)
    {
        const quint32 cause = m_random.bounded(quint32(m_all.causes().size()));
        EpochMs at = readAt + 1 + m_random.bounded(readInterval / 2);
        JournalRemovals own{.removed = m_all};
        own.removed.rows.clear();
        for (FailureRecord &row : m_all.rows) {
            if (row.cause != cause || !row.isPresent() || row.time > readAt || m_random.bounded(8) == 0)
                continue;
            row.leftAt = at += m_random.bounded(200);
            own.removed.rows.push_back(asRead(row));
        }
        if (isColleague)
            return colleagues.append({readAt, readAt + readInterval + pollInterval});
        m_timeline.addRemovals(own);
        m_journal.removed.append(own.removed);
    }

    QRandomGenerator m_random;
    Identity m_identity;
    bool m_hasTimes;
    FailureRecords m_all; //!< with their true times
    JournalRemovals m_journal;
    DlqTimeline m_timeline;
};

} // namespace

class TestStackedCurve : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theStacksMatchTheBrokersRecord_data()
    {
        QTest::addColumn<bool>("hasIds");
        QTest::addColumn<EpochMs>("lag");
        QTest::newRow("IDs") << true << EpochMs(0);
        QTest::newRow("IDs, late counts") << true << EpochMs(5000);
        QTest::newRow("no IDs") << false << EpochMs(0);
        QTest::newRow("no IDs, late counts") << false << EpochMs(5000);
    }

    void theStacksMatchTheBrokersRecord()
    {
        QFETCH(const bool, hasIds);
        QFETCH(const EpochMs, lag);
        for (quint32 seed = 1; seed <= 12; ++seed) {
            const SimulatedDlq dlq(seed, hasIds ? Identity::Strong : Identity::Weak, lag);
            const CauseStack stack = dlq.stack();
            const auto curve = StackedCurve::of(stack, dlq.counts, {.lag = lag, .now = SimulatedDlq::end});
            QCOMPARE(stack.causes().size(), 4U);
            for (EpochMs at = SimulatedDlq::start; at <= SimulatedDlq::end; at += 1250) {
                const QByteArray place
                    = "seed " + QByteArray::number(seed) + " at " + QByteArray::number(at - SimulatedDlq::start);
                const DepthPoint *point = depthsums::pointAt(curve.total, at);
                QVERIFY(point);
                const CauseStack::Depths &depths = curve.depthsOf(*point);
                QVERIFY2(std::reduce(depths.begin(), depths.end()) == point->most,
                         place.constData()); // nothing is grey
                // Only a current count tells when a colleague removed messages.
                const bool isCounted = lag == 0 && (at - SimulatedDlq::start) % SimulatedDlq::pollInterval == 0;
                if (!isCounted
                    && std::ranges::any_of(dlq.colleagues, [at](const DepthSpan &span) { return span.contains(at); }))
                    continue;
                for (size_t band = 0; band < stack.causes().size(); ++band)
                    QVERIFY2(depths.at(band) == dlq.depthAt(at, stack.causes()[band].history.text), place.constData());
            }
        }
    }

    void aSecondBrokersUnreadMessagesStayGrey()
    {
        for (quint32 seed = 1; seed <= 6; ++seed) {
            const SimulatedDlq dlq(seed, Identity::Strong, 5000);
            const DepthCurve unread
                = test::madeCurve(u"b"_s, SimulatedDlq::start + 100, 5000, 121, [](int) { return 9; });
            const DepthCurve counts = depthsums::sum({dlq.counts, unread}, 1000);
            const auto curve
                = StackedCurve::of(dlq.stack(), counts, {.step = 1000, .lag = 10'000, .now = SimulatedDlq::end});
            for (const DepthPoint &point : curve.total.runs | std::views::join)
                QCOMPARE(point.most - std::reduce(curve.depthsOf(point).begin(), curve.depthsOf(point).end()), 9);
        }
    }

    void messagesWithoutATimeKeepTheirCause()
    {
        for (quint32 seed = 1; seed <= 24; ++seed) {
            const SimulatedDlq dlq(seed, seed % 2 == 0 ? Identity::Strong : Identity::Weak, 0, false);
            const CauseStack stack = dlq.stack();
            const auto curve = StackedCurve::of(stack, dlq.counts, {.now = SimulatedDlq::end});
            QCOMPARE(stack.causes().size(), 4U);
            for (EpochMs at = SimulatedDlq::start; at <= SimulatedDlq::end; at += SimulatedDlq::readInterval) {
                const CauseStack::Depths &depths = curve.depthsOf(*depthsums::pointAt(curve.total, at));
                for (size_t band = 0; band < stack.causes().size(); ++band)
                    QVERIFY2(depths.at(band) == dlq.depthAt(at, stack.causes()[band].history.text),
                             qPrintable(u"seed %1 at %2"_s.arg(seed).arg(at - SimulatedDlq::start)));
            }
        }
    }

    void aRiseWithoutTimesIsGreyOnlyWhereItsCausesAreUnknown()
    {
        const auto times = [](size_t count, EpochMs at) { return std::vector<EpochMs>(count, at); };
        const FailureHistory history{.causes
                                     = {{.key = "a", .untimedFound = times(6, 3500), .untimedGone = times(6, 6500)},
                                        {.key = "b", .count = 3, .untimedFound = times(3, 3500)},
                                        {.key = "c", .count = 2, .untimedFound = times(2, 10'500)}},
                                     .readAt = 10'500};
        const CauseStack stack({{DepthKey(), std::make_shared<FailureHistory>(history)}}, {});
        constexpr int unread = 20;
        const std::array counted{0, 4, 9, 9, 9, 9, 3, 3, 4, 5, 5};
        const DepthCurve counts = test::madeCurve(u"a"_s, 1000, 1000, int(counted.size()),
                                                  [&counted](int i) { return unread + counted.at(size_t(i)); });
        const auto curve = StackedCurve::of(stack, counts, {.now = 11'000});
        QStringList shown;
        for (EpochMs at = 1000; at <= 11'000; at += 1000) {
            const CauseStack::Depths &depths = curve.depthsOf(*depthsums::pointAt(curve.total, at));
            QString &bands = shown.emplace_back();
            for (size_t band = 0; band < stack.causes().size(); ++band)
                bands += QString(depths.at(band), QLatin1Char(stack.causes()[band].history.key.front()));
            std::ranges::sort(bands);
        }
        QCOMPARE(shown.join(u' '), u"  aaaaaabbb aaaaaabbb aaaaaabbb aaaaaabbb bbb bbb bbbc bbbcc bbbcc"_s);
    }

    void aRemovalWithoutTimesLeavesOtherCausesAlone()
    {
        const auto stackedWith = [](EpochMs goneAt) {
            const FailureHistory history{.causes
                                         = {{.key = "a",
                                             .untimedFound = std::vector<EpochMs>(30, 1),
                                             .untimedGone = std::vector<EpochMs>(30, goneAt)},
                                            {.key = "b", .count = 20, .untimedFound = std::vector<EpochMs>(20, 1)}},
                                         .readAt = 40'000};
            const DepthCurve counts = test::madeCurve(u"a"_s, 10'000, 10'000, 4, [](int i) {
                return i == 0 ? 50 : i == 1 ? 40 : 20;
            });
            return StackedCurve::of({{{DepthKey(), std::make_shared<FailureHistory>(history)}}, {}}, counts,
                                    {.lag = 5000, .now = 40'000});
        };
        for (const EpochMs goneAt : {19'000, 35'000}) { // by the journal, and by a later read
            for (const StackedCurve curve = stackedWith(goneAt); const auto &depths : curve.depths.front())
                QVERIFY(std::ranges::contains(depths, 20));
        }
        const StackedCurve curve = stackedWith(19'000);
        QCOMPARE(curve.total.runs[0][1].at, 18'999);
        QCOMPARE(curve.total.runs[0][1].most, 50);
    }

    void aDropBeginsWithItsRunWhileUnreadMessagesStayGrey()
    {
        const CauseHistory cause{
            .key = "a", .arrivals = std::vector<EpochMs>(120, 1), .departures = std::vector<EpochMs>(120, 14'000)};
        const CauseStack stack({{DepthKey(), std::make_shared<FailureHistory>(FailureHistory{.causes = {cause}})}}, {});
        const DepthCurve late = test::madeCurve(u"a"_s, 10'000, 5000, 3, [](int i) { return i < 2 ? 123 : 3; });
        for (const EpochMs bucket : {1, 10'000, 30'000}) {
            const auto curve = StackedCurve::of(stack, depthsums::sum({late}, bucket),
                                                {.step = bucket, .lag = 5000, .now = 20'000, .validFor = 1000});
            for (const DepthPoint &point : curve.total.runs | std::views::join)
                QCOMPARE(point.most - curve.depthsOf(point)[0], 3);
            QCOMPARE(depthsums::pointAt(curve.total, 13'999)->most, 123);
            QCOMPARE(depthsums::pointAt(curve.total, bucket == 1 ? 14'000 : 20'000)->most, 3);
        }
    }
};

QTEST_GUILESS_MAIN(TestStackedCurve)
#include "tst_stackedcurve.moc"
