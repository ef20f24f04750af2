// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letterfixture.h"

#include "views/common/fieldlimit.h"
#include "views/common/text/sentences.h"
#include "views/editor/payload/diffview.h"
#include "views/review/send/effectsview.h"
#include "views/review/planreview.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! The dialogs before a dead letter is sent or deleted.
class TestLetterSending : public LetterFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { begin(); }
    void cleanup() { end(); }

    void republishingSendsWhatTheEditorShows();
    void whatTheBrokerStoresOtherwiseIsShown();
    void anEditFitsIntoASmallWindow();
    void longNamesAreRefusedNotCut();
    void aLongReasonIsRefusedNotCut();
    void aLiveMessageIsNotRemovedByDefault();
    void anEnvelopeIsNotSentByAccident();
    void deletingNeedsAReason();
    void otherGroupsAreNotHidden();
    void whatIsNotKeptIsSaid();
    void namesAreSentAsTyped();
    void typingDoesNotScanTheList();
    void replayGoesWhereItWasSent();
};

void TestLetterSending::republishingSendsWhatTheEditorShows()
{
    m_letters[0].payload = Slice::of(R"({"version":7,"p":1.10,"a":1,"a":2})");
    open();
    show(1);
    type(u"7"_s, Qt::Key_1);
    QSignalSpy handled(m_pane.get(), &LetterPane::letterHandled);
    m_pane->actions()->republish()->trigger();
    auto *send = dialog(u"sendDialog"_s);
    QVERIFY(send);
    QVERIFY(find<QPushButton>(u"sendCancel"_s)->isDefault());
    QVERIFY(!find<QPushButton>(u"sendConfirm"_s)->isDefault());
    QCOMPARE(find<QComboBox>(u"sendQueue"_s)->currentText(), u"orders"_s);
    QTRY_VERIFY(find<QLabel>(u"sendTransactionId"_s)->text().startsWith(u"fix-row-1-"_s));
    const auto before = find<QPlainTextEdit>(u"diffBefore"_s)->toPlainText();
    const auto after = find<QPlainTextEdit>(u"diffAfter"_s)->toPlainText();
    QVERIFY2(before.contains(u"−   \"version\": 7"_s), qPrintable(before));
    QVERIFY2(after.contains(u"+   \"version\": 1"_s), qPrintable(after));
    QVERIFY(find<QPushButton>(u"sendConfirm"_s)->text().contains(u"delete original"_s));
    find<QPushButton>(u"sendConfirm"_s)->click();
    QTRY_COMPARE(handled.count(), 1);
    QCOMPARE(m_broker->stored().size(), size_t(1));
    QCOMPARE(m_broker->stored()[0].payload, QByteArray(R"({"version":1,"p":1.10,"a":1,"a":2})"));
    QCOMPARE(m_broker->lettersThere().size(), size_t(2));
    QTRY_VERIFY(bannerShown());
    QVERIFY2(banner().startsWith(u"Republished to orders"_s), qPrintable(banner()));
    QVERIFY(!m_pane->hasUnsentEdits());
    show(2); // the table moves on: the good news stays
    QVERIFY(bannerShown());
    show(3);
    QVERIFY(!bannerShown());
}

void TestLetterSending::whatTheBrokerStoresOtherwiseIsShown()
{
    m_letters[0].payload = Slice::of(R"({"version":1.10})");
    m_letters[1].payload = Slice::of(R"({"version":2})");
    open();
    m_broker->normaliserAnswer = [](QByteArrayView payload) {
        return Broker::Normalised{.bytes = payload.toByteArray().replace("1.10", "1.1"),
                                  .numbersChanged = 1,
                                  .numberSent = "1.10",
                                  .numberStored = "1.1"};
    };
    show(1); // sent as it is, and yet it will not be what is stored
    m_pane->actions()->republish()->trigger();
    QVERIFY(dialog(u"sendDialog"_s));
    QVERIFY(find<DiffView>(u"sendDiff"_s)->isVisible());
    QVERIFY(find<QPlainTextEdit>(u"diffStored"_s)->toPlainText().contains(u"→   \"version\": 1.1\n"_s));
    QVERIFY(find<QLabel>(u"diffStoredWhy"_s)->text().contains(u"1.10 is stored as 1.1."_s));
    QVERIFY(find<QLabel>(u"sendUnchanged"_s)->isVisible());
    find<QPushButton>(u"sendCancel"_s)->click();
    QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"sendDialog"_s));
    show(2);
    m_pane->actions()->republish()->trigger();
    QVERIFY(dialog(u"sendDialog"_s));
    QVERIFY(!find<DiffView>(u"sendDiff"_s)->isVisible());
    QVERIFY(find<QLabel>(u"sendUnchanged"_s)->isVisible());
}

void TestLetterSending::anEditFitsIntoASmallWindow()
{
    m_letters[0].payload = Slice::of(R"({"version":7,"p":1.10,"a":1,"a":2})");
    open();
    auto info = m_broker->info();
    info.capabilities.removal = RemovalReach::LiveMessage;
    m_broker->setInfo(info);
    m_broker->normaliserAnswer = [](QByteArrayView) {
        return Broker::Normalised{.bytes = R"({"a":2,"p":1.1,"version":17})",
                                  .keysMoved = true,
                                  .keysDropped = 1,
                                  .numbersChanged = 1,
                                  .numberSent = "1.10",
                                  .numberStored = "1.1"};
    };
    show(1);
    type(u"7"_s, Qt::Key_1);
    m_pane->actions()->republish()->trigger();
    auto *send = dialog(u"sendDialog"_s);
    QVERIFY(send);
    waitForPreflights(m_pane.get()); // its result needs room too
    QVERIFY2(send->minimumSizeHint().height() <= 600, qPrintable(QString::number(send->minimumSizeHint().height())));
    send->resize(900, 600);
    QVERIFY(QTest::qWaitForWindowExposed(send));
    QCOMPARE(send->size(), QSize(900, 600));
    for (const char *name : {"sendConfirm", "sendCancel", "diffNext", "diffAfter", "diffStored", "sendAdvanced"}) {
        const auto *widget = find<QWidget>(QLatin1StringView(name));
        const QRect place(widget->mapTo(send, QPoint()), widget->size());
        QVERIFY2(send->rect().contains(place), name);
    }
    if (const auto picture = qEnvironmentVariable("DLO_TEST_PICTURE"); !picture.isEmpty())
        QVERIFY(send->grab().save(picture));
}

void TestLetterSending::longNamesAreRefusedNotCut()
{
    const QString most(fieldlimit::longest, u'q');
    m_letters[1].address.queue = most + u"and more"_s;
    open();
    show(1);
    m_pane->actions()->replayElsewhere()->trigger();
    auto *confirm = find<QPushButton>(u"sendConfirm"_s);
    for (const char *name : {"sendQueue", "sendPartition"}) {
        auto *combo = find<QComboBox>(QLatin1StringView(name));
        const auto before = combo->currentText();
        combo->setEditText(most);
        QCOMPARE(combo->currentText(), most);
        if (combo->objectName() == u"sendQueue")
            find<QCheckBox>(u"allow:new-queue"_s)->click();
        QTRY_VERIFY2(confirm->isEnabled(), name);
        for (const auto &tooLong : {most + u'q', most + u"qqqqqqqqq"_s}) {
            combo->setEditText(tooLong);
            QVERIFY2(!confirm->isEnabled(), name);
            QVERIFY(find<QLabel>(u"sendWhyNot"_s)->text().contains(u"exceeds the 32,767-character limit"_s));
        }
        QApplication::clipboard()->setText(most + most);
        combo->lineEdit()->selectAll();
        combo->lineEdit()->paste();
        QVERIFY2(!confirm->isEnabled(), name);
        combo->setEditText(before);
        QTRY_VERIFY2(confirm->isEnabled(), name);
    }
    find<QPushButton>(u"sendCancel"_s)->click();
    QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"sendDialog"_s));

    // Republishing to where it came from would need the whole name.
    show(2);
    m_pane->actions()->republish()->trigger();
    QVERIFY(!find<QPushButton>(u"sendConfirm"_s)->isEnabled());
    find<QPushButton>(u"sendCancel"_s)->click();
    QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"sendDialog"_s));

    // Replaying in place sends no name, and is not taken for another place.
    m_pane->actions()->replay()->trigger();
    find<QPushButton>(u"sendAdvanced"_s)->click();
    QVERIFY(find<QLabel>(u"sendFixedQueue"_s)->text().endsWith(u'…'));
    QVERIFY(!m_pane->findChild<PlanReview *>()->confirmedRequest().to);
    find<QPushButton>(u"sendConfirm"_s)->click();
    QTRY_COMPARE(m_broker->replays.count(), 1);
    QCOMPARE(std::get<0>(m_broker->replays.calls()[0]).address.queue, m_letters[1].address.queue);
    QVERIFY(!std::get<1>(m_broker->replays.calls()[0]));
}

void TestLetterSending::aLongReasonIsRefusedNotCut()
{
    open();
    show(1);
    m_pane->actions()->remove()->trigger();
    auto *reason = find<QLineEdit>(u"deleteReason"_s);
    reason->setText(QString(500, u'r'));
    QVERIFY(find<QPushButton>(u"deleteConfirm"_s)->isEnabled());
    reason->setText(QString(700, u'r'));
    QVERIFY(!find<QPushButton>(u"deleteConfirm"_s)->isEnabled());
    QVERIFY(find<QLabel>(u"deleteWhyNot"_s)->text().contains(u"500-character limit"_s));
}

void TestLetterSending::aLiveMessageIsNotRemovedByDefault()
{
    open();
    auto info = m_broker->info();
    info.capabilities.removal = RemovalReach::LiveMessage;
    m_broker->setInfo(info);
    show(1);
    m_pane->actions()->republish()->trigger();
    QVERIFY(find<QCheckBox>(u"sendKeep"_s)->isChecked());
    QVERIFY(find<QLabel>(u"sendLiveMessage"_s)->text().contains(u"also deletes its message"_s));
    find<QPushButton>(u"sendConfirm"_s)->click();
    QTRY_VERIFY(bannerShown());
    QCOMPARE(m_broker->pushes.count(), 1);
    QCOMPARE(m_broker->removes.count(), 0);
}

void TestLetterSending::anEnvelopeIsNotSentByAccident()
{
    m_letters[0].payload = Slice::of(R"({"encrypted":"aGVsbG8=","iv":"AAAA","authTag":"BBBB"})");
    m_letters[0].protection = Protection::Envelope;
    open();
    auto info = m_broker->info();
    info.capabilities.set(Ability::DecryptOnRead, Reason::NotInThisVersion);
    m_broker->setInfo(info);
    show(1);
    QVERIFY(find<QLabel>(u"payloadNote"_s)->text().contains(u"cannot be decrypted here"_s));
    QVERIFY(find<QLabel>(u"payloadProtection"_s)->isVisible());
    m_pane->actions()->republish()->trigger();
    auto *confirm = find<QPushButton>(u"sendConfirm"_s);
    QVERIFY(!confirm->isEnabled());
    QVERIFY(find<QLabel>(u"sendWhyNot"_s)->text().contains(u"envelope"_s));
    find<QCheckBox>(u"sendEnvelope"_s)->setChecked(true);
    QVERIFY(confirm->isEnabled());
}

void TestLetterSending::deletingNeedsAReason()
{
    open();
    show(1);
    m_pane->actions()->remove()->trigger();
    QVERIFY(dialog(u"deleteDialog"_s));
    auto *confirm = find<QPushButton>(u"deleteConfirm"_s);
    QVERIFY(!confirm->isEnabled());
    QVERIFY(find<QPushButton>(u"deleteCancel"_s)->isDefault());
    find<QLineEdit>(u"deleteReason"_s)->setText(u"   "_s);
    QVERIFY(!confirm->isEnabled());
    find<QLineEdit>(u"deleteReason"_s)->setText(u"test data"_s);
    QVERIFY(confirm->isEnabled());
    QTRY_VERIFY(find<QLabel>(u"deleteNotice"_s)->text().contains(u"(message 1,"));
    confirm->window()->activateWindow();
    QTRY_VERIFY(find<QLineEdit>(u"deleteReason"_s)->hasFocus());
    confirm->setFocus();
    QVERIFY(!find<QPushButton>(u"deleteCancel"_s)->isDefault()); // Enter would delete now
    find<QLineEdit>(u"deleteReason"_s)->setFocus();
    QVERIFY(find<QPushButton>(u"deleteCancel"_s)->isDefault());
    confirm->click();
    QTRY_COMPARE(m_broker->lettersThere().size(), size_t(2));
    QTRY_VERIFY(banner().startsWith(u"Deleted"_s));
    const QSignalSpy undo(&*m_pane, &LetterPane::undoRequested);
    auto *action = m_pane->findChild<QAction *>(u"actionUndoDelete"_s);
    QCOMPARE(action->text(), u"Redrive from the trash…"_s);
    action->trigger();
    QCOMPARE(undo.at(0).at(0).value<LetterKey>(), sampleLetter(1).key());
}

void TestLetterSending::otherGroupsAreNotHidden()
{
    open();
    auto info = m_broker->info();
    info.capabilities.removal = RemovalReach::LiveMessage;
    m_broker->setInfo(info);
    auto letters = m_letters;
    letters.push_back(sampleLetter(1, u"orders"_s, u"audit"_s));
    m_broker->setLetters(letters);
    m_session->loader().load({.queue = u"orders"_s, .group = u"billing"_s});
    QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
    show(1);
    m_broker->pages.hold();
    m_pane->actions()->remove()->trigger();
    m_pane->findChild<QLineEdit *>(u"deleteReason"_s)->setText(u"test"_s);
    QVERIFY(!m_pane->findChild<QPushButton *>(u"deleteConfirm"_s)->isEnabled()); // until the queue has been read
    m_broker->openAll();
    const auto deleting = find<EffectsView>(u"deleteEffects"_s)->lines().join(u'\n');
    QVERIFY2(deleting.contains(u"of the same messages: audit (1)"_s), qPrintable(deleting));
    const auto *warnings = find<QWidget>(u"harmCard"_s);
    QTRY_VERIFY(warnings->height() >= warnings->heightForWidth(warnings->width())); // the dialog has grown
    QVERIFY(!find<QPushButton>(u"deleteConfirm"_s)->isEnabled());
    find<QCheckBox>(u"allow:side-effects"_s)->click();
    find<QCheckBox>(u"allow:live-message"_s)->click();
    QVERIFY(find<QPushButton>(u"deleteConfirm"_s)->isEnabled());
    find<QPushButton>(u"deleteCancel"_s)->click();
    QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"deleteDialog"_s));
    m_pane->actions()->republish()->trigger();
    find<QCheckBox>(u"sendKeep"_s)->setChecked(false);
    const auto sending = find<EffectsView>(u"sendEffects"_s)->lines().join(u'\n');
    QVERIFY2(sending.contains(u"of the same messages: audit (1)"_s), qPrintable(sending));
}

void TestLetterSending::whatIsNotKeptIsSaid()
{
    m_letters[0].protection = Protection::DecryptedByBroker;
    m_letters[1].payload = Slice();
    open();
    const auto ask = [&](int number) {
        show(number);
        m_pane->actions()->remove()->trigger();
        const auto text = find<EffectsView>(u"deleteEffects"_s)->lines().join(u'\n');
        QCOMPARE(find<QPushButton>(u"preflightExport"_s)->isVisible(), number < 3);
        find<QPushButton>(u"deleteCancel"_s)->click();
        QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"deleteDialog"_s));
        QCOMPARE(text.contains(u"cannot be undone"_s), number < 3);
    };
    ask(1);
    ask(2);
    ask(3);
}

void TestLetterSending::namesAreSentAsTyped()
{
    m_letters[0].address.queue = u"orders"_s;
    open();
    m_broker->setQueues({{.name = u"Orders"_s}, {.name = u"orders"_s}, {.name = u"emails"_s}});
    m_session->refresh();
    QTRY_COMPARE(m_session->queues().front().name, u"Orders"_s);
    show(1);
    m_pane->actions()->replayElsewhere()->trigger();
    auto *send = dialog(u"sendDialog"_s);
    QVERIFY(QTest::qWaitForWindowActive(send));
    auto *queue = find<QComboBox>(u"sendQueue"_s);
    auto *partition = find<QComboBox>(u"sendPartition"_s);
    for (const auto &typed : {u"orders"_s, u"Orders"_s, u"ORDERS"_s}) {
        queue->setFocus();
        queue->lineEdit()->selectAll();
        QTest::keyClicks(queue->lineEdit(), typed);
        QTest::keyClick(queue->lineEdit(), Qt::Key_Tab);
        partition->setFocus();
        QCOMPARE(queue->currentText(), typed);
        QTest::keyClick(partition->lineEdit(), Qt::Key_Tab);
        QCOMPARE(queue->currentText(), typed);
    }
    auto *confirm = find<QPushButton>(u"sendConfirm"_s);
    find<QCheckBox>(u"allow:new-queue"_s)->click();
    QTRY_VERIFY(confirm->isEnabled());
    queue->setEditText(u"emails "_s);
    QVERIFY(!confirm->isEnabled());
    QVERIFY(find<QLabel>(u"sendWhyNot"_s)->text().contains(u"a space"_s));
    queue->setEditText(u"emails"_s);
    partition->setEditText(u" 1"_s);
    QVERIFY(!confirm->isEnabled());
    partition->setEditText(u"1"_s);
    QTRY_VERIFY(confirm->isEnabled());
}

void TestLetterSending::typingDoesNotScanTheList()
{
    open();
    show(1);
    m_pane->actions()->republish()->trigger();
    find<QPushButton>(u"sendAdvanced"_s)->click();
    auto *queue = find<QComboBox>(u"sendQueue"_s);
    const int pages = m_broker->pages.count();
    queue->lineEdit()->selectAll();
    QTest::keyClicks(queue->lineEdit(), u"a quite long name of a queue"_s);
    QVERIFY(find<QCheckBox>(u"allow:new-queue"_s)->isVisible());
    queue->setEditText(u"emails"_s);
    QVERIFY(find<QWidget>(u"harmCard"_s)->isHidden());
    QCOMPARE(m_broker->pages.count(), pages);
}

void TestLetterSending::replayGoesWhereItWasSent()
{
    open();
    show(1);
    type(u"7"_s, Qt::Key_9);
    m_pane->actions()->replay()->trigger();
    QVERIFY(dialog(u"sendDialog"_s));
    QVERIFY(find<QLabel>(u"sendUnchanged"_s)->text().contains(u"without your edits"_s));
    find<QPushButton>(u"sendAdvanced"_s)->click();
    QVERIFY(!m_pane->findChild<QComboBox *>(u"sendQueue"_s));
    QCOMPARE(find<QLabel>(u"sendFixedQueue"_s)->text(), u"orders"_s);
    QVERIFY(find<QLabel>(u"sendFixedPartition"_s)->isVisible());
    find<QPushButton>(u"sendCancel"_s)->click();
    QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"sendDialog"_s));
    m_pane->actions()->replayElsewhere()->trigger();
    find<QComboBox>(u"sendQueue"_s)->setEditText(u"emails"_s);
    find<QPushButton>(u"sendConfirm"_s)->click();
    QTRY_COMPARE(m_broker->replays.count(), 1);
    const auto &to = std::get<1>(m_broker->replays.calls()[0]);
    QVERIFY(to.has_value());
    QCOMPARE(to->queue, u"emails"_s);
    QTRY_VERIFY(banner().startsWith(u"Replayed to emails"_s));
}

QTEST_MAIN(TestLetterSending)
#include "tst_lettersending.moc"
#include "support/preflightwait.h"
