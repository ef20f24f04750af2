// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planhead.h"

#include "plansamples.h"

#include "messages/exchange/letterline.h"
#include "redrive/plan/planreader.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The first line of a plan file: what it holds comes back, and nothing is taken that is not known whole.
class TestPlanHead : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyMemberComesBack()
    {
        const auto head = test::fullHead();
        const auto line = planhead::write(head);
        QVERIFY(!line.contains('\n'));
        QVERIFY(planhead::begins(line));
        const auto read = planhead::read(line);
        QVERIFY(read);
        QCOMPARE(test::difference(*read, head), QString());
        QVERIFY(test::difference(*read, {}).split(u' ').size() == 13); // the sample has no usual value
    }

    void changeKeepsItsBytes()
    {
        const auto line = planhead::write(test::fullHead());
        QVERIFY(line.contains(
            "\"change\":{\"version\":7,\"steps\":[{\"kind\":\"mergePatch\",\"text\":\"{ \\\"version\\\": 8.0 }\"}]}"));
    }

    void eachVersionIsWrittenAsTheNewest()
    {
        for (int version = 2; version <= 8; ++version) {
            const auto plan
                = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/plans/version-%1.plan.jsonl").arg(version)});
            QVERIFY(plan);
            const QByteArray line = planhead::write(plan->head);
            QVERIFY(line.contains(R"("version":9,"program")") && line.contains(R"("change":{"version":7,)"));
            QCOMPARE(test::difference(planhead::read(line).value(), plan->head), QString());
        }
    }

    void planOfVersion4KeepsItsConcurrency()
    {
        const auto plan = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/plans/version-4.plan.jsonl")});
        QVERIFY(plan);
        QCOMPARE(plan->letters.size(), 2U);
        QVERIFY(plan->head.copy.keepsRetryState);
        QCOMPARE(plan->head.pace.concurrency, 8);
        QVERIFY(!plan->head.pace.isAutomatic);
    }

    void planOfVersion7HasNoParts()
    {
        const auto plan = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/plans/version-7.plan.jsonl")});
        QVERIFY(plan);
        QVERIFY(plan->head.overrides.allows(u"all-groups"_s));
        QVERIFY(plan->head.parts.isEmpty() && !plan->head.followsDecisions);
    }

    void eachMessageOfVersion8KeepsItsPart()
    {
        auto plan = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/plans/version-8.plan.jsonl")});
        QVERIFY(plan);
        QVERIFY(plan->redrivePlan().followsDecisions);
        const auto requestOf = [](const SavedPlan &from, size_t row) {
            return from.redrivePlan().requestFor(from.letters[row], {}).value_or(RedriveRequest());
        };
        QVERIFY(requestOf(*plan, 0).payload.endsWith(R"("zone":1})"));
        QCOMPARE(requestOf(*plan, 0).destination().queue, u"edited"_s);
        QVERIFY(!requestOf(*plan, 0).copy.keepsRetryState);

        plan->letters = plan->letters.only({1});
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"rest.plan.jsonl"_s);
        QVERIFY(!writePlan({.file = file, .plan = *plan}).error);
        const auto rest = openPlan({.file = file});
        QVERIFY(rest);
        QCOMPARE(requestOf(*rest, 0).payload, rest->letters[0].payload.bytes());
        QCOMPARE(requestOf(*rest, 0).destination().queue, u"parked"_s);
        QVERIFY(requestOf(*rest, 0).copy.keepsRetryState);
    }

    void aMessageCannotNameAMissingPart()
    {
        QVERIFY(planhead::read(planhead::write({.parts = {.all = {{}, {}}, .ofRow = {1, 0}}})));
        QVERIFY(!planhead::read(planhead::write({.parts = {.all = {{}, {}}, .ofRow = {2, 0}}})));
    }

    void onlyExplicitChoicesOfVersion6BecomeOverrides() // saved by release 0.4.0
    {
        const auto plan = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/plans/version-6.plan.jsonl")});
        QVERIFY(plan);
        QCOMPARE(plan->letters.size(), 2U);
        QCOMPARE(plan->head.overrides, Overrides());
        QFile file(QStringLiteral(DLO_TEST_DATA "/plans/version-6.plan.jsonl"));
        QVERIFY(file.open(QFile::ReadOnly));
        const auto overridesWith = [line = file.readLine().trimmed()](const char *from, const char *to) {
            const PlanHead head = planhead::read(QByteArray(line).replace(from, to)).value();
            return planhead::read(planhead::write(head)).value().overrides;
        };
        const char *usual = R"("sideEffects":"allow")";
        QVERIFY(overridesWith(usual, R"("sideEffects":"force")").allows(u"other-messages"_s));
        QCOMPARE(overridesWith(usual, R"("sideEffects":"skip")"), Overrides{.skipped = {u"side-effects"_s}});
        QCOMPARE(overridesWith(R"("knowsSentBefore":false)", R"("knowsSentBefore":true)"), Overrides::sendingAgain());
    }

    void planOfVersion5StaysUnpaced() // saved by commit 8e6993a1
    {
        const auto plan = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/plans/version-5.plan.jsonl")});
        QVERIFY(plan);
        QCOMPARE(plan->letters.size(), 1U);
        const PlanHead &head = plan->head;
        QVERIFY(head.pace.isAutomatic && !head.pace.isPaced && !head.pace.retryFor && !head.startsAt);
    }

    void changeOfVersion3IsReadWhole() // saved by commit ce986b31
    {
        QFile file(QStringLiteral(DLO_TEST_DATA "/plans/change-version-3.json"));
        QVERIFY(file.open(QFile::ReadOnly));
        const QByteArray saved = file.readAll().trimmed();
        const Change change = Change::fromJson(saved).value_or(Change());
        QCOMPARE(Change::fromJson(change.toJson()), change);
        QCOMPARE(change.apply("{\"version\":7}").value_or(Changed()).bytes, "{\"version\":\"7\"}");
    }

    void concurrencyIsAutomaticUntilItIsEdited()
    {
        PlanHead head;
        head.pace.concurrency = 8;
        head.pace.isAutomatic = true;
        QByteArray line = planhead::write(head);
        QVERIFY(planhead::read(line).value().pace.isAutomatic);
        const PlanHead edited = planhead::read(line.replace("\"atOnce\":8", "\"atOnce\":2")).value();
        QCOMPARE(edited.pace.concurrency, 2);
        QVERIFY(!edited.pace.isAutomatic);
    }

    void anyHeadComesBack()
    {
        QRandomGenerator random(4711);
        for (int i = 0; i < 2'000; ++i) {
            const auto head = test::randomHead(random);
            const auto line = planhead::write(head);
            QVERIFY(!line.contains('\n') && line.isValidUtf8());
            const auto read = planhead::read(line);
            QVERIFY2(read, line.constData());
            QCOMPARE(test::difference(*read, head), QString());
            QCOMPARE(planhead::write(*read), line);
        }
    }

    void whatIsNotKnownIsRefused_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("member");
        const auto unknown = u"plan-unknown-member"_s;
        const auto wrong = u"plan-wrong-member"_s;
        const auto row
            = [](const char *name, const char *from, const char *to, const QString &code, const QString &member = {}) {
                  QTest::newRow(name) << QByteArray(from) << QByteArray(to) << code << member;
              };
        row("newer", "\"version\":9,\"program\"", "\"version\":99,\"program\"", u"plan-newer"_s);
        row("much newer", "\"version\":9,\"program\"", "\"version\":99,\"x\":[],\"program\"", u"plan-newer"_s);
        row("other side effects", "\"pace\"", R"("sideEffects":"all","pace")", wrong, u"sideEffects"_s);
        row("republish without payloads", "\"pace\"", R"("payloadsAtBroker":true,"pace")", wrong,
            u"payloadsAtBroker"_s);
        row("a code as a number", R"("allow":[])", R"("allow":[1])", wrong, u"allow"_s);
        row("one code as text", R"("skip":[])", R"("skip":"a")", wrong, u"skip"_s);
        row("no version", "\"version\":9,\"program\"", "\"program\"", u"plan-foreign"_s);
        row("version 0", "\"version\":9,\"program\"", "\"version\":0,\"program\"", u"plan-foreign"_s);
        row("other format", "office/plan", "office/plans", u"plan-foreign"_s);
        row("not json", "{", "[", u"plan-foreign"_s);
        row("in the head", "\"reason\"", "\"startAt\":1,\"reason\"", unknown, u"startAt"_s);
        row("in the place", "\"partition\":\"\"", "\"partition\":\"\",\"region\":\"\"", unknown, u"region"_s);
        row("in the pace", "\"atOnce\"", "\"until\":5,\"atOnce\"", unknown, u"until"_s);
        row("in the limit", "\"among\"", "\"of\":5,\"among\"", unknown, u"of"_s);
        row("in the canary", "\"waitMs\"", "\"of\":5,\"waitMs\"", unknown, u"of"_s);
        row("twice", "\"reason\"", "\"reason\":\"\",\"reason\"", u"plan-foreign"_s);
        row("other action", "\"republish\"", "\"purge\"", wrong, u"action"_s);
        row("no action", "\"action\":\"republish\",", "", u"plan-missing-member"_s, u"action"_s);
        row("no place told", "\"queue\":\"orders-fixed\",", "", u"plan-missing-member"_s, u"queue"_s);
        row("no pace", "\"atOnce\":3,", "", u"plan-missing-member"_s, u"atOnce"_s);
        row("flag as text", "\"removeOriginal\":false", "\"removeOriginal\":\"no\"", wrong, u"removeOriginal"_s);
        row("none at once", "\"atOnce\":3", "\"atOnce\":0", wrong, u"atOnce"_s);
        row("too many at once", "\"atOnce\":3", "\"atOnce\":65", wrong, u"atOnce"_s);
        row("rate 0", "\"perSecond\":0.1", "\"perSecond\":0", wrong, u"perSecond"_s);
        row("rate below 0", "\"perSecond\":0.1", "\"perSecond\":-1", wrong, u"perSecond"_s);
        row("rate beyond", "\"perSecond\":0.1", "\"perSecond\":1e999", wrong, u"perSecond"_s);
        row("share", "\"share\":0.3", "\"share\":1.5", wrong, u"share"_s);
        row("among", "\"among\":7", "\"among\":0", wrong, u"among"_s);
        row("canary", "\"letters\":5", "\"letters\":0", wrong, u"letters"_s);
        row("wait", "\"waitMs\":30000", "\"waitMs\":-1", wrong, u"waitMs"_s);
        row("no attempt", "\"attempts\":2", "\"attempts\":0", wrong, u"attempts"_s);
        row("change of later", "\"change\":{\"version\":7", "\"change\":{\"version\":8", u"plan-change"_s, u"change"_s);
        row("change with more", "\"kind\":\"mergePatch\"", "\"kind\":\"mergePatch\",\"x\":1", u"plan-change"_s,
            u"change"_s);
        row("change as text", "\"change\":{", "\"change\":\"\",\"other\":{", u"plan-change"_s, u"change"_s);
        row("change null", "\"change\":{", "\"change\":null,\"other\":{", wrong, u"change"_s);
    }
    void whatIsNotKnownIsRefused()
    {
        QFETCH(const QByteArray, from);
        QFETCH(const QByteArray, to);
        QFETCH(const QString, code);
        QFETCH(const QString, member);
        PlanHead head = test::fullHead();
        head.overrides = {};
        auto line = planhead::write(head);
        const auto at = line.indexOf(from);
        QVERIFY(at >= 0);
        line.replace(at, from.size(), to);
        const auto read = planhead::read(line);
        QVERIFY(!read);
        QCOMPARE(read.error().error.code, code);
        QCOMPARE(read.error().member, member);
        QCOMPARE(read.error().change.has_value(), code == u"plan-change"_s);
    }

    void whatOnlyInformsMayGrow()
    {
        auto line = planhead::write(test::fullHead());
        line.replace("\"generation\"", "\"cluster\":[1,2],\"generation\"");
        const auto read = planhead::read(line);
        QVERIFY(read);
        QCOMPARE(test::difference(*read, test::fullHead()), QString());
    }

    void lettersFileIsTold()
    {
        QCOMPARE(planhead::read(letterline::writeHead({})).error().error.code, u"plan-letters-file"_s);
        LettersHead newer;
        newer.version = 9;
        QCOMPARE(planhead::read(letterline::writeHead(newer)).error().error.code, u"plan-letters-file"_s);
    }

    void partsOfItsBeginning()
    {
        const auto line = planhead::write(test::fullHead());
        for (qsizetype size = 1; size < 60; ++size)
            QVERIFY(planhead::begins(line.first(size)));
        QVERIFY(!planhead::begins({}));
        QVERIFY(!planhead::begins("{\"format\":\"dead-letter-office/letters\""));
    }
};

QTEST_GUILESS_MAIN(TestPlanHead)
#include "tst_planhead.moc"
#include "redrive/plan/planwriter.h"
