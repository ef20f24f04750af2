// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/practicebroker.h"
#include "program.h"
#include "triage/sharing/deeplink.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! A dlo:// link in place of a command's QUEUE.
class TestCommandLinks : public QObject
{
    Q_OBJECT

    practice::PracticeBroker m_broker{{.letters = 0, .consumers = false}};
    Program m_program;
    DeepLink m_queue;

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(m_broker.start());
        for (const QString &error : {u"version 7"_s, u"version 8"_s, u"version 7 is too new"_s})
            m_broker.addDeadLetter(u"-jobs"_s, u"p"_s, u"worker"_s, error, "{}", error);
        const ConnectionProfile shop{.id = u"shop"_s, .name = u"Shop"_s, .url = m_broker.url()};
        m_program.save({{.id = u"other"_s, .name = u"Other"_s, .url = QUrl(u"http://127.0.0.1:1"_s)}, shop});
        m_queue = DeepLink::to(shop);
        m_queue.queue = u"-jobs"_s;
    }

    void listsWhatTheLinkNames()
    {
        QCOMPARE(m_program.run({u"list"_s, u"--json"_s, m_queue.toString()}).lines().size(), 3);
        DeepLink cause = m_queue;
        cause.cause = u"version <n>"_s;
        const Ended listed = m_program.run({u"list"_s, cause.toString(), u"--json"_s});
        QCOMPARE(listed.lines().size(), 2);

        DeepLink message = m_queue;
        message.message = QJsonDocument::fromJson(listed.lines().constFirst())["rowId"_L1].toString();
        const Ended shown = m_program.run({u"show"_s, message.toString(), u"--json"_s});
        QCOMPARE(QJsonDocument::fromJson(shown.out)["rowId"_L1].toString(), message.message);
        const Ended plan = m_program.run({u"plan"_s, message.toString(), u"-"_s, u"--action"_s, u"replay"_s});
        QCOMPARE(plan.out.count("\"rowId\""), 1);
    }

    void neverTakesMoreThanTheLinkNames()
    {
        for (const auto member : {&DeepLink::cause, &DeepLink::filter, &DeepLink::message}) {
            DeepLink part = m_queue;
            part.*member = u"version"_s;
            const Ended purged = m_program.run({u"purge"_s, part.toString()});
            QCOMPARE(purged.code, 2);
            QVERIFY2(purged.error.contains("only a part"), purged.error.constData());
        }
        QCOMPARE(m_broker.deadLetters(u"-jobs"_s, {}), 3);
    }

    void connectsOnlyToSavedConnections()
    {
        DeepLink unknown = m_queue;
        unknown.address = u"http://127.0.0.1:2"_s;
        const Ended refused = m_program.run({u"list"_s, unknown.toString()});
        QCOMPARE(refused.code, 2);
        QVERIFY2(refused.error.contains("--connection"), refused.error.constData());
        QCOMPARE(m_program.run({u"list"_s, unknown.toString(), u"--connection"_s, u"Shop"_s}).code, 0);
    }
};

QTEST_GUILESS_MAIN(TestCommandLinks)
#include "tst_commandlinks.moc"
