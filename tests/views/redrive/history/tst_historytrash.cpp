// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "historyfixture.h"
#include "session/trashchoice.h"

#include "journal/trash/trashkeeper.h"
#include "payload/masking/displaymask.h"
#include "support/pushrequest.h"
#include "views/redrive/history/maintenancebar.h"
#include "views/redrive/history/retentionform.h"

#include <QCheckBox>
#include <QClipboard>
#include <QLineEdit>
#include <QMessageBox>
#include <QSpinBox>
#include <QTabWidget>
#include <QSignalSpy>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

//! The trash and the filter of the History page.
class HistoryTrashTest : public test::HistoryFixture
{
    Q_OBJECT

    void waitForRows(int rows) const
    {
        QTRY_COMPARE(messageCount(), rows);
        QTRY_VERIFY(text("historySubtitle").contains("shown"_L1));
    }
    void showTrash(int rows)
    {
        m_history->showTrash();
        waitForRows(rows);
    }
    [[nodiscard]] QLineEdit *filter() const { return find<QLineEdit>("historyFilter"); }

private Q_SLOTS:
    void init() { begin(); }
    void cleanup()
    {
        DisplayMask::instance().setRules({});
        end();
    }

    void anEmptyTrashOffersNothing()
    {
        showTrash(0);
        QTRY_COMPARE(text("trashAmount"), u"In the trash: no messages. Kept indefinitely."_s);
        QVERIFY(!isOffered("historyRedrive") && !isOffered("historyRestore") && !isOffered("trashEmptyNow"));
    }

    void theTrashHasOnlyRemovedMessages()
    {
        DeadLetter decrypted = sampleLetter(1);
        decrypted.protection = Protection::DecryptedByBroker;
        QVERIFY(removed(decrypted) > 0);
        QVERIFY(act(sampleLetter(2), RedriveAction::Replay, Step::Done) > 0);
        QVERIFY(act(sampleLetter(3), RedriveAction::Push, Step::Done) > 0);
        const QAbstractItemModelTester tester(messages()->model());
        showTrash(2);
        QTRY_COMPARE(cells(messages(), Column::Outcome), (QStringList{u"Replayed"_s, u"Deleted"_s}));
        QCOMPARE(cells(messages(), Column::Message).last(), u"1"_s); // its order ID, from the encrypted trash
        QVERIFY(cells(messages(), Column::Where).last().endsWith(u" › billing"));
        choose("historyScope", HistoryScope::All);
        filter()->setText(u"orders"_s);
        waitForRows(3);
        QTRY_COMPARE(cells(messages(), Column::Outcome).first(), u"Republished"_s);
        QVERIFY(cells(messages(), Column::Where).first().startsWith(u"payments › orders"));
        QTRY_COMPARE(cells(messages(), Column::Details).last(), u"“a test”"_s);
        choose("historyScope", HistoryScope::Deletes);
        waitForRows(1);
    }

    void searchByKeyboard()
    {
        for (int i = 0; i < 5; ++i)
            QVERIFY(removed(sampleLetter(i)) > 0);
        QTest::keyClicks(filter(), u"tx-3"_s);
        QTest::keyClick(filter(), Qt::Key_Return);
        waitForRows(1);
        QVERIFY(!actions()->isVisible());
        QTest::keyClicks(filter(), u" nowhere"_s);
        waitForRows(0);
        QVERIFY(!text("historySubtitle").contains("not fully searched"_L1));
        DeadLetter secret = sampleLetter(9);
        secret.protection = Protection::DecryptedByBroker;
        QVERIFY(m_profiles->changeOptions(
            u"one"_s, [](QMap<QString, QString> &options) { options.insert(encryptTrashOption, u"no"_s); }));
        QVERIFY(removed(secret) > 0);
        QTest::keyClick(filter(), Qt::Key_Return);
        QTRY_VERIFY(text("historySubtitle").contains("not fully searched"_L1));
        filter()->clear();
        QTRY_VERIFY(actions()->isVisible());
        QTRY_COMPARE(actions()->model()->rowCount(), 6);
        QTRY_COMPARE(messageCount(), 1);
    }

    void takesFiltersAndLists()
    {
        for (int i = 20405; i < 20410; ++i)
            QVERIFY(removed(sampleLetter(i)) > 0);
        showTrash(5);
        filter()->setText(u"/orderId = 20407"_s);
        waitForRows(1);
        filter()->setText(u"/orderId ="_s);
        QTRY_VERIFY(find<QLabel>("filterProblem")->isVisible());
        QCOMPARE(messageCount(), 1);
        filter()->clear();
        QGuiApplication::clipboard()->setText(u"orderId\n20405\n20409\n99999\n"_s);
        QTest::keySequence(filter(), QKeySequence::Paste);
        waitForRows(2);
        QVERIFY(!find<QLabel>("filterProblem")->isVisible());
    }

    void namesAndCausesAreMasked()
    {
        DeadLetter letter = sampleLetter(1);
        letter.payload = Slice::of(R"({"orderId":"ORD-7","name":"Quenby"})"_ba);
        letter.error = u"no account for Quenby"_s;
        m_history->showEntry(act(letter, RedriveAction::Replay, Step::Done));
        const auto shown = [this] {
            return (cells(messages(), Column::Message) + cells(messages(), Column::Details)
                    + cells(actions(), ActionModel::Action) + cells(actions(), ActionModel::Cause))
                .join(u'|');
        };
        QTRY_COMPARE(shown(), u"ORD-7|no account for Quenby|Redrove ORD-7|no account for Quenby"_s);
        QTRY_COMPARE(text("trashLetterHeading"), u"ORD-7 · orders"_s);
        DisplayMask::instance().setRules({{u"one"_s, MaskRules({u"/orderId"_s, u"/name"_s}, {})}});
        const auto leaks = [&] {
            const QString all = shown() + text("historyTitle") + text("trashLetterHeading") + text("trashLetterError");
            return all.contains(u"ORD-7") || all.contains(u"Quenby");
        };
        QVERIFY(!leaks());
        QTRY_VERIFY2(shown().contains(u"Redrove tx-1|no account for") && shown().startsWith(u"tx-1"),
                     qPrintable(shown()));
        QVERIFY(!leaks());
    }

    void textFromOutsideStaysText()
    {
        DeadLetter letter = sampleLetter(1);
        letter.error = u"<i>bad</i> %1"_s;
        QVERIFY(removed(letter, u"<b>not wanted</b> %2"_s) > 0);
        QTRY_COMPARE(action(0, ActionModel::Cause), u"“<b>not wanted</b> %2”"_s);
        QCOMPARE(action(0, ActionModel::Result), u"In the trash"_s);
        QTRY_COMPARE(text("trashLetterHeading"), u"1 · orders"_s);
        QVERIFY(text("trashLetterWhat").contains("<b>not wanted</b> %2"_L1));
        QTRY_VERIFY(text("trashLetterError").contains("<i>bad</i> %1"_L1));
        QCOMPARE(find<QLabel>("trashLetterError")->textFormat(), Qt::PlainText);
        QVERIFY(letter.headers.empty() && !find<QTabWidget>("trashLetterTabs")->isTabVisible(1));
    }

    void redrivesTheExactBytesOnce()
    {
        DeadLetter letter = sampleLetter(1);
        const QByteArray payload("{ \"p\" : 1.10,\n\"p\":1e400 , \"z\":\"\\u00e9\" }");
        letter.payload = Slice::of(payload);
        const qint64 entry = removed(letter);
        m_history->show();
        click("historyRedrive");
        QTRY_VERIFY(find<QDialog>("planDialog"));
        QTRY_COMPARE(text("planSummary"), u"Send 1 message → orders"_s);
        QVERIFY(find<QWidget>("stepAdd")->isVisible() && find<QWidget>("planAdvanced")->isVisible());
        click("planConfirm");
        QTRY_COMPARE(m_broker->stored().size(), size_t(1));
        QCOMPARE(m_broker->stored().front().payload, payload);
        QCOMPARE(m_broker->stored().front().to, letter.home());
        QTRY_VERIFY(shownRun()->isVisible());
        QTRY_VERIFY(bannerText("runBanner").startsWith(u"1 message republished."));

        QTRY_VERIFY(!find<QDialog>("planDialog"));
        m_history->showEntry(entry);
        QTRY_VERIFY(!shownRun()->isVisible());
        QTRY_COMPARE(action(1, ActionModel::Result), u"Recovered"_s);
        QTRY_COMPARE(cells(messages(), Column::Outcome), QStringList{u"Deleted, redriven"_s});
        click("historyRedrive");
        QTRY_VERIFY(find<QDialog>("planDialog"));
        QTRY_VERIFY(find<QCheckBox>("allow:sent-before"));
        auto *anyway = find<QCheckBox>("allow:sent-before");
        QVERIFY(!isOffered("planConfirm"));
        anyway->click();
        QTRY_VERIFY(isOffered("planConfirm"));
    }

    void aSecondPushIsRefused()
    {
        const DeadLetter letter = await(m_history->archive().letter(removed(sampleLetter(1)))).value();
        const auto request = test::pushRequest(letter, letter.payload.bytes(), letter.home());
        QCOMPARE(await(session()->redriver().execute(request)).outcome, Outcome::Done);
        QCOMPARE(codeName(await(session()->redriver().execute(request))), u"sent-before"_s);
        QCOMPARE(m_broker->stored().size(), size_t(1));
    }

    void buttonsActOnTheSelectionOrOnAll()
    {
        const std::vector<qint64> ids{removed(sampleLetter(1)), removed(sampleLetter(2)), removed(sampleLetter(3))};
        m_history->disconnect();
        std::vector<qint64> requested;
        connect(m_history, &HistoryController::redriveRequested, this, [&](const auto &all) { requested = all; });
        QTRY_COMPARE(actions()->model()->rowCount(), 3);
        actions()->selectAll();
        QTRY_COMPARE(messageCount(), 3);
        QCOMPARE(text("historyTitle"), u"3 actions"_s);
        click("historyRedrive");
        QTRY_COMPARE(requested, (std::vector{ids[2], ids[1], ids[0]}));
        messages()->selectRow(1);
        click("historyRedrive");
        QTRY_COMPARE(requested, std::vector{ids[1]});

        showTrash(3); // A search may have more matches than it shows.
        QTRY_VERIFY(find<QPushButton>("historyRedrive")->isVisible());
        QVERIFY(!isOffered("historyRedrive"));
    }

    void restoringIsOfferedWhereTheBrokerCan()
    {
        DeadLetter letter = sampleLetter(1);
        letter.address.group.clear();
        const qint64 onSqs = act(letter, RedriveAction::Remove, Step::Done, u"r"_s, u"sqs http://127.0.0.1:1"_s);
        const qint64 onQueen = removed(sampleLetter(2));
        std::vector<qint64> requested;
        connect(m_history, &HistoryController::restoreRequested, this, [&](const auto &all) { requested = all; });
        m_history->showEntry(onSqs);
        QTRY_COMPARE(text("historyTitle"), u"Deleted 1"_s);
        click("historyRestore");
        QTRY_COMPARE(requested, std::vector{onSqs});

        m_history->showEntry(onQueen);
        QTRY_COMPARE(text("historyTitle"), u"Deleted 2"_s);
        QTRY_VERIFY(isOffered("historyRedrive"));
        QVERIFY(!isOffered("historyRestore"));
    }

    void whyNotRedrive_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<Step>("step");
        QTest::addColumn<QString>("why");
        QTest::newRow("deleted") << RedriveAction::Remove << Step::Done << QString();
        QTest::newRow("replayed") << RedriveAction::Replay << Step::Done << u"duplicate"_s;
        QTest::newRow("unknown") << RedriveAction::Remove << Step::Unknown << u"may still be in the DLQ"_s;
    }
    void whyNotRedrive()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const Step, step);
        QFETCH(const QString, why);
        QVERIFY(act(sampleLetter(1), action, step, u"r"_s) > 0);
        showTrash(1);
        messages()->selectRow(0);
        const auto *redrive = find<QPushButton>("historyRedrive");
        QTRY_VERIFY(redrive->isVisible());
        QTRY_COMPARE(redrive->isEnabled(), why.isEmpty());
        QVERIFY(redrive->toolTip().contains(why));
    }

    void nothingIsSentWhileReadOnly()
    {
        end();
        begin(0, {.readOnly = true});
        QVERIFY(removed(sampleLetter(1)) > 0);
        click("historyRedrive");
        click("unlockCancel");
        QTRY_VERIFY(!find<QDialog>("unlockDialog"));
        QVERIFY(!find<QDialog>("planDialog"));
        QVERIFY(m_broker->stored().empty());
    }

    void emptiesTheSelected()
    {
        QVERIFY(removed(sampleLetter(1)) > 0 && removed(sampleLetter(2)) > 0);
        showTrash(2);
        messages()->selectRow(1);
        click("trashEmptyNow");
        const QString question = find<QMessageBox>("trashEmptyQuestion")->informativeText();
        QVERIFY(question.contains("cannot be undone"_L1) && question.contains("2 messages"_L1));
        click("trashEmptySelected");
        QTRY_VERIFY(bannerText().startsWith(u"1 message permanently deleted"));
        QTRY_COMPARE(cells(messages(), Column::Details).lastIndexOf(u"Erased"_s), 1);
        QCOMPARE(cells(messages(), Column::Details).count(u"Erased"_s), 1);
        QTRY_VERIFY(text("trashLetterNote").contains(u"permanently deleted"));
        QVERIFY(!isOffered("historyRedrive"));
    }

    void emptyingAsksFirst()
    {
        QVERIFY(removed(sampleLetter(1)) > 0);
        showTrash(1);
        click("trashEmptyNow");
        auto *question = find<QMessageBox>("trashEmptyQuestion");
        QVERIFY(!find<QPushButton>("trashEmptySelected"));
        QCOMPARE(question->defaultButton(), question->button(QMessageBox::Cancel));
        QTest::keyClick(question, Qt::Key_Return);
        QTRY_VERIFY(!find<QMessageBox>("trashEmptyQuestion"));
        QCOMPARE(await(m_history->archive().survey()).value().letters, 1);
    }

    void retentionIsShown()
    {
        showTrash(0);
        const QSignalSpy requested(m_history, &HistoryController::retentionRequested);
        click("trashRule");
        QCOMPARE(requested.count(), 1);
        m_history->keeper().setRule({.days = 30});
        QTRY_VERIFY(text("trashAmount").contains("Retention: 30 days"_L1));
    }

    void retentionChangesOnlyWhenApplied()
    {
        TrashKeeper &keeper = m_history->keeper();
        keeper.setRule({.days = 30});
        auto *form = new RetentionForm(keeper, m_window.get());
        QVERIFY(text("trashRuleWarning").contains("permanently deleted"_L1));
        find<QCheckBox>("trashRuleBySize")->click();
        find<QSpinBox>("trashRuleSize")->setValue(2);
        QCOMPARE(keeper.rule(), (TrashRule{.days = 30}));
        form->apply();
        QCOMPARE(keeper.rule(), (TrashRule{.days = 30, .bytes = 2'097'152}));
    }

    void exportsTheJournal()
    {
        QVERIFY(removed(sampleLetter(1)) > 0);
        QFile file(m_dir->filePath(u"j.jsonl"_s));
        QCoro::waitFor(m_history->page().maintenanceBar().exportJournal(file.fileName()));
        QVERIFY(bannerText().startsWith(u"Exported 1 journal record"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray all = file.readAll();
        QVERIFY(all.startsWith("{\"format\"") && all.contains("tx-1"));
    }

    void longListsAreReadWhenScrolledAndAnyEntryIsShown()
    {
        constexpr int count = int(HistoryMessageModel::pageSize) + 20;
        const JournalEntry deletion{.broker = session()->broker(), .action = RedriveAction::Remove, .step = Step::Done};
        std::vector<DeadLetter> letters(count);
        std::vector<EntryClaim> claims(count);
        for (size_t i = 0; i < letters.size(); ++i) {
            letters[i] = sampleLetter(int(i));
            claims[i] = {&deletion, &letters[i]};
        }
        const auto ids = await(m_journal->claimAll(claims)).value();
        showTrash(int(HistoryMessageModel::pageSize));
        messages()->scrollToBottom();
        waitForRows(count);

        filter()->setText(u"nowhere"_s);
        m_history->showEntry(ids[5].value());
        QTRY_COMPARE(text("trashLetterHeading"), u"5 · orders"_s);
        QVERIFY(filter()->text().isEmpty() && isOffered("historyRedrive"));
        const auto hasAll = [this] {
            actions()->scrollToBottom();
            actions()->model()->fetchMore({});
            return actions()->model()->rowCount() == count;
        };
        QTRY_VERIFY(hasAll());
        QTRY_COMPARE(text("trashLetterHeading"), u"5 · orders"_s);
    }

    void anUnusableJournalIsReported()
    {
        Journal broken(u"/dev/null/no/journal.sqlite"_s);
        JournalArchive archive(broken);
        HistoryPage page(*m_workspace, archive, m_history->keeper(), *m_flow, nullptr);
        page.show();
        const auto *banner = page.findChild<Banner *>(u"historyBanner"_s);
        QTRY_VERIFY(banner->isVisible());
        QCOMPARE(banner->kind(), Banner::Kind::Error);
    }

    void everythingIsReachedByTab()
    {
        QVERIFY(removed(sampleLetter(1)) > 0);
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        showTrash(1);
        messages()->selectRow(0);
        QTRY_VERIFY(isOffered("historyRedrive") && isOffered("trashEmptyNow"));
        filter()->setFocus();
        QSet<QString> reached;
        for (int i = 0; i < 60; ++i) {
            reached.insert(m_window->focusWidget()->objectName());
            QTest::keyClick(m_window->focusWidget(), Qt::Key_Tab);
        }
        for (const auto *name :
             {"historyFilter", "historyScope", "historyConnection", "historyTime", "historyExportCsv", "historyExport",
              "historyMessages", "historyRedrive", "trashRule", "trashEmptyNow"})
            QVERIFY2(reached.contains(QLatin1StringView(name)), name);
    }
};

QTEST_MAIN(HistoryTrashTest)
#include "tst_historytrash.moc"
