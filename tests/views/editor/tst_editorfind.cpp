// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/scale.h"
#include "views/editor/text/editoractions.h"
#include "views/editor/editorfixture.h"
#include "views/editor/text/finder.h"

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {
const QByteArray letter = R"({"id":1,"ID":2,"idle":3,"list":["id",4]})";
} // namespace

class TestEditorFind : public dlo::test::EditorFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        begin();
        load(letter);
    }
    void cleanup() { end(); }

    void theBarComesByKeyAndGoesByEscape()
    {
        QSignalSpy leave(editor(), &PayloadEditor::leaveRequested);
        QVERIFY(!isShown(u"findBar"_s));
        press(Qt::Key_F, Qt::ControlModifier);
        QVERIFY(isShown(u"findBar"_s));
        QVERIFY(find<QLineEdit>(u"findText"_s)->hasFocus());
        QVERIFY(!isShown(u"replaceText"_s));
        press(Qt::Key_Escape);
        QVERIFY(!isShown(u"findBar"_s));
        QVERIFY(editor()->hasFocus());
        QCOMPARE(leave.count(), 0);
        press(Qt::Key_Escape); // the editor's own meaning
        QCOMPARE(leave.count(), 1);
        press(Qt::Key_H, Qt::ControlModifier);
        QVERIFY(isShown(u"replaceText"_s));
        editor()->setFocus();
        press(Qt::Key_Escape); // from the editor, too
        QVERIFY(!isShown(u"findBar"_s));
        QCOMPARE(leave.count(), 1);
    }

    void countsAndSteps()
    {
        press(Qt::Key_F, Qt::ControlModifier);
        enter(u"id"_s);
        QCOMPARE(label(u"findCount"_s), u"1 of 4"_s);
        QCOMPARE(editor()->textCursor().selectionStart(), int(editor()->typedText().indexOf(u"id"_s)));
        press(Qt::Key_Return);
        QCOMPARE(label(u"findCount"_s), u"2 of 4"_s);
        QCOMPARE(selected(), u"ID"_s);
        press(Qt::Key_F3);
        press(Qt::Key_F3);
        QCOMPARE(label(u"findCount"_s), u"4 of 4"_s);
        press(Qt::Key_F3);
        QCOMPARE(label(u"findCount"_s), u"1 of 4"_s);
        QVERIFY(!label(u"findMessage"_s).isEmpty()); // it says that it went round
        press(Qt::Key_F3, Qt::ShiftModifier);
        QCOMPARE(label(u"findCount"_s), u"4 of 4"_s);
        press(Qt::Key_Return, Qt::ShiftModifier);
        QCOMPARE(label(u"findCount"_s), u"3 of 4"_s);
        enter(u"nowhere"_s);
        QCOMPARE(label(u"findCount"_s), u"No matches"_s);
    }

    void caseWordAndExpression()
    {
        press(Qt::Key_F, Qt::ControlModifier);
        enter(u"id"_s);
        click(u"findCase"_s);
        QCOMPARE(label(u"findCount"_s), u"1 of 3"_s);
        click(u"findWord"_s);
        QCOMPARE(label(u"findCount"_s), u"1 of 2"_s);
        click(u"findWord"_s);
        click(u"findCase"_s);
        click(u"findExpression"_s);
        enter(u"\"i\\w+"_s);
        QTRY_COMPARE(label(u"findCount"_s), u"1 of 4"_s);
        enter(u"i(d"_s);
        QTRY_VERIFY(label(u"findMessage"_s).contains(u"position 4"_s));
        QVERIFY(label(u"findCount"_s).isEmpty());
    }

    void takesWhatIsSelected()
    {
        putCursor(u"idle"_s);
        press(Qt::Key_Right, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(selected(), u"idle"_s);
        press(Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(find<QLineEdit>(u"findText"_s)->text(), u"idle"_s);
        QCOMPARE(label(u"findCount"_s), u"1 of 1"_s);
    }

    void replacesOneAfterTheOther()
    {
        press(Qt::Key_H, Qt::ControlModifier);
        enter(u"id"_s);
        find<QLineEdit>(u"replaceText"_s)->setText(u"idx"_s);
        find<QLineEdit>(u"replaceText"_s)->setFocus();
        press(Qt::Key_Return);
        QVERIFY(editor()->typedText().contains(u"\"idx\": 1"_s));
        QCOMPARE(selected(), u"ID"_s); // not what was just put in
        press(Qt::Key_Return);
        QVERIFY(editor()->typedText().contains(u"\"idx\": 2"_s));
        editor()->undo();
        QVERIFY(editor()->typedText().contains(u"\"ID\": 2"_s));
    }

    void replacesAllInOneStep()
    {
        const auto before = editor()->typedText();
        press(Qt::Key_H, Qt::ControlModifier);
        enter(u"\"(id)\":"_s);
        click(u"findExpression"_s);
        QTRY_COMPARE(label(u"findCount"_s), u"1 of 2"_s);
        find<QLineEdit>(u"replaceText"_s)->setText(u"\"\\1_\\1\":"_s);
        click(u"replaceAll"_s);
        QTRY_VERIFY(editor()->typedText().contains(u"\"id_id\": 1"_s));
        QVERIFY(editor()->typedText().contains(u"\"ID_ID\": 2"_s));
        QTRY_COMPARE(label(u"findMessage"_s), u"2 matches replaced."_s);
        QTRY_VERIFY(!m_pane->finder()->isSearching());
        QVERIFY(editor()->isEdited());
        editor()->undo();
        QCOMPARE(editor()->typedText(), before);
        QVERIFY(!editor()->document()->isUndoAvailable());
        editor()->redo();
        QVERIFY(editor()->typedText().contains(u"\"id_id\": 1"_s));
    }

    void nothingIsReplacedWhereNothingCanBeEdited()
    {
        load(letter, false);
        press(Qt::Key_F, Qt::ControlModifier);
        enter(u"id"_s);
        QCOMPARE(label(u"findCount"_s), u"1 of 4"_s);
        QVERIFY(!find<QWidget>(u"replaceAll"_s)->isEnabled());
        m_pane->finder()->replaceAll(u"x"_s);
        m_pane->finder()->replaceOne(u"x"_s);
        QCOMPARE(editor()->typedText(), editor()->base().shown());
    }

    void matchesFollowTheText()
    {
        press(Qt::Key_F, Qt::ControlModifier);
        enter(u"idle"_s);
        QCOMPARE(label(u"findCount"_s), u"1 of 1"_s);
        editor()->setFocus();
        putCursor(u"list"_s);
        QTest::keyClicks(editor(), u"idle"_s);
        QTRY_COMPARE(label(u"findCount"_s), u"2 found"_s);
        load(R"({"other":"idle"})");
        QTRY_COMPARE(label(u"findCount"_s), u"1 found"_s);
    }

    void onlyWhatIsSeenIsMarked()
    {
        load(longText());
        press(Qt::Key_F, Qt::ControlModifier);
        enter(u"orderId"_s);
        QTRY_VERIFY(m_pane->finder()->found().matches.size() > 3'000);
        QTRY_VERIFY(editor()->extraSelections().size() > 3);
        QVERIFY(editor()->extraSelections().size() < 60);
        const auto count = m_pane->finder()->found().matches.size();
        press(Qt::Key_F3, Qt::ShiftModifier);
        QVERIFY(editor()->textCursor().selectionStart() > TextEditor::syncLimit);
        QCOMPARE(m_pane->finder()->current(), qsizetype(count));
        QTRY_VERIFY(editor()->extraSelections().size() > 3);
    }

    void anExpressionThatExplodesStopsNothing()
    {
        load("\"" + QByteArray(3000, 'a') + "X b\"");
        press(Qt::Key_F, Qt::ControlModifier);
        click(u"findExpression"_s);
        find<QLineEdit>(u"findText"_s)->setFocus();
        test::LoopWatch watch;
        find<QLineEdit>(u"findText"_s)->setText(u"(a+)+b"_s);
        QTRY_VERIFY(label(u"findMessage"_s).contains(u"Search stopped"_s));
        watch.report();
    }

    void aLongTextIsTypedMovedAndFoundWithoutAStop()
    {
        load(longText());
        editor()->goTo(editor()->document()->characterCount() / 2);
        QTRY_VERIFY(editor()->isComposedCurrent());
        test::LoopWatch watch;
        const auto turn = [] { QCoreApplication::processEvents(); };
        for (int i = 0; i < 10; ++i) {
            press(Qt::Key_7);
            turn();
            press(Qt::Key_Down);
            turn();
        }
        press(Qt::Key_F, Qt::ControlModifier);
        turn();
        find<QLineEdit>(u"findText"_s)->setText(u"amount"_s);
        QTRY_VERIFY(m_pane->finder()->found().matches.size() > 3'000);
        for (int i = 0; i < 10; ++i) {
            press(Qt::Key_F3);
            turn();
        }
        watch.report();
        press(Qt::Key_Escape);
    }
};

QTEST_MAIN(TestEditorFind)
#include "tst_editorfind.moc"
