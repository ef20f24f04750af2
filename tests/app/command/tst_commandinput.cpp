// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/ezghpractice.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "redrivefixture.h"

#include "command/connectionchoice.h"
#include "messages/search/searchmemory.h"
#include "redrive/plan/savedfix.h"

#include <QSettings>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Filters and imports on SQS and EZGH, and the notes that say how input was read.
class TestCommandInput : public QObject, CommandRedriveFixture
{
    Q_OBJECT

    //! The SQS stub responds from this thread's event loop.
    [[nodiscard]] Ended finish(const QStringList &words, int code = 0) const
    {
        const auto process = m_program->start(words + m_url);
        [&] { QTRY_COMPARE(process->state(), QProcess::NotRunning); }();
        Ended ended = Program::ended(*process);
        [&] { QVERIFY2(ended.code == code, (ended.error + ended.out).constData()); }();
        return ended;
    }
    [[nodiscard]] QString windowSettings() const
    {
        return m_program->path(u"config/dead-letter-office/dead-letter-office/window.ini"_s);
    }

private Q_SLOTS:
    void init()
    {
        m_program = std::make_unique<Program>();
        m_url.clear();
    }

    void aFilterOnSqsReleasesEveryMessage()
    {
        StubbedSqs sqs(12);
        m_program->set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        m_program->set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        m_url = {u"--kind=sqs"_s, u"--url"_s, sqs.stub.url().toString()};
        const Ended listed = finish({u"list"_s, u"orders-dlq"_s, u"--filter=/n = 3 or /n > 10"_s, u"--json"_s});
        QStringList payloads;
        for (const QByteArray &line : listed.lines())
            payloads << object(line)["payload"_L1].toString();
        QCOMPARE(payloads, (QStringList{u"{\"n\":3}"_s, u"{\"n\":11}"_s}));
        QVERIFY2(listed.error.contains("\"matched\":2,\"read\":12"), listed.error.constData());
        QCOMPARE(sqs.stub.queue(u"orders-dlq"_s).messages.size(), size_t(12));
        QCOMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    }

    void aFilteredExportIsImportedToEzgh()
    {
        EzghPractice ezgh({.letters = 4});
        m_program->set(u"DLO_TOKEN"_s, QString::fromLatin1(practice::ezghKey));
        m_url = {u"--kind=ezgh"_s, u"--url"_s, ezgh.broker.url().toString()};
        const QString file = m_program->path(u"export.jsonl"_s);
        const QString plan = m_program->path(u"plan.jsonl"_s);
        const auto dead = ezgh.lying(practice::ezghnames::dead);
        const auto wanted
            = std::ranges::find_if(dead, [](const auto &message) { return message.body.contains("1.10"); });
        QVERIFY(wanted != dead.end());

        const Ended exported
            = finish({u"export"_s, QString::fromLatin1(practice::ezghnames::dead), file, u"--filter=/total = 1.1"_s});
        QVERIFY2(exported.error.contains("1 of 4 matched."), exported.error.constData());
        std::ignore = finish({u"import"_s, file, plan});
        QVERIFY(ezgh.lying(practice::ezghnames::orders).empty());
        QCOMPARE(sumOf(finish({u"redrive"_s, plan, u"--run"_s, u"--json"_s}))["done"_L1].toInt(), 1);

        const auto sent = ezgh.lying(practice::ezghnames::orders);
        QCOMPARE(sent.size(), size_t(1));
        QCOMPARE(sent.front().body, wanted->body);
        QVERIFY(std::ranges::contains(sent.front().attributes, wanted->attributes.front()));
        QCOMPARE(ezgh.lying(practice::ezghnames::dead).size(), dead.size());
    }

    void aFixNamesItsConsumerGroups()
    {
        serve();
        for (const QString &group : {u"audit"_s, u"billing"_s})
            m_broker->addDeadLetter(u"refunds"_s, u"p"_s, group, u"of-"_s + group, "{\"v\":7}", u"broken"_s);
        const auto change = Change::of({.steps = {step::Patch{"[{\"op\":\"replace\",\"path\":\"/v\",\"value\":3}]"}}});
        const QString folder = QFileInfo(m_program->journalFile()).path();
        QVERIFY(change && QDir().mkpath(folder));
        test::loadedStore(folder)->addFix({u"v3"_s, u"refunds"_s, u"broken"_s, *change});
        const QByteArray said = finish({u"plan"_s, u"refunds"_s, m_plan, u"--fix=v3"_s}).error;
        QVERIFY2(said.contains("consumer groups audit, billing; use --group")
                     || said.contains("consumer groups billing, audit; use --group"),
                 said.constData());
    }

    void causesWarnOfASavedFiltersZone_data()
    {
        QTest::addColumn<bool>("warns");
        QTest::newRow("local") << true;
        QTest::newRow("utc") << false;
    }
    void causesWarnOfASavedFiltersZone()
    {
        serve();
        bury(1);
        {
            QSettings settings(windowSettings(), QSettings::IniFormat);
            settings.setValue("appearance/timeZone", QString::fromLatin1(QTest::currentDataTag()));
            QVERIFY(SearchMemory(settings).save(u"recent"_s, u"failed:>2020-01-01"_s));
        }
        m_program->set(u"TZ"_s, u"XXX-12"_s);
        const Ended causes = finish({u"causes"_s, u"refunds"_s, u"--saved-filter=recent"_s});
        QVERIFY2(causes.out.contains("broken"), causes.out.constData());
        QTEST(causes.error.contains("read in local time, but --filter reads UTC"), "warns");
    }

    void anAssumedBrokerIsNamed_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("assumed");
        QTest::newRow("other port") << u"127.0.0.1:9093"_s << QString() << u"Queen MQ"_s;
        QTest::newRow("known port") << u"127.0.0.1:9092"_s << QString() << u"Kafka"_s;
        QTest::newRow("scheme") << u"http://127.0.0.1:9093"_s << QString() << QString();
        QTest::newRow("kind") << u"127.0.0.1:9093"_s << u"kafka"_s << QString();
    }
    void anAssumedBrokerIsNamed()
    {
        QFETCH(const QString, url);
        QFETCH(const QString, kind);
        CommandArguments arguments{.options = {{u"url"_s, {url}}}};
        if (!kind.isEmpty())
            arguments.options.insert(u"kind"_s, {kind});
        const QString note = connectionchoice::kindNote(arguments, connectionchoice::choose(arguments, {}).value());
        QTEST(note.section("assumed to be "_L1, 1).section(u'.', 0, 0), "assumed");
    }

    void anotherBrokerAtAnAddressWithoutAScheme()
    {
        const EzghPractice ezgh({.letters = 0});
        const Ended failed = m_program->run({u"queues"_s, u"--url"_s, ezgh.broker.url().authority()});
        QVERIFY2(failed.code > 0 && failed.error.contains("assumed to be Queen MQ"), failed.error.constData());
    }
};

QTEST_GUILESS_MAIN(TestCommandInput)
#include "tst_commandinput.moc"
#include "support/loadedstore.h"
