// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letterfixture.h"

#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/payloadviews.h"

#include <QCheckBox>
#include <QSignalSpy>
#include <QToolButton>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! What the pane reports about an edit, so that a fix can be derived from it.
class TestMessageEdit : public LetterFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { begin(); }
    void cleanup() { end(); }

    void followsTheEditorAndTheSelection()
    {
        open();
        show(1);
        QVERIFY(!m_pane->edit());
        std::optional<MessageEdit> announced;
        const QObject context;
        connect(m_pane.get(), &LetterPane::editChanged, &context, [&] { announced = m_pane->edit(); });
        type(u"7"_s, Qt::Key_3);
        QTRY_VERIFY(announced);
        QCOMPARE(announced->letter.key(), m_letters[0].key());
        QCOMPARE(announced->payload.original, m_letters[0].payload.bytes());
        QCOMPARE(announced->payload.edited, m_letters[0].payload.bytes().replace('7', '3'));
        QVERIFY(announced->payload.decoders.empty());
        QVERIFY(!announced->payload.decrypted && !announced->headers);
        show(2);
        QTRY_VERIFY(!announced);
        show(1);
        QTRY_VERIFY(announced);
        m_pane->actions()->revert()->trigger();
        QTRY_VERIFY(!announced);
    }

    void invalidJsonIsNoEdit()
    {
        open();
        show(1);
        type(u"7"_s, Qt::Key_X);
        QTRY_VERIFY(m_pane->findChild<PayloadPanel *>()->views()->isComposedCurrent());
        QVERIFY(m_pane->isEdited());
        QVERIFY(!m_pane->edit());
    }

    void decryptedPayloadsAreMarked()
    {
        m_letters[0].protection = Protection::DecryptedByBroker;
        open();
        show(1);
        type(u"7"_s, Qt::Key_3);
        QTRY_VERIFY(m_pane->edit());
        QVERIFY(m_pane->edit()->payload.decrypted);
    }

    void decodersAreReportedEvenAfterTheyAreRemoved()
    {
        auto json = m_letters[0].payload.bytes();
        m_letters[0].payload = Slice::of(json.toBase64());
        open();
        show(1);
        find<QAction>(u"decode_%1"_s.arg(int(DecoderId::Base64)))->trigger();
        QTRY_VERIFY(editor()->toPlainText().contains(u"version"_s));
        type(u"7"_s, Qt::Key_3);
        QTRY_VERIFY(m_pane->edit());
        const PayloadEdit expected{.original = m_letters[0].payload.bytes(),
                                   .edited = json.replace('7', '3').toBase64(),
                                   .decoders = {DecoderId::Base64}};
        QCOMPARE(m_pane->edit()->payload, expected);
        find<QToolButton>(u"payloadRemoveLayer"_s)->click();
        QTRY_VERIFY(!editor()->toPlainText().contains(u"version"_s) && m_pane->edit());
        QCOMPARE(m_pane->edit()->payload, expected);
    }

    void onlyASuccessfulEditedRepublishIsAnnounced()
    {
        open();
        QSignalSpy sent(m_pane.get(), &LetterPane::editSent);
        QSignalSpy handled(m_pane.get(), &LetterPane::letterHandled);
        const auto republish = [this] {
            m_pane->actions()->republish()->trigger();
            find<QPushButton>(u"sendConfirm"_s)->click();
            QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"sendDialog"_s));
        };
        show(3);
        republish();
        QTRY_COMPARE(handled.count(), 1);
        show(1);
        type(u"7"_s, Qt::Key_3);
        m_broker->pushes.failNext({.kind = ErrorKind::Rejected, .httpStatus = 400});
        republish();
        QTRY_COMPARE(handled.count(), 2);
        QCOMPARE(sent.count(), 0);

        m_broker->pushes.hold();
        QTRY_VERIFY(m_pane->actions()->republish()->isEnabled());
        republish();
        QTRY_COMPARE(m_broker->pushes.count(), 3);
        show(2); // neither the selection nor a later edit changes what was sent
        type(u"7"_s, Qt::Key_8);
        m_broker->pushes.release();
        QTRY_COMPARE(sent.count(), 1);
        const auto edit = sent.first().first().value<MessageEdit>();
        QCOMPARE(edit.letter.key(), m_letters[0].key());
        QCOMPARE(edit.payload.edited, m_broker->stored().back().payload);
        QCOMPARE(edit.payload.original, m_letters[0].payload.bytes());
    }
};

QTEST_MAIN(TestMessageEdit)
#include "tst_messageedit.moc"
