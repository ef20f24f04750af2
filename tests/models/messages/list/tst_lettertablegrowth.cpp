// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/messages/list/lettertable.h"

#include <QRandomGenerator>
#include <QSignalSpy>

#include <algorithm>

using namespace dlo;
using namespace Qt::StringLiterals;
using test::sampleLetter;
using test::shownIds;
using Model = LetterTableModel;

namespace {

//! So large that pages of them are searched by the worker.
DeadLetter largeLetter(int number)
{
    auto letter = sampleLetter(number);
    letter.payload = Slice::of("{\"n\":" + QByteArray::number(number) + ",\"text\":\"" + QByteArray(4000, 'x') + "\"}");
    letter.retries = number * 7 % 11;
    return letter;
}

} // namespace

//! Letters that come while others are being searched or sorted.
class LetterTableGrowthTest : public QObject, private test::LetterTable
{
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void pagesUnderAFilter_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= test::scaled(2U, 8U); ++seed)
            QTest::addRow("%u", seed) << seed;
    }

    //! Whatever comes, goes or is asked for in between: in the end the table is what one look at all would make it.
    void pagesUnderAFilter()
    {
        QFETCH(const quint32, seed);
        QRandomGenerator random(seed);
        int next = 0;
        for (int step = 0; step < 30; ++step) {
            doSomething(random, next);
            if (random.bounded(2) == 0)
                QCoreApplication::processEvents();
        }
        QTRY_VERIFY(!m_model->isBusy());
        QThreadPool pool;
        Model fresh(&pool);
        fresh.setFilter(m_model->filter());
        fresh.sort(m_model->sortColumn(), m_model->sortOrder());
        const EntryList &all = m_model->store().entries();
        fresh.append(std::vector<LetterEntry>(all.begin(), all.end()));
        QTRY_VERIFY(!fresh.isBusy());
        QCOMPARE(shownIds(*m_model), shownIds(fresh));
    }

    //! A page is looked through by itself, and what is shown stays while it is.
    void aPageLeavesTheOthersAlone()
    {
        m_model->setFilter(u"payload:xx \"n\""_s);
        m_model->append(someLarge(1, 200));
        QTRY_VERIFY(!m_model->isBusy());
        QCOMPARE(m_model->rowCount(), 200);
        QSignalSpy moved(m_model.get(), &Model::layoutChanged);
        QSignalSpy left(m_model.get(), &Model::rowsRemoved);
        holdWorker();
        m_model->append(someLarge(1001, 1200));
        m_model->append(someLarge(2001, 2200));
        QVERIFY(m_model->isBusy());
        QCOMPARE(m_model->rowCount(), 200);
        letGo();
        QTRY_VERIFY(!m_model->isBusy());
        QCOMPARE(m_model->rowCount(), 600);
        QCOMPARE(left.size(), 0);
    }

private:
    static std::vector<DeadLetter> someLarge(int from, int to)
    {
        std::vector<DeadLetter> result;
        for (int number = from; number <= to; ++number)
            result.push_back(largeLetter(number));
        return result;
    }

    void doSomething(QRandomGenerator &random, int &next)
    {
        static const QStringList filters{u"payload:7"_s, u"retries:>=4"_s, u"$.n > 900"_s, QString()};
        switch (random.bounded(8)) {
        case 0:
            m_model->setFilter(filters[random.bounded(filters.size())]);
            break;
        case 1:
            m_model->sort(random.bounded(2) == 0 ? int(Model::Retries) : int(Model::FailedAt),
                          random.bounded(2) == 0 ? Qt::AscendingOrder : Qt::DescendingOrder);
            break;
        case 2:
            if (const auto size = m_model->store().size(); size > 0)
                m_model->removeLetters({m_model->store().entry(random.bounded(int(size))).key()});
            break;
        default:
            const int count = random.bounded(1, 250);
            m_model->append(LetterEntry::ofAll(someLarge(next, next + count - 1)));
            next += count;
        }
    }
};

QTEST_GUILESS_MAIN(LetterTableGrowthTest)
#include "tst_lettertablegrowth.moc"
#include "support/scale.h"
