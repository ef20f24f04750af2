// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/lettertablemodel.h"
#include "support/fakebroker.h"
#include "views/messages/list/lettertableview.h"
#include "views/messages/list/wideselection.h"

#include <QHeaderView>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr int letterCount = 4 * WideSelection::most;

//! Tells how much the view asks of it.
class WatchedModel : public LetterTableModel
{
public:
    using LetterTableModel::LetterTableModel;
    using LetterTableModel::persistentIndexList;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override
    {
        ++asked;
        return LetterTableModel::flags(index);
    }
    mutable int asked = 0;
};

struct Table
{
    WatchedModel model{nullptr};
    LetterTableView view;

    Table()
    {
        std::vector<DeadLetter> letters;
        for (int number = letterCount; number > 0; --number)
            letters.push_back(test::sampleLetter(number));
        view.setLetters(&model);
        model.append(std::move(letters));
    }
    void selectUpperHalf() const
    {
        view.selectionModel()->select({model.index(0, 0), model.index(letterCount / 2 - 1, 0)},
                                      QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
    [[nodiscard]] QSet<LetterKey> selected() const
    {
        QSet<LetterKey> keys;
        for (const auto &letter : view.selectedLetters())
            keys.insert(letter.key());
        return keys;
    }
};

} // namespace

class WideSelectionTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void staysWithItsLettersWithoutAnIndexForEach()
    {
        Table table;
        table.selectUpperHalf();
        auto expected = table.selected();
        qsizetype held = 0;
        connect(&table.model, &QAbstractItemModel::layoutAboutToBeChanged, this,
                [&] { held = std::max(held, table.model.persistentIndexList().size()); });

        table.model.sort(LetterTableModel::Retries, Qt::AscendingOrder);
        QTRY_VERIFY(!table.model.isBusy());
        QCOMPARE(table.selected(), expected);

        const std::vector gone{test::sampleLetter(letterCount - 9).key(), test::sampleLetter(7).key()};
        table.model.removeLetters(gone);
        QVERIFY(expected.remove(gone.front()));
        QCOMPARE(table.selected(), expected);

        table.model.append({test::sampleLetter(letterCount + 1), test::sampleLetter(letterCount + 2)});
        QCOMPARE(table.selected(), expected);
        QCOMPARE_LT(held, 100);
    }

    void isDroppedAloudWhenItFallsApart()
    {
        Table table;
        table.model.setFilter(u"retries:0 or retries:2"_s);
        QTRY_VERIFY(!table.model.isBusy());
        table.view.selectAll();
        QCOMPARE(table.view.selectedCount(), letterCount / 2);
        const QSignalSpy dropped(&table.view, &LetterTableView::selectionDropped);
        table.model.setFilter({});
        QTRY_VERIFY(!table.model.isBusy());
        QCOMPARE(dropped.size(), 1);
        QCOMPARE(table.view.selectedCount(), 0);
    }

    void paintingAsksOnlyForWhatIsInSight()
    {
        Table table;
        table.view.selectAll();
        table.model.asked = 0;
        QVERIFY(!table.view.grab().isNull());
        QCOMPARE_LT(table.model.asked, letterCount / 4);
    }

    void aFrozenListOutlivesTheTable()
    {
        LetterList frozen;
        {
            Table table;
            table.selectUpperHalf();
            frozen = table.view.selectedLetters();
            table.model.removeLetters({frozen.front().key()});
        }
        QCOMPARE(frozen.size(), size_t(letterCount / 2));
        int number = letterCount;
        for (const auto &letter : frozen)
            QCOMPARE(letter.key(), test::sampleLetter(number--).key());
    }
};

QTEST_MAIN(WideSelectionTest)
#include "tst_wideselection.moc"
