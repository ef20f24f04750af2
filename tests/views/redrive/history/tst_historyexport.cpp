// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "historyfixture.h"

#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"
#include "views/messages/list/searchline.h"

#include <QFileDialog>
#include <QStandardPaths>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

//! The History page counts and exports what it shows.
class HistoryExportTest : public test::HistoryFixture
{
    Q_OBJECT

    qint64 beginRun(RedriveAction action)
    {
        RunRecord run{
            .broker = session()->broker(), .connection = u"one"_s, .connectionName = u"payments"_s, .action = action};
        const qint64 id = await(m_journal->beginRun(run)).value();
        sql(u"UPDATE runs SET state='ended' WHERE id=%1"_s.arg(id));
        return id;
    }
    qint64 inRun(qint64 run, const DeadLetter &letter, Step step, RedriveAction action = RedriveAction::Replay)
    {
        const JournalEntry wanted{.broker = session()->broker(),
                                  .connection = u"one"_s,
                                  .connectionName = u"payments"_s,
                                  .action = action,
                                  .run = run};
        const qint64 id = await(test::claimEntry(m_journal.get(), wanted, letter)).value();
        return await(test::releaseEntry(m_journal.get(), id, step)) ? id : 0;
    }
    void sql(const QString &statement)
    {
        QVERIFY(await(callJournal<JournalAccess::Write>(
            m_journal.get(), [&](JournalFile &file) { return file.query(statement).result(); })));
    }
    //! Newest last: run 1 with orders 1 to 4, then deletes of 5 and 6, and a single replay of 7 with an unknown
    //! outcome.
    void fillJournal()
    {
        const qint64 run = beginRun(RedriveAction::Replay);
        QVERIFY(inRun(run, sampleLetter(1), Step::Failed));
        QVERIFY(inRun(run, sampleLetter(1), Step::Done));
        QVERIFY(inRun(run, sampleLetter(2), Step::Done));
        QVERIFY(await(m_journal->noteDiedAgain(inRun(run, sampleLetter(3), Step::Done), sampleLetter(30).key(), 5))
                    .value());
        QVERIFY(inRun(run, sampleLetter(4), Step::Refused));
        QVERIFY(removed(sampleLetter(5), u"test order"_s));
        QVERIFY(removed(sampleLetter(6), u"=1+1"_s));
        QVERIFY(act(sampleLetter(7), RedriveAction::Replay, Step::Unknown));
        QTRY_COMPARE(actions()->model()->rowCount(), 4);
    }
    static QString totals(int redriven, int deleted, int failedAgain, int unknown, const QString &of = u"Messages"_s)
    {
        return u"%1: %2 redriven · %3 deleted · %4 failed again · %5 unknown"_s.arg(of)
            .arg(redriven)
            .arg(deleted)
            .arg(failedAgain)
            .arg(unknown);
    }
    [[nodiscard]] QString names() const { return exported("name").join(u' '); }
    void filter(const QString &text) const
    {
        find<SearchLine>("historyFilter")->setFullText(text);
        QTest::keyClick(find<SearchLine>("historyFilter"), Qt::Key_Return);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { begin(); }
    void cleanup() { end(); }

    void aRowSaysWhoDidWhatAndWhy()
    {
        fillJournal();
        const auto rows = exported();
        QCOMPARE(rows.size(), 7);
        auto row = rows.at(2);
        const QDateTime time = QDateTime::fromString(row.take(u"time"_s), Qt::ISODate);
        QCOMPARE_LT(std::abs(time.secsTo(QDateTime::currentDateTime())), 3600);
        const QMap<QString, QString> expected{{u"name"_s, u"5"_s},
                                              {u"action"_s, u"Delete"_s},
                                              {u"person"_s, journalrow::userName()},
                                              {u"reason"_s, u"test order"_s},
                                              {u"result"_s, u"Done"_s},
                                              {u"verdict"_s, {}},
                                              {u"details"_s, {}},
                                              {u"connection"_s, u"payments"_s},
                                              {u"queue"_s, u"orders"_s},
                                              {u"group"_s, u"billing"_s},
                                              {u"run"_s, {}},
                                              {u"id"_s, u"tx-5"_s},
                                              {u"name field"_s, u"/orderId"_s}};
        QCOMPARE(row, expected);
        QCOMPARE(rows.at(1).value(u"reason"_s), u"'=1+1"_s);
        QVERIFY(bannerText().startsWith(u"Exported 7 rows to "));
    }

    void aRedriveHasItsVerdict()
    {
        const qint64 entry = act(sampleLetter(1), RedriveAction::Replay, Step::Done);
        QVERIFY(exported("verdict").first().startsWith(u"Waiting: "));
        QVERIFY(await(m_journal->noteDiedAgain(entry, sampleLetter(2).key(), 5)).value());
        QCOMPARE(exported("verdict"), QStringList{u"Failed again"_s});
    }

    void theScopeAndTheTimeRangeApply()
    {
        fillJournal();
        QTRY_COMPARE(text("historyTotals"), totals(3, 2, 1, 1));
        QCOMPARE(names(), u"7 6 5 4 3 2 1"_s);
        for (const auto &[scope, sums, listed] : {std::tuple(HistoryScope::Deletes, totals(0, 2, 0, 0), u"6 5"_s),
                                                  {HistoryScope::Redrives, totals(3, 0, 1, 1), u"7 4 3 2 1"_s},
                                                  {HistoryScope::FailedAgain, totals(1, 0, 1, 0), u"3"_s},
                                                  {HistoryScope::Unfinished, totals(0, 0, 0, 1), u"7"_s},
                                                  {HistoryScope::Trash, totals(3, 2, 1, 1), u"7 6 5 3 2 1"_s}}) {
            choose("historyScope", scope);
            QTRY_COMPARE(text("historyTotals"), sums);
            QCOMPARE(names(), listed);
        }
        sql(u"UPDATE runs SET at=at-2*86400000"_s);
        choose("historyScope", HistoryScope::All);
        choose("historyTime", 1);
        QTRY_COMPARE(text("historyTotals"), totals(0, 2, 0, 1));
        QCOMPARE(names(), u"7 6 5"_s);
        sql(u"UPDATE entries SET connection='other' WHERE action='remove'"_s);
        choose("historyConnection", 1);
        QTRY_COMPARE(text("historyTotals"), totals(0, 0, 0, 1));
        QCOMPARE(names(), u"7"_s);
    }

    void severalSelectedActionsNarrowIt()
    {
        fillJournal();
        actions()->selectRow(1);
        QCOMPARE(exported().size(), 7);
        actions()->selectionModel()->select(actions()->model()->index(3, 0),
                                            QItemSelectionModel::Select | QItemSelectionModel::Rows);
        QTRY_COMPARE(text("historyTotals"), totals(3, 1, 1, 0, u"Messages of the selected actions"_s));
        QCOMPARE(names(), u"6 1 2 3 4"_s);
        choose("historyOutcomes", actionhistory::Outcomes::Problems);
        QTRY_COMPARE(text("historyTotals"), totals(1, 0, 1, 0, u"Messages of the selected actions"_s));
        QCOMPARE(names(), u"3 4"_s);
    }

    void aFilterFindsARun()
    {
        fillJournal();
        QVERIFY(inRun(beginRun(RedriveAction::Remove), sampleLetter(8), Step::Done, RedriveAction::Remove));
        filter(u"Run 1"_s);
        QTRY_COMPARE(text("historyTotals"), totals(3, 0, 1, 0));
        QCOMPARE(actions()->model()->rowCount(), 1);
        QCOMPARE(names(), u"1 2 3 4"_s);
        filter(u" run #2"_s);
        QTRY_COMPARE(text("historyTotals"), totals(0, 1, 0, 0));
        QCOMPARE(names(), u"8"_s);
        filter(u"Run 12"_s);
        QTRY_COMPARE(text("historyTotals"), totals(0, 0, 0, 0));
        QCOMPARE(text("historyEmpty"), u"No matches."_s);
        QCOMPARE(names(), QString());
        QVERIFY(!actiontexts::namedRun(u"run 1 failed"_s));
    }

    void aFilterFindsAPersonsActionsAlsoWithoutPayloads()
    {
        fillJournal();
        const qint64 theirs = removed(sampleLetter(8), u"duplicate"_s);
        QCOMPARE(await(JournalArchive(*m_journal).empty({theirs}))->letters, 1);
        sql(u"UPDATE entries SET who='marta' WHERE id=%1"_s.arg(theirs));
        filter(u"Marta"_s);
        QTRY_COMPARE(text("historyTotals"), totals(0, 1, 0, 0));
        QCOMPARE(exported("person"), QStringList{u"marta"_s});
        QCOMPARE(names(), u"tx-8"_s);
    }

    void aMessageThatItsRunSentAgainCountsOnce()
    {
        const qint64 run = beginRun(RedriveAction::Replay);
        QVERIFY(
            await(m_journal->noteDiedAgain(inRun(run, sampleLetter(1), Step::Done), sampleLetter(2).key(), 5)).value());
        QTRY_COMPARE(text("historyTotals"), totals(1, 0, 1, 0));
        QVERIFY(inRun(run, sampleLetter(2), Step::Done));
        QTRY_COMPARE(text("historyTotals"), totals(1, 0, 0, 0));
    }

    void rowsThatAreNotLoadedAreIncluded()
    {
        constexpr int count = int(HistoryMessageModel::pageSize) + 20;
        const JournalEntry deletion{.broker = session()->broker(), .action = RedriveAction::Remove, .step = Step::Done};
        std::vector<DeadLetter> letters(count);
        std::vector<EntryClaim> claims(count);
        for (size_t i = 0; i < letters.size(); ++i) {
            letters[i] = sampleLetter(int(i));
            claims[i] = {&deletion, &letters[i]};
        }
        QVERIFY(await(m_journal->claimAll(claims)));
        sql(u"UPDATE entries SET id=1000+id*13, step='done'"_s); // several pieces of IDs
        QTRY_COMPARE(actions()->model()->rowCount(), ActionModel::pageSize);
        actions()->selectAll();
        QTRY_COMPARE(text("historyTotals"), totals(0, count, 0, 0));
        QCOMPARE(exported().size(), count);
        filter(u"orders"_s);
        QTRY_VERIFY(m_history->page().shown().isSearch());
        QCOMPARE(exported().size(), count);
    }

    void aStopOrAFailureLeavesTheFileAsItWas()
    {
        fillJournal();
        HistoryPage &page = m_history->page();
        QFile file(m_dir->filePath(u"old.csv"_s));
        QVERIFY(file.open(QFile::WriteOnly) && file.write("old") == 3);
        file.close();
        auto exporting = page.maintenanceBar().exportCsv(page.shownForExport(), file.fileName());
        QVERIFY(isOffered("trashStop"));
        find<QPushButton>("trashStop")->click();
        QCoro::waitFor(exporting);
        QCOMPARE(bannerText(), u"Export stopped. No file was written."_s);
        QVERIFY(file.open(QFile::ReadOnly));
        QCOMPARE(file.readAll(), "old");
        QCoro::waitFor(page.maintenanceBar().exportCsv(page.shownForExport(), m_dir->filePath(u"missing/a.csv"_s)));
        QVERIFY(bannerText().startsWith(u"Export failed"));
    }

    void theButtonAsksForAFile()
    {
        fillJournal();
        click("historyExportCsv");
        auto *dialog = find<QFileDialog>("trashFileDialog");
        QVERIFY(dialog);
        Q_EMIT dialog->fileSelected(m_dir->filePath(u"a.csv"_s));
        QTRY_VERIFY(bannerText().startsWith(u"Exported 7 rows"));
    }
};

QTEST_MAIN(HistoryExportTest)
#include "tst_historyexport.moc"
