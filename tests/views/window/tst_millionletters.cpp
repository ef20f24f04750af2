// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/columnsurvey.h"
#include "messages/list/lettertablemodel.h"
#include "support/fakebroker.h"
#include "support/loopwatch.h"
#include "views/messages/list/lettertableview.h"

#include <QScrollBar>
#include <QStandardPaths>
#include <QTest>
#include <QThreadPool>
#include <QTimer>
#include <QAbstractItemModelTester>
#include <QSignalSpy>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr int many = test::scaled(104'000, 1'000'000);
constexpr int pageSize = 4000;

//! Newest first, as a broker lists them, in pages.
std::vector<std::vector<LetterEntry>> pages()
{
    std::vector<std::vector<LetterEntry>> result;
    for (int number = many; number > 0;) {
        std::vector<DeadLetter> page;
        page.reserve(pageSize);
        for (int i = 0; i < pageSize; ++i)
            page.push_back(test::sampleLetter(number--));
        result.push_back(LetterEntry::ofAll(std::move(page)));
    }
    return result;
}

//! A model tester goes through every cell whenever rows come: one column of a million is what there is time for.
class NarrowModel : public LetterTableModel
{
public:
    using LetterTableModel::LetterTableModel;
    [[nodiscard]] int columnCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : 1; }
};

} // namespace

//! A million rows in the table that the window has.
class MillionLettersTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        m_pages = pages();
    }

    void comeInChunksUnderAModelTester()
    {
        NarrowModel model(nullptr);
        const QAbstractItemModelTester tester(&model);
        size_t next = 0;
        for (const size_t upTo : {size_t(1), size_t(2), size_t(10), m_pages.size()}) {
            std::vector<LetterEntry> chunk;
            for (; next < upTo; ++next)
                chunk.insert(chunk.end(), m_pages[next].begin(), m_pages[next].end());
            model.append(chunk);
        }
        QCOMPARE(model.rowCount(), many);
    }

    void areSurveyedWithoutHoldingUpTheWindow()
    {
        LetterTableModel model(nullptr);
        for (const auto &page : m_pages)
            model.append(page);
        ColumnSurveyor surveyor;
        const QSignalSpy surveyed(&surveyor, &ColumnSurveyor::surveyed);
        test::LoopWatch watch;
        surveyor.setLetters(&model);
        QTRY_COMPARE(surveyed.size(), 1);
        watch.report();
        QVERIFY(surveyed.first().first().value<ColumnSurvey>().constant.contains(LetterTableModel::Queue));
    }

    void comeInPagesAndAreScrolledThrough()
    {
        QThreadPool pool;
        LetterTableModel model(&pool);
        LetterTableView view;
        view.resize(900, 500);
        view.setLetters(&model);
        view.show();
        QVERIFY(QTest::qWaitForWindowExposed(&view));
        {
            // A page for each turn of the loop, as they come from a broker.
            test::LoopWatch watch;
            size_t next = 0;
            QTimer timer;
            connect(&timer, &QTimer::timeout, &view, [&] {
                if (next < m_pages.size())
                    model.append(m_pages[next++]);
                else
                    timer.stop();
            });
            timer.start(0);
            QTRY_VERIFY_WITH_TIMEOUT(!timer.isActive(), 300'000);
            watch.report();
        }
        QCOMPARE(model.rowCount(), many);
        QCOMPARE(view.model()->rowCount(), many);

        view.scrollToBottom();
        QCOMPARE(view.verticalScrollBar()->value(), view.verticalScrollBar()->maximum());
        const QModelIndex last = model.index(many - 1, LetterTableModel::FailedAt);
        QTRY_VERIFY(view.viewport()->rect().intersects(view.visualRect(last)));
        QCOMPARE(model.letter(many - 1)->transactionId, u"tx-1"_s);
        view.setFocus();
        QTest::keyClick(&view, Qt::Key_Home, Qt::ControlModifier);
        QCOMPARE(view.currentIndex().row(), 0);
        QTest::keyClick(&view, Qt::Key_End, Qt::ControlModifier);
        QCOMPARE(view.currentIndex().row(), many - 1);
        QTRY_VERIFY(view.viewport()->rect().intersects(view.visualRect(view.currentIndex())));

        // All of them, as a list that stays what it is.
        view.selectAll();
        QCOMPARE(view.selectedCount(), many);
        const auto chosen = view.selectedLetters();
        QCOMPARE(chosen.size(), size_t(many));
        model.removeLetters({test::sampleLetter(many / 2).key()});
        QCOMPARE(chosen[many / 2].transactionId(), u"tx-%1"_s.arg(many / 2));
        QCOMPARE(model.rowCount(), many - 1);

        // As a run takes them out.
        const QSignalSpy removed(&model, &QAbstractItemModel::rowsRemoved);
        model.removeLettersSoon({test::sampleLetter(10).key()});
        model.removeLettersSoon({test::sampleLetter(20).key()});
        QTRY_COMPARE(model.rowCount(), many - 3);
        QCOMPARE(removed.size(), 1);
        QCOMPARE(view.selectedCount(), many - 3);
    }

private:
    std::vector<std::vector<LetterEntry>> m_pages;
};

QTEST_MAIN(MillionLettersTest)
#include "tst_millionletters.moc"
#include "support/scale.h"
