// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonduplicates.h"
#include "views/editor/editorfixture.h"
#include "views/editor/text/folding.h"

#include <QTextBlock>

using namespace dlo;
using namespace Qt::StringLiterals;

//! Moving and copying lines, and the marks on duplicate keys.
class TestEditorLines : public dlo::test::EditorFixture
{
    Q_OBJECT

    //! With '<' at the anchor and '|' at the cursor.
    QString state()
    {
        const QTextCursor cursor = editor()->textCursor();
        QString text = editor()->typedText().insert(cursor.position(), u'|');
        if (cursor.hasSelection())
            text.insert(cursor.anchor() + (cursor.anchor() > cursor.position() ? 1 : 0), u'<');
        return text;
    }
    void loadState(const QString &text)
    {
        load(QString(text).remove(u'<').remove(u'|').toUtf8());
        const auto position = int(QString(text).remove(u'<').indexOf(u'|'));
        const auto anchor = int(QString(text).remove(u'|').indexOf(u'<'));
        QTextCursor cursor = editor()->textCursor();
        cursor.setPosition(anchor < 0 ? position : anchor);
        cursor.setPosition(position, QTextCursor::KeepAnchor);
        editor()->setTextCursor(cursor);
    }
    QString visibleLines()
    {
        QStringList lines;
        for (auto block = editor()->document()->firstBlock(); block.isValid(); block = block.next()) {
            if (block.isVisible())
                lines.append(block.text().trimmed());
        }
        return lines.join(u' ');
    }

private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void editsLines_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<bool>("copies");
        QTest::addColumn<bool>("isUp");
        QTest::addColumn<QString>("after");
        QTest::newRow("down") << "a|a\nb\nc" << false << false << "b\na|a\nc";
        QTest::newRow("down to the end") << "a\nb|b\nc" << false << false << "a\nc\nb|b";
        QTest::newRow("last line up") << "a\nb\ncc|" << false << true << "a\ncc|\nb";
        QTest::newRow("last line down") << "a\n|b" << false << false << "a\n|b";
        QTest::newRow("first line up") << "a|\nb" << false << true << "a|\nb";
        QTest::newRow("empty last line up") << "a\nb\n|" << false << true << "a\n|\nb";
        QTest::newRow("past an empty last line") << "a|\n" << false << false << "\na|";
        QTest::newRow("selection") << "a\nb<b\nc|c\nd" << false << true << "b<b\nc|c\na\nd";
        QTest::newRow("backward selection") << "a|a\nb<b\nc" << false << false << "c\na|a\nb<b";
        QTest::newRow("whole lines") << "<a\n|b\nc" << false << false << "b\n<a\n|c";
        QTest::newRow("whole lines to the end") << "<a\n|b" << false << false << "b\n<a|";
        QTest::newRow("special characters") << u"\u00a0😀|\nb"_s << false << false << u"b\n\u00a0😀|"_s;
        QTest::newRow("copy down") << "a|a\nb" << true << false << "aa\na|a\nb";
        QTest::newRow("copy up") << "a|a\nb" << true << true << "a|a\naa\nb";
        QTest::newRow("copy the last line") << "a\nb|" << true << false << "a\nb\nb|";
        QTest::newRow("copy a selection") << "<a\nb|\nc" << true << false << "a\nb\n<a\nb|\nc";
    }

    void editsLines()
    {
        QFETCH(const QString, before);
        QFETCH(const bool, copies);
        QFETCH(const bool, isUp);
        loadState(before);
        const QString original = editor()->typedText();
        press(isUp ? Qt::Key_Up : Qt::Key_Down, copies ? Qt::AltModifier | Qt::ShiftModifier : Qt::AltModifier);
        QTEST(state(), "after");
        editor()->undo();
        QCOMPARE(editor()->typedText(), original);
        QVERIFY(!editor()->document()->isUndoAvailable());
    }

    void typingIsAnotherUndoStep()
    {
        loadState(u"a|\nb"_s);
        QTest::keyClicks(editor(), u"1"_s);
        press(Qt::Key_Down, Qt::AltModifier);
        QTest::keyClicks(editor(), u"2"_s);
        for (const QString &text : {u"b\na12"_s, u"b\na1"_s, u"a1\nb"_s, u"a\nb"_s}) {
            QCOMPARE(editor()->typedText(), text);
            editor()->undo();
        }
    }

    void aFoldedBlockIsOneLine()
    {
        load(R"({"a":{"x":1},"b":[2],"c":3,"d":4})");
        editor()->folding()->foldAll();
        putCursor(u"\"a\""_s);
        press(Qt::Key_Down, Qt::AltModifier);
        QCOMPARE(visibleLines(), uR"({ "b": [ "a": { "c": 3, "d": 4 })"_s);
        press(Qt::Key_Down, Qt::AltModifier | Qt::ShiftModifier);
        QCOMPARE(visibleLines(), uR"({ "b": [ "a": { "a": { "c": 3, "d": 4 })"_s);
        putCursor(u"\"c\""_s);
        press(Qt::Key_Up, Qt::AltModifier);
        QCOMPARE(visibleLines(), uR"({ "b": [ "a": { "c": 3, "a": { "d": 4 })"_s);
        QCOMPARE(editor()->base().compose(editor()->typedText()).bytes,
                 R"({"b":[2],"a":{"x":1},"c":3,"a":{"x":1},"d":4})");
        for (int step = 0; step < 3; ++step)
            editor()->undo();
        QCOMPARE(editor()->typedText(), editor()->base().shown());
        QTRY_VERIFY(visibleLines().contains(u"\"b\""_s) && visibleLines().contains(u"\"c\""_s));
    }

    void readOnlyTextStays()
    {
        load("a\nb", false);
        press(Qt::Key_Down, Qt::AltModifier);
        press(Qt::Key_Down, Qt::AltModifier | Qt::ShiftModifier);
        QCOMPARE(editor()->typedText(), u"a\nb"_s);
    }

    void findsDuplicateKeys_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("keys");
        QTest::newRow("three times") << R"({"a":1,"b":2,"a":3,"a":4})" << R"("a""a""a")";
        QTest::newRow("escapes") << R"({"a/":1,"\u0061\/":2})" << R"("a/""\u0061\/")";
        QTest::newRow("surrogate pair") << R"({"😀":1,"\ud83d\ude00":2})" << R"("😀""\ud83d\ude00")";
        QTest::newRow("lone surrogates") << R"({"\ud800":1,"\ud801":2})" << "";
        QTest::newRow("other objects") << R"([{"a":{"a":1}},{"a":2}])" << "";
        QTest::newRow("around an object") << R"({"a":{"b":[]},"a":1})" << R"("a""a")";
        QTest::newRow("values and case") << R"({"a":"a","A":["a","a"]})" << "";
        QTest::newRow("empty and unfinished") << R"(]{"":1,"":)" << R"("""")";
    }

    void findsDuplicateKeys()
    {
        QFETCH(const QString, text);
        QString found;
        for (const JsonRange &key : duplicateKeys(text, 10))
            found += text.sliced(key.from, key.to - key.from);
        QTEST(found, "keys");
    }

    void aDuplicateKeyIsOnlyAWarning()
    {
        load(R"({"a":1,"\u0061":2,"b":3})");
        const auto severity = [this](int line) {
            return editor()->problems()->severityAt(editor()->document()->findBlockByNumber(line - 1));
        };
        QTRY_VERIFY(severity(2) == colours::State::Warning && severity(3) == colours::State::Warning);
        QVERIFY(!severity(4));
        putCursor(u"\"a\""_s, 1);
        QTest::keyClicks(editor(), u"x"_s);
        QTRY_VERIFY(editor()->problems()->isEmpty());
        press(Qt::Key_Down, Qt::AltModifier | Qt::ShiftModifier);
        QTRY_VERIFY(editor()->problems()->messageAt(editor()->textCursor().position()).startsWith(u"Duplicate key"_s));
        QVERIFY(!editor()->lastComposed().error);
    }
};

QTEST_MAIN(TestEditorLines)
#include "tst_editorlines.moc"
