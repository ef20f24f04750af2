// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "program.h"
#include "models/brokers/sqs/stubbedsqs.h"

#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! An error says what failed, and where.
class CommandErrorsTest : public QObject
{
    Q_OBJECT

    static test::Ended run(const test::Program &program, const QStringList &arguments)
    {
        const auto process = program.start(arguments);
        // The stub answers from this thread's event loop.
        [&] { QTRY_COMPARE(process->state(), QProcess::NotRunning); }();
        return {process->exitCode(), process->readAllStandardOutput(), process->readAllStandardError()};
    }

private Q_SLOTS:
    void aForbiddenCharacterIsLocated()
    {
        test::StubbedSqs sqs(0);
        sqs.stub.put(u"orders-dlq"_s, u"m-0"_s, u"{\"a\":\"x\"}"_s);
        test::Program program;
        program.save({{.id = u"id"_s,
                       .name = u"sqs"_s,
                       .kind = u"sqs"_s,
                       .url = sqs.stub.url(),
                       .credentialKind = CredentialKind::Ambient}});
        program.set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        program.set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        QFile patch(program.path(u"patch"_s));
        QVERIFY(patch.open(QIODevice::WriteOnly));
        patch.write("{\"a\":\"x\xEF\xBF\xBF\"}");
        patch.close();
        const QString plan = program.path(u"plan"_s);
        const auto planned = run(
            program,
            {u"plan"_s, u"orders-dlq"_s, plan, u"--action"_s, u"republish"_s, u"--merge-patch"_s, patch.fileName()});
        QVERIFY2(QFile::exists(plan), planned.error.constData());
        for (const QString &option : {u"--dry-run"_s, u"--run"_s}) {
            const auto ended = run(program, {u"redrive"_s, plan, option});
            const QByteArray said = ended.out + ended.error;
            QVERIFY2(said.contains("character at byte 7.") && !said.contains("byte 0"), said.constData());
            const QByteArray json = run(program, {u"redrive"_s, plan, option, u"--json"_s}).out;
            QVERIFY2(json.contains(R"("payloadOffset":7)"), json.constData());
        }
    }

    void aMissingKeychainIsNamed()
    {
        const test::StubbedSqs sqs(0);
        const test::Program program;
        ConnectionProfile profile{.id = u"id"_s, .name = u"sqs"_s, .kind = u"sqs"_s, .url = sqs.stub.url()};
        profile.proxy = u"http://ann@127.0.0.1:%1"_s.arg(sqs.stub.url().port());
        for (const auto kind : {CredentialKind::AccessKey, CredentialKind::Ambient}) { // its own secret, the proxy's
            profile.credentialKind = kind;
            program.save({profile});
            const auto ended = run(program, {u"queues"_s});
            QVERIFY2(ended.error.contains("keychain") && !ended.error.contains("The broker"), ended.error.constData());
            QCOMPARE(ended.code, 4);
        }
    }
};

QTEST_GUILESS_MAIN(CommandErrorsTest)
#include "tst_commanderrors.moc"
