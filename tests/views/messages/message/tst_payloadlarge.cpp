// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letterfixture.h"

#include "support/loopwatch.h"
#include "support/scale.h"
#include "views/common/plainlabel.h"
#include "views/editor/text/largetextview.h"
#include "views/editor/payload/hexview.h"
#include "views/editor/payload/payloadviews.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! Payloads that are too large for the editor: shown at once, read-only, and sent as they came.
class TestPayloadLarge : public LetterFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { begin(); }
    void cleanup() { end(); }

    void whichViewIsUsed_data();
    void whichViewIsUsed();
    void isReadOnly();
    void whatIsNotJsonIsTold();
    void invalidBytesAreSentAsTheyCame();
    void fieldsStepBack();
    void findingAndPosition();
    void theComparisonIsShort();
    void onlyTheLastEditIsComposed();
    void fortyMegabytesDoNotStopTheLoop();

private:
    //! The limits are in bytes and the work is per token, so the quick suite has long values.
    static QByteArray item()
    {
        return "{\"orderId\":8812,\"customer\":\"a name of some length" + QByteArray(scaled(2000, 0), '*')
            + "\",\"amount\":1.10},";
    }
    static QByteArray json(qsizetype atLeast) { return '[' + item().repeated(atLeast / item().size() + 1) + "0]"; }
    void openWith(const QByteArray &payload)
    {
        m_letters[0].payload = Slice::of(payload);
        open();
        show(1);
        QTRY_VERIFY(m_pane->actions()->republish()->isEnabled());
    }
    LargeTextView *large() { return find<LargeTextView>(u"payloadLarge"_s); }
    HexView *hex() { return find<HexView>(u"payloadHex"_s); }
    QString note() { return find<QLabel>(u"payloadNote"_s)->text(); }
    QString status() { return find<PlainLabel>(u"payloadStatus"_s)->fullText(); }
    void showAs(const QString &view)
    {
        auto *combo = find<QComboBox>(u"payloadView"_s);
        const auto row = combo->findText(view);
        QVERIFY(row >= 0);
        combo->setCurrentIndex(row);
        Q_EMIT combo->activated(row);
        QTRY_COMPARE(combo->currentText(), view);
    }
    void republish()
    {
        m_pane->actions()->republish()->trigger();
        QTRY_VERIFY(dialog(u"sendDialog"_s));
    }
    QByteArray sent()
    {
        find<QPushButton>(u"sendConfirm"_s)->click();
        if (!QTest::qWaitFor([this] { return !m_broker->stored().empty(); }, tryTimeout()))
            return "nothing was sent";
        return m_broker->stored()[0].payload;
    }
};

void TestPayloadLarge::whichViewIsUsed_data()
{
    constexpr auto line = PayloadViews::maxLineInEditor;
    const QByteArray lines = QByteArray("some words").repeated(scaled(100, 1)) + '\n';
    QTest::addColumn<QByteArray>("payload");
    QTest::addColumn<QString>("view");
    QTest::addColumn<bool>("isLarge");
    QTest::newRow("short") << json(1000) << u"JSON"_s << false;
    QTest::newRow("json") << json(test::scaled(100'000, 1'000'000)) << u"JSON"_s << false;
    QTest::newRow("large json") << json(PayloadViews::maxInEditor) << u"JSON"_s << true;
    QTest::newRow("a long string") << QByteArray("[\"" + QByteArray(line + 1, 'x') + "\"]") << u"JSON"_s << true;
    QTest::newRow("a long line") << QByteArray(line + 1, 'x') << u"Text"_s << true;
    QTest::newRow("lines") << QByteArray("some words\n").repeated(test::scaled(5'000, 100'000)) << u"Text"_s << false;
    QTest::newRow("many lines") << lines.repeated(scaled(4'200'000, 5'500'000) / lines.size()) << u"Text"_s << true;
    QTest::newRow("binary") << QByteArray(test::scaled(300'000, 5'000'000), '\0') << u"Hex"_s << false;
}

void TestPayloadLarge::whichViewIsUsed()
{
    QFETCH(QByteArray, payload);
    QFETCH(QString, view);
    QFETCH(bool, isLarge);
    openWith(payload);
    QCOMPARE(find<QComboBox>(u"payloadView"_s)->currentText(), view);
    QTRY_COMPARE(large()->isVisible(), isLarge);
    QCOMPARE(editor()->isVisible(), !isLarge && view != u"Hex"_s);
    QCOMPARE(hex()->isVisible(), view == u"Hex"_s);
    QCOMPARE(note().contains(u"exceed"_s), isLarge);
    if (isLarge)
        QVERIFY(large()->bytes() == payload);
    showAs(view == u"JSON"_s ? u"Text"_s : u"JSON"_s);
    showAs(view);
    QTRY_VERIFY(m_pane->actions()->republish()->isEnabled());
    QVERIFY(!m_pane->hasUnsentEdits());
    republish();
    QVERIFY(sent() == payload);
}

void TestPayloadLarge::isReadOnly()
{
    const auto payload = json(test::scaled(4'200'000, 5'000'000));
    openWith(payload);
    QVERIFY2(note().startsWith(u"Read-only"_s) && note().contains(u"Apply edited export"_s), qPrintable(note()));
    large()->goTo(100);
    QTest::keyClicks(large(), u"9"_s);
    QTest::keyClick(large(), Qt::Key_Delete);
    QVERIFY(!m_pane->hasUnsentEdits());
    QVERIFY(large()->bytes() == payload);
}

//! Where, when a worker has read all of it.
void TestPayloadLarge::whatIsNotJsonIsTold()
{
    auto payload = json(test::scaled(4'200'000, 5'000'000));
    payload.replace(payload.size() - 100, 1, "\x01");
    openWith(payload);
    QVERIFY(large()->isVisible());
    QTRY_VERIFY(note().contains(u"Line 1, column "_s));
    republish(); // nobody said that it is JSON
    QVERIFY(sent() == payload);
}

void TestPayloadLarge::invalidBytesAreSentAsTheyCame()
{
    auto payload = json(test::scaled(4'200'000, 5'000'000));
    const QByteArray odd("\xff\xc3(\xed\xa0\x80\r", 7);
    payload.replace(4'000'000, odd.size(), odd);
    openWith(payload);
    QVERIFY(large()->isVisible());
    republish();
    QVERIFY(sent() == payload);
}

void TestPayloadLarge::fieldsStepBack()
{
    m_letters[2].payload = Slice::of(QByteArray("a\0b", 3));
    openWith(json(test::scaled(4'200'000, 5'000'000)));
    showAs(u"Fields"_s);
    QVERIFY(find<PlainLabel>(u"fieldsNote"_s)->fullText().contains(u"too large"_s));
    show(2);
    QVERIFY(editor()->isVisible() && !editor()->isSteppedBack());
    show(1);
    QTRY_VERIFY(large()->isVisible() && editor()->isSteppedBack());
    show(3); // which is shown in hex
    QVERIFY(hex()->isVisible() && !editor()->isSteppedBack());
}

void TestPayloadLarge::findingAndPosition()
{
    openWith(json(test::scaled(4'200'000, 5'000'000)));
    large()->goTo(4'000'000);
    QTRY_VERIFY(status().contains(u"Ln 1, byte 4,000,000"_s));
    QTest::keyClick(large(), Qt::Key_F, Qt::ControlModifier);
    auto *field = find<QLineEdit>(u"largeFindText"_s);
    QVERIFY(field->isVisible());
    QTest::keyClicks(field, u"NAME OF"_s);
    QTRY_VERIFY(find<PlainLabel>(u"largeFindCount"_s)->fullText().contains(u" of "_s));
    QCOMPARE(large()->selectedBytes(), QByteArray("name of"));
    QVERIFY(large()->cursor() > 4'000'000);
}

//! What is shown before it is sent is what is around the differences.
void TestPayloadLarge::theComparisonIsShort()
{
    const auto before = json(17'000'000);
    auto after = before;
    after.replace(9'000'000, 2, "ë!");
    const auto compared = payloadtext::compare(before, after);
    QVERIFY(!compared.base.isJson());
    QVERIFY(compared.base.shown().size() < 20'000);
    QVERIFY(compared.after.contains(u"ë!"_s) && !compared.base.shown().contains(u"ë!"_s));
    const auto line = QByteArray(300'000, 'x');
    const auto text = payloadtext::compare(line, line + 'y');
    QVERIFY(text.base.shown().size() < 20'000);
    QCOMPARE(text.after, text.base.shown() + u'y');
    QVERIFY(payloadtext::compare(before, before).after.isEmpty());
    const auto binary = payloadtext::compare(QByteArray(17'000'000, '\0'), QByteArray(17'000'000, '\1'));
    QVERIFY(binary.after.startsWith(u"00000000  01 01"_s));
    for (const QByteArray &middle : {line, QByteArray(40'000, '\xff')}) {
        QVERIFY(payloadtext::compare('a' + middle + 'a', 'b' + middle + 'b').after.contains(u"further changes"));
        QVERIFY(!payloadtext::compare('a' + middle + 'a', 'b' + middle + 'a').after.contains(u"further changes"));
    }
}

void TestPayloadLarge::onlyTheLastEditIsComposed()
{
    const auto payload = json(test::scaled(4'200'000, 5'000'000));
    PayloadController controller;
    QSignalSpy looked(&controller, &PayloadController::looksChanged);
    controller.setDocument(PayloadDocument(payload));
    QCOMPARE(controller.shown().constData(), payload.constData()); // at once, and not a copy
    QVERIFY(!controller.looks().isSure && controller.looks().view == PayloadView::Json);
    QVERIFY(looked.wait(dlo::test::tryTimeout()));
    QVERIFY(controller.looks().isSure && controller.looks().isJson);
    QSignalSpy composed(&controller, &PayloadController::composedChanged);
    auto text = payload;
    for (int i = 0; i < 20; ++i) {
        text.insert(10, '1');
        controller.edit({.text = text});
    }
    QVERIFY(!controller.isComposedCurrent());
    QTRY_VERIFY(controller.isComposedCurrent());
    QCOMPARE(composed.count(), 1);
    QCOMPARE(controller.lastComposed().changedBytes, 20);
    // Another payload: what was being composed is forgotten.
    controller.edit({.text = text});
    controller.edit({.text = text});
    controller.setDocument(PayloadDocument("{}"));
    QThreadPool::globalInstance()->waitForDone();
    QTest::qWait(0);
    QCOMPARE(controller.lastComposed().bytes, QByteArray("{}"));
}

void TestPayloadLarge::fortyMegabytesDoNotStopTheLoop()
{
    const auto payload = json(scaled(4'200'000, 40'000'000));
    m_letters[0].payload = Slice::of(payload);
    open();
    show(2);
    LoopWatch watch;
    show(1);
    QTRY_VERIFY(large()->isVisible() && large()->bytes().size() == payload.size());
    large()->goTo(payload.size() / 2);
    QTRY_VERIFY(m_pane->actions()->republish()->isEnabled());
    republish();
    watch.report();
}

QTEST_MAIN(TestPayloadLarge)
#include "tst_payloadlarge.moc"
