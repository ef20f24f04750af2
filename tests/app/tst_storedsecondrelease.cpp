// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "application.h"
#include "journal/trash/journalarchive.h"
#include "redrive/plan/lettersimport.h"
#include "redrive/plan/planreader.h"
#include "session/brokerkey.h"
#include "session/profilestore.h"
#include "redrive/plan/savedfix.h"
#include "session/secretstore.h"
#include "support/await.h"
#include "views/messages/message/historytexts.h"
#include "views/common/text/entrytexts.h"
#include "views/common/text/trashtexts.h"
#include "views/window/mainwindow.h"

#include <QDirIterator>
#include <QDockWidget>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

//! Opens a copy of everything that commit 1b778c07 stored (tests/data/stored-1b778c07).
class TestStoredSecondRelease : public QObject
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
        std::filesystem::copy(DLO_TEST_DATA "/stored-1b778c07", m_copy->path().toStdString(),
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
        QVERIFY(store.faults().empty());
        QStringList read;
        for (const ConnectionProfile &profile : store.profiles())
            read.append(u"%1 %2 %3"_s.arg(profile.name, profile.kind, profile.url.toString(QUrl::FullyEncoded)));
        QCOMPARE(read,
                 (QStringList{u"shop queen http://127.0.0.1:26633"_s, u"events kafka kafka://127.0.0.1:22075"_s,
                              u"jobs rabbitmq amqp://127.0.0.1:20994/%2F"_s, u"cloud sqs http://127.0.0.1:9"_s}));
        QCOMPARE(store.profiles()[2].user, u"admin"_s);
        QCOMPARE(store.profiles()[2].options.value(u"managementUrl"_s), u"http://127.0.0.1:22503"_s);
        QCOMPARE(store.profiles()[3].environment, Environment::Production);
        QVERIFY(store.profiles()[3].readOnly);
    }

    void savedFix()
    {
        const auto fixes = test::loadedStore(data({}))->fixes();
        QCOMPARE(fixes.size(), size_t(1));
        QCOMPARE(fixes.front().name, u"fixture-fix"_s);
        QCOMPARE(fixes.front().change.apply(R"({"version":7,"p":1.10})"_ba).value().bytes, R"({"version":3,"p":1.10})");
    }

    void runs()
    {
        Journal journal(data(u"journal.sqlite"_s));
        const auto runs = await(journal.runs()).value();
        QList<qsizetype> done;
        QList<Settlement> settlements;
        for (const RunRecord &run : runs) {
            QCOMPARE(run.state, RunRecord::State::Ended);
            QVERIFY(!run.firstLetter.rowId.isEmpty());
            done.prepend(run.counts.of(RowState::Done));
            settlements.prepend(settlementOf(run.broker, run.firstLetter));
        }
        QCOMPARE(done, (QList<qsizetype>{1, 2, 1, 1, 1}));
        using enum Settlement;
        QCOMPARE(settlements, (QList{Delete, MarkHandled, MarkHandled, Delete, Delete}));
    }

    void trash_data()
    {
        QTest::addColumn<qint64>("id");
        QTest::addColumn<QByteArray>("payloadStart");
        QTest::addColumn<QString>("fate");
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("history");
        QTest::newRow("Queen republish") << 1LL << R"({"orderId":8217,"version":7,)"_ba << u"Republished and deleted"_s
                                         << u"Republish and delete"_s << u"was deleted"_s;
        for (const qint64 id : {2, 3})
            QTest::addRow("Kafka republish %lld", id)
                << id << QByteArray(R"({"v":7,"kafka":)" + QByteArray::number(id - 1) + R"(,"p":1.10})")
                << u"Republished and marked"_s << u"Republish and mark"_s << u"marked as redriven"_s;
        QTest::newRow("Kafka discard") << 4LL << R"({"v":7,"kafka":3,"p":1.10})"_ba << u"Discarded"_s << u"Discard"_s
                                       << u"stays on the broker"_s;
        QTest::newRow("RabbitMQ republish")
            << 5LL << R"({"v":7,"rabbit":0,"p":1.10})"_ba << u"Republished and deleted"_s << u"Republish and delete"_s
            << u"was deleted"_s;
        QTest::newRow("RabbitMQ delete") << 6LL << R"({"v":7,"rabbit":1,"p":1.10})"_ba << u"Deleted"_s << u"Delete"_s
                                         << u"deleted"_s;
    }
    void trash()
    {
        QFETCH(const qint64, id);
        QFETCH(const QByteArray, payloadStart);
        QFETCH(const QString, history);
        Journal journal(data(u"journal.sqlite"_s));
        JournalArchive archive(journal);
        const auto page = await(archive.trash({})).value();
        QCOMPARE(page.letters.size(), size_t(6));
        const TrashedLetter &trashed = page.letters[size_t(6 - id)];
        QCOMPARE(trashed.kept, TrashKept::Whole);
        QVERIFY(await(archive.letter(id)).value().payload.view().startsWith(payloadStart));
        QTEST(trashtexts::fate(trashed), "fate");
        QTEST(entrytexts::action(trashed.entry), "action");
        const QString sentence = historytexts::sentence({.entry = trashed.entry});
        QVERIFY2(sentence.contains(history, Qt::CaseInsensitive), qPrintable(sentence));
    }

    void aStreamsMessageOnTheSameBrokerWasMarked()
    {
        Journal journal(data(u"journal.sqlite"_s));
        TrashedLetter trashed{.entry = await(journal.entry(6)).value()};
        trashed.entry.letter.rowId.replace("-1-of-1"_L1, "-at-7"_L1);
        QCOMPARE(trashtexts::fate(trashed), u"Discarded"_s);
        const QString sentence = historytexts::sentence({.entry = trashed.entry});
        QVERIFY2(sentence.contains("stays on the broker"_L1), qPrintable(sentence));
    }

    void kafkaMarks()
    {
        Journal journal(data(u"journal.sqlite"_s));
        const auto marks = handledMarks(journal, QString())->logMarks(u"EF991qeUFjoG_FqJnTiy3A"_s);
        const auto changes = await(marks->changes(0)).value();
        QCOMPARE(changes.marks.size(), size_t(3));
        for (qint64 offset = 0; const LogMark &mark : changes.marks) {
            QCOMPARE(mark.offset, offset++);
            QCOMPARE(mark.handling.state, mark.offset < 2 ? HandledState::Redriven : HandledState::Discarded);
        }
        QCOMPARE(changes.marks.back().handling.reason, u"fixture-discard"_s);
    }

    void plans_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<int>("letters");
        QTest::addColumn<bool>("keepsOrder");
        QTest::newRow("delete") << RedriveAction::Remove << 1 << false;
        QTest::newRow("discard") << RedriveAction::Remove << 1 << false;
        QTest::newRow("kafka") << RedriveAction::Republish << 2 << false;
        QTest::newRow("queen") << RedriveAction::Republish << 1 << true;
        QTest::newRow("rabbit") << RedriveAction::Republish << 1 << false;
        QTest::newRow("waiting") << RedriveAction::Replay << 33 << true;
    }
    void plans()
    {
        const auto plan = openPlan({.file = file(QString::fromLatin1(QTest::currentDataTag()) + ".plan.jsonl"_L1)});
        QVERIFY2(plan, qPrintable(plan ? QString() : plan.error().error.code.text()));
        QTEST(plan->head.action, "action");
        QTEST(int(plan->letters.size()), "letters");
        QTEST(plan->head.pace.keepOrder, "keepsOrder");
        for (const DeadLetter &letter : plan->letters)
            QVERIFY(letter.payload.view().startsWith('{'));
    }

    void exportedMessages()
    {
        const auto imported = importLetters({.file = file(u"orders.jsonl"_s)});
        QVERIFY(imported);
        QVERIFY(imported->ending.isWhole());
        QCOMPARE(imported->plan.letters.size(), size_t(33));
        QCOMPARE(imported->plan.letters.front().error, u"order 8129: customer is missing"_s);
    }

    void theMaximisedLayoutOpensWithItsChart_data()
    {
        QTest::addColumn<bool>("connectsWhileHidden");
        QTest::newRow("shown first") << false;
        QTest::newRow("connected in the tray") << true;
    }
    void theMaximisedLayoutOpensWithItsChart()
    {
        QFETCH(const bool, connectsWhileHidden);
        QVERIFY(QFile::copy(m_copy->filePath(u"window-maximised.ini"_s), config(u"window.ini"_s)));
        for (int start = 0; start < 2; ++start) {
            Application office({.config = config({}), .data = data({})}, std::make_unique<MemorySecretStore>(), {});
            MainWindow &window = office.window();
            if (!connectsWhileHidden)
                window.show();
            office.openPractice();
            window.show();
            QVERIFY(QTest::qWaitForWindowExposed(&window));
            QVERIFY(window.isMaximized());
            QTRY_VERIFY(window.findChild<QWidget *>(u"depthPane"_s)->isVisible());
            window.showPane(Pane::Messages);
            QVERIFY(window.findChild<QWidget *>(u"letterPane"_s)->isVisible());
            QVERIFY(window.findChild<QDockWidget *>(u"dockAlerts"_s)->isHidden());
            QVERIFY(window.close());
        }
    }
};

QTEST_MAIN(TestStoredSecondRelease)
#include "tst_storedsecondrelease.moc"
#include "journal/marks/journalmarks.h"
#include "support/loadedstore.h"
