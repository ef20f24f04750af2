// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "draftsfixture.h"
#include "support/await.h"
#include "support/loopwatch.h"
#include "support/scale.h"
#include "views/common/banner.h"
#include "views/editor/text/byteview.h"
#include "views/messages/message/letterheading.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/review/planreview.h"
#include "views/editor/payload/payloadviews.h"
#include "views/messages/message/draftcontroller.h"

#include <QSignalSpy>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

//! What was typed over a payload is there again after the program was started anew, except where it must not be.
class LetterDraftsTest : public test::DraftsFixture
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        begin();
        m_data = std::make_unique<QTemporaryDir>();
    }
    void cleanup()
    {
        end();
        m_store.reset();
    }

    void restoredAfterARestart()
    {
        start();
        ready(1);
        typeWords(u"typed "_s);
        const auto text = editor()->toPlainText();
        stop();
        start();
        show(2);
        QVERIFY(!hasDraftNotice());
        show(1);
        QTRY_VERIFY(hasDraftNotice());
        QVERIFY2(draftNotice().startsWith(u"Restored your draft from "_s), qPrintable(draftNotice()));
        QTRY_COMPARE(editor()->toPlainText(), text);
        QCOMPARE(editor()->textCursor().position(), 6);
        QVERIFY(m_pane->hasUnsentEdits());
        QVERIFY(!m_pane->draftController().hasUnsavedEdits());
        QVERIFY(status().isEmpty());
        const auto typedAt = m_store->find(id(1))->savedAt;
        show(2); // looking at it is not typing
        show(1);
        QCOMPARE(m_pane->drafts().find(u"one"_s, m_letters[0].key())->at, typedAt);
    }

    void savedAboutASecondAfterTyping()
    {
        start();
        ready(1);
        typeWords(u"typed "_s);
        QVERIFY(!m_store->find(id(1)));
        QTRY_VERIFY(m_store->find(id(1))); // without leaving the letter
        kill();
        start();
        show(1);
        QTRY_VERIFY(editor()->toPlainText().startsWith(u"typed "_s));
    }

    void discarded()
    {
        start();
        ready(1);
        const auto before = editor()->toPlainText();
        typeWords(u"typed "_s);
        stop();
        start();
        show(1);
        QTRY_VERIFY(hasDraftNotice());
        QTRY_VERIFY(editor()->toPlainText() != before);
        action(u"actionDiscardDraft"_s)->trigger();
        QTRY_COMPARE(editor()->toPlainText(), before);
        QVERIFY(!hasDraftNotice());
        QVERIFY(!m_pane->hasUnsentEdits());
        QTRY_VERIFY(!m_store->isKept(id(1)));
        stop();
        start();
        QVERIFY(!m_store->find(id(1)));
    }

    void editedAsBytesByAnEarlierRelease_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<PayloadView>("view");
        QTest::addColumn<QByteArray>("inserted");
        QTest::addColumn<bool>("isSendable");
        const QByteArray item = '"' + QByteArray(1000, 'x') + "\",";
        const QByteArray large = '[' + item.repeated(4'200) + "0]";
        QTest::newRow("hex") << "\xff\0\1\2\3"_ba << PayloadView::Hex << "\xfe\0"_ba << true;
        QTest::newRow("hex, broken JSON") << R"(["abc"])"_ba << PayloadView::Hex << "\""_ba << false;
        QTest::newRow("large") << large << PayloadView::Json << "abc"_ba << true;
        QTest::newRow("large, broken JSON") << large << PayloadView::Json << "\""_ba << false;
    }

    void editedAsBytesByAnEarlierRelease()
    {
        QFETCH(QByteArray, payload);
        QFETCH(PayloadView, view);
        QFETCH(QByteArray, inserted);
        QFETCH(bool, isSendable);
        m_letters[0].payload = Slice::of(payload);
        const auto edited = QByteArray(payload).insert(3, inserted);
        start();
        m_store->save(id(1), [=, id = id(1)] {
            return DraftRecord{.connection = id.first,
                               .letter = id.second,
                               .savedAt = QDateTime::currentMSecsSinceEpoch(),
                               .document = {.payload = payload},
                               .view = quint8(view),
                               .bytes = edited,
                               .cursor = 3};
        });
        for (int starts = 0; starts < 2; ++starts) { // the second reads what the first has stored
            kill();
            start();
            show(1);
            auto *shown = find<ByteView>(view == PayloadView::Hex ? u"payloadHex"_s : u"payloadLarge"_s);
            QTRY_VERIFY(hasDraftNotice() && shown->isVisible() && shown->bytes() == edited);
            QCOMPARE(shown->cursor(), 3);
            QVERIFY(m_pane->hasUnsentEdits());
            m_pane->draftController().flush();
        }
        QTRY_VERIFY(m_pane->actions()->republish()->isEnabled());
        m_pane->actions()->republish()->trigger();
        if (!isSendable) {
            QTRY_VERIFY(find<QWidget>(u"letterNotice"_s)->isVisible());
            QVERIFY(!dialog(u"sendDialog"_s));
            m_pane->actions()->revert()->trigger();
            QTRY_VERIFY(!m_pane->hasUnsentEdits());
            return;
        }
        QTRY_VERIFY(dialog(u"sendDialog"_s));
        find<QPushButton>(u"sendConfirm"_s)->click();
        QTRY_COMPARE(m_broker->stored().size(), size_t(1));
        QVERIFY(m_broker->stored()[0].payload == edited);
    }

    //! Nor is it decided by the other broker's rules whether it may lie on disk.
    void anotherConnectionTakesNoDrafts()
    {
        start();
        ready(1);
        typeWords(u"typed "_s);
        ConnectionProfile profile;
        profile.id = u"two"_s;
        Session other(profile, *m_journal, QThreadPool::globalInstance());
        auto broker = std::make_unique<test::FakeBroker>();
        broker->setLetters(m_letters);
        other.open(std::move(broker));
        QTRY_COMPARE(other.letters().store().size(), qsizetype(m_letters.size()));
        m_pane->setSession(&other);
        const auto ids = m_pane->drafts().ids();
        QCOMPARE(ids.size(), 1);
        QVERIFY(ids.front() == id(1));
        QTRY_VERIFY(m_store->find(id(1)));
        QCOMPARE(m_store->entries().size(), size_t(1));
        m_pane->showLetter(m_letters[0].key());
        QTRY_VERIFY(m_pane->findChild<PayloadPanel *>()->hasPayload());
        QVERIFY(!editor()->toPlainText().contains(u"typed "_s));
        m_pane->setSession(nullptr);
    }

    void takenBackIsForgotten()
    {
        start();
        ready(1);
        typeWords(u"x"_s);
        QTRY_VERIFY(m_store->find(id(1)));
        QTest::keyClick(editor(), Qt::Key_Backspace);
        QTRY_VERIFY(!m_store->isKept(id(1)));
    }

    void payloadHasChanged()
    {
        start();
        ready(1);
        typeWords(u" "_s);
        type(u"orderId"_s, Qt::Key_A); // instead of it
        const auto text = editor()->toPlainText();
        stop();
        m_letters[0].payload = Slice::of("{\"other\":true}");
        start();
        show(1);
        QTRY_VERIFY(hasDraftNotice());
        QVERIFY2(draftNotice().contains(u"changed on the broker"_s), qPrintable(draftNotice()));
        QTRY_COMPARE(editor()->toPlainText(), text); // on the payload as it was
        QCOMPARE(m_pane->letter()->payload.bytes(), sampleLetter(1).payload.bytes());

        action(u"actionMoveDraft"_s)->trigger();
        QTRY_COMPARE(m_pane->letter()->payload.bytes(), "{\"other\":true}"_ba);
        QTRY_VERIFY(!editor()->isReadOnly());
        QVERIFY(!hasDraftNotice());
        QVERIFY(editor()->toPlainText().contains(u"\"a\""_s)); // what was typed is what will be sent
        QVERIFY(m_pane->hasUnsentEdits());
    }

    void startingOver()
    {
        start();
        ready(1);
        typeWords(u" "_s);
        stop();
        m_letters[0].payload = Slice::of("{\"other\":true}");
        start();
        show(1);
        QTRY_VERIFY(hasDraftNotice());
        QTRY_VERIFY(!editor()->isReadOnly());
        action(u"actionDiscardDraft"_s)->trigger();
        QTRY_VERIFY(editor()->toPlainText().contains(u"other"_s));
        QVERIFY(!m_pane->hasUnsentEdits());
    }

    void failedAgain()
    {
        start();
        ready(1);
        typeWords(u"typed "_s);
        stop();
        m_letters[0].failedAt = *m_letters[0].failedAt + 1000;
        m_letters[0].rowId += u"-again"_s;
        start();
        show(1);
        QVERIFY(hasDraftNotice());
        QVERIFY2(draftNotice().contains(u"has failed before"_s), qPrintable(draftNotice()));
        QVERIFY(!m_pane->hasUnsentEdits());
        action(u"actionShowEarlierDraft"_s)->trigger();
        QTRY_VERIFY(editor()->toPlainText().startsWith(u"typed "_s));
        QTRY_VERIFY(m_store->find(id(1)));
        QTRY_COMPARE(m_store->entries().size(), 1UZ); // not under the old one any more
    }

    void decoderIsRememberedWithTheDraft()
    {
        const auto encoded = "{\"inner\":1}"_ba.toBase64();
        m_letters[0].payload = Slice::of(encoded);
        start();
        ready(1);
        QTRY_VERIFY(!find<QWidget>(u"payloadHint"_s)->isHidden());
        action(u"payloadDecodeSuggested"_s)->trigger();
        QTRY_VERIFY(editor()->toPlainText().contains(u"inner"_s) && !editor()->isReadOnly());
        type(u"1"_s, Qt::Key_7);
        QTRY_VERIFY(m_pane->hasUnsentEdits());
        stop();
        start();
        show(1);
        QTRY_VERIFY(editor()->toPlainText().contains(u"\"inner\": 7"_s));
        QTRY_COMPARE(m_pane->findChild<PayloadPanel *>()->views()->lastComposed().bytes, "{\"inner\":7}"_ba.toBase64());
    }

    void decoderIsRememberedWithoutEdits()
    {
        m_letters[0].payload = Slice::of("{\"inner\":1}"_ba.toBase64());
        start();
        ready(1);
        QTRY_VERIFY(!find<QWidget>(u"payloadHint"_s)->isHidden());
        action(u"payloadDecodeSuggested"_s)->trigger();
        QTRY_VERIFY(editor()->toPlainText().contains(u"inner"_s) && !editor()->isReadOnly());
        ready(2);
        show(1);
        QTRY_VERIFY(editor()->toPlainText().contains(u"inner"_s));
        QVERIFY(!m_pane->hasUnsentEdits());
        QTRY_VERIFY(!editor()->isReadOnly());
        QVERIFY(!m_pane->hasUnsentEdits());
        QVERIFY(m_store->entries().empty());
    }

    void sentIsForgotten()
    {
        start();
        ready(1);
        type(u"1"_s, Qt::Key_7);
        QTRY_VERIFY(m_store->find(id(1)));
        m_broker->pushes.hold();
        m_pane->actions()->republish()->trigger();
        QTRY_VERIFY(dialog(u"sendDialog"_s));
        find<QPushButton>(u"sendConfirm"_s)->click();
        QTRY_COMPARE(m_broker->pushes.waiting(), 1);
        QVERIFY(m_store->find(id(1))); // nothing was accepted yet
        m_broker->pushes.release();
        QTRY_COMPARE(m_broker->stored().size(), 1UZ);
        QTRY_VERIFY(!m_store->isKept(id(1)));
    }

    void leavingALongOneDoesNotStall()
    {
        m_letters[0].payload = Slice::of(longPayload(test::scaled(300'000, 4'000'000), test::scaled(20, 1)));
        start();
        show(1);
        QTRY_VERIFY(m_pane->findChild<PayloadPanel *>()->hasPayload() && !editor()->isReadOnly());
        QTRY_VERIFY(editor()->isComposedCurrent());
        QTest::keyClick(editor(), Qt::Key_X);
        test::LoopWatch watch;
        m_pane->draftController().flush(); // what leaving does besides showing another one
        watch.report();
        QTRY_VERIFY(m_store->find(id(1)));
    }

    void typingDoesNotStall()
    {
        m_letters[0].payload = Slice::of(longPayload(test::scaled(300'000, 2'000'000), test::scaled(20, 1)));
        start();
        show(1);
        QTRY_VERIFY(m_pane->findChild<PayloadPanel *>()->hasPayload() && !editor()->isReadOnly());
        QTRY_VERIFY(editor()->isComposedCurrent());
        QVERIFY(editor()->typedText().contains(u"value"_s)); // it was read-only until the payload was in it
        editor()->goTo(editor()->typedText().indexOf(u"value"_s));
        test::LoopWatch watch;
        for (int i = 0; i < test::scaled(5, 80); ++i) {
            QTest::keyClick(editor(), Qt::Key_X);
            QCoreApplication::processEvents();
        }
        QTRY_VERIFY(m_store->find(id(1)));
        watch.report();
    }
};

QTEST_MAIN(LetterDraftsTest)
#include "tst_letterdrafts.moc"
