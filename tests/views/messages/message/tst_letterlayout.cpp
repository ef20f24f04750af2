// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "draftsfixture.h"

#include "base/core/displaytime.h"
#include "views/common/plainlabel.h"

#include <QLineEdit>
#include <QListWidget>
#include <QScopeGuard>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolButton>
#include <QTranslator>
#include <QLayout>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! The pane and its dialogs on a laptop screen, and its keys.
class TestLetterLayout : public DraftsFixture
{
    Q_OBJECT

    int editorLines()
    {
        QCoreApplication::sendPostedEvents();
        int lines = 0;
        for (auto block = editor()->document()->firstBlock(); block.isValid(); block = block.next())
            lines += editor()->viewport()->rect().contains(editor()->cursorRect(QTextCursor(block))) ? 1 : 0;
        return lines;
    }
    QPushButton *addOffer()
    {
        auto *offer = new QPushButton(u"Apply"_s);
        m_pane->setOffer(offer);
        offer->show();
        return offer;
    }
    void republish()
    {
        m_pane->actions()->republish()->trigger();
        auto *confirm = find<QPushButton>(u"sendConfirm"_s);
        QVERIFY2(confirm->isEnabled(), qPrintable(confirm->toolTip()));
        confirm->click();
        QTRY_VERIFY(bannerShown());
    }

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

    void showsTwentyFiveLines_data()
    {
        QTest::addColumn<bool>("german");
        QTest::newRow("English") << false;
        QTest::newRow("German") << true;
    }
    void showsTwentyFiveLines()
    {
        QFETCH(bool, german);
        QTranslator translator; // uninstalls itself
        if (german) {
            QVERIFY(translator.load(u":/i18n/dead-letter-office_de.qm"_s));
            QCoreApplication::installTranslator(&translator);
        }
        m_configureBroker = [](FakeBroker &broker) { broker.setQueues({{.name = u"orders"_s, .encrypted = true}}); };
        m_letters.push_back(sampleLetter(1, u"orders"_s, u"audit"_s));
        m_letters.back().rowId = u"row-audit"_s;
        for (auto &letter : m_letters)
            letter.payload = Slice::of(longPayload(2000));
        start();
        m_pane->resize(500, 636); // It is 673 high in a window of 1366×768.
        ready(1);
        addOffer();
        type(u"v"_s, Qt::Key_W);
        QTRY_VERIFY(m_pane->edit() && !status().isEmpty());
        QVERIFY(find<QWidget>(u"letterSiblings"_s)->isVisible());
        QTRY_COMPARE_GE(editorLines(), 25);
        QCOMPARE_LT(m_pane->minimumSizeHint().width(), 420);
        const auto *line = find<PlainLabel>(u"payloadStatus"_s);
        QCOMPARE(line->text(), line->fullText());

        republish();
        ready(2);
        QVERIFY(find<QWidget>(u"verdictSummary"_s)->isVisible());
        QTRY_VERIFY(find<QWidget>(u"verdictVerification"_s)->isVisible());
        QTRY_COMPARE_GE(editorLines(), 25);
        QCOMPARE_LT(m_pane->minimumSizeHint().width(), 420);
        QCOMPARE(m_pane->size(), QSize(500, 636));
    }

    void theBannerFollowsTheVerification()
    {
        open();
        show(1);
        republish();
        const auto *line = find<PlainLabel>(u"verdictVerification"_s);
        QTRY_VERIFY(line->isVisible());
        QCOMPARE(line->fullText(), u"Waiting: not checked yet"_s);
        Journal &journal = m_session->journal();
        QVERIFY(
            test::await(journal.noteDiedAgain(test::await(journal.entries())->front().id, {.rowId = u"again"_s}, 1)));
        QTRY_COMPARE(line->fullText(), u"Failed again: 1 message"_s);
    }

    void aResultMovesNeitherTabsNorButtons()
    {
        open();
        m_pane->resize(460, 660);
        show(1);
        const auto positions = [this] {
            QCoreApplication::sendPostedEvents();
            return QList{find<QWidget>(u"letterTabs"_s)->mapTo(m_pane.get(), QPoint()),
                         find<QWidget>(u"buttonRedrive"_s)->mapTo(m_pane.get(), QPoint())};
        };
        const QList<QPoint> before = positions();
        QTRY_COMPARE(find<PlainLabel>(u"letterName"_s)->fullText(), u"orderId 1"_s);
        republish();
        auto *line = find<PlainLabel>(u"verdictVerification"_s);
        QTRY_VERIFY(line->isVisible());
        QTRY_COMPARE(positions(), before);

        line->setText(u"Cannot tell: "_s + u"a long reason "_s.repeated(12));
        QCOMPARE(line->text(), line->fullText());
        QTRY_COMPARE_GE(line->height(), line->heightForWidth(line->width()));
        QCOMPARE(positions(), before);
    }

    void onlyAPlainSuccessIsCollapsed()
    {
        open();
        show(1);
        republish();
        const auto *text = find<QWidget>(u"verdictBanner"_s)->findChild<QLabel *>(u"bannerText"_s);
        QCOMPARE(find<QLabel>(u"verdictSummary"_s)->text(), u"Republished orderId 1."_s);
        QVERIFY(!text->isVisible());
        find<QToolButton>(u"verdictDetails"_s)->click();
        QVERIFY(text->isVisible());
        find<QToolButton>(u"verdictClose"_s)->click();
        QVERIFY(!bannerShown());
        QTRY_VERIFY(!m_pane->findChild<QDialog *>(u"sendDialog"_s));

        show(2);
        m_broker->pushes.failNext({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
        republish();
        QVERIFY(text->isVisible() && !find<QWidget>(u"verdictSummary"_s)->isVisible());
        QTRY_COMPARE_GE(text->height(), text->heightForWidth(text->width()));
    }

    void aDeletedMessageOffersUndo()
    {
        open();
        show(1);
        m_pane->actions()->remove()->trigger();
        find<QLineEdit>(u"deleteReason"_s)->setText(u"test"_s);
        find<QPushButton>(u"deleteConfirm"_s)->click();
        QTRY_VERIFY(bannerShown());
        const QSignalSpy undo(m_pane.get(), &LetterPane::undoRequested);
        QVERIFY(find<QToolButton>(u"verdictAction"_s)->isVisible());
        find<QToolButton>(u"verdictAction"_s)->click();
        QCOMPARE(undo.count(), 1);
    }

    void severalMessagesHaveButtonsAndTheOfferStays()
    {
        open();
        auto *offer = addOffer();
        QVERIFY(offer->isVisible());
        QVERIFY(!find<QPushButton>(u"buttonRedrive"_s)->isVisible());
        QCOMPARE(offer->nextInFocusChain(), find<QPushButton>(u"buttonRedrive"_s));
        m_pane->showSeveral(67);
        QVERIFY(offer->isVisible());
        QCOMPARE(find<QLabel>(u"letterEmpty"_s)->text(), u"67 messages selected"_s);
        QSignalSpy requested(m_pane->actions(), &LetterActions::severalRequested);
        const std::pair<QString, RedriveAction> buttons[] = {{u"buttonRedrive"_s, RedriveAction::Replay},

                                                             {u"buttonDelete"_s, RedriveAction::Remove}};
        for (const auto &[name, action] : buttons) {
            QVERIFY(find<QPushButton>(name)->isVisible());
            find<QPushButton>(name)->click();
            QCOMPARE(requested.count(), 1);
            QCOMPARE(requested.takeFirst().first().value<RedriveAction>(), action);
        }
    }

    void theDeleteKeyAsksOnlyInTheList()
    {
        open();
        auto *list = new QListWidget;
        m_pane->layout()->addWidget(list);
        list->show();
        m_pane->actions()->addTo(list);
        show(1);
        m_pane->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_pane.get()));
        editor()->setFocus();
        type(u"7"_s, Qt::Key_Delete);
        QVERIFY(!editor()->toPlainText().contains(u'7'));
        QVERIFY(!dialog(u"deleteDialog"_s));
        list->setFocus();
        QTest::keyClick(list, Qt::Key_Delete);
        QVERIFY(dialog(u"deleteDialog"_s));
        QCOMPARE(m_broker->removes.count(), 0);
    }

    void aDialogScrollsOnlyIfTheScreenIsTooLow_data()
    {
        QTest::addColumn<bool>("deleting");
        QTest::newRow("republish") << false;
        QTest::newRow("delete") << true;
    }
    void aDialogScrollsOnlyIfTheScreenIsTooLow()
    {
        QFETCH(bool, deleting);
        open();
        show(1);
        type(u"7"_s, Qt::Key_3);
        (deleting ? m_pane->actions()->remove() : m_pane->actions()->republish())->trigger();
        auto *body = find<QScrollArea>(deleting ? u"deleteBody"_s : u"sendBody"_s);
        const auto *window = body->window();
        QTRY_COMPARE(body->verticalScrollBar()->maximum(), 0);
        QCOMPARE_LE(window->height(), 728);
        if (!deleting) { // the diff shrinks first
            const auto *diff = find<QWidget>(u"sendDiff"_s);
            const int before = diff->height();
            find<QPushButton>(u"sendAdvanced"_s)->click();
            const auto *line = find<PlainLabel>(u"fidelityLine"_s);
            QTRY_COMPARE_LT(diff->height(), before);
            QTRY_COMPARE_GE(line->height(), line->heightForWidth(line->width()));
            QVERIFY(diff->isVisible() && line->isVisible());
            QTRY_COMPARE(body->verticalScrollBar()->maximum(), 0);
        }

        body->widget()->layout()->addWidget(new QLabel(u"a long list of effects\n"_s.repeated(200)));
        QTRY_VERIFY(body->verticalScrollBar()->maximum() > 0);
        QCOMPARE_LT(window->height(), window->screen()->availableGeometry().height());
        const auto *confirm = find<QPushButton>(deleting ? u"deleteConfirm"_s : u"sendConfirm"_s);
        QVERIFY(window->rect().contains(confirm->mapTo(window, confirm->rect().bottomRight())));
    }

    void timesFollowTheZone()
    {
        const auto restore = qScopeGuard([zone = DisplayTime::zone()] { DisplayTime::setZone(zone); });
        DisplayTime::setZone(DisplayTime::Zone::Local);
        open();
        show(1);
        const auto *failed = find<QLabel>(u"details_failedAt"_s);
        QVERIFY(failed->text().endsWith(u"\n2026-11-29T09:00:01.000Z"_s));
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        QCOMPARE(failed->text(), u"2026-11-29 09:00:01.000 UTC"_s);
        QVERIFY(find<QLabel>(u"letterFacts"_s)->toolTip().endsWith(failed->text()));
    }
};

QTEST_MAIN(TestLetterLayout)
#include "tst_letterlayout.moc"
