// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/loopwatch.h"
#include "views/editor/text/largetextview.h"

#include <QScrollBar>
#include <QTest>
#include <QWheelEvent>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! What is shown of large text and where, by mouse, and how fast.
class TestLargeTextLooks : public QObject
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

    void invalidBytesArePassedOneByOne();
    void oddCharactersHaveACell();
    void everyRowIsPainted();
    void theMouse();
    void theWheelAndTheBar();
    void aLineOfFiveMegabytes();
    void aHundredMegabytes();

private:
    void show(const QByteArray &bytes) { m_view->setBytes(bytes); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier)
    {
        QTest::keyClick(m_view.get(), key, modifiers);
    }
    TextMatch selected() { return m_view->selection(); }
    //! Left of a character, in ASCII text.
    QPoint placeOf(qsizetype offset)
    {
        const auto before = m_view->bytes().first(offset);
        const auto column = offset - before.lastIndexOf('\n') - 1;
        const auto metrics = m_view->fontMetrics();
        return {5 + metrics.horizontalAdvance(QString(column, u'0')),
                int(before.count('\n')) * (metrics.height() + 2) + 5};
    }

    std::unique_ptr<LargeTextView> m_view;
};

void TestLargeTextLooks::invalidBytesArePassedOneByOne()
{
    const QByteArray odd("\xff\xc3(\xe2\x82\0\x80\xed\xa0\x80", 10);
    show(odd);
    for (qsizetype i = 1; i <= odd.size(); ++i) {
        press(Qt::Key_Right);
        QCOMPARE(m_view->cursor(), i); // each is one of its own
    }
}

void TestLargeTextLooks::oddCharactersHaveACell()
{
    const auto shown = [](const QByteArray &bytes) { return ShownRow(bytes, StandIns(QFont())).text(); };
    // What turns the writing direction would show another order than there is.
    for (const auto *odd : {"\t", "\r", "\x1b", "\x7f", "\u200b", "\u202e", "\u2028", "\ufeff", "\u00a0", "\xff"}) {
        const auto text = shown(QByteArray("a") + odd + "b");
        QCOMPARE(text.size(), 3);
        QVERIFY2(text[1].isPrint() && !text[1].isSpace(), odd);
        QVERIFY(text[1].direction() != QChar::DirRLO);
    }
    QCOMPARE(shown("zoë 漢 😀"), u"zoë 漢 😀"_s);
    const ShownRow row("e\u0301\xff😀x", StandIns(QFont()));
    QCOMPARE(row.text().size(), 6);
    QCOMPARE(row.byteOf(2), 3);
    QCOMPARE(row.byteOf(6), 9);
    QCOMPARE(row.indexOf(8), 5);
    QCOMPARE(row.next(0), 3);
    QCOMPARE(row.previous(8), 4);
    QCOMPARE(row.formats(QPalette()).size(), 1);
}

//! With marks, stand-ins and a selection as without; and no character is behind the edge.
void TestLargeTextLooks::everyRowIsPainted()
{
    const auto isPainted = [this](int row) {
        const auto height = m_view->fontMetrics().height() + 2;
        const auto image = m_view->viewport()->grab(QRect(4, row * height, 200, height)).toImage();
        for (int x = 0; x < image.width(); ++x) {
            for (int y = 0; y < image.height(); ++y) {
                if (image.pixelColor(x, y) != m_view->palette().color(QPalette::Base))
                    return true;
            }
        }
        return false;
    };
    show("plain\n\todd \xff\nfound\nselected\nwrong\n\n");
    m_view->setMatches(std::make_shared<const std::vector<TextMatch>>(1, TextMatch{.from = 13, .size = 5}));
    m_view->select(19, 8);
    m_view->setProblem(29);
    for (int row = 0; row < 5; ++row)
        QVERIFY2(isPainted(row), qPrintable(QString::number(row)));
    QVERIFY(!isPainted(5));
    show(QByteArray(5000, 'x'));
    press(Qt::Key_End);
    const auto end = placeOf(m_view->cursor() + 1).x();
    QVERIFY(end <= m_view->viewport()->width() && end > m_view->viewport()->width() - 40);
}

void TestLargeTextLooks::theMouse()
{
    show("one two\nthree four");
    auto *area = m_view->viewport();
    const auto from = placeOf(4);
    const auto to = placeOf(13);
    QTest::mouseClick(area, Qt::LeftButton, Qt::NoModifier, from);
    QCOMPARE(m_view->cursor(), 4);
    QTest::mouseClick(area, Qt::LeftButton, Qt::ShiftModifier, to);
    QCOMPARE(selected(), (TextMatch{.from = 4, .size = 9}));
    QTest::mousePress(area, Qt::LeftButton, Qt::NoModifier, to);
    QTest::mouseMove(area, from);
    QTest::mouseRelease(area, Qt::LeftButton, Qt::NoModifier, from);
    QCOMPARE(selected().from, 4);
    QTest::mouseDClick(area, Qt::LeftButton, Qt::NoModifier, placeOf(10));
    QCOMPARE(selected(), (TextMatch{.from = 8, .size = 5}));
    // Below the text: its end.
    QTest::mouseClick(area, Qt::LeftButton, Qt::NoModifier, QPoint(500, 250));
    QCOMPARE(m_view->cursor(), 18);
}

void TestLargeTextLooks::theWheelAndTheBar()
{
    show(QByteArray("some line\n").repeated(5000));
    auto *bar = m_view->verticalScrollBar();
    QWheelEvent wheel({50, 50}, m_view->viewport()->mapToGlobal(QPointF(50, 50)), {}, {0, -120}, Qt::NoButton,
                      Qt::NoModifier, Qt::NoScrollPhase, false);
    QCoreApplication::sendEvent(m_view->viewport(), &wheel);
    QCOMPARE(bar->value(), 30); // three lines
    bar->triggerAction(QAbstractSlider::SliderSingleStepAdd);
    QCOMPARE(bar->value(), 40);
    bar->triggerAction(QAbstractSlider::SliderPageStepSub);
    QCOMPARE(bar->value(), 0);
    bar->setValue(25005);
    m_view->goTo(25000); // it is the first row: nothing scrolls
    QCOMPARE(bar->value(), 25005);
    bar->triggerAction(QAbstractSlider::SliderToMaximum);
    press(Qt::Key_Up);
    QVERIFY(bar->value() < 25100); // back to the cursor
}

void TestLargeTextLooks::aLineOfFiveMegabytes()
{
    const QByteArray item(R"({"orderId":8812,"customer":"a name of some length","amount":1.10},)");
    const auto line = '[' + item.repeated(5'000'000 / item.size()) + "0]";
    show(line);
    LoopWatch watch;
    for (const auto place : {line.size() / 2, line.size(), qsizetype(100)}) {
        m_view->goTo(place);
        for (int i = 0; i < 5; ++i) {
            press(Qt::Key_Left);
            press(Qt::Key_Down);
            QCoreApplication::processEvents();
            press(Qt::Key_Up);
            QCoreApplication::processEvents();
        }
    }
    watch.report();
    QCOMPARE(m_view->cursor(), 95);
}

void TestLargeTextLooks::aHundredMegabytes()
{
    QByteArray text;
    for (int i = 0; text.size() < 100 * qsizetype(1000) * 1000; ++i)
        text += "line " + QByteArray::number(i) + (i % 1000 == 0 ? QByteArray(70'000, '.') : QByteArray()) + '\n';
    show(text);
    LoopWatch watch;
    for (const auto key : {Qt::Key_End, Qt::Key_Home}) {
        press(key, Qt::ControlModifier);
        QCoreApplication::processEvents();
        press(Qt::Key_PageUp);
        press(Qt::Key_PageDown);
        QCoreApplication::processEvents();
    }
    m_view->verticalScrollBar()->setValue(m_view->verticalScrollBar()->maximum() / 2);
    QCoreApplication::processEvents();
    m_view->goTo(text.size() / 2);
    QCoreApplication::processEvents();
    watch.report();
    QCOMPARE(m_view->cursor(), text.size() / 2);
}

QTEST_MAIN(TestLargeTextLooks)
#include "tst_largetextlooks.moc"
#include "support/scale.h"
