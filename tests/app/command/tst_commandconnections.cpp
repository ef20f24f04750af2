// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/ezghpractice.h"
#include "program.h"
#include "support/await.h"

#include "command/command.h"
#include "command/connectionedits.h"
#include "journal/journal.h"
#include "practice/practicebroker.h"
#include "session/profileentry.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "support/journalsteps.h"

#include <QDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Saving and removing connections without the window, and what commands do with a damaged file.
class TestCommandConnections : public QObject
{
    Q_OBJECT

    //! Shares its entries with the test, because the context owns its keychain.
    struct SharedKeychain final : SecretStore
    {
        SecretStore *real = nullptr;
        QCoro::Task<Result<Secret>> read(QString entry) override { return real->read(entry); }
        QCoro::Task<Result<void>> write(QString entry, Secret secret) override { return real->write(entry, secret); }
        QCoro::Task<Result<void>> remove(QString entry) override { return real->remove(entry); }
    };

    std::unique_ptr<Program> m_program;
    MemorySecretStore m_keychain;

    [[nodiscard]] QString config() const { return m_program->path(u"config/dead-letter-office/dead-letter-office"_s); }
    [[nodiscard]] QString file() const { return config() + u"/connections.json"_s; }
    [[nodiscard]] Ended run(const QString &line) const { return m_program->run(line.split(u' ')); }

    //! `connections` in this process, which is quicker and has a keychain.
    int connections(const QString &line, const QByteArrayList &variables = {})
    {
        const auto arguments = connectionsPage().read(line.split(u' '));
        if (!arguments)
            return int(ExitCode::Usage);
        for (const QByteArray &variable : variables)
            qputenv(variable.split('=').at(0).constData(), variable.split('=').at(1));
        auto keychain = std::make_unique<SharedKeychain>();
        keychain->real = &m_keychain;
        CommandOutput out(CommandOutput::Form::Text, true);
        CommandContext context(*arguments, {.config = config(), .data = QFileInfo(m_program->journalFile()).path()},
                               EnvironmentCredential::take(), std::move(keychain), out);
        return int(await(runConnections(&context)));
    }
    [[nodiscard]] std::vector<ConnectionProfile> saved() const
    {
        ProfileStore store(file());
        return store.load() ? store.profiles() : std::vector<ConnectionProfile>();
    }
    QByteArray kept(const QString &entry)
    {
        return await(m_keychain.read(entry)).value_or(Secret()).reveal().toByteArray();
    }
    void write(const QByteArray &bytes) const
    {
        QDir().mkpath(config());
        QFile out(file());
        QVERIFY(out.open(QIODevice::WriteOnly));
        QCOMPARE(out.write(bytes), bytes.size());
    }
    [[nodiscard]] QByteArray content() const
    {
        QFile in(file());
        return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
    }

private Q_SLOTS:
    void init() { m_program = std::make_unique<Program>(); }

    void addsEveryBroker_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("expected"); // kind, credential, user and polling interval
        QTest::newRow("queen") << u"--url 127.0.0.1:1 --poll 2min"_s << u"queen none  120"_s;
        QTest::newRow("ezgh") << u"--kind ezgh --url 127.0.0.1:1"_s << u"ezgh api-key  10"_s;
        QTest::newRow("sqs") << u"--kind sqs --url 127.0.0.1:1 --region eu-west-1"_s << u"sqs ambient  60"_s;
        QTest::newRow("sqs key") << u"--kind sqs --url 127.0.0.1:1 --user AKID"_s << u"sqs access-key AKID 60"_s;
        QTest::newRow("rabbitmq") << u"--url amqp://127.0.0.1:1 --user ann"_s << u"rabbitmq user-login ann 10"_s;
        QTest::newRow("kafka") << u"--kind kafka --url 127.0.0.1:1,127.0.0.1:2"_s << u"kafka none  10"_s;
    }
    void addsEveryBroker()
    {
        QFETCH(QString, options);
        QFETCH(QString, expected);
        QCOMPARE(connections(u"add shop "_s + options), 0);
        const ConnectionProfile profile = saved().at(0);
        QCOMPARE(profile.name, u"shop"_s);
        QCOMPARE(u"%1 %2 %3 %4"_s.arg(profile.kind, profileentry::credentialKinds[size_t(profile.credentialKind)],
                                      profile.user, QString::number(profile.samplePace)),
                 expected);
        QCOMPARE(connections(u"add shop "_s + options), 5);
        QCOMPARE(saved().size(), size_t(1));
    }

    void setsAndRemovesLinks()
    {
        QCOMPARE(connections(u"add shop --url 127.0.0.1:1 --link A=ftp://a.example"_s), int(ExitCode::Usage));
        QCOMPARE(connections(u"add shop --url 127.0.0.1:1 --link A=https://a.example/{trace}"_s), 0);
        const QByteArray listed = run(u"connections --json"_s).out;
        QCOMPARE(connections(u"links shop --link B=http://b.example --link A=https://a.example/?t={time:ms}"_s), 0);
        const Ended printed = run(u"connections links shop"_s);
        QCOMPARE(printed.lines(), (QByteArrayList{"A = https://a.example/?t={time:ms}", "B = http://b.example"}));
        QCOMPARE(printed.error, QByteArray());
        QCOMPARE(run(u"connections --json"_s).out, listed); // with the broker's key

        const ConnectionProfile before = saved().at(0);
        QCOMPARE(connections(u"links shop --remove-link A --link C=https://{trace}/"_s), int(ExitCode::Usage));
        QCOMPARE(connections(u"links shop --remove-link C"_s), int(ExitCode::Usage));
        QVERIFY(saved().at(0) == before);
        QCOMPARE(connections(u"links shop --remove-link A --remove-link B"_s), 0);
        QVERIFY(saved().at(0).options.isEmpty());
    }

    void savesNothingInvalid_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<int>("code");
        const QString add = u"add a --url 127.0.0.1:1 "_s;
        QTest::newRow("no broker") << u"add a"_s << 2;
        QTest::newRow("no name") << u"add --url 127.0.0.1:1"_s << 2;
        QTest::newRow("scheme") << u"add a --url ftp://127.0.0.1:1"_s << 2;
        QTest::newRow("no user") << u"add a --url amqp://127.0.0.1:1"_s << 2;
        QTest::newRow("no certificate") << u"add a --url amqp://127.0.0.1:1 --credential none"_s << 2;
        QTest::newRow("password as an argument") << QString(add + u"--user ann:hush"_s) << 2;
        QTest::newRow("credential of another broker") << QString(add + u"--credential ambient"_s) << 2;
        QTest::newRow("environment") << QString(add + u"--environment prod"_s) << 2;
        QTest::newRow("option of remove") << QString(add + u"--yes"_s) << 2;
        QTest::newRow("no secret to save") << QString(add + u"--credential token --save-secrets"_s) << 4;
        QTest::newRow("missing CA") << QString(add + u"--ca-file missing.pem"_s) << 8;
    }
    void savesNothingInvalid()
    {
        QFETCH(QString, line);
        QFETCH(int, code);
        QCOMPARE(connections(line), code);
        QVERIFY(!QFile::exists(file()));
    }

    void secretsReachTheKeychainOnRequestAndLeaveWithTheConnection()
    {
        const QByteArrayList variables{"DLO_TOKEN=Bearer hush-token\n", "DLO_PROXY_PASSWORD=hush-proxy"};
        const QString options = u" --url 127.0.0.1:1 --proxy http://ann@127.0.0.1:2"_s;
        QCOMPARE(connections(u"add unasked"_s + options, variables), 0);
        QCOMPARE(kept(saved().at(0).id), QByteArray());
        QCOMPARE(connections(u"add asked --save-secrets"_s + options, variables), 0);
        const QString id = saved().at(1).id;
        QCOMPARE(kept(id), "hush-token"_ba);
        QCOMPARE(kept(u"proxy/"_s + id), "hush-proxy"_ba);
        QVERIFY(!content().contains("hush"));
        QCOMPARE(connections(u"remove asked"_s), 0);
        QCOMPARE(saved().size(), size_t(1));
        QVERIFY(kept(id).isEmpty() && kept(u"proxy/"_s + id).isEmpty());
        QVERIFY(!QFile::exists(m_program->journalFile()));
    }

    void removingProtectionNeedsTheName()
    {
        for (const QString &protection : {u"--read-only"_s, u"--environment=production"_s}) {
            QCOMPARE(connections(u"add shop --url 127.0.0.1:1 "_s + protection), 0);
            QCOMPARE(connections(u"remove shop --yes --unlock Shop"_s), 5);
            QCOMPARE(saved().size(), size_t(1));
            QCOMPARE(connections(u"remove shop --unlock shop"_s), 0);
            QVERIFY(saved().empty());
        }
    }

    void removingWithUnfinishedActionsNeedsConfirmation()
    {
        QCOMPARE(connections(u"add shop --url 127.0.0.1:1"_s), 0);
        {
            Journal journal(m_program->journalFile());
            QVERIFY(await(claimEntry(
                &journal, {.broker = u"queen http://127.0.0.1:1"_s, .step = Step::Sending, .letter = {.rowId = u"1"_s}},
                {})));
        }
        QCOMPARE(connections(u"remove shop"_s), 5);
        QCOMPARE(connections(u"remove shop --yes"_s), 0);
        QVERIFY(saved().empty());
    }

    void withoutAKeychainTheConnectionUsesTheEnvironment()
    {
        const EzghPractice ezgh({.service = practice::Service::EzghNested, .letters = 3});
        const QString broker = u" --kind ezgh --url "_s + ezgh.broker.url().toString();
        const auto flooded = m_program->start(QString(u"connections add long --secret-stdin"_s + broker).split(u' '));
        flooded->write(QByteArray(64 * 1024 + 1, 'x'));
        flooded->closeWriteChannel();
        const Ended refused = Program::ended(*flooded);
        QVERIFY2(refused.code != 0 && refused.error.contains("limit of 64 KiB"), refused.error.constData());
        QVERIFY(saved().empty());

        const auto process = m_program->start(QString(u"connections add cloud --secret-stdin"_s + broker).split(u' '));
        process->write(QByteArray(practice::ezghKey) + '\n');
        process->closeWriteChannel();
        const Ended added = Program::ended(*process);
        QCOMPARE(added.code, 6);
        QVERIFY2(added.error.contains("Set DLO_TOKEN"), added.error.constData());
        m_program->set(u"DLO_TOKEN"_s, QString::fromLatin1(practice::ezghKey));
        QVERIFY(run(u"connections test cloud"_s).out.startsWith("Connected to"));
        const Ended unsaved = run(u"queues --json"_s + broker);
        QVERIFY(unsaved.out.contains("orders") && unsaved.error.contains("separate-journal"));
    }

    void aDamagedFileIsNamedAndStopsEverySend()
    {
        practice::PracticeBroker broker({.letters = 3});
        QVERIFY(broker.start());
        const QByteArray damaged = "{\"connections\": [\n],}";
        write(damaged);
        const Ended listed = run(u"connections"_s);
        QCOMPARE(listed.code, 8);
        QVERIFY2(listed.error.contains("connections.json\", line 2, column 2"), listed.error.constData());
        QCOMPARE(connections(u"add a --url 127.0.0.1:1"_s), 8);
        const QString url = u" --url "_s + broker.url().toString();
        const QString purge = u"purge orders --reason test --yes"_s + url;
        QCOMPARE(run(purge).code, 5);
        QCOMPARE(content(), damaged);
        QCOMPARE(QDir(config()).entryList(QDir::Files), QStringList{u"connections.json"_s});

        write("{\"connections\": [{\"name\": \"shop\", \"environment\": \"production\"}]}");
        const Ended refused = run(purge);
        QCOMPARE(refused.code, 5);
        QVERIFY2(refused.error.contains("Cannot check") && refused.error.contains("shop"), refused.error.constData());
        write(damaged);
        const Ended read = run(u"list orders --json"_s + url);
        QCOMPARE(read.code, 0);
        QVERIFY(!read.lines().isEmpty() && read.error.contains("profiles-unreadable"));
    }

    void readingCreatesNoJournal()
    {
        QCOMPARE(run(u"runs"_s).code, 0);
        QVERIFY(!QFileInfo::exists(m_program->path(u"data"_s)));
    }
};

QTEST_GUILESS_MAIN(TestCommandConnections)
#include "tst_commandconnections.moc"
