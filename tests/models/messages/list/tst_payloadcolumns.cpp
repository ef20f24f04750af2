// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/payloadcells.h"
#include "support/refreshwith.h"
#include "models/messages/list/lettertable.h"
#include "support/seed.h"

#include <QItemSelectionModel>
#include <QRandomGenerator>
#include <QSignalSpy>

using namespace dlo;
using namespace Qt::StringLiterals;
using test::letters;
using test::sampleLetter;
using test::shownIds;
using Model = LetterTableModel;

namespace {

std::vector<FieldPath> pathsOf(const QStringList &texts)
{
    std::vector<FieldPath> paths;
    paths.reserve(size_t(texts.size()));
    for (const QString &text : texts)
        paths.push_back(*FieldPath::parse(text));
    return paths;
}

std::vector<DeadLetter> withValues(const QByteArrayList &values)
{
    auto list = letters(1, int(values.size()));
    for (qsizetype i = 0; i < values.size(); ++i)
        list[size_t(i)].payload = Slice::of(values[i].isEmpty() ? "{}" : "{\"a\":" + values[i] + ",\"b\":\"B\"}");
    return list;
}

} // namespace

class PayloadColumnsTest : public QObject, private test::LetterTable
{
    Q_OBJECT

    QStringList column(int column) const
    {
        QStringList cells;
        for (int row = 0; row < m_model->rowCount(); ++row)
            cells << cell(row, column);
        return cells;
    }

private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void showsCells()
    {
        m_model->append(withValues({"1.50", "\"<b>x</b>\\ny\"", "", "null"}));
        QSignalSpy inserted(m_model.get(), &Model::columnsInserted);
        m_model->setPayloadPaths(pathsOf({u"/a"_s, u"$.b"_s}));
        QCOMPARE(inserted.size(), 1);
        const int a = Model::ColumnCount;
        QCOMPARE(m_model->columnCount(), a + 2);
        QCOMPARE(m_model->headerData(a, Qt::Horizontal, Qt::DisplayRole).toString(), u"/a"_s);
        QCOMPARE(column(a), QStringList({u"1.50"_s, u"<b>x</b>"_s, u"–"_s, u"null"_s}));
        QCOMPARE(cell(0, a + 1), u"B"_s);
        QCOMPARE(cell(0, a, Qt::AccessibleTextRole), u"/a: 1.50"_s);
        QVERIFY(cell(1, a, Qt::ToolTipRole).contains(u"&lt;b&gt;"_s));
        QCOMPARE(cell(2, a, Qt::ToolTipRole), u"Not in this message"_s);
        QVERIFY(!m_model->index(2, a).data(Model::SortRole).isValid());
        // Another payload in its place is another value.
        auto letter = *m_model->letter(0);
        letter.payload = Slice::of(R"({"a":"new"})");
        dlo::test::refreshWith(*m_model, letter);
        QCOMPARE(cell(0, a), u"new"_s);
    }

    void sortsByThem_data()
    {
        QTest::addColumn<bool>("worker");
        QTest::newRow("at once") << false;
        QTest::newRow("on the worker") << true;
    }
    void sortsByThem()
    {
        QFETCH(bool, worker);
        const QByteArrayList values{"9", "10", "", "\"text\"", "9007199254740993", "9007199254740992", "-1"};
        auto list = withValues(values);
        if (worker) {
            const QByteArray padding(inlinePadding, ' ');
            for (auto &letter : list)
                letter.payload = Slice::of(letter.payload.bytes() + padding);
        }
        m_model->append(list);
        m_model->setPayloadPaths(pathsOf({u"/a"_s}));
        m_model->sort(Model::ColumnCount, Qt::AscendingOrder);
        QCOMPARE(m_model->isBusy(), worker);
        QTRY_VERIFY(!m_model->isBusy());
        QCOMPARE(numbers(),
                 QStringList(
                     {u"-1"_s, u"9"_s, u"10"_s, u"9007199254740992"_s, u"9007199254740993"_s, u"\"text\""_s, u""_s}));
        m_model->sort(Model::ColumnCount, Qt::DescendingOrder);
        QTRY_VERIFY(!m_model->isBusy());
        QCOMPARE(numbers(),
                 QStringList(
                     {u"\"text\""_s, u"9007199254740993"_s, u"9007199254740992"_s, u"10"_s, u"9"_s, u"-1"_s, u""_s}));
        // One that comes later goes where it belongs.
        auto later = sampleLetter(99);
        later.payload = Slice::of(R"({"a":50})");
        m_model->append({later});
        QTRY_COMPARE(m_model->letter(3)->key(), later.key());
    }

    void columnsComeAndGo()
    {
        m_model->append(withValues({"1", "3", "2"}));
        QItemSelectionModel selection(m_model.get());
        const QPersistentModelIndex current = m_model->index(1, Model::Error);
        m_model->setPayloadPaths(pathsOf({u"/a"_s, u"/b"_s, u"/c"_s}));
        const QPersistentModelIndex c = m_model->index(0, Model::ColumnCount + 2);
        QSignalSpy removed(m_model.get(), &Model::columnsRemoved);
        m_model->sort(Model::ColumnCount + 2, Qt::AscendingOrder);
        m_model->setPayloadPaths(pathsOf({u"/a"_s, u"/c"_s}));
        QCOMPARE(removed.size(), 1);
        QCOMPARE(c.column(), Model::ColumnCount + 1); // stays the same one
        QCOMPARE(m_model->sortColumn(), Model::ColumnCount + 1);
        m_model->sort(Model::ColumnCount, Qt::AscendingOrder);
        QCOMPARE(column(Model::ColumnCount), QStringList({u"1"_s, u"2"_s, u"3"_s}));
        m_model->setPayloadPaths(pathsOf({u"/c"_s, u"/a"_s})); // in another order
        QCOMPARE(m_model->headerData(Model::ColumnCount, Qt::Horizontal, Qt::DisplayRole).toString(), u"/c"_s);
        m_model->setPayloadPaths({});
        QCOMPARE(m_model->columnCount(), int(Model::ColumnCount));
        QCOMPARE(m_model->sortColumn(), int(Model::FailedAt)); // the one it was sorted by is gone
        QCOMPARE(m_model->sortOrder(), Qt::DescendingOrder);
        QCOMPARE(shownIds(*m_model), QStringList({u"tx-3"_s, u"tx-2"_s, u"tx-1"_s}));
        QVERIFY(current.isValid());
    }

    void largePayloadsAreReadByTheWorker()
    {
        auto list = withValues({"1", "2"});
        list[0].payload = Slice::of("{\"x\":\"" + QByteArray(PayloadCells::small, 'x') + "\",\"a\":\"far\"}");
        m_model->append(list);
        m_model->setPayloadPaths(pathsOf({u"/a"_s}));
        QSignalSpy changed(m_model.get(), &Model::dataChanged);
        holdWorker();
        QCOMPARE(cell(0, Model::ColumnCount), u"…"_s);
        QCOMPARE(cell(0, Model::ColumnCount), u"…"_s); // asked for once
        QCOMPARE(cell(1, Model::ColumnCount), u"2"_s);
        letGo();
        QTRY_COMPARE(changed.size(), 1);
        QCOMPARE(changed[0][0].toModelIndex(), m_model->index(0, Model::Error));
        QCOMPARE(cell(0, Model::ColumnCount), u"far"_s);
        // An answer for columns that are others by now is dropped.
        list[1].payload = list[0].payload;
        dlo::test::refreshWith(*m_model, list[1]);
        changed.clear();
        holdWorker();
        QCOMPARE(cell(1, Model::ColumnCount), u"…"_s);
        m_model->setPayloadPaths(pathsOf({u"/b"_s}));
        letGo();
        m_pool.waitForDone();
        QCoreApplication::sendPostedEvents();
        QCOMPARE(changed.size(), 0);
        QTRY_COMPARE(cell(1, Model::ColumnCount), u"–"_s);
    }

    void randomChangesKeepTheProtocol()
    {
        const auto seed = dlo::test::seed();
        qInfo("seed %u", seed);
        QRandomGenerator random(seed);
        const QStringList all{u"/orderId"_s, u"$.orderId"_s, u"/b"_s, u"/c"_s};
        for (int i = 0; i < 300; ++i) {
            const int number = int(random.bounded(60));
            switch (random.bounded(4)) {
            case 0:
                m_model->append(letters(number, number + 8));
                break;
            case 1: {
                QStringList some;
                for (const QString &one : all) {
                    if (random.bounded(2) == 0)
                        some.insert(random.bounded(int(some.size()) + 1), one);
                }
                m_model->setPayloadPaths(pathsOf(some));
                QCOMPARE(m_model->columnCount(), Model::ColumnCount + int(some.size()));
                break;
            }
            case 2:
                m_model->sort(int(random.bounded(m_model->columnCount())),
                              random.bounded(2) == 0 ? Qt::AscendingOrder : Qt::DescendingOrder);
                break;
            default:
                m_model->removeLetters({sampleLetter(number).key()});
            }
            QVERIFY(m_model->sortColumn() < m_model->columnCount());
            QCOMPARE(m_model->rowCount(), m_model->total());
        }
    }

private:
    static constexpr qsizetype inlinePadding = Model::inlineBytes / 7;

    //! Of /a, as written.
    QStringList numbers() const
    {
        QStringList result;
        for (int row = 0; row < m_model->rowCount(); ++row) {
            const auto payload = m_model->letter(row)->payload.bytes();
            const auto from = payload.indexOf(':') + 1;
            result << (payload.startsWith("{}") ? QString()
                                                : QString::fromUtf8(payload.mid(from, payload.indexOf(',') - from)));
        }
        return result;
    }
};

QTEST_GUILESS_MAIN(PayloadColumnsTest)
#include "tst_payloadcolumns.moc"
