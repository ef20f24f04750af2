// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planreader.h"
#include "redrive/plan/savedfix.h"
#include "triage/sharing/filebroker.h"
#include "support/await.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Plan 5, change 4 and incident file 1, as commit f4646484 wrote them (tests/data/stored-f4646484).
class TestStoredFormats : public QObject
{
    Q_OBJECT

    static QString stored(const QString &name) { return QStringLiteral(DLO_TEST_DATA "/stored-f4646484/") + name; }

    static QByteArrayList changedPayloads(const SavedPlan &plan)
    {
        QByteArrayList payloads;
        for (const DeadLetter &letter : plan.letters)
            payloads += plan.head.change.apply(letter.payload.view().toByteArray()).value_or(Changed()).bytes;
        return payloads;
    }

private Q_SLOTS:
    void planKeepsItsBrokerAndAutomaticConcurrency()
    {
        const auto plan = openPlan({.file = stored(u"queen.plan.jsonl"_s)});
        QVERIFY(plan);
        QCOMPARE(plan->head.broker, u"queen http://127.0.0.1:26644"_s);
        QCOMPARE(plan->head.action, RedriveAction::Push);
        QVERIFY(!plan->head.removeOriginal);
        QVERIFY(plan->head.pace.isAutomatic && plan->head.pace.keepOrder);
        QCOMPARE(plan->head.pace.concurrency, 8);
        QCOMPARE(changedPayloads(*plan),
                 (QByteArrayList{R"({"email":"u2@example.org","n":2,"version":31})",
                                 R"({"email":"u1@example.org","n":1,"version":31})"}));
    }

    //! Plan 9 and change 7.
    void planKeepsItsHeaderSteps()
    {
        const auto plan = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/stored-7ed09b0c/headers.plan.jsonl")});
        QVERIFY(plan);
        const auto changed = plan->head.change.apply("{}", {}, {{.name = u"debug"_s, .value = "1"_ba}}, {});
        QCOMPARE(changed.value().headers.value(), (std::vector<Header>{{.name = u"schema"_s, .value = "v2"_ba}}));
    }

    void planKeepsItsMapping()
    {
        const auto plan = openPlan({.file = stored(u"mapped.plan.jsonl"_s)});
        QVERIFY(plan);
        QCOMPARE(plan->head.copy.mapping, u"9ba474a9b08ef21f"_s);
        QCOMPARE(plan->letters.size(), 1U);
    }

    void planKeepsTheBase64StyleOfItsChange()
    {
        const auto plan = openPlan({.file = stored(u"observed-style.plan.jsonl"_s)});
        QVERIFY(plan);
        QCOMPARE(plan->head.to.value_or(Destination()).queue, u"observed-style"_s);
        QCOMPARE(changedPayloads(*plan),
                 (QByteArrayList{"eyJ2ZXJzaW9uIjozMSwgInByaWNlIjoxLjEwLCJxIjoiYT8-Yn5-fj8_PyJ9",
                                 "eyJ2ZXJzaW9uIjozMSwiYSI6MTIzfQ"}));
    }

    void savedFixesKeepTheirBase64Styles()
    {
        const QTemporaryDir folder;
        const QString copy = folder.filePath(u"fixes.json"_s);
        QVERIFY(QFile::copy(stored(u"fixes.json"_s), copy));
        const auto fixes = test::loadedStore(folder.path())->fixes();
        QHash<QString, Change> changes;
        for (const SavedFix &fix : fixes)
            changes.insert(fix.name, fix.change);
        QCOMPARE(changes.size(), 54);

        const QByteArray payload = "eyJ2ZXJzaW9uIjo3LCJhIjoxMjN9"; // shows neither padding nor a line length
        QCOMPARE(changes[u"style-unpadded"_s].apply(payload).value_or(Changed()).bytes,
                 "eyJ2ZXJzaW9uIjozMSwiYSI6MTIzfQ");
        QCOMPARE(changes[u"style-lines"_s].apply(payload).value_or(Changed()).bytes,
                 "eyJ2ZXJzaW9uIjo3LCJhIjoxMjMsIm5vdGUiOiJ4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4\r\n"
                 "eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4In0=");
        QVERIFY(changes[u"encrypted-field"_s].toJson().contains(R"("cipherTextBase64":"url unpadded")"));
    }

    void incidentKeepsItsNoteFixAndRun()
    {
        const auto file = FileSummary::read(stored(u"incident.jsonl"_s), false);
        QVERIFY(file && file->isIncident && file->ending.isWhole());
        const Incident &incident = file->incident;
        QVERIFY(incident.isMasked && incident.hasAllRuns);
        QCOMPARE(incident.link.address, u"http://127.0.0.1:26644"_s);
        QCOMPARE(incident.link.queue, u"signup"_s);
        QCOMPARE(incident.causes.size(), 1U);

        const IncidentCause &cause = incident.causes.front();
        QCOMPARE(cause.cause, u"unknown payload version <n>"_s);
        QCOMPARE(cause.messages, 3);
        QCOMPARE(cause.note,
                 (CauseNote{u"Since the deploy: “v7” & Köln"_s, u"Billing team"_s, u"https://tickets.example/SHOP-7"_s,
                            true, u"fix-ready"_s}));
        QCOMPARE(cause.fixes.size(), 1U);
        QCOMPARE(cause.fixes.front().change.apply(R"({"email":"a","version":7})").value_or(Changed()).bytes,
                 R"({"mail":"a","version":3})");
        QCOMPARE(cause.runs.size(), 1U);
        QCOMPARE(cause.runs.front().action, RedriveAction::Republish);
        QCOMPARE(cause.runs.front().at, 1798762524293);
        QCOMPARE(cause.runs.front().done, 1);
    }

    void incidentKeepsItsMessages()
    {
        FileBroker broker(FileSummary::read(stored(u"incident.jsonl"_s), false).value());
        QByteArrayList payloads;
        for (const auto reader = broker.read({}, ReadAhead::None); !reader->atEnd();) {
            const LetterPage page = test::await(reader->next()).value();
            for (const DeadLetter &letter : page.letters) {
                QCOMPARE(letter.error, u"unknown payload version 7"_s);
                payloads += letter.payload.view().toByteArray();
            }
        }
        QCOMPARE(payloads,
                 (QByteArrayList{R"({"email":"***MASKED***","n":3,"version":7})",
                                 R"({"email":"***MASKED***","n":2,"version":7})",
                                 R"({"email":"***MASKED***","n":1,"version":7})"}));
    }
};

QTEST_GUILESS_MAIN(TestStoredFormats)
#include "tst_storedformats.moc"
#include "support/loadedstore.h"
