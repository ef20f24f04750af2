// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/largetextview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QRandomGenerator>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

#include <ranges>

using namespace dlo;
using namespace Qt::StringLiterals;

//! Text of any size read and selected by keys.
class TestLargeTextView : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_view = std::make_unique<LargeTextView>();
        m_view->resize(600, 300);
        m_view->show();
        m_view->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get()));
        m_view->setFocus();
        QTRY_VERIFY(m_view->hasFocus());
    }
    void cleanup() { m_view.reset(); }

    void charactersArePassedWhole();
    void movingByWords();
    void movingByRows();
    void homeAndEnd();
    void selectingAndCopying();
    void readOnly();
    void randomKeys();

private:
    void show(const QByteArray &bytes) { m_view->setBytes(bytes); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier)
    {
        QTest::keyClick(m_view.get(), key, modifiers);
    }
    void type(const QString &text) { QTest::keyClicks(m_view.get(), text); }
    QByteArray bytes() { return m_view->bytes(); }
    TextMatch selected() { return m_view->selection(); }

    std::unique_ptr<LargeTextView> m_view;
};

void TestLargeTextView::charactersArePassedWhole()
{
    const QString family = u"👨\u200d👩\u200d👧"_s;
    const QStringList characters{u"ë"_s, u"e\u0301"_s, u"漢"_s, u"😀"_s, family, u"א"_s, u"\n"_s, u"x"_s};
    show(characters.join(QString()).toUtf8());
    qsizetype at = 0;
    for (const auto &character : characters) {
        press(Qt::Key_Right);
        at += character.toUtf8().size();
        QCOMPARE(m_view->cursor(), at);
    }
    for (const auto &character : characters | std::views::reverse) {
        press(Qt::Key_Left);
        at -= character.toUtf8().size();
        QCOMPARE(m_view->cursor(), at);
    }
}

void TestLargeTextView::movingByWords()
{
    show("{\"name\": 12}");
    const QList<int> stops{2, 6, 8, 9, 11, 12};
    for (const auto stop : stops) {
        press(Qt::Key_Right, Qt::ControlModifier);
        QCOMPARE(m_view->cursor(), stop);
    }
    press(Qt::Key_Left, Qt::ControlModifier);
    press(Qt::Key_Left, Qt::ControlModifier);
    QCOMPARE(m_view->cursor(), 9);
}

void TestLargeTextView::movingByRows()
{
    show("0123456789\nab\n0123456789");
    for (int i = 0; i < 5; ++i)
        press(Qt::Key_Right);
    press(Qt::Key_Down);
    QCOMPARE(m_view->cursor(), 13); // the line is shorter
    press(Qt::Key_Down);
    QCOMPARE(m_view->cursor(), 19); // the column is kept
    press(Qt::Key_Down);
    QCOMPARE(m_view->cursor(), 24);
    press(Qt::Key_Up, Qt::ShiftModifier);
    QCOMPARE(selected().from, 13);
    press(Qt::Key_Home, Qt::ControlModifier);
    QCOMPARE(m_view->cursor(), 0);

    show(QByteArray("line\n").repeated(1000));
    press(Qt::Key_PageDown);
    const auto page = m_view->cursor();
    QVERIFY(page >= 5 * 8 && page % 5 == 0);
    press(Qt::Key_PageDown);
    QCOMPARE(m_view->cursor(), 2 * page);
    press(Qt::Key_PageUp);
    press(Qt::Key_PageUp);
    QCOMPARE(m_view->cursor(), 0);
    press(Qt::Key_End, Qt::ControlModifier);
    QCOMPARE(m_view->verticalScrollBar()->value(), m_view->verticalScrollBar()->maximum());
}

void TestLargeTextView::homeAndEnd()
{
    show("first\n" + QByteArray(5000, 'x') + "\nlast");
    m_view->goTo(3000);
    press(Qt::Key_Home);
    const auto start = m_view->cursor();
    QVERIFY(start > 6 && start < 3000);
    press(Qt::Key_Home);
    QCOMPARE(m_view->cursor(), 6);
    press(Qt::Key_End);
    QVERIFY(m_view->cursor() < 3000);
    press(Qt::Key_End, Qt::ShiftModifier);
    QCOMPARE(m_view->cursor(), 5006);
    QVERIFY(selected().size > 4000);
}

void TestLargeTextView::selectingAndCopying()
{
    auto *clipboard = QGuiApplication::clipboard();
    show("zoë\nab");
    for (int i = 0; i < 5; ++i)
        press(Qt::Key_Right, Qt::ShiftModifier);
    press(Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(clipboard->text(), u"zoë\na"_s);
    press(Qt::Key_A, Qt::ControlModifier);
    QCOMPARE(selected(), (TextMatch{.from = 0, .size = 7}));

    QSignalSpy refused(m_view.get(), &LargeTextView::refused);
    show(QByteArray(LargeTextView::maxCopied + 1, 'x'));
    press(Qt::Key_A, Qt::ControlModifier);
    press(Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(refused.count(), 1);
    QCOMPARE(clipboard->text(), u"zoë\na"_s);
    show("a\xff"
         "b");
    press(Qt::Key_A, Qt::ControlModifier);
    press(Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(refused.count(), 2); // not all of it is text
}

void TestLargeTextView::readOnly()
{
    show("abc");
    QGuiApplication::clipboard()->setText(u"x"_s);
    type(u"x"_s);
    press(Qt::Key_Delete);
    press(Qt::Key_Return);
    press(Qt::Key_V, Qt::ControlModifier);
    QCOMPARE(bytes(), QByteArray("abc"));
    press(Qt::Key_Right, Qt::ShiftModifier);
    QCOMPARE(selected().size, 1);
    QSignalSpy left(m_view.get(), &LargeTextView::leaveRequested);
    press(Qt::Key_Escape);
    QCOMPARE(left.count(), 1);
}

//! The selection never leaves the text.
void TestLargeTextView::randomKeys()
{
    QRandomGenerator random(17);
    const QByteArrayList parts{"abc ", "\n", "ë", "漢字", "😀", "\xff", QByteArray(900, 'x'), "\u202e", "e\u0301"};
    QByteArray plain;
    for (int i = 0; i < 400; ++i)
        plain += parts[random.bounded(parts.size())];
    show(plain);
    const QList<Qt::Key> moves{Qt::Key_Left,   Qt::Key_Right,    Qt::Key_Up,  Qt::Key_Down, Qt::Key_Home,
                               Qt::Key_PageUp, Qt::Key_PageDown, Qt::Key_End, Qt::Key_Left};
    for (int i = 0; i < 1500; ++i) {
        const auto move = moves[random.bounded(moves.size())];
        press(move, random.bounded(4) == 0 ? Qt::ShiftModifier : Qt::NoModifier);
        const auto where = selected();
        QVERIFY(where.from >= 0 && where.from + where.size <= plain.size());
        QCOMPARE(m_view->selectedBytes(), plain.sliced(where.from, where.size));
    }
}

QTEST_MAIN(TestLargeTextView)
#include "tst_largetextview.moc"
