// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrivefixture.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! purge, import and trash.
class CommandTrashTest : public QObject, protected CommandRedriveFixture
{
    Q_OBJECT

    [[nodiscard]] Ended command(const QString &line) const
    {
        return run(line.split(u' ').replaceInStrings(u"PLAN"_s, m_plan).replaceInStrings(u"FILE"_s, exported()));
    }
    [[nodiscard]] QString exported() const { return m_program->path(u"export.jsonl"_s); }
    [[nodiscard]] int depth() const { return m_broker->deadLetters(u"refunds"_s); }

private Q_SLOTS:
    void init()
    {
        serve({.profile = practice::Profile::Raft27});
        bury(3);
    }

    void purgeNeedsReasonAndConfirmation()
    {
        QCOMPARE(command(u"purge refunds --yes"_s).code, 2);
        QCOMPARE(command(u"purge refunds --reason cleanup"_s).code, 2);
        QCOMPARE(command(u"purge refunds --reason cleanup --yes --group="_s).code, 2);
        QCOMPARE(command(u"purge nowhere --reason cleanup --yes"_s).code, 10);
        m_program->save({{.id = u"id"_s,
                          .name = u"live"_s,
                          .kind = u"queen"_s,
                          .url = m_broker->url(),
                          .environment = Environment::Production}});
        QCOMPARE(command(u"purge refunds --reason cleanup --yes"_s).code, 5);
        QCOMPARE(depth(), 3);

        const Ended purged = command(u"purge refunds --reason cleanup --yes --unlock live --json"_s);
        QVERIFY2(purged.code == 0, purged.error.constData());
        QCOMPARE(object(purged.out)["purge"_L1].toObject()["removed"_L1].toInt(), 3);
        QCOMPARE(purged.lines().size(), 1);
        QCOMPARE(depth(), 0);
        QCOMPARE(m_program->run({u"trash"_s, u"--json"_s}).out.count(R"("payload":"kept")"), 3);
        QCOMPARE(command(u"find nothing-has-this"_s).code, 0);
        const Ended again = command(u"purge refunds --reason cleanup --yes --unlock live --json"_s);
        QCOMPARE(again.code, 0);
        QCOMPARE(object(again.out)["purge"_L1].toObject()["removed"_L1].toInt(-1), 0);
    }

    //! The commands of a test have no keychain.
    void purgeLeavesWhatTheTrashCannotKeep()
    {
        const QString queue = u"customers"_s; // encrypted
        m_broker = std::make_unique<practice::PracticeBroker>(
            practice::Options{.profile = practice::Profile::Raft27, .consumers = false});
        QVERIFY(m_broker->start());
        m_url = {u"--url"_s, m_broker->url().toString()};
        m_broker->addDeadLetter(queue, u"p"_s, u"own"_s, u"a"_s, R"({"pin":4711})", u"broken"_s);
        const int before = m_broker->deadLetters(queue);
        const QString purge = u"purge customers --group own --reason cleanup --yes"_s;
        for (const QString &option : {QString(), u" --option encryptTrash=no"_s}) {
            const Ended refused = command(purge + option);
            QCOMPARE(refused.code, 5);
            QVERIFY2(refused.error.contains(option.isEmpty() ? "keychain" : "switched off"), refused.error.constData());
            QCOMPARE(m_broker->deadLetters(queue), before);
        }
        QCOMPARE(command(purge + u" --allow irreversible"_s).code, 0);
        QCOMPARE(m_broker->deadLetters(queue), before - 1);
    }

    void brokerPurgeNeedsTheOverrideAndLeavesAGapInSearches()
    {
        QCOMPARE(command(u"purge refunds --reason cleanup --yes --allow broker-purge"_s).code, 0);
        QCOMPARE(depth(), 0);
        QCOMPARE(object(m_program->run({u"journal"_s, u"--json"_s}).out)["note"_L1].toString(),
                 u"3; reason: cleanup"_s);
        const Ended searched = command(u"find nothing-has-this --json"_s);
        QCOMPARE(searched.code, 6);
        QVERIFY2(searched.error.contains("bulk-actions"), searched.error.constData());
    }

    void importPublishesAnExport()
    {
        QCOMPARE(command(u"export refunds FILE"_s).code, 0);
        QCOMPARE(command(u"import FILE PLAN --to-queue copies"_s).code, 0);
        QVERIFY(m_broker->messages(u"copies"_s).empty());
        QCOMPARE(command(u"import FILE PLAN"_s).code, 11);
        QCOMPARE(command(u"import PLAN FILE"_s).code, 8);
        QCOMPARE(sumOf(redrive({u"--allow=new-queue"_s}))["done"_L1].toInt(), 3);
        const auto copies = m_broker->messages(u"copies"_s);
        QCOMPARE(copies.size(), 3U);
        QVERIFY(copies.front().payload.endsWith("\"v\":1.10}"));
        QCOMPARE(depth(), 3);

        QFile file(exported());
        QVERIFY(file.resize(file.size() - 10));
        const Ended cut = command(u"import FILE PLAN --overwrite --json"_s);
        QCOMPARE(cut.code, 6);
        QVERIFY(cut.error.contains("file-incomplete") && !cut.error.contains("duplicates-not-checked"));
        QCOMPARE(object(cut.out)["plan"_L1].toObject()["letters"_L1].toInt(), 3);
    }

    void importPublishesPayloadsOnce()
    {
        QFile file(exported());
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("{\"v\": 1.10}\r\n{\"v\": 1.10}\r\n{v}\r\n") > 0);
        file.close();
        QCOMPARE(command(u"import FILE PLAN"_s).code, 2);
        const Ended planned = command(u"import FILE PLAN --to-queue copies"_s);
        QCOMPARE(planned.code, 6);
        QVERIFY2(planned.error.contains("detected: --format jsonl") && planned.error.contains("line 3, column 2"),
                 planned.error.constData());
        QVERIFY(planned.error.contains("will be sent again"));
        QCOMPARE(sumOf(redrive({u"--allow=new-queue"_s}))["done"_L1].toInt(), 2);
        QCOMPARE(command(u"import FILE PLAN --to-queue copies --overwrite"_s).code, 6);
        QVERIFY(redrive().code != 0);
        const auto copies = m_broker->messages(u"copies"_s);
        QCOMPARE(copies.size(), 2U);
        QCOMPARE(copies.back().payload, "{\"v\": 1.10}");
    }

    void importOfADumpWarnsOfDuplicates()
    {
        QFile file(exported());
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write("{\"topic\":\"t\",\"partition\":0,\"offset\":0,\"ts\":1,\"key\":null,\"payload\":\"{}\"}\n")
                > 0);
        file.close();
        const Ended planned = command(u"import FILE PLAN --to-queue copies --json"_s);
        QVERIFY2(planned.code == 0 && planned.error.contains("duplicates-not-checked"), planned.error.constData());
    }

    void trashListsAndRestores()
    {
        QCOMPARE(plan(u"remove"_s, {u"--reason"_s, u"obsolete"_s}).code, 0);
        QCOMPARE(redrive().code, 0);
        QCOMPARE(command(u"trash --json"_s).lines().size(), 3);
        QCOMPARE(command(u"trash --limit 2"_s).out.count("obsolete"), 2);
        const Ended found = command(u"trash --search letter-1 --json"_s);
        QCOMPARE(found.lines().size(), 1);
        QCOMPARE(object(found.out)["payload"_L1].toString(), u"kept"_s);
        const QString entry = QString::number(object(found.out)["entry"_L1].toInteger());

        QCOMPARE(command(u"trash "_s + entry).code, 2);
        QCOMPARE(command(u"trash 999 --plan PLAN --overwrite"_s).code, 10);
        QCOMPARE(command(u"trash %1 --plan PLAN --overwrite --to-queue restored"_s.arg(entry)).code, 0);
        QCOMPARE(redrive({u"--allow=new-queue"_s}).code, 0);
        const auto restored = m_broker->messages(u"restored"_s);
        QCOMPARE(restored.size(), 1U);
        QCOMPARE(restored.front().payload, "{\"n\":1,\"v\":1.10}");

        const Ended printed = command(u"trash %1 --plan - --to-queue piped --json"_s.arg(entry));
        QVERIFY2(printed.code == 0, printed.error.constData());
        QCOMPARE(object(printed.errorLines().constLast())["plan"_L1]["letters"_L1].toInt(), 1);
        const auto process = m_program->start(
            QStringList{u"redrive"_s, u"-"_s, u"--run"_s, u"--yes-sent-before"_s, u"--allow=new-queue"_s} + m_url);
        process->write(printed.out);
        process->closeWriteChannel();
        QCOMPARE(Program::ended(*process).code, 0);
        const auto piped = m_broker->messages(u"piped"_s);
        QCOMPARE(piped.size(), 1U);
        QCOMPARE(piped.front().payload, restored.front().payload);
    }
};

QTEST_GUILESS_MAIN(CommandTrashTest)
#include "tst_commandtrash.moc"
