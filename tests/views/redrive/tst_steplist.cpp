// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "triage/notes/decisionstore.h"
#include "views/review/lookupform.h"
#include "views/review/stepform.h"
#include "views/review/send/preflightpanel.h"

#include <QLineEdit>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The steps of a fix in the review.
class StepListTest : public test::ManyFixture
{
    Q_OBJECT
    using To = step::Convert::To;

    void open(const FixSteps &steps)
    {
        begin(3);
        for (int id = 0; DeadLetter & letter : m_letters) {
            letter.payload
                = Slice::of(uR"({"id":%1,"v":7,"at":"2026-11-13 15:46:23","n":null,"customerId":"%2"})"_s.arg(++id)
                                .arg(u"00000000-0000-0000-0000-000000000000")
                                .toUtf8());
        }
        m_broker->setLetters(m_letters);
        m_flow->review(new PlanReview(SavedFix{.change = Change::of({.steps = steps}).value()}, m_letters,
                                      m_session.get(), m_window.get()));
        QTRY_VERIFY(question()->preflight().report());
    }
    QByteArray sent() { return review()->plan().redrivePlan().payloadOf(m_letters[1]).value_or(QByteArray()); }
    bool isReady() { return find<QPushButton>("planConfirm")->isEnabled(); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

    void changesRemovesAndAddsSteps()
    {
        open({step::Set{u"/v"_s, "3", "7"}, step::Remove{u"/at"_s}});
        QCOMPARE(text("fixSummary"), u"1. Change /v from 7 to 3"_s);
        QCOMPARE(text("dryRunResult"), u"Dry run passed: 3 ready."_s);
        QVERIFY(!find<QWidget>("stepForm"));
        find<QToolButton>("fixEdit")->click();
        find<QLineEdit>("changeWith")->setText(u"four"_s);
        QVERIFY(!isReady());
        QTRY_VERIFY(text("planWhyNot").startsWith(u"Step 1: "));
        find<QLineEdit>("changeWith")->setText(u"4"_s);
        QTRY_VERIFY(isReady());
        QVERIFY(sent().contains("\"v\":4,\"n\""));

        removeFirstStep();
        QCOMPARE(text("fixSummary"), u"Remove /at"_s);
        addStep(u"Rename or move a field");
        find<QLineEdit>("changePlace")->setText(u"/v"_s);
        QTRY_VERIFY(text("planWhyNot").startsWith(u"Enter both paths"));
        find<QLineEdit>("changeDestination")->setText(u"/version"_s);
        QTRY_VERIFY(isReady());
        QVERIFY(sent().contains("\"version\":7,\"n\""));
    }

    void asksForTheZone()
    {
        open({step::Convert{u"/at"_s, To::Date, u"iso"_s, u"iso"_s}});
        auto *zone = find<QLineEdit>("changeSetting");
        QVERIFY(zone && zone->isVisible() && !isReady());
        QCOMPARE(question()->focusWidget(), zone);
        QVERIFY(text("planRefusals").contains(u"/at has no zone"));
        QTest::keyClicks(zone, u"+02:00"_s);
        QTRY_VERIFY(isReady());
        QVERIFY(sent().contains("2026-11-13T15:46:23+02:00"));
    }

    void preparedLookupLeadsFromTheTemplateToTheValues()
    {
        open({});
        review()->prepareLookup({u"/customerId"_s});
        find<QLineEdit>("lookupMatch")->setText(u"id"_s);
        QVERIFY(find<QPushButton>("lookupTemplate")->isEnabled() && !isReady());
        QFile file(m_dir->filePath(u"values.csv"_s));
        Q_EMIT question()->findChild<LookupForm *>()->templateRequested(file.fileName());
        QTRY_VERIFY(text("lookupStatus").startsWith(u"Saved 3 row"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("id,customerId\n1,cus_81\n2,cus_82\n3,cus_82\n");
        file.close();
        find<QPushButton>("lookupReload")->click();
        QTRY_COMPARE(text("dryRunResult"), u"Dry run passed: 3 ready."_s);
        QVERIFY(sent().contains("cus_82"));
    }

    void warnsOfOneIndividualValue_data()
    {
        const QByteArray id = "\"486f4f9a-8414-4e8c-b7e6-ed948eaf712d\"";
        QTest::addColumn<FixSteps>("steps");
        QTest::addColumn<bool>("warns");
        QTest::newRow("placeholder") << FixSteps{step::Set{u"/customerId"_s, id}} << true;
        QTest::newRow("absent") << FixSteps{step::Merge{"{\"user\":{\"id\":" + id + "}}"}} << true;
        QTest::newRow("defaults") << FixSteps{step::Add{u"/schemaVersion"_s, "2"}, step::Set{u"/n"_s, "0"}} << false;
        QTest::newRow("own values") << FixSteps{step::Move{u"/at"_s, u"/placedAt"_s}, step::Set{u"/v"_s, "3"}} << false;
    }
    void warnsOfOneIndividualValue()
    {
        QFETCH(const FixSteps, steps);
        open(steps);
        QTEST(question()->preflight().report()->findings.contains(finding::fillsOneValue), "warns");
    }

    void formsKeepWhatWasNotEdited()
    {
        for (const FixStep &step :
             FixSteps{step::Add{u"/a"_s, QByteArray(40'000, '1'), u"b"_s}, step::Remove{u"/a"_s, "null"},
                      step::Move{u"/data"_s, {}}, step::Mend{JsonDefect::Padding},
                      step::Lookup{u"id"_s, {u"a"_s}, "id,a\n1,2"}, step::Convert{u"/a"_s, To::Number, u","_s},
                      step::Convert{.to = To::Strip, .values = {u"\0"_s}},
                      step::Replace{.find = step::Replace::Find::Expression, .what = u"a"_s, .ignoreCase = true}})
            QVERIFY(StepForm(step, nullptr).step() == step);
    }
};

QTEST_MAIN(StepListTest)
#include "tst_steplist.moc"
