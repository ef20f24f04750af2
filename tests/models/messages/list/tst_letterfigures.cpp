// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/expirywatch.h"
#include "support/refreshwith.h"
#include "messages/list/selectiontally.h"
#include "models/messages/list/lettertable.h"
#include "support/loopwatch.h"

#include <QItemSelectionModel>
#include <QSignalSpy>

using namespace dlo;
using namespace Qt::StringLiterals;
using test::letters;
using test::sampleLetter;
using Model = LetterTableModel;

namespace {

constexpr EpochMs hour = 3'600'000;

std::vector<DeadLetter> expiring(const std::vector<std::optional<EpochMs>> &times)
{
    auto list = letters(1, int(times.size()));
    for (size_t i = 0; i < times.size(); ++i)
        list[i].expiresAt = times[i];
    return list;
}

} // namespace

class LetterFiguresTest : public QObject, private test::LetterTable
{
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void addsUpASelection()
    {
        auto list = letters(1, 20);
        list[0].failedAt = std::nullopt;
        list[1].payload = {};
        m_model->append(list);
        QItemSelectionModel selection(m_model.get());
        SelectionTally tally;
        tally.setLetters(m_model.get());
        QVERIFY(tally.isComplete());
        QCOMPARE(tally.figures(), SelectionTally::Figures());
        const auto select = [&](int first, int last) {
            selection.select(QItemSelection(m_model->index(first, 0), m_model->index(last, Model::ColumnCount - 1)),
                             QItemSelectionModel::Select);
        };
        select(2, 3);
        select(7, 7);
        select(19, 19); // not known when it failed: last
        tally.count(selection.selection());
        QVERIFY(tally.isComplete());
        qint64 bytes = 0;
        for (const int row : {2, 3, 7, 19})
            bytes += m_model->letter(row)->payload.size();
        QCOMPARE(tally.figures(),
                 (SelectionTally::Figures{.letters = 4,
                                          .bytes = bytes,
                                          .oldest = m_model->letter(7)->failedAt,
                                          .newest = m_model->letter(2)->failedAt}));
        tally.setLetters(nullptr);
        QCOMPARE(tally.figures().letters, 0);
    }

    //! Of all, in no time; the rest follows without a stand-still, whatever happens to the rows meanwhile.
    void addsUpMany()
    {
        Model model(&m_pool);
        constexpr int many = test::scaled(30'000, 100'000);
        model.append(letters(1, many));
        QItemSelectionModel selection(&model);
        SelectionTally tally;
        tally.setLetters(&model);
        QSignalSpy completed(&tally, &SelectionTally::completed);
        selection.select(QItemSelection(model.index(0, 0), model.index(many - 1, Model::ColumnCount - 1)),
                         QItemSelectionModel::Select);
        test::LoopWatch watch;
        tally.count(selection.selection());
        QVERIFY(!tally.isComplete());
        QCOMPARE(tally.figures().letters, many);
        model.append(letters(many + 1, many + 10)); // before all others, and not selected
        QTRY_COMPARE(completed.size(), 1);
        watch.report();
        QVERIFY(tally.isComplete());
        QCOMPARE(tally.figures().letters, many);
        QCOMPARE(tally.figures().oldest, sampleLetter(1).failedAt);
        QCOMPARE(tally.figures().newest, sampleLetter(many).failedAt);
        // One that goes while it is added up does not count.
        tally.count(selection.selection());
        model.removeLetters({sampleLetter(1).key()});
        tally.count(selection.selection()); // as a view does: the selection is another one
        QTRY_COMPARE(completed.size(), 2);
        QCOMPARE(tally.figures().letters, many - 1);
        QCOMPARE(tally.figures().oldest, sampleLetter(2).failedAt);
        tally.count(selection.selection());
        tally.count({}); // nothing is selected any more
        QVERIFY(tally.isComplete());
        model.clear();
        QCOMPARE(completed.size(), 2);
    }

    //! What is not shown goes while it is added up: the rows of the others have other numbers.
    void goesOnWhenOthersGo()
    {
        Model model(&m_pool);
        model.append(letters(1, 20'000));
        QSignalSpy ordered(&model, &Model::orderChanged);
        model.setFilter(u"v1"_s);
        QTRY_COMPARE(ordered.size(), 1);
        QItemSelectionModel selection(&model);
        SelectionTally tally;
        tally.setLetters(&model);
        QSignalSpy completed(&tally, &SelectionTally::completed);
        selection.select(QItemSelection(model.index(0, 0), model.index(model.rowCount() - 1, Model::ColumnCount - 1)),
                         QItemSelectionModel::Select);
        tally.count(selection.selection());
        std::vector<LetterKey> others;
        others.reserve(4000);
        for (int number = 2; number < 20'000; number += 5)
            others.push_back(sampleLetter(number).key());
        model.removeLetters(others);
        QTRY_COMPARE(completed.size(), 1);
        QCOMPARE(tally.figures().letters, 4000);
        QCOMPARE(tally.figures().oldest, sampleLetter(1).failedAt);
        QCOMPARE(tally.figures().newest, sampleLetter(19'996).failedAt);
    }

    void expiryIsKnownWhenALetterHasOne()
    {
        QSignalSpy known(m_model.get(), &Model::expiryKnown);
        m_model->append(letters(1, 3));
        QVERIFY(!m_model->knowsExpiry());
        auto letter = sampleLetter(2);
        letter.expiresAt = 5 * hour;
        dlo::test::refreshWith(*m_model, letter);
        QVERIFY(m_model->knowsExpiry());
        QCOMPARE(m_model->index(m_model->rowOf(letter.key()), Model::ExpiresAt).data(Model::SortRole).toLongLong(),
                 5 * hour);
        m_model->clear();
        QVERIFY(!m_model->knowsExpiry());
        QCOMPARE(known.size(), 2);
        m_model->append(expiring({std::nullopt, hour}));
        QCOMPARE(known.size(), 3);
        m_model->clear();
        m_model->update(expiring({hour}));
        QCOMPARE(known.size(), 5);
        // A newer list that does not tell it takes nothing away.
        m_model->update(letters(1, 1));
        QCOMPARE(m_model->letter(0)->expiresAt, hour);
    }

    void countsWhatExpiresSoon()
    {
        const EpochMs now = 1000 * hour;
        const auto list = expiring({now, now + 1, now + 24 * hour, now + 24 * hour + 1, std::nullopt, now - 1});
        m_model->append(list);
        const auto figures = ExpiryWatch::Figures::of(m_model->store().entries(), now);
        QCOMPARE(figures.letters, 2);
        QCOMPARE(figures.first, now + 1);

        ExpiryWatch watch;
        QSignalSpy changed(&watch, &ExpiryWatch::changed);
        EpochMs clock = now;
        watch.setClock([&clock] { return clock; });
        watch.setLetters(m_model.get());
        QTRY_COMPARE(changed.size(), 1);
        QCOMPARE(watch.figures(), figures);
        clock += 2 * hour; // what was nearly over is over now, and another one is near
        watch.look();
        QTRY_COMPARE(changed.size(), 2);
        QCOMPARE(watch.figures(), (ExpiryWatch::Figures{.letters = 2, .first = now + 24 * hour}));
        m_model->removeLetters({list[2].key(), list[3].key()});
        QTRY_COMPARE(watch.figures().letters, 0);
        watch.setLetters(nullptr);
        QCOMPARE(watch.figures(), ExpiryWatch::Figures());
    }
};

QTEST_GUILESS_MAIN(LetterFiguresTest)
#include "tst_letterfigures.moc"
#include "support/scale.h"
