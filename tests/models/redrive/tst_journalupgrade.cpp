// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journalfixture.h"

#include "journal/entries/followedentries.h"
#include "journal/journalworker.h"

#include "journal/trash/journalarchive.h"
#include "journal/marks/journalmarks.h"
#include "support/journalsteps.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::peek;
using test::sampleLetter;

//! A file as an earlier version left it (tests/data/journal), brought up to date by one process or by several.
class JournalUpgradeTest : public QObject, protected test::JournalFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("version");
        QTest::newRow("from 4") << u"4"_s;
        QTest::newRow("from 6") << u"6"_s;
        QTest::newRow("from 7") << u"7"_s;
        QTest::newRow("from 9") << u"9"_s;
    }
    void init()
    {
        QFETCH_GLOBAL(const QString, version);
        m_version = version;
        setUp();
        makeOldFile();
    }
    void cleanup() { tearDown(); }
    void keepsWhatItRemembers();
    void onlyEarlierAlertsMayHaveSignatures()
    {
        const bool hasAlerts = m_version != "4"_L1;
        const QString old
            = u"INSERT INTO alerts VALUES (1,1,'','','','q','','','','depth',1,0,'old',NULL,NULL,'','')"_s;
        QVERIFY(!hasAlerts || peek(m_file, old).isEmpty());
        Journal journal(m_file);
        QVERIFY(await(journal.addAlert({.detail = u"new"_s})));
        const auto alerts = await(journal.alerts(9)).value();
        QCOMPARE(alerts.size(), hasAlerts ? 2U : 1U);
        for (const AlertRecord &alert : alerts)
            QCOMPARE(alert.mayHaveSignature, alert.detail == "old"_L1);
    }
    void openEntriesKeepTheirReasons()
    {
        std::ignore = peek(m_file, u"UPDATE entries SET step='unknown', note=iif(id=1, 'reason: ticket 7', note)"_s);
        if (m_version == "9"_L1) // which has a column for them
            std::ignore = peek(m_file, u"UPDATE entries SET reason=iif(id=1, 'ticket 7', iif(id=3, 'why', ''))"_s);
        Journal journal(m_file);
        QCOMPARE(await(journal.entry(1))->reason, u"ticket 7"_s);
        QCOMPARE(await(journal.entry(2))->reason, QString());
        QCOMPARE(await(journal.entry(3))->reason, u"why"_s);
    }
    void earlierCopiesAreFoundThroughTheIndexes()
    {
        Journal journal(m_file);
        const JournalEntry sent = await(journal.entry(1)).value();
        const auto segments = await(callJournal(&journal, followedentries::segments, sent.broker, 0)).value();
        QCOMPARE(segments.size(), 1U);
        QCOMPARE(segments.front().run, 1);
        QCOMPARE(segments.front().origin, sent.letter.queue);
        QCOMPARE(segments.front().changedAt, sent.changedAt);
        QVERIFY(await(callJournal(&journal, followedentries::segments, sent.broker, sent.changedAt + 1))->empty());
        const auto entries = await(
            callJournal(&journal, followedentries::ofSegment, sent.broker, 0, segments.front().key, FollowedPlace()));
        QCOMPARE(entries.value().size(), 1U);

        const auto found = [&](const followedentries::Clues &clues) {
            return await(callJournal(&journal, followedentries::matching, sent.broker, 0, clues, 1)).value().size();
        };
        QCOMPARE(found({.transactionIds = {u"fix-1"_s, u"\"other"_s}}), 1U);
        QCOMPARE(found({.messageIds = {u"m-1"_s}}), 1U);
        QCOMPARE(found({.contentHashes = {entries->front().contentHash}}), 1U);
        QCOMPARE(found({.transactionIds = {u"m-1"_s}, .messageIds = {QString()}, .contentHashes = {"12345678"}}), 0U);
    }
    void stillGuardsAgainstSendingTwice();
    void keepsTheTablesMadeOnFirstUse();
    void isTheSameAsANewOne();
    void severalProcessesAtOnce();
    void killedWhileItIsBroughtUpToDate();
    void noRoomForIt();

private:
    //! The file with entries 1 (a republish that was done, of run 1), 2 (a replay of unknown outcome), 3 (a deletion).
    void makeOldFile();
    [[nodiscard]] std::unique_ptr<QProcess> helper() const
    {
        auto process = std::make_unique<QProcess>();
        process->setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process->start(QStringLiteral(REDRIVE_HELPER), {m_file, u"key"_s});
        return process;
    }
    void verifyWhole();

    QString m_version;
};

void JournalUpgradeTest::makeOldFile()
{
    QVERIFY(QDir().mkpath(QFileInfo(m_file).absolutePath()));
    QFile text(QStringLiteral(DLO_TEST_DATA "/journal/version-%1.sql").arg(m_version));
    QVERIFY(text.open(QIODevice::ReadOnly));
    {
        auto db = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"old"_s);
        db.setDatabaseName(m_file);
        QVERIFY(db.open());
        QSqlQuery query(db);
        QVERIFY(query.exec(u"PRAGMA journal_mode=WAL"_s));
        query.finish();
        for (const QByteArray &line : text.readAll().trimmed().split('\n')) {
            if (!line.startsWith("--"))
                QVERIFY2(query.exec(QString::fromUtf8(line)), qPrintable(query.lastError().text()));
        }
        query.finish();
        query.clear();
        db.close();
    }
    QSqlDatabase::removeDatabase(u"old"_s);
    QCOMPARE(peek(m_file, u"PRAGMA user_version"_s), QStringList{m_version});
}

void JournalUpgradeTest::verifyWhole()
{
    Journal journal(m_file);
    const auto entries = await(journal.entries());
    QVERIFY(entries);
    QCOMPARE(entries->size(), size_t(3));
    QCOMPARE(peek(m_file, u"PRAGMA user_version"_s), QStringList{u"17"_s});
    const JournalEntry &sent = entries->at(2);
    QCOMPARE(sent.id, 1);
    QCOMPARE(sent.letter, sampleLetter(1).key());
    QCOMPARE(sent.step, Step::Done);
    QCOMPARE(sent.newTransactionId, u"fix-1"_s);
    QCOMPARE(sent.newMessageId, u"m-1"_s);
    QCOMPARE(sent.run, 1);
    QVERIFY(!sent.diedAgainAt);
    QCOMPARE(await(journal.sentPayload(1)).value(), std::optional(QByteArray("{\"fixed\": 1}")));
    QCOMPARE(await(journal.kept(2))->payload.bytes(), sampleLetter(2).payload.bytes());
    QCOMPARE(entries->at(0).note, u"why"_s);
    const auto unfinished = await(journal.unfinished());
    QCOMPARE(unfinished->size(), size_t(1));
    QCOMPARE(unfinished->front().id, 2);
    const auto runs = await(journal.runs());
    QCOMPARE(runs->size(), size_t(1));
    QCOMPARE(runs->front().name, u"Monday's"_s);
    QCOMPARE(runs->front().diedAgain, 0);
}

void JournalUpgradeTest::keepsWhatItRemembers()
{
    verifyWhole();
    QVERIFY(!QTest::currentTestFailed());
    Journal journal(m_file);
    // What was sent before there was any following is followed from now on.
    const auto followed = await(journal.followed(entry().broker, 0));
    QCOMPARE(followed->size(), size_t(1));
    QCOMPARE(followed->front().id, 1);
    QCOMPARE(followed->front().contentHash.size(), 32);
    QCOMPARE(await(journal.noteDiedAgain(1, sampleLetter(4).key(), 5)), true);
    QCOMPARE(await(journal.runs())->front().diedAgain, 1);
    const auto alert = await(journal.addAlert({.queue = u"orders"_s}));
    QVERIFY(alert);
    QVERIFY(await(journal.acknowledgeAlert(*alert, u"seen"_s, 5)));
}

void JournalUpgradeTest::stillGuardsAgainstSendingTwice()
{
    Journal journal(m_file);
    QCOMPARE(await(test::claimEntry(&journal, entry(), sampleLetter(1))).error().code, u"sent-before"_s);
    QCOMPARE(await(test::claimEntry(&journal, entry(), sampleLetter(2))).error().code, u"unresolved"_s);
    DeadLetter sibling = sampleLetter(1);
    sibling.rowId = u"another row"_s;
    sibling.address.group = u"another group"_s;
    QCOMPARE(await(test::claimEntry(&journal, entry(), sibling)).error().code, u"sent-before"_s);
    QVERIFY(await(test::claimEntry(&journal, entry(), sampleLetter(4))));
}

void JournalUpgradeTest::keepsTheTablesMadeOnFirstUse()
{
    Journal journal(m_file);
    JournalArchive archive(journal);
    const bool hadThem = m_version != "4"_L1;
    const auto history = await(archive.history(entry().broker, sampleLetter(1)));
    QVERIFY(history);
    QCOMPARE(history->entries.back().entry.id, 1);
    QCOMPARE(history->seenAt.has_value(), hadThem);
    for (const QString &table : {u"run_notes"_s, u"verifications WHERE checked_at=1795946500000"_s})
        QCOMPARE(peek(m_file, u"SELECT count(*) FROM "_s + table), QStringList(QString::number(hadThem ? 1 : 0)));
    const auto marks = handledMarks(journal, entry().broker);
    QCOMPARE(await(marks->mark(sampleLetter(1).key())), m_version.toInt() < 7); // later files have the mark already
    const auto log = marks->logMarks(u"cluster"_s);
    QCOMPARE(await(log->mark({.log = u"id"_s, .handling = {.state = HandledState::Redriven}})), true);
    QCOMPARE(await(log->changes(0)).value().marks.size(), size_t(1));
}

//! The same columns and indexes, whichever way it came to be.
void JournalUpgradeTest::isTheSameAsANewOne()
{
    const QString fresh = m_dir->filePath(u"fresh.sqlite"_s);
    {
        Journal upgraded(m_file);
        Journal made(fresh);
        for (Journal *journal : {&upgraded, &made}) {
            JournalArchive archive(*journal);
            QVERIFY(await(archive.survey())); // creates the indexes for browsing
        }
    }
    for (const QString &table : {u"entries"_s, u"alerts"_s, u"runs"_s, u"pending_removals"_s}) {
        const auto sql = u"SELECT name||' '||type||' '||\"notnull\"||' '||ifnull(dflt_value,'') FROM "
                         "pragma_table_info('%1') ORDER BY name"_s.arg(table);
        QVERIFY(peek(fresh, sql).size() > 5);
        QCOMPARE(peek(m_file, sql), peek(fresh, sql));
    }
    const auto schema = u"SELECT sql FROM sqlite_master WHERE sql<>'' AND name<>'entries' ORDER BY name"_s;
    QCOMPARE(peek(m_file, schema), peek(fresh, schema));
}

void JournalUpgradeTest::severalProcessesAtOnce()
{
    std::vector<std::unique_ptr<QProcess>> processes;
    for (int i = 0; i < 4; ++i)
        processes.push_back(helper());
    for (const auto &process : processes) {
        while (!process->canReadLine() && process->waitForReadyRead(dlo::test::tryTimeout())) { }
        QCOMPARE(process->readLine().trimmed().size(), 64); // it could use the file
    }
    for (const auto &process : processes) {
        process->closeWriteChannel();
        QVERIFY(process->waitForFinished());
    }
    verifyWhole();
}

//! Whenever it is killed: the next finds all of the old file or all of the new one.
void JournalUpgradeTest::killedWhileItIsBroughtUpToDate()
{
    for (int round = 0; round < 8; ++round) {
        for (const QString &left : QFileInfo(m_file).dir().entryList(QDir::Files))
            QVERIFY(QFile::remove(QFileInfo(m_file).dir().filePath(left)));
        makeOldFile();
        const auto process = helper();
        QVERIFY(process->waitForStarted());
        // From when it opens the file, a little later each time.
        while (!QFile::exists(m_file + "-wal"_L1))
            QVERIFY(!process->waitForFinished(1));
        process->waitForReadyRead(2 * round);
        process->kill();
        QVERIFY(process->waitForFinished());
        verifyWhole();
        QVERIFY(!QTest::currentTestFailed());
    }
}

void JournalUpgradeTest::noRoomForIt()
{
    if (!test::FullDisk::isPossible())
        QSKIP("cannot be simulated here");
    {
        Journal journal(m_file);
        const test::FullDisk full;
        QCOMPARE(await(journal.ready()).error().code, u"journal"_s);
    }
    QCOMPARE(peek(m_file, u"PRAGMA user_version"_s), QStringList{m_version});
    verifyWhole();
}

QTEST_GUILESS_MAIN(JournalUpgradeTest)
#include "tst_journalupgrade.moc"
