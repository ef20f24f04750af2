// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsonduplicates.h"
#include "views/editor/editorfixture.h"
#include "views/editor/text/folding.h"

#include <QTextBlock>

using namespace dlo;
using namespace Qt::StringLiterals;

//! The keys that edit lines and selections, and the marks on duplicate keys.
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

    void keysEditAndSelect_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QString>("after");
        const auto row = [](const char *name, const char *before, const char *keys, const char *after) {
            QTest::newRow(name) << before << keys << after;
        };
        row("no Emacs keys", "a|b <cd\ne", "Ctrl+K Ctrl+U", "a|b <cd\ne");
        row("no Emacs keys at a cursor", "ab |cd\ne", "Ctrl+K Ctrl+U", "ab |cd\ne");
        row("delete a line", "a\nb|b\nccc", "Ctrl+Shift+K", "a\nc|cc");
        row("delete the last lines", "a\n<b\ncc|", "Ctrl+Shift+K", "a|");
        row("delete the only line", "a|b", "Ctrl+Shift+K", "|");
        row("cut a line", "a|a\nbb\ncc", "Ctrl+X Down Ctrl+V", "bb\naa\nc|c");
        row("copy a line", "a|a\nb", "Ctrl+C Ctrl+V", "aa\na|a\nb");
        row("cut a selection", "<a|b\nc", "Ctrl+X Right Ctrl+V", "ba|\nc");
        row("Tab keeps a selection", "a<a\nb|b\nc", "Tab", "  a<a\n  b|b\nc");
        row("Enter between brackets", "[\n  {|},", "Return", "[\n  {\n    |\n  },");
        row("Enter after a bracket", "[|\n  1", "Return", "[\n  |\n  1");
        row("Enter after a bracket in a string", "[\n  \"[|]", "Return", "[\n  \"[\n  |]");
        row("Shift+Enter", "[\n  1,|", "Shift+Return", "[\n  1,\n  |");
        row("select a word", "x \"gi|ft\"", "Ctrl+D", "x \"<gift|\"");
        row("a single match stays", "x \"<gift|\"", "Ctrl+D", "x \"<gift|\"");
        row("type into words", "i|d idx id id", "Ctrl+D Ctrl+D N O", "no idx no| id");
        row("type into parts of words", "<id| idx", "Ctrl+D N", "n n|x");
        row("matches wrap around", "ab <ab|", "Ctrl+D Ctrl+D Ctrl+D Right Backspace", "a| a");
        row("paste into matches", "<z| a a", "Ctrl+C Right Right Ctrl+D Ctrl+D Ctrl+V", "z z z|");
        row("Esc leaves one cursor", "<a| a", "Ctrl+D Esc B", "a b|");
        row("moving leaves one cursor", "<a| a", "Ctrl+D Home B", "b|a a");
        row("neighbours merge", "x<a|a", "Ctrl+D Backspace B", "xb|");
        row("expand to a string's text", R"({"a": ["x y|y", 1],})", "Alt+Shift+Right Alt+Shift+Right",
            R"({"a": ["<x yy|", 1],})");
        row("expand to an array", R"({"a": [<"x yy"|, 1],})", "Alt+Shift+Right", R"({"a": <["x yy", 1]|,})");
        row("expand to a member", R"({"a": <[1]|,})", "Alt+Shift+Right", R"({<"a": [1]|,})");
        row("shrink", R"({"a": [1|2],})", "Alt+Shift+Right Alt+Shift+Right Alt+Shift+Left", R"({"a": [<12|],})");
    }

    void keysEditAndSelect()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, keys);
        loadState(before);
        const QString original = editor()->typedText();
        for (const QString &name : keys.split(u' ')) {
            const QKeyCombination key = QKeySequence(name)[0];
            press(key.key(), key.keyboardModifiers());
        }
        QTEST(state(), "after");
        while (editor()->document()->isUndoAvailable())
            editor()->undo();
        QCOMPARE(editor()->typedText(), original);
    }

    void selectsInALongText()
    {
        load(longText());
        QVERIFY(!editor()->isShort());
        putCursor(u"8812"_s, 1);
        press(Qt::Key_Right, Qt::AltModifier | Qt::ShiftModifier);
        QTRY_COMPARE(selected(), u"8812"_s);
        press(Qt::Key_D, Qt::ControlModifier);
        QTRY_COMPARE(editor()->extraCursors().size(), 1);
        press(Qt::Key_7);
        QCOMPARE(editor()->typedText().count(u": 7,"_s), 2);
    }

    void anUnclosedQuoteColoursOnlyItsLine()
    {
        load(R"({"a":"gift","b":[1,"x"],"c":true})");
        const auto formatsBelow = [this] {
            QList<QTextLayout::FormatRange> all;
            for (auto block = editor()->document()->findBlockByNumber(2); block.isValid(); block = block.next())
                all += block.layout()->formats();
            return all;
        };
        const auto colourAt = [this](int line, int column) {
            const auto formats = editor()->document()->findBlockByNumber(line).layout()->formats();
            const auto range = std::ranges::find_if(
                formats, [column](const auto &each) { return each.start + each.length > column; });
            return range == formats.end() ? QColor() : range->format.foreground().color();
        };
        QTRY_VERIFY(!editor()->document()->lastBlock().layout()->formats().isEmpty());
        QCOMPARE_NE(colourAt(1, 3), colourAt(1, 8)); // a name and a value
        QCOMPARE(colourAt(1, 4), colourAt(1, 3)); // their closing quotes
        QCOMPARE(colourAt(1, 12), colourAt(1, 8));
        const auto before = formatsBelow();
        putCursor(u"gift"_s, 4);
        press(Qt::Key_Delete);
        QTRY_COMPARE(colourAt(1, 12), colourAt(1, 8)); // the comma
        QCoreApplication::sendPostedEvents(); // the highlighter posts itself the next lines
        QVERIFY(formatsBelow() == before);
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
        press(Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
        press(Qt::Key_X, Qt::ControlModifier);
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
