// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterordering.h"

#include "messages/list/lettertablemodel.h"
#include "models/messages/list/lettertable.h"
#include "support/scale.h"
#include "support/seed.h"

#include <QRandomGenerator>
#include <QThreadPool>

#include <algorithm>
#include <numeric>

using namespace dlo;
using namespace Qt::StringLiterals;
using test::letters;
using Rows = LetterSorter::Rows;

namespace {

LetterStore storeOf(std::vector<DeadLetter> list)
{
    LetterStore store;
    store.append(std::move(list));
    return store;
}

LetterSorter sorterFor(const QString &line, int column = LetterTableModel::FailedAt,
                       Qt::SortOrder order = Qt::DescendingOrder, std::optional<FieldPath> path = std::nullopt)
{
    return {*LetterSearch::read(line, QDateTime::currentDateTime()),
            std::nullopt,
            {.column = column, .path = std::move(path), .order = order}};
}

struct Carried
{
    std::optional<Rows> all;
    std::vector<Rows> early;
};

//! With each early result taken as soon as it is there.
Carried carryOut(LetterOrdering &ordering, int threads)
{
    QThreadPool pool;
    pool.setMaxThreadCount(threads);
    Carried carried;
    ordering.run(pool, [&] { carried.early.push_back(ordering.takeEarly().value()); });
    carried.all = ordering.takeAll();
    return carried;
}

LetterSorter::Rows orderOf(const LetterSorter &sorter, const LetterStore &store)
{
    qsizetype untested = 0;
    auto rows = sorter.filter(store.entries(), 0, size_t(store.size()), false, untested);
    sorter.sort(rows, store.entries(), false);
    return rows;
}

} // namespace

class LetterOrderingTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsTheSameByManyThreads_data()
    {
        QTest::addColumn<int>("threads");
        QTest::newRow("one") << 1;
        QTest::newRow("two") << 2;
        QTest::newRow("five") << 5;
    }
    void findsTheSameByManyThreads()
    {
        QFETCH(int, threads);
        const auto store = storeOf(letters(1, test::scaled(1500, 5000)));
        for (const QString &line : {QString(), u"v3"_s, u"nowhere"_s, u"tx-1 or v2"_s}) {
            for (const int column : {LetterTableModel::FailedAt, LetterTableModel::Error, LetterTableModel::RowId}) {
                const auto sorter = sorterFor(line, column, Qt::AscendingOrder);
                LetterOrdering ordering(sorter, store.snapshot(), {});
                const auto carried = carryOut(ordering, threads);
                QVERIFY(carried.early.empty()); // nobody wanted them
                QCOMPARE(carried.all, std::optional(orderOf(sorter, store)));
                QVERIFY(!ordering.takeAll()); // once
            }
        }
    }

    void firstResultsComeFirst()
    {
        const auto store = storeOf(letters(1, 2000));
        const auto sorter = sorterFor(u"v3"_s);
        // A row near the end is looked at before all others.
        const quint32 held = 1997; // letter 3
        LetterOrdering ordering(sorter, store.snapshot(), {.wanted = true, .after = {}, .first = {5, held}});
        const auto carried = carryOut(ordering, 1);
        QVERIFY(!carried.early.empty());
        QVERIFY(carried.early.front().size() < carried.all->size());
        QCOMPARE(carried.all->size(), 400U);
        for (const Rows &early : carried.early) {
            QVERIFY(std::ranges::contains(early, held));
            // In the order in which they will be at the end.
            size_t at = 0;
            for (const quint32 row : *carried.all)
                at += at < early.size() && early[at] == row ? 1 : 0;
            QCOMPARE(at, early.size());
        }
    }

    void nothingEarlyBeforeItsTime()
    {
        const auto store = storeOf(letters(1, 1000));
        LetterOrdering ordering(sorterFor(u"v3"_s), store.snapshot(),
                                {.wanted = true, .after = std::chrono::hours(1), .first = {}});
        const auto carried = carryOut(ordering, 2);
        QVERIFY(carried.early.empty());
        QCOMPARE(carried.all->size(), 200U);
    }

    void isCancelled()
    {
        const auto store = storeOf(letters(1, 1000));
        LetterOrdering ordering(sorterFor(u"v3"_s), store.snapshot(), {.wanted = true, .after = {}, .first = {}});
        ordering.cancel();
        const auto carried = carryOut(ordering, 2);
        QVERIFY(!carried.all);
        QVERIFY(carried.early.empty());
    }

    //! By keys as by comparing letter with letter.
    void sortsAsItCompares()
    {
        const auto seed = dlo::test::seed();
        qInfo("seed %u", seed);
        QRandomGenerator random(seed);
        auto list = letters(1, 400);
        for (auto &letter : list) {
            letter.failedAt = random.bounded(3) == 0 ? std::nullopt : std::optional<EpochMs>(random.bounded(50));
            letter.expiresAt = random.bounded(3) == 0 ? std::nullopt : std::optional<EpochMs>(random.bounded(50));
            letter.retries = random.bounded(3) == 0 ? std::nullopt : std::optional(int(random.bounded(5)));
            letter.address.partition = random.bounded(4) == 0
                ? std::nullopt
                : std::optional(random.bounded(2) == 0 ? QString::number(random.bounded(200))
                                                       : u"é%1"_s.arg(random.bounded(9)));
            letter.address.queue = random.bounded(2) == 0 ? u"A"_s : u"a"_s;
            letter.messageId = QString(QChar(u'a' + int(random.bounded(26)))).repeated(int(random.bounded(3)));
            const QByteArrayList payloads{R"({"a":1})",  R"({"a":1.0})",  R"({"a":"x"})", R"({"a":"X"})",
                                          R"({"a":-7})", R"({"a":null})", "{}",           "x"};
            letter.payload = Slice::of(payloads[random.bounded(int(payloads.size()))]);
        }
        const auto store = storeOf(std::move(list));
        const std::optional path = *FieldPath::parse(u"/a"_s);
        for (int column = 0; column <= LetterTableModel::ColumnCount; ++column) {
            for (const auto order : {Qt::AscendingOrder, Qt::DescendingOrder}) {
                const auto sorter
                    = sorterFor({}, column, order, column == LetterTableModel::ColumnCount ? path : std::nullopt);
                Rows expected(size_t(store.size()));
                std::iota(expected.begin(), expected.end(), 0U);
                std::ranges::stable_sort(
                    expected, [&](quint32 a, quint32 b) { return sorter.isBefore(store.entry(a), store.entry(b)); });
                QVERIFY2(orderOf(sorter, store) == expected, qPrintable(QString::number(column)));
            }
        }
    }

    void numbersAreSortedExactly()
    {
        const QByteArrayList ascending{
            "-1e999", "-9007199254740993",   "-9007199254740992", "-1e-999",          "0",     "1e-999",
            "0.1",    "0.10000000000000001", "9007199254740992",  "9007199254740993", "1e308", "1e400",
            "2e400"};
        auto list = letters(1, int(ascending.size()));
        Rows expected(list.size());
        for (quint32 row = 0; row < list.size(); ++row) {
            const size_t rank = size_t(row) * 5 % list.size();
            list[row].payload = Slice::of(R"({"a":)" + ascending[qsizetype(rank)] + '}');
            expected[rank] = row;
        }
        const auto store = storeOf(std::move(list));
        const std::optional path = *FieldPath::parse(u"/a"_s);
        for (const auto order : {Qt::AscendingOrder, Qt::DescendingOrder}) {
            QCOMPARE(orderOf(sorterFor({}, LetterTableModel::ColumnCount, order, path), store), expected);
            std::ranges::reverse(expected);
        }
    }

    void missingValuesAreLastInBothOrders()
    {
        auto list = letters(1, 4);
        list[0].payload = Slice::of("{}");
        list[1].payload = Slice::of(R"({"a":"text"})");
        list[2].payload = Slice::of(R"({"a":5})");
        list[3].payload = Slice::of(R"({"a":40})");
        const auto store = storeOf(std::move(list));
        const std::optional path = *FieldPath::parse(u"/a"_s);
        const auto rows = [&](Qt::SortOrder order) {
            return orderOf(sorterFor({}, LetterTableModel::ColumnCount, order, path), store);
        };
        QCOMPARE(rows(Qt::AscendingOrder), Rows({2, 3, 1, 0}));
        QCOMPARE(rows(Qt::DescendingOrder), Rows({1, 3, 2, 0}));
    }
};

QTEST_GUILESS_MAIN(LetterOrderingTest)
#include "tst_letterordering.moc"
