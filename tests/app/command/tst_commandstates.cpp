// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "program.h"

#include "brokers/rescuelog.h"
#include "command/queuecheck.h"
#include "support/kafkamock.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! --state, --since, --until, discard and reopen.
class CommandStatesTest : public QObject
{
    Q_OBJECT

    Program m_program;

    QByteArrayList run(const QString &line, int code = 0)
    {
        const Ended ended = m_program.run(line.split(u' ').replaceInStrings(u"@"_s, m_program.path(u"file-"_s)));
        [&] { QVERIFY2(ended.code == code, (line.toUtf8() + ": " + ended.out + ended.error).constData()); }();
        return ended.lines();
    }

    static std::expected<CommandArguments, QString> read(const QStringList &words)
    {
        return CommandPage{.options = stateOptions() + queryOptions()}.read(words);
    }

private Q_SLOTS:
    void times_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("expected"); // 0: refused
        constexpr qint64 nine = 1'795'942'800'000; // 2026-11-29T09:00:00Z
        QTest::newRow("as printed") << "2026-11-29T09:00:00.123Z" << nine + 123;
        QTest::newRow("offset") << "2026-11-29T10:00:00+01:00" << nine;
        QTest::newRow("no zone") << "2026-11-29T09:00" << nine;
        QTest::newRow("date") << "2026-11-29" << nine - 9LL * 3'600'000;
        for (const char *bad : {"", "2", "2x", "-2h", ">2h", "1h..2h", "2026-02-30", "99999999999h"})
            QTest::addRow("bad '%s'", bad) << bad << qint64(0);
    }

    void times()
    {
        QFETCH(QString, text);
        QFETCH(qint64, expected);
        const auto arguments = read({u"--until"_s, text});
        QCOMPARE(arguments.has_value(), expected != 0);
        if (arguments)
            QCOMPARE(queryOf(*arguments, {}).range.until, expected);
        else
            QVERIFY(arguments.error().startsWith(u"--until must be a time"));
    }

    void aDurationCountsBackFromNow()
    {
        const qint64 before = QDateTime::currentMSecsSinceEpoch();
        const qint64 now = queryOf(*read({u"--since=2h"_s}), {}).range.since.value_or(0) + 7'200'000;
        QVERIFY(now >= before && now <= QDateTime::currentMSecsSinceEpoch());
        QVERIFY(!read({u"--state=done"_s}));
    }

    void discardsAndReopens()
    {
        KafkaMock mock;
        mock.createTopic(u"orders.DLT"_s);
        mock.produce(u"orders.DLT"_s, {{.partition = 0, .value = "a"}, {.partition = 0, .value = "b"}});
        const BrokerEndpoint endpoint = mock.endpoint();
        ConnectionProfile profile{.id = u"id"_s, .name = u"shop"_s, .kind = endpoint.kind, .url = endpoint.url};
        profile.options = endpoint.options;
        profile.environment = Environment::Production;
        m_program.save({profile});

        run(u"plan orders.DLT @plan --action discard --reason obsolete --id 0:1"_s);
        run(u"redrive @plan --run --unlock shop"_s);
        const auto all = run(u"list orders.DLT --state all"_s);
        QCOMPARE(all.size(), 3);
        QVERIFY(all[0].contains("STATE") && all.join().count("discarded") == 1 && all.join().count(" open") == 1);
        const QJsonObject shown = QJsonDocument::fromJson(run(u"show orders.DLT 0:1 --json"_s).value(0)).object();
        QCOMPARE(shown[u"handled"].toString(), u"discarded"_s);
        QCOMPARE(shown[u"handledReason"].toString(), u"obsolete"_s);

        run(u"reopen orders.DLT --all"_s, 5);
        run(u"reopen orders.DLT --id 0:1 --id 0:7 --unlock shop"_s, 10);
        // An empty ID does not stand for the records that have no transaction or message ID.
        run(u"reopen orders.DLT --id= --unlock shop"_s, 10);
        run(u"plan orders.DLT @none --action discard --reason x --id="_s, 10);
        QVERIFY(m_program.run({u"show"_s, u"orders.DLT"_s, QString(), u"--json"_s}).error.contains("no-letter"));
        QCOMPARE(run(u"reopen orders.DLT --id 0:0 --id 0:1 --unlock shop"_s),
                 QByteArrayList{"Reopened 1 message, 1 already open."});
        QCOMPARE(run(u"list orders.DLT --json"_s).size(), 2);
        QCOMPARE(mock.records(u"orders.DLT"_s).size(), 2U);
    }
};

QTEST_GUILESS_MAIN(CommandStatesTest)
#include "tst_commandstates.moc"
