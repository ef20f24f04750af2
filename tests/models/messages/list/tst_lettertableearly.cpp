// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/messages/list/lettertable.h"

#include <QItemSelectionModel>
#include <QSignalSpy>

using namespace dlo;
using namespace Qt::StringLiterals;
using test::letters;
using test::sampleLetter;
using test::shownIds;
using Model = LetterTableModel;

namespace {

constexpr int many = 3000;

//! A search that takes over a hundred microseconds a letter in any build: far longer in all than the moment after
//! which something is shown. It finds the letters with a 7 in their number, but not as its first digit.
const QString slow = u"payload:~\"(o|r|d|e|[0-9])+7\""_s;

std::vector<DeadLetter> slowLetters(int from, int to)
{
    auto list = letters(from, to);
    for (auto &letter : list) {
        const QByteArray number = letter.transactionId.mid(3).toLatin1();
        letter.payload
            = Slice::of("{\"orderId\":" + number + ",\"text\":\"" + QByteArray(250, 'o') + "\",\"version\":7}");
    }
    return list;
}

} // namespace

//! What a filter finds is shown before it has looked everywhere.
class LetterTableEarlyTest : public QObject, private test::LetterTable
{
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void firstRowsComeLongBeforeTheEnd()
    {
        m_model->append(slowLetters(1, many));
        QSignalSpy early(m_model.get(), &Model::earlyShown);
        QSignalSpy ordered(m_model.get(), &Model::orderChanged);
        int atFirst = -1;
        connect(m_model.get(), &Model::earlyShown, m_model.get(), [&] {
            QVERIFY(m_model->isPartial() && m_model->isBusy());
            for (int row = 0; row < m_model->rowCount(); ++row)
                QVERIFY(m_model->letter(row)->transactionId.indexOf(u'7', 4) > 0);
            if (atFirst < 0)
                atFirst = m_model->rowCount();
            QCOMPARE(ordered.size(), 0);
        });
        m_model->setFilter(slow);
        QTRY_COMPARE(ordered.size(), 1);
        QVERIFY(early.size() > 0);
        QVERIFY(!m_model->isPartial() && !m_model->isBusy());
        QVERIFY2(atFirst > 0 && atFirst < m_model->rowCount(), qPrintable(QString::number(atFirst)));
        // The same as a look at each of them.
        int expected = 0;
        for (int number = 1; number <= many; ++number)
            expected += QString::number(number).indexOf(u'7', 1) > 0 ? 1 : 0;
        QCOMPARE(m_model->rowCount(), expected);
    }

    //! The selected letter is the last of all, and still it is there from the first row on.
    void whatIsSelectedIsFoundFirst()
    {
        m_model->append(slowLetters(1, many));
        QItemSelectionModel selection(m_model.get());
        const auto key = sampleLetter(17).key();
        selection.setCurrentIndex(m_model->index(m_model->rowOf(key), 1),
                                  QItemSelectionModel::SelectCurrent | QItemSelectionModel::Rows);
        QSignalSpy early(m_model.get(), &Model::earlyShown);
        QSignalSpy ordered(m_model.get(), &Model::orderChanged);
        const auto isSelected = [&] {
            return m_model->rowOf(key) >= 0 && selection.currentIndex().row() == m_model->rowOf(key)
                && selection.isRowSelected(m_model->rowOf(key)) && selection.selectedRows().size() == 1;
        };
        connect(m_model.get(), &Model::earlyShown, m_model.get(), [&] { QVERIFY(isSelected()); });
        m_model->setFilter(slow);
        QTRY_COMPARE(ordered.size(), 1);
        QVERIFY(early.size() > 0);
        QVERIFY(isSelected());
    }

    void severalSelectedWaitForAll()
    {
        m_model->append(slowLetters(1, many));
        m_model->setShowsEarly(false);
        QItemSelectionModel selection(m_model.get());
        selection.select(QItemSelection(m_model->index(0, 0), m_model->index(many - 1, Model::ColumnCount - 1)),
                         QItemSelectionModel::Select);
        QSignalSpy early(m_model.get(), &Model::earlyShown);
        QSignalSpy ordered(m_model.get(), &Model::orderChanged);
        m_model->setFilter(slow);
        QTRY_COMPARE(ordered.size(), 1);
        QCOMPARE(early.size(), 0);
        QCOMPARE(selection.selectedRows().size(), m_model->rowCount());
    }

    //! Sorting, and rows that come, never take away what is there to show a part of it.
    void onlyAnotherFilterIsShownInParts()
    {
        m_model->append(slowLetters(1, many));
        QSignalSpy ordered(m_model.get(), &Model::orderChanged);
        m_model->setFilter(slow);
        QTRY_COMPARE(ordered.size(), 1);
        const int found = m_model->rowCount();
        QSignalSpy early(m_model.get(), &Model::earlyShown);
        QSignalSpy removed(m_model.get(), &Model::rowsRemoved);
        m_model->append(slowLetters(many + 1, many + 600));
        m_model->sort(Model::RowId, Qt::AscendingOrder);
        QTRY_VERIFY(!m_model->isBusy());
        QCOMPARE(early.size(), 0);
        QCOMPARE(removed.size(), 0);
        QVERIFY(m_model->rowCount() > found);
    }

    void theNextKeyCancels()
    {
        m_model->append(slowLetters(1, many));
        QSignalSpy ordered(m_model.get(), &Model::orderChanged);
        QSignalSpy early(m_model.get(), &Model::earlyShown);
        m_model->setFilter(slow);
        QTRY_VERIFY(early.size() > 0);
        m_model->removeLetters({m_model->letter(0)->key()}); // rows of the part have other numbers then
        m_model->setFilter(u"tx-2999"_s);
        QVERIFY(m_model->isBusy());
        QTRY_COMPARE(ordered.size(), 1);
        QCOMPARE(shownIds(*m_model), QStringList(u"tx-2999"_s));
        QVERIFY(!m_model->isPartial());
        m_model->setFilter(slow);
        m_model->clear();
        QVERIFY(!m_model->isPartial() && !m_model->isBusy());
        m_pool.waitForDone();
        QCoreApplication::sendPostedEvents();
        QCOMPARE(m_model->rowCount(), 0);
    }
};

QTEST_GUILESS_MAIN(LetterTableEarlyTest)
#include "tst_lettertableearly.moc"
