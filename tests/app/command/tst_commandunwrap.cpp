// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "program.h"
#include "support/failurerecords.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What `plan` and `redrive` say about a DLQ that Lambda feeds, and what arrives.
class CommandUnwrapTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aMarkedDlqOfFailureRecords()
    {
        test::StubbedSqs sqs;
        sqs.stub.add(u"failures"_s);
        for (const auto &id : {u"m-0"_s, u"m-1"_s, u"m-2"_s}) {
            sqs.stub.put(u"failures"_s, id, u"{\"v\":7}"_s, u"tenant-a"_s);
            auto &message = sqs.stub.queue(u"failures"_s).messages.back();
            message.source.clear();
            for (const auto &name : {u"ErrorCode"_s, u"ErrorMessage"_s})
                message.attributes.insert(name,
                                          QJsonObject{{u"DataType"_s, u"String"_s}, {u"StringValue"_s, u"200"_s}});
        }
        auto &record = sqs.stub.queue(u"failures"_s).messages.back();
        record.body = QString::fromUtf8(test::lambdaRecord(record.body.toUtf8()));
        record.attributes = {};
        test::Program program;
        ConnectionProfile profile{.id = u"id"_s,
                                  .name = u"sqs"_s,
                                  .kind = u"sqs"_s,
                                  .url = sqs.stub.url(),
                                  .credentialKind = CredentialKind::Ambient};
        profile.options.insert(deadLetterQueuesOption, u"failures\torders"_s);
        program.save({profile});
        program.set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        program.set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        const auto run = [&program](const QStringList &arguments) {
            const auto process = program.start(arguments);
            // The stub answers from this thread's event loop.
            [&] { QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 60'000); }();
            return test::Ended{process->exitCode(), process->readAllStandardOutput(), process->readAllStandardError()};
        };
        const QString file = program.path(u"plan"_s);

        const auto planned = run({u"plan"_s, u"failures"_s, file, u"--action"_s, u"republish"_s, u"--verbose"_s});
        QVERIFY2(planned.error.contains("ErrorCode (2), ErrorMessage (2)") && planned.error.contains("orders (3)"),
                 planned.error.constData());
        const auto tried = run({u"redrive"_s, file, u"--dry-run"_s, u"--json"_s});
        QVERIFY2(tried.out.contains("\"unwrapped\":1,\"strippedHeaders\":[{\"name\":\"ErrorCode\",\"messages\":2}"),
                 tried.out.constData());
        QVERIFY(tried.out.contains("\"defaultDestinations\":[{\"queue\":\"orders\",\"messages\":3}]"));
        QVERIFY(!tried.out.contains("unordered"));
        QCOMPARE(run({u"redrive"_s, file, u"--run"_s}).code, 0);
        QVERIFY(sqs.stub.queue(u"failures"_s).messages.empty());
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 3U);
        for (const auto &arrived : sqs.stub.queue(u"orders"_s).messages) {
            QCOMPARE(arrived.body, u"{\"v\":7}"_s);
            QCOMPARE(arrived.group, u"tenant-a"_s);
            QVERIFY(arrived.attributes.isEmpty());
        }
    }
};

QTEST_GUILESS_MAIN(CommandUnwrapTest)
#include "tst_commandunwrap.moc"
