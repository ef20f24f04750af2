// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulestore.h"
#include "application.h"
#include "journal/trash/journalarchive.h"
#include "payload/fix/change.h"
#include "monitoring/depth/depthhistory.h"
#include "journal/drafts/draftfile.h"
#include "messages/exchange/lettercsv.h"
#include "messages/search/searchmemory.h"
#include "redrive/plan/lettersimport.h"
#include "redrive/plan/planreader.h"
#include "redrive/plan/runkeeper.h"
#include "triage/notes/connectionnotes.h"
#include "session/profilestore.h"
#include "session/schemastore.h"
#include "session/secretstore.h"
#include "support/await.h"
#include "views/window/mainwindow.h"
#include "triage/history/redrivesummary.h"
#include "journal/journalworker.h"
#include "redrive/verification/verificationstore.h"

#include <QDirIterator>
#include <QDockWidget>
#include <QJsonDocument>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

namespace {

constexpr auto shop = "5c2c3e45-90c1-4e5b-b337-39a4c021bb0a"_L1;
constexpr auto broker = "queen http://127.0.0.1:26632"_L1;
constexpr auto keptPlan = "plans/d809a92e-6729-47e6-8fda-f6e046df458d.plan.jsonl"_L1;
constexpr EpochMs failedAt = 1'798'206'836'741;

QByteArray payloadOf(int n, int version = 7)
{
    return R"({"n":)" + QByteArray::number(n) + R"(, "version":)" + QByteArray::number(version)
        + R"(,"big":12345678901234567890,"p":1.10,"t":"caf\u00e9"})";
}

QByteArray contentsOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void compareLetter(const DeadLetter &letter, int n)
{
    QCOMPARE(letter.transactionId, u"t%1"_s.arg(n));
    QVERIFY(letter.rowId.startsWith(u"01a2ad7a-d005-700%1-"_s.arg(n, 0, 16)));
    QCOMPARE(letter.key().queue, u"orders"_s);
    QCOMPARE(letter.key().group, u"billing"_s);
    QCOMPARE(letter.home().partition, u"p"_s);
    QCOMPARE(letter.failedAt, failedAt);
    QCOMPARE(letter.retries, 0);
    QCOMPARE(letter.error, u"unknown payload version 7"_s);
    QCOMPARE(letter.payload.bytes(), payloadOf(n));
}

//! In any order.
void compareLetters(const PlannedLetters &letters, QList<int> numbers)
{
    for (const DeadLetter &letter : letters) {
        const int n = letter.transactionId.sliced(1).toInt();
        QVERIFY2(numbers.removeOne(n), qPrintable(letter.transactionId));
        compareLetter(letter, n);
    }
    QCOMPARE(numbers, QList<int>());
}

} // namespace

//! Opens a copy of everything that release 0.1.0 stored (tests/data/stored-0.1.0).
class TestStoredRelease : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_copy;

    [[nodiscard]] QString config(const QString &name) const
    {
        return m_copy->filePath(u"config/dead-letter-office/dead-letter-office/"_s + name);
    }
    [[nodiscard]] QString data(const QString &name) const
    {
        return m_copy->filePath(u"data/dead-letter-office/dead-letter-office/"_s + name);
    }
    [[nodiscard]] QString file(const QString &name) const { return m_copy->filePath(u"files/"_s + name); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_copy = std::make_unique<QTemporaryDir>();
        std::error_code error;
        std::filesystem::copy(DLO_TEST_DATA "/stored-0.1.0", m_copy->path().toStdString(),
                              std::filesystem::copy_options::recursive, error);
        QVERIFY2(!error, error.message().c_str());
    }
    //! No store took a file for damaged.
    void cleanup()
    {
        QDirIterator aside(m_copy->path(), {u"*.unreadable-*"_s, u"*.kept-*"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
        QVERIFY2(!aside.hasNext(), qPrintable(aside.next()));
    }

    void connections()
    {
        ProfileStore store(config(u"connections.json"_s));
        QVERIFY(store.load());
        const QUrl url(u"http://127.0.0.1:26632"_s);
        const std::vector<ConnectionProfile> expected{
            {.id = u"ae39a614-72a1-48c3-81ec-051cfcb17f13"_s, .name = u"live"_s, .url = url},
            {.id = shop, .name = u"shop"_s, .url = url},
            {.id = u"ea986337-fcbc-4fc2-8ed8-09becf638949"_s,
             .name = u"prod"_s,
             .url = url,
             .environment = Environment::Production,
             .readOnly = true}};
        QVERIFY(store.profiles() == expected);
    }

    void alertRule()
    {
        AlertRuleStore store(config(u"alerts.json"_s));
        QVERIFY(store.load());
        const std::vector<AlertRule> expected{{.id = u"435224a6-a5a2-43fe-8efd-7ea7553ca528"_s,
                                               .name = u"fixture-rule"_s,
                                               .enabled = true,
                                               .connection = shop,
                                               .queue = u"orders"_s,
                                               .kind = AlertKind::Depth,
                                               .limit = 20,
                                               .quietFor = std::chrono::seconds(900),
                                               .notify = true}};
        QVERIFY(store.rules() == expected);
    }

    void savedFilter()
    {
        QSettings settings(config(u"window.ini"_s), QSettings::IniFormat);
        const SearchMemory memory(settings);
        QCOMPARE(memory.named().size(), size_t(1));
        QCOMPARE(memory.named().front().name, u"fixture-filter"_s);
        QCOMPARE(memory.named().front().line, u"error:~\"version\" /n >= 0"_s);
        QCOMPARE(memory.lines(),
                 (QStringList{u"error:~\"version\" /n >= 0 and signature:~\"unknown payload version <n>\""_s,
                              u"error:~\"version\" /n >= 0"_s}));
    }

    void windowLayout()
    {
        Application office({.config = config({}), .data = data({})}, std::make_unique<MemorySecretStore>(), {});
        MainWindow &window = office.window();

        window.show();
        office.openPractice();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        for (const QString &name : {u"sidebar"_s, u"summaryPage"_s})
            QTRY_VERIFY(window.findChild<QWidget *>(name)->isVisible());
        QVERIFY(window.findChild<QDockWidget *>(u"dockActivity"_s)->isHidden()); // the docks have no checksum
    }

    void groupNoteStaysOnTheQueuesThatDoNotChangeIt()
    {
        const QByteArray key = "tunknown payload version <n>";
        test::loadedStore(data({}))->setNotes(
            {{shop}},
            {{{u"signature"_s, key, u"edited"_s}, {.text = u"new"_s}}, {{u"signature"_s, key, u"cleared"_s}, {}}});
        const NotesByQueue expected{{u"cleared"_s, {}},
                                    {u"edited"_s, {.text = u"new"_s}},
                                    {u"orders"_s, {.text = u"fixture-note"_s, .isUntied = true}}};
        const auto notes = test::loadedStore(data({}))->causeNotes({{shop}});
        QCOMPARE(notes.ofCause(key, {expected.keyBegin(), expected.keyEnd()}), expected);
    }

    void schema()
    {
        const SchemaStore store(data(u"schemas"_s));
        QVERIFY(store.has(shop, u"orders"_s));
        QCOMPARE(contentsOf(store.fileOf(shop, u"orders"_s)).trimmed(),
                 R"({"title":"fixture-schema","type":"object","properties":{"version":{"maximum":3}}})");
    }

    void draft()
    {
        DraftFile drafts(data(u"drafts.sqlite"_s), {});
        const auto entries = drafts.entries();
        QVERIFY(entries);
        QCOMPARE(entries->size(), size_t(1));
        QCOMPARE(entries->front().connection, shop);
        QCOMPARE(entries->front().letter.transactionId, u"t11"_s);
        QCOMPARE(entries->front().savedAt, 1'798'207'477'214);
        const auto record = drafts.read(shop, entries->front().letter);
        QVERIFY(record);
        QCOMPARE(record->document.payload, payloadOf(11));
        QVERIFY(record->text && record->text->isJson);
        QCOMPARE(QJsonDocument::fromJson(record->text->typed.toUtf8())["n"_L1].toInt(), 11);
        QVERIFY2(QJsonDocument::fromJson(record->text->typed.toUtf8())["t"_L1].toString().contains("fixture-draft"_L1),
                 qPrintable(record->text->typed));
    }

    void depthHistory()
    {
        DepthHistory history(data(u"depth.sqlite"_s));
        QVERIFY(history.open());
        const DepthKey orders{u"orders"_s, {}};
        QVERIFY(history.keys(broker).value() == std::vector{orders});
        const auto curves = history.curves(broker, {orders}, failedAt, failedAt + 15 * depthMinute, 10'000);
        QVERIFY(curves);
        QCOMPARE(curves->size(), size_t(1));
        const auto &runs = curves->front().runs;
        QVERIFY(!runs.empty());
        QCOMPARE(runs.front().front().last, 12);
        QCOMPARE(runs.back().back().last, 9);
        QCOMPARE(runs.back().back().until, 1'798'207'557'511);
        QCOMPARE((runs.back().back().until - runs.front().front().at) / depthMinute, 11);
    }

    void journalEntries()
    {
        Journal journal(data(u"journal.sqlite"_s));
        const auto entries = await(journal.entries());
        QVERIFY(entries);
        QCOMPARE(entries->size(), size_t(4));
        const auto compare = [&](qint64 id, RedriveAction action, Step step, int n, qint64 run, const QString &sentAs) {
            const JournalEntry &entry = entries->at(size_t(4 - id));
            QCOMPARE(entry.id, id);
            QCOMPARE(entry.action, action);
            QCOMPARE(entry.step, step);
            QCOMPARE(entry.letter.transactionId, u"t%1"_s.arg(n));
            QCOMPARE(entry.run, run);
            QCOMPARE(entry.newTransactionId, sentAs);
            QCOMPARE(entry.to.queue, action == RedriveAction::Remove ? QString() : u"orders"_s);
            QCOMPARE(entry.broker, broker);
            QCOMPARE(entry.connection, shop);
            QCOMPARE(entry.connectionName, u"shop"_s);
            QCOMPARE(entry.who, u"nobody"_s);
            compareLetter(await(journal.kept(id)).value(), n);
        };
        compare(1, RedriveAction::Remove, Step::Done, 0, 1, {});
        compare(2, RedriveAction::Replay, Step::Done, 1, 2, u"dlq:01a2ad7a-d005-7001-8da4-654fc5e25f6a"_s);
        compare(3, RedriveAction::Republish, Step::Done, 5, 3,
                u"fix-01a2ad7a-d005-7005-9aff-2075ed798e28-babbdda86268f436"_s);
        compare(4, RedriveAction::Republish, Step::Unknown, 4, 3,
                u"fix-01a2ad7a-d005-7004-b046-d87f5d0bee41-4f587989f02970f4"_s);
        QCOMPARE(entries->back().note, u"fixture-reason"_s);
        QCOMPARE(entries->back().at, 1'798'207'492'853);
        QCOMPARE(await(journal.sentPayload(3)).value(), payloadOf(5, 3));
        QCOMPARE(await(journal.sentPayload(4)).value(), payloadOf(4, 3));
        const auto unfinished = await(journal.unfinished()).value();
        QCOMPARE(unfinished.size(), size_t(1));
        QCOMPARE(unfinished.front().id, 4);
    }

    void trash()
    {
        Journal journal(data(u"journal.sqlite"_s));
        JournalArchive archive(journal);
        const auto page = await(archive.trash({}));
        QVERIFY(page);
        const std::array expected{std::pair(5, TrashFate::Removed), std::pair(1, TrashFate::Moved),
                                  std::pair(0, TrashFate::Removed)};
        QCOMPARE(page->letters.size(), expected.size());
        for (size_t i = 0; i < expected.size(); ++i) {
            QCOMPARE(page->letters[i].fate, expected[i].second);
            QCOMPARE(page->letters[i].kept, TrashKept::Whole);
            compareLetter(await(archive.letter(page->letters[i].entry.id)).value(), expected[i].first);
        }
    }

    void runs()
    {
        Journal journal(data(u"journal.sqlite"_s));
        const auto runs = await(journal.runs()).value();
        QCOMPARE(runs.size(), size_t(3));
        QCOMPARE(runs[2].action, RedriveAction::Remove);
        QCOMPARE(runs[1].action, RedriveAction::Replay);
        for (const RunRecord &ended : {runs[1], runs[2]}) {
            QCOMPARE(ended.state, RunRecord::State::Ended);
            QCOMPARE(ended.counts.matched(), 1);
            QCOMPARE(ended.counts.of(RowState::Done), 1);
        }
        const RunRecord &open = runs.front();
        QCOMPARE(open.name, u"fixture-run"_s);
        QCOMPARE(open.state, RunRecord::State::Open);
        QCOMPARE(open.counts.matched(), 4);
        QCOMPARE(open.counts.of(RowState::NotStarted), 2);
        QCOMPARE(open.counts.of(RowState::Unknown), 1);
        QCOMPARE(open.planFile, data(keptPlan));
    }

    void summaryTablesAreAddedByTheMigration()
    {
        const QString path = data(u"journal.sqlite"_s);
        const auto storedVersion = [&] { return qFromBigEndian<qint32>(contentsOf(path).sliced(60, 4).constData()); };
        QCOMPARE(storedVersion(), 5);
        QVERIFY(!contentsOf(path).contains("run_notes"));
        constexpr EpochMs checkedAt = failedAt + 3'600'000;
        {
            Journal journal(path);
            const auto runs = await(redrivesummary::runs(&journal)).value();
            QCOMPARE(runs.size(), size_t(3));
            QCOMPARE(runs.front().note.queues, QStringList{u"orders"_s});
            QCOMPARE(runs.front().unresolved, 1);
            QVERIFY(!runs.front().note.change && !runs.front().checkedAt);
            const verificationstore::Record held{
                {.run = 2}, {.reason = Verification::Reason::None, .at = checkedAt}, checkedAt};
            QVERIFY(await(callJournal(&journal, verificationstore::write, held)));
        }
        QCOMPARE(storedVersion(), 17);
        Journal journal(path);
        QCOMPARE(await(redrivesummary::runs(&journal)).value()[1].checkedAt, std::optional(checkedAt));
    }

    void aRunsPatchIsNotExportedAndGoesWithTheTrash()
    {
        const QString path = data(u"journal.sqlite"_s);
        {
            Journal journal(path);
            JournalArchive archive(journal);
            QCOMPARE(await(archive.empty({1})).value().letters, 1); // before there is a note
            const auto fix = Change::of({.steps = {step::Set{u"/name"_s, "\"Meyer\"", "\"Meier\""}}});
            const SavedPlan plan{.head = {.action = RedriveAction::Republish, .change = fix.value()}};
            QVERIFY(await(redrivesummary::storeNote(&journal, 3, plan)));
            const auto note = [&] { return await(redrivesummary::runs(&journal)).value().front().note; };

            const QString exported = file(u"journal-export.jsonl"_s);
            QCOMPARE(await(archive.exportJournal({.file = exported})).entries, 4);
            QVERIFY(!contentsOf(exported).contains("Meier"));

            QCOMPARE(await(archive.empty({2})).value().letters, 1); // of another run
            QVERIFY(note().patch.contains(u"Meier"_s));
            QCOMPARE(await(archive.empty({3})).value().letters, 1);
            QCOMPARE(note().patch, QString());
            QCOMPARE(note().change, std::optional(RunNote::Kind::Steps));
        }
        QVERIFY(!contentsOf(path).contains("Meier") && !contentsOf(path + "-wal"_L1).contains("Meier"));
    }

    void interruptedRunIsTakenOverFromAnotherFolder()
    {
        const QString orphan = data(u"plans/orphan.plan.jsonl"_s);
        QVERIFY(QFile::copy(data(keptPlan), orphan));
        for (const QString &path : {data(keptPlan), orphan}) {
            QFile plan(path);
            QVERIFY(plan.open(QIODevice::ReadWrite));
            QVERIFY(plan.setFileTime(QDateTime::currentDateTime().addDays(-2), QFileDevice::FileModificationTime));
        }
        Journal journal(data(u"journal.sqlite"_s));
        RunKeeper::sweep(&journal);
        QTRY_VERIFY(!QFile::exists(orphan)); // the last one in the order of the sweep

        const auto rest = await(RunKeeper::take(&journal, 3));
        QVERIFY2(rest, qPrintable(rest ? QString() : rest.error().code.text()));
        compareLetters(rest->plan.letters, {2, 3});
        QCOMPARE(rest->before.of(RowState::Done), 1);
        QCOMPARE(rest->before.of(RowState::Unknown), 1);

        QVERIFY(await(journal.leaveRun(3)));
        QVERIFY(await(RunKeeper::giveUp(&journal, 3)));
        QVERIFY(!QFile::exists(data(keptPlan)));
    }

    void plans_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QList<int>>("letters");
        QTest::addColumn<bool>("paced");
        QTest::newRow("remove") << u"files/remove.plan.jsonl"_s << RedriveAction::Remove << QString() << QList{0}
                                << false;
        QTest::newRow("replay") << u"files/replay.plan.jsonl"_s << RedriveAction::Replay << QString() << QList{1}
                                << false;
        QTest::newRow("republish") << u"files/republish.plan.jsonl"_s << RedriveAction::Republish << u"fixture-run"_s
                                   << QList{2, 3, 4, 5} << false;
        QTest::newRow("waiting") << u"files/waiting.plan.jsonl"_s << RedriveAction::Republish << QString()
                                 << QList{6, 7} << true;
        QTest::newRow("kept") << QString(u"data/dead-letter-office/dead-letter-office/"_s + keptPlan)
                              << RedriveAction::Republish << u"fixture-run"_s << QList{2, 3, 4, 5} << false;
    }
    void plans()
    {
        QFETCH(const QString, path);
        QFETCH(const QList<int>, letters);
        QFETCH(const bool, paced);
        const auto plan = openPlan({.file = m_copy->filePath(path)});
        QVERIFY2(plan, qPrintable(plan ? QString() : plan.error().error.code.text()));
        const PlanHead &head = plan->head;
        QTEST(head.action, "action");
        QTEST(head.name, "name");
        QCOMPARE(head.program, u"0.1.0"_s);
        QCOMPARE(head.who, u"nobody"_s);
        // What it sent in 0.1.0 went under ids of that journal, and must meet them again.
        QCOMPARE(head.ids, IdScheme::PerJournal);
        QCOMPARE(head.overrides, Overrides());
        QVERIFY(head.account.isEmpty());
        QCOMPARE(head.broker, broker);
        QVERIFY(!head.to && head.removeOriginal);
        QCOMPARE(head.reason, head.action == RedriveAction::Remove ? u"fixture-reason"_s : QString());
        QCOMPARE(head.pace.concurrency, 8);
        QCOMPARE(head.pace.perSecond, paced ? std::optional(50.0) : std::nullopt);
        QCOMPARE(head.pace.keepOrder, paced);
        const bool patches = head.action == RedriveAction::Republish;
        QVERIFY(head.change.specification().steps
                == (patches ? FixSteps{step::Merge{contentsOf(file(u"fix.json"_s))}} : FixSteps()));
        QCOMPARE(head.change.apply(payloadOf(2)).value().bytes, payloadOf(2, patches ? 3 : 7));
        compareLetters(plan->letters, letters);
    }

    void exports()
    {
        const auto imported = importLetters({.file = file(u"letters.jsonl"_s)});
        QVERIFY(imported);
        QVERIFY(imported->ending.isWhole());
        compareLetters(imported->plan.letters, {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11});

        // The CSV is never read back: scripts rely on the same letters giving the same columns.
        QByteArray csv = lettercsv::header();
        QVERIFY(csv.trimmed().endsWith("id,queue,partition,group,failed at,error,retries,size"));
        const QByteArray stored = contentsOf(file(u"letters.csv"_s));
        QVERIFY(stored.startsWith(csv));
        for (const DeadLetter &letter : imported->plan.letters) {
            const QByteArray row = lettercsv::row(letter).bytes();
            QVERIFY2(stored.contains(row), row.constData());
            csv += row;
        }
        QCOMPARE(csv.size(), stored.size());
    }
};

QTEST_MAIN(TestStoredRelease)
#include "tst_storedrelease.moc"
#include "support/loadedstore.h"
