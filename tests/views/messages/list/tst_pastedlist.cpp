// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/valuelist.h"
#include "support/fakebroker.h"
#include "views/common/dialogparts.h"
#include "views/messages/list/filterbar.h"
#include "views/messages/list/searchline.h"

#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestPastedList : public QObject
{
    Q_OBJECT

    //! Orders 1000 to 1184, whose customers are 1180 to 1364.
    struct Bar
    {
        QTemporaryDir folder;
        QSettings settings{folder.filePath(u"window.ini"_s), QSettings::IniFormat};
        LetterTableModel letters{nullptr};
        FilterBar bar{settings};
        SearchLine *line = bar.findChild<SearchLine *>();

        Bar()
        {
            std::vector<DeadLetter> orders;
            for (int number = 0; number < 185; ++number) {
                orders.push_back(test::sampleLetter(number));
                orders.back().payload
                    = Slice::of(uR"({"orderId":%1,"customerId":%2})"_s.arg(1000 + number).arg(1180 + number).toUtf8());
            }
            letters.append(std::move(orders));
            bar.setLetters(&letters);
            bar.show();
        }
        [[nodiscard]] QString label(const char *name) const { return bar.findChild<PlainLabel *>(name)->fullText(); }
    };

    static QString column(int first, qsizetype count)
    {
        QString text;
        for (int number = first; number < first + count; ++number)
            text += QString::number(number) + u"\r\n"_s;
        return text;
    }
    static void paste(QWidget *line, const QString &text)
    {
        QApplication::clipboard()->setText(text);
        QTest::keyClick(line, Qt::Key_V, Qt::ControlModifier);
    }

private Q_SLOTS:
    void proposesTheField()
    {
        Bar window;
        paste(window.line, column(1000, 200));
        QTRY_COMPARE(window.label("filterListCounts"), u"15 of 200 not listed: 1185, 1186, 1187 and 12 more"_s);
        QCOMPARE(window.line->text(), u"/orderId in (1000, 1001, 1002 and 197 more)"_s);
        QCOMPARE(window.letters.rowCount(), 185);

        const QSignalSpy everywhere(&window.bar, &FilterBar::searchEverywhereRequested);
        window.bar.findChild<QPushButton *>("filterListEverywhere")->click();
        QCOMPARE(everywhere.value(0).value(0).toString(), window.bar.text().replace(u"/orderId"_s, u"any"_s));

        QTest::keyClick(window.bar.findChild<QComboBox *>(), Qt::Key_Down);
        QTRY_VERIFY(window.label("filterListCounts").startsWith(u"180 of 200"));
        QCOMPARE(window.letters.rowCount(), 20);
        QTest::keyClicks(window.line, u" /orderId < 1005"_s);
        QTRY_COMPARE(window.letters.rowCount(), 5);
    }

    void headerOutranksOtherFields()
    {
        Bar window;
        paste(window.line, u"Order ID\n1300\n1301"_s);
        QTRY_COMPARE(window.bar.text(), u"/orderId in (1300, 1301)"_s);
        QCOMPARE(window.letters.rowCount(), 0);
    }

    void completesWhatWasTyped()
    {
        for (const QString &typed :
             {u"/customerId = "_s, u"/customerId in ("_s, u"/customerId in "_s, u"/customerId"_s}) {
            Bar window;
            window.line->setText(typed);
            paste(window.line, column(1000, 200));
            QTRY_COMPARE(window.letters.rowCount(), 20);
        }
    }

    void holdsMoreThanALineEdit()
    {
        Bar window;
        paste(window.line, u"orderId\n"_s + column(100'000, 6000) + u"1007"_s);
        QVERIFY(window.line->isReadingList());
        QTRY_VERIFY(window.bar.text().startsWith(u"/orderId"));
        QTRY_COMPARE(window.letters.rowCount(), 1);

        const QString filter = window.bar.text() + u" and queue:orders"_s;
        window.bar.setText(filter);
        window.bar.hideTerm(u"queue:orders"_s);
        QVERIFY(window.line->text().endsWith(u"more)"));
        QCOMPARE(window.bar.text(), filter);
        window.bar.setLetters(&window.letters);
        QCOMPARE(window.bar.text(), filter);
    }

    void explainsRefusals()
    {
        Bar window;
        paste(window.line, u"1000\n1.23457E+17"_s);
        QTRY_VERIFY(window.label("filterProblem").contains(u"1.23457E+17"));
        window.line->selectAll();
        paste(window.line, u"/a in (%1)"_s.arg(u"1,"_s.repeated(ValueList::maxValues + 1)));
        QTRY_VERIFY(window.label("filterProblem").contains(QLocale().toString(ValueList::maxValues)));
        QCOMPARE(window.letters.filter(), QString());
    }

    void summaryIsOnePiece()
    {
        SearchLine line;
        const QString pasted = column(1000, 200);
        QApplication::clipboard()->setText(pasted);
        QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
        QApplication::sendEvent(&line, &event);
        line.findChild<QAction *>("edit-paste")->trigger();
        line.findChild<QMenu *>()->close();
        QCOMPARE(line.fullText(), pasted);
        QTRY_COMPARE(line.text(), u"1000, 1001, 1002 and 197 more"_s);
        QTest::keyClick(&line, Qt::Key_Backspace);
        QCOMPARE(line.fullText(), QString());
        line.undo();
        QApplication::clipboard()->clear();
        line.selectAll();
        QTest::keyClick(&line, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QApplication::clipboard()->text(), pasted);
    }
};

QTEST_MAIN(TestPastedList)
#include "tst_pastedlist.moc"
