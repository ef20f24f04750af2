// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/document/bytesearch.h"
#include "support/loopwatch.h"
#include "views/common/plainlabel.h"
#include "views/editor/text/largetextpane.h"
#include "views/editor/text/largetextview.h"

#include <QLineEdit>
#include <QMenu>
#include <QTest>
#include <QThreadPool>
#include <QToolButton>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! Finding and going somewhere in large text.
class TestLargeTextPane : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_pane = std::make_unique<LargeTextPane>();
        m_pane->resize(600, 400);
        m_pane->show();
        m_pane->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_pane.get()));
        view()->setFocus();
        QTRY_VERIFY(view()->hasFocus());
    }
    void cleanup()
    {
        m_pane.reset();
        QThreadPool::globalInstance()->waitForDone();
    }

    void finds();
    void findsAgainInAnotherText();
    void manyMatches();
    void goesToALine();
    void knowsItsLine();
    void aLargeSearchDoesNotStopTheLoop();
    void theMenu();
    void zooms();

private:
    LargeTextView *view() { return m_pane->view(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier)
    {
        QTest::keyClick(m_pane->focusWidget(), key, modifiers);
    }
    void type(const QString &text) { QTest::keyClicks(m_pane->focusWidget(), text); }
    template <typename T = QWidget>
    T *find(const QString &name)
    {
        return m_pane->findChild<T *>(name);
    }
    QString label(const QString &name) { return find<PlainLabel>(name)->fullText(); }
    QString count() { return label(u"largeFindCount"_s); }

    std::unique_ptr<LargeTextPane> m_pane;
};

void TestLargeTextPane::finds()
{
    view()->setBytes("one two\nONE two one");
    press(Qt::Key_F, Qt::ControlModifier);
    QVERIFY(find(u"largeFindBar"_s)->isVisible());
    type(u"one"_s);
    QTRY_COMPARE(count(), u"1 of 3"_s);
    QCOMPARE(view()->selection(), (TextMatch{.from = 0, .size = 3}));
    press(Qt::Key_Return);
    QCOMPARE(count(), u"2 of 3"_s);
    press(Qt::Key_F3);
    QCOMPARE(view()->selection().from, 16);
    press(Qt::Key_F3);
    QCOMPARE(count(), u"1 of 3"_s);
    QCOMPARE(label(u"largeFindMessage"_s), u"Search wrapped around."_s);
    press(Qt::Key_F3, Qt::ShiftModifier);
    QCOMPARE(count(), u"3 of 3"_s);
    find<QToolButton>(u"largeFindCase"_s)->click();
    QTRY_COMPARE(count(), u"1 of 2"_s);
    type(u"x"_s);
    QTRY_COMPARE(count(), u"No matches"_s);
    press(Qt::Key_Escape);
    QVERIFY(find(u"largeFindBar"_s)->isHidden());
    QVERIFY(view()->hasFocus());
}

void TestLargeTextPane::findsAgainInAnotherText()
{
    view()->setBytes("aXaXa");
    press(Qt::Key_F, Qt::ControlModifier);
    type(u"X"_s);
    QTRY_COMPARE(count(), u"1 of 2"_s);
    view()->setBytes("aaXa");
    press(Qt::Key_F3);
    QTRY_COMPARE(count(), u"1 of 1"_s);
    QCOMPARE(view()->selection().from, 2);
}

void TestLargeTextPane::manyMatches()
{
    view()->setBytes(QByteArray(bytesearch::maxMatches + 10, 'a'));
    press(Qt::Key_F, Qt::ControlModifier);
    type(u"a"_s);
    QTRY_COMPARE(count(), u"1 of 100,000+"_s);
    QCOMPARE(label(u"largeFindMessage"_s), u"Too many matches to count."_s);
    view()->grab(); // all are marked
}

void TestLargeTextPane::goesToALine()
{
    view()->setBytes("one\ntwo\nthree");
    press(Qt::Key_G, Qt::ControlModifier);
    type(u"3"_s);
    press(Qt::Key_Return);
    QTRY_COMPARE(view()->cursor(), 8);
    QVERIFY(find(u"largeGoToBar"_s)->isHidden());
    press(Qt::Key_G, Qt::ControlModifier);
    type(u"@2"_s);
    press(Qt::Key_Return);
    QCOMPARE(view()->cursor(), 2);
    press(Qt::Key_G, Qt::ControlModifier);
    type(u"4"_s);
    press(Qt::Key_Return);
    QTRY_COMPARE(label(u"largeGoToMessage"_s), u"The line number is out of range."_s);
    type(u"x"_s);
    press(Qt::Key_Return);
    QVERIFY(label(u"largeGoToMessage"_s).startsWith(u"Enter a line"_s));
    press(Qt::Key_Escape);
    QVERIFY(view()->hasFocus());
}

void TestLargeTextPane::knowsItsLine()
{
    const auto text = QByteArray("0123456ë\n").repeated(100'000);
    view()->setBytes(text);
    QCOMPARE(m_pane->position(), u"Ln 1, Col 1"_s);
    view()->goTo(10 * 10 + 9); // behind the ë
    QCOMPARE(m_pane->position(), u"Ln 11, Col 9"_s);
    press(Qt::Key_Right);
    QCOMPARE(m_pane->position(), u"Ln 12, Col 1"_s);
    view()->goTo(900'007); // far away: a worker counts
    QTRY_COMPARE(m_pane->position(), u"Ln 90001, Col 8"_s);
    view()->goTo(900'008); // in the middle of a character
    QCOMPARE(m_pane->position(), u"Ln 90001, Col 9"_s);
    view()->setBytes(QByteArray(500'000, 'x'));
    view()->goTo(200'000);
    QCOMPARE(m_pane->position(), u"Ln 1, byte 200,000"_s);
}

void TestLargeTextPane::aLargeSearchDoesNotStopTheLoop()
{
    view()->setBytes(QByteArray("some text to be searched, ").repeated(1'500'000) + "Needle");
    press(Qt::Key_F, Qt::ControlModifier);
    LoopWatch watch;
    type(u"needle"_s);
    QTRY_COMPARE(count(), u"1 of 1"_s);
    watch.report();
    QCOMPARE(view()->cursor(), view()->bytes().size());
}

void TestLargeTextPane::theMenu()
{
    view()->setBytes("abc");
    QTest::mouseClick(view()->viewport(), Qt::LeftButton);
    Q_EMIT view()->customContextMenuRequested(QPoint(10, 10));
    auto *menu = m_pane->findChild<QMenu *>();
    QVERIFY(menu && menu->isVisible());
    QStringList texts;
    for (const auto *action : menu->actions())
        texts.append(action->text());
    QVERIFY(texts.contains(u"&Copy"_s) && !texts.contains(u"&Paste"_s) && texts.contains(u"&Find…"_s));
    menu->close();
}

void TestLargeTextPane::zooms()
{
    view()->setBytes("abc");
    const auto size = view()->font().pointSizeF();
    press(Qt::Key_Plus, Qt::ControlModifier);
    QVERIFY(view()->font().pointSizeF() > size);
    press(Qt::Key_0, Qt::ControlModifier);
    QCOMPARE(view()->font().pointSizeF(), size);
}

QTEST_MAIN(TestLargeTextPane)
#include "tst_largetextpane.moc"
#include "support/scale.h"
