// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/findtable.h"

#include <QAbstractItemModelTester>
#include <QMouseEvent>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestFindModel : public QObject
{
    Q_OBJECT

    //! One row for each character of \a names.
    static void show(FindModel &model, const QString &names)
    {
        auto results = std::make_shared<FindResults>(FindResults{.isList = true, .isPending = false});
        for (const QChar name : names)
            results->rows.push_back({.id = name, .value = name, .name = name});
        QSignalSpy updated(&model, &FindModel::updated);
        model.setResults(results);
        QVERIFY(updated.wait(60'000));
    }
    static QString names(const FindModel &model, const FindLines::Ranges &ranges)
    {
        QString text;
        for (const auto &[first, last] : ranges) {
            for (int row = first; row <= last; ++row)
                text += model.index(row, 0).data().toString();
        }
        return text;
    }
    static QString names(const FindModel &model) { return names(model, {{0, model.rowCount() - 1}}); }

private Q_SLOTS:
    void theSelectionFollowsItsRows()
    {
        FindModel model;
        const QAbstractItemModelTester tester(&model);
        FindTable table(model, nullptr);
        show(model, u"abc"_s);
        table.selectionModel()->select({model.index(1, 0), model.index(2, 0)},
                                       QItemSelectionModel::Select | QItemSelectionModel::Rows);
        show(model, u"xabyc"_s);
        QCOMPARE(names(model), u"xabyc"_s);
        QCOMPARE(names(model, table.selectedLines()), u"bc"_s);
        show(model, u"yc"_s);
        QCOMPARE(names(model), u"yc"_s);
        QCOMPARE(names(model, table.selectedLines()), u"c"_s);
    }

    void rowsStayUnderThePointer()
    {
        FindModel model;
        const QAbstractItemModelTester tester(&model);
        const FindTable table(model, nullptr);
        show(model, u"ab"_s);
        QMouseEvent move(QEvent::MouseMove, {5, 5}, {5, 5}, Qt::NoButton, Qt::NoButton, Qt::NoModifier);
        QCoreApplication::sendEvent(table.viewport(), &move);
        show(model, u"xbay"_s);
        QCOMPARE(names(model), u"abxy"_s);
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(table.viewport(), &leave);
        QTRY_COMPARE(names(model), u"xbay"_s);
    }

    void copiedCellsAreNotFormulas()
    {
        FindModel model;
        show(model, u"a="_s);
        QCOMPARE(FindModel::toText(*model.lines(), {{1, 1}, {0, 0}}), u"a\tNot found\t\t\t\n'=\tNot found\t\t\t"_s);
    }
};

QTEST_MAIN(TestFindModel)
#include "tst_findmodel.moc"
