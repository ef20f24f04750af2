// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/loopwatch.h"
#include "views/common/colours.h"
#include "views/editor/payload/payloadeditor.h"

#include <QApplication>
#include <QClipboard>
#include <QMimeData>
#include <QSignalSpy>
#include <QTest>
#include <QTextBlock>
#include <QTextLayout>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace { } // namespace

class TestPayloadEditor : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_editor = std::make_unique<PayloadEditor>();
        m_editor->resize(600, 400);
        m_editor->show();
    }
    void cleanup() { m_editor.reset(); }

    void untouchedBytesComeBack_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("numbers") << QByteArray(R"({"p":1.10,"q":60.0,"r":1e2,"s":-0.0,"big":23958446825181076828})");
        QTest::newRow("duplicates") << QByteArray(R"({"b":1,"a":2,"a":3,"":4})");
        QTest::newRow("escapes") << QByteArray(R"(["\u00DB\/\u003c","\u0000"])");
        QTest::newRow("line separators") << QByteArray("[\"a\xe2\x80\xa8"
                                                       "b\xe2\x80\xa9"
                                                       "c\",1]");
        QTest::newRow("no-break space") << QByteArray("{\"a\":\"x\xc2\xa0y\",\"b\":1}");
        QTest::newRow("cr lf") << QByteArray("{\r\n  \"a\": 1,\r\n  \"b\": 2\r\n}\r\n");
        QTest::newRow("emoji") << QByteArray("{\"e\":\"\xf0\x9f\x91\xa9\xe2\x80\x8d\xf0\x9f\x9a\x80\",\"b\":1}");
        QTest::newRow("right to left") << QByteArray("{\"n\":\"\xd8\xb9\xd9\x85\xd8\xb1 \xe2\x80\xaeoh\",\"b\":1}");
        QTest::newRow("noncharacter") << QByteArray("[\"\xef\xb7\x90\xef\xb7\x91\xef\xbf\xbc\"]");
        QTest::newRow("null") << QByteArray("null");
        QTest::newRow("zero") << QByteArray("0");
        QTest::newRow("false") << QByteArray("false");
        QTest::newRow("empty text") << QByteArray("\"\"");
        QTest::newRow("empty") << QByteArray("");
        QTest::newRow("spaces") << QByteArray("  ");
        QTest::newRow("not json") << QByteArray("key: a  b\r\n\tc\n");
        QTest::newRow("not utf-8") << QByteArray("\xff\xfe\x00"
                                                 "A",
                                                 4);
        QTest::newRow("nul") << QByteArray("a\0b", 3);
        QTest::newRow("bom") << QByteArray("\xef\xbb\xbf{\"a\":1}");
    }

    void untouchedBytesComeBack()
    {
        QFETCH(QByteArray, bytes);
        m_editor->setContent(EditableText(bytes), true);
        QCOMPARE(m_editor->lastComposed().bytes, bytes);
        // Not by a short cut: what is in the document gives the same bytes.
        QCOMPARE(m_editor->base().compose(m_editor->typedText()).bytes, bytes);
        QVERIFY(!m_editor->isEdited());
    }

    void oneEditedValueChangesNothingElse_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const auto row = [](const char *name, const QByteArray &rest) {
            QTest::newRow(name) << QByteArray(R"({"version":7,"rest":)" + rest + "}")
                                << QByteArray(R"({"version":1,"rest":)" + rest + "}");
        };
        row("numbers", "[1.10,60.0,1e2,-0.0,23958446825181076828]");
        row("line separators",
            "\"a\xe2\x80\xa8"
            "b\xe2\x80\xa9"
            "c\"");
        row("no-break space", "\"x\xc2\xa0y\"");
        row("emoji", "\"\xf0\x9f\x91\xa9\"");
        row("escapes", R"(["\u00DB\/\u003c","\u0000","\r\n"])");
        row("noncharacter", "\"\xef\xb7\x90\xef\xb7\x91\"");
        QTest::newRow("cr lf") << QByteArray("{\r\n\t\"version\":7 ,\r\n\"b\":\t2}\r\n")
                               << QByteArray("{\r\n\t\"version\":1 ,\r\n\"b\":\t2}\r\n");
    }

    void oneEditedValueChangesNothingElse()
    {
        QFETCH(QByteArray, before);
        QFETCH(QByteArray, after);
        m_editor->setContent(EditableText(before), true);
        QSignalSpy edited(m_editor.get(), &PayloadEditor::editedChanged);
        replaceDigit(u"7"_s, Qt::Key_1);
        QVERIFY(m_editor->isEdited());
        QCOMPARE(edited.count(), 1);
        QCOMPARE(m_editor->base().compose(m_editor->typedText()).bytes, after);
        QTRY_COMPARE(m_editor->lastComposed().bytes, after);
        m_editor->revert();
        QVERIFY(!m_editor->isEdited());
        QCOMPARE(m_editor->base().compose(m_editor->typedText()).bytes, before);
        m_editor->undo();
        QCOMPARE(m_editor->base().compose(m_editor->typedText()).bytes, after);
    }

    void anErrorIsUnderlinedAndNamed()
    {
        m_editor->setContent(EditableText(R"({"a":1,"b":2})"), true);
        auto cursor = m_editor->document()->find(u","_s);
        cursor.removeSelectedText();
        QTRY_VERIFY(m_editor->lastComposed().error.has_value());
        const auto error = *m_editor->lastComposed().error;
        const auto underlined = [this] {
            QList<int> places;
            for (const auto &mark : m_editor->extraSelections()) {
                if (mark.format.underlineStyle() == QTextCharFormat::WaveUnderline)
                    places.append(mark.cursor.selectionStart());
            }
            return places;
        };
        QTRY_COMPARE(underlined(), QList{int(error.offset)});
        QVERIFY(!m_editor->problems()->messageAt(int(error.offset)).isEmpty());
        m_editor->goTo(error.offset);
        QCOMPARE(m_editor->textCursor().position(), int(error.offset));
        m_editor->undo();
        QTRY_VERIFY(!m_editor->lastComposed().error.has_value());
        QTRY_VERIFY(underlined().isEmpty());
    }

    void jsonIsHighlighted()
    {
        m_editor->setContent(EditableText(R"({"a":1})"), true);
        QVERIFY(m_editor->isHighlighted());
        QTRY_VERIFY(!m_editor->document()->findBlockByNumber(1).layout()->formats().isEmpty());
    }

    void coloursCanBeRead_data()
    {
        QTest::addColumn<QPalette>("palette");
        QTest::newRow("light") << QPalette(QColor(0xef, 0xef, 0xef), QColor(0xef, 0xef, 0xef));
        QPalette dark(QColor(0x35, 0x38, 0x3d), QColor(0x2b, 0x2d, 0x31));
        dark.setColor(QPalette::Base, QColor(0x1e, 0x1f, 0x22));
        QTest::newRow("dark") << dark;
    }
    void coloursCanBeRead()
    {
        QFETCH(QPalette, palette);
        m_editor->setPalette(palette);
        m_editor->setContent(EditableText(R"({"a":[1,-2.5e3,true,null,"b\n\u00e9"]})"), true);
        const auto base = palette.color(QPalette::Base);
        QTRY_VERIFY(!m_editor->document()->findBlockByNumber(1).layout()->formats().isEmpty());
        for (auto block = m_editor->document()->begin(); block.isValid(); block = block.next()) {
            for (const auto &range : block.layout()->formats()) {
                const auto text = block.text().mid(range.start, range.length);
                if (range.format.hasProperty(QTextFormat::ForegroundBrush))
                    QVERIFY2(colours::contrast(range.format.foreground().color(), base) >= 4.5, qPrintable(text));
            }
        }
    }

    void aLongLineIsShownWithoutColours()
    {
        m_editor->setContent(EditableText("\"" + QByteArray(PayloadEditor::maxHighlightedLine + 1, 'x') + "\""), true);
        QVERIFY(!m_editor->isHighlighted());
        m_editor->setContent(EditableText("{}"), true);
        QVERIFY(m_editor->isHighlighted());
    }

    void tabPutsInSpacesAndShiftTabLeaves()
    {
        QWidget window;
        auto *other = new QWidget(&window);
        other->setFocusPolicy(Qt::TabFocus);
        auto *editor = new PayloadEditor(&window);
        editor->setContent(EditableText("[]"), true);
        window.show();
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
        editor->setFocus();
        QTRY_VERIFY(editor->hasFocus());
        QTest::keyClick(editor, Qt::Key_Tab);
        QCOMPARE(editor->typedText(), u"  []"_s);
        QTest::keyClick(editor, Qt::Key_Backtab, Qt::ShiftModifier);
        QTRY_VERIFY(other->hasFocus());
        QCOMPARE(editor->typedText(), u"  []"_s);
    }

    void pastingTakesPlainTextOnly()
    {
        m_editor->setContent(EditableText("[]"), true);
        auto *mime = new QMimeData; // the clipboard takes it
        mime->setHtml(u"<b>bold</b>"_s);
        mime->setText(u"1"_s);
        QApplication::clipboard()->setMimeData(mime);
        m_editor->moveCursor(QTextCursor::Start);
        m_editor->paste();
        QCOMPARE(m_editor->typedText(), u"1[]"_s);
        QCOMPARE(m_editor->textCursor().charFormat().fontWeight(), int(QFont::Normal));
    }

    void copyingKeepsTheNoBreakSpace()
    {
        m_editor->setContent(EditableText("\"x\xc2\xa0y\""), true);
        m_editor->selectAll();
        m_editor->copy();
        QCOMPARE(QApplication::clipboard()->text(), u"\"x\u00a0y\""_s);
        QVERIFY(!QApplication::clipboard()->mimeData()->hasHtml());
    }

    void aDraftComesBackAndCanBeUndone()
    {
        m_editor->setContent(EditableText(R"({"a":1})"), true, u"{\"a\":2}"_s);
        QVERIFY(m_editor->isEdited());
        QCOMPARE(m_editor->base().compose(m_editor->typedText()).bytes, QByteArray(R"({"a":2})"));
        m_editor->undo();
        QVERIFY(!m_editor->isEdited());
        QCOMPARE(m_editor->base().compose(m_editor->typedText()).bytes, QByteArray(R"({"a":1})"));
    }

    void notEditableIsReadOnly()
    {
        m_editor->setContent(EditableText(QByteArray("\xff\xfe", 2)), true);
        QVERIFY(m_editor->isReadOnly());
        m_editor->setContent(EditableText("{}"), false);
        QVERIFY(m_editor->isReadOnly());
    }

    void aMegabyteDoesNotStopTheLoop()
    {
        QByteArray large("[");
        while (large.size() < test::scaled(300, 1024) * 1024)
            large += R"({"orderId":8812,"customer":"a name of some length","amount":1.10},)";
        large += "0]";
        const EditableText text(large); // made elsewhere than in the editor
        QVERIFY(QTest::qWaitForWindowExposed(m_editor.get()));
        QSignalSpy loaded(m_editor.get(), &PayloadEditor::loaded);
        m_editor->clearContent();
        loaded.clear();
        dlo::test::LoopWatch watch;
        m_editor->setContent(text, true);
        QVERIFY(m_editor->isLoading());
        QVERIFY(m_editor->isReadOnly());
        QTRY_COMPARE(loaded.count(), 1);
        watch.report();
        QCOMPARE(m_editor->typedText(), text.shown());
        QCOMPARE(m_editor->lastComposed().bytes, large);
        QVERIFY(!m_editor->isReadOnly());
    }

    void anotherTextWhileOneIsBeingPutIn()
    {
        QByteArray large("[");
        while (large.size() < 200 * 1024)
            large += R"({"orderId":8812,"customer":"a name of some length"},)";
        large += "0]";
        const EditableText longText(large);
        for (int turns = 0; turns < 12; ++turns) {
            m_editor->setContent(longText, true, turns % 2 == 0 ? std::optional(u"{\n}"_s) : std::nullopt);
            for (int i = 0; i < turns * 4; ++i)
                QCoreApplication::sendPostedEvents();
            QVERIFY(m_editor->isLoading());
            m_editor->setContent(EditableText("{\"a\":1}"), true);
            QVERIFY(!m_editor->isLoading());
            QCOMPARE(m_editor->base().compose(m_editor->typedText()).bytes, QByteArray("{\"a\":1}"));
        }
        QSignalSpy loaded(m_editor.get(), &PayloadEditor::loaded);
        m_editor->setContent(longText, true, u"{\n}"_s);
        QTRY_COMPARE(loaded.count(), 1);
        QCOMPARE(m_editor->typedText(), u"{\n}"_s);
        m_editor->setContent(EditableText("{}"), true);
        QTRY_VERIFY(m_editor->isHighlighted());
    }

private:
    void replaceDigit(const QString &digit, Qt::Key with)
    {
        auto cursor = m_editor->document()->find(digit);
        QVERIFY(!cursor.isNull());
        m_editor->setTextCursor(cursor);
        QTest::keyClick(m_editor.get(), with);
    }

    std::unique_ptr<PayloadEditor> m_editor;
};

QTEST_MAIN(TestPayloadEditor)
#include "tst_payloadeditor.moc"
#include "support/scale.h"
