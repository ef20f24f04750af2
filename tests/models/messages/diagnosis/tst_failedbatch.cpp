// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repaircase.h"

#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/culprits.h"
#include "messages/groups/groupby.h"
#include "redrive/plan/planscope.h"
#include "triage/repair/causestep.h"

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

QString pydanticError(const QString &path, const QString &words, const QString &details)
{
    return u"1 validation error for Order\n%1\n  %2 [type=%3]"_s.arg(path, words, details);
}

QString quantityAsText(const QString &path = u"qty"_s)
{
    return pydanticError(path, u"Input should be a valid integer"_s, u"int_type, input_value='6', input_type=str"_s);
}

//! Two messages of one list are at fault.
QString twoCulprits(
    const QString &second
    = u"5.state\n  Input should be 'OPEN' or 'PAID' [type=literal_error, input_value='paid', input_type=str]"_s)
{
    return quantityAsText(u"3.qty"_s).replace(u"1 validation error"_s, u"2 validation errors"_s) + u'\n' + second;
}

std::vector<LetterEntry> batchOf(const QByteArrayList &payloads, const QString &error)
{
    std::vector<LetterEntry> entries;
    for (const QByteArray &payload : payloads) {
        DeadLetter letter;
        letter.address.queue = u"orders"_s;
        letter.rowId = letter.transactionId = QString::number(entries.size());
        letter.payload = Slice::of(test::requoted(payload));
        letter.error = error;
        entries.push_back(LetterEntry::of(letter));
    }
    return entries;
}

CauseStep stepOfBatch(const QByteArrayList &payloads, const QString &error)
{
    const auto letters = std::make_shared<const EntryList>(batchOf(payloads, error));
    const QByteArray key = GroupValue::ofText(CauseKey::versioned(causeOf((*letters)[0], {}))).key;
    return findCauseSteps({.letters = letters}, {key}, {}, false).value(key);
}

} // namespace

//! A batch consumer gives the error of one message to all of them.
class FailedBatchTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void verdicts_data()
    {
        QTest::addColumn<QString>("error");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("outcome"); // "valid", "unclear" or the places at fault
        auto add = [number = 0](const QString &error, const QList<std::pair<QByteArray, QString>> &cases) mutable {
            ++number;
            for (const auto &[payload, outcome] : cases)
                QTest::addRow("%d %s", number, payload.constData()) << error << payload << outcome;
        };
        const QString valid = u"valid"_s;
        const QString unclear = u"unclear"_s;
        const QString qty = u"/qty"_s;
        for (const QString &path : {u"qty"_s, u"3.qty"_s, u"orders.3.qty"_s})
            add(quantityAsText(path),
                {{"{'qty':3}", valid},
                 {"{'qty':6}", valid},
                 {"{'qty':'6'}", qty},
                 {"{'qty':'7'}", qty},
                 {"{'qty':null}", unclear},
                 {"{}", unclear}});
        add(quantityAsText(u"lines.2.qty"_s),
            {{"{'lines':[{'qty':1}]}", valid}, {"{'lines':[{'qty':1},{'qty':'2'}]}", u"/lines/1/qty"_s}});
        add(pydanticError(u"qty"_s, u"Input should be a valid integer, unable to parse string as an integer"_s,
                          u"int_parsing, input_value='six', input_type=str"_s),
            {{"{'qty':'7'}", valid}, {"{'qty':'two'}", qty}});
        add(pydanticError(u"qty"_s, u"Input should be greater than 0"_s,
                          u"greater_than, input_value=-1, input_type=int"_s),
            {{"{'qty':1}", valid}, {"{'qty':0}", qty}});
        add(pydanticError(u"sku"_s, u"Value error, not in the catalogue"_s,
                          u"value_error, input_value='X9', input_type=str"_s),
            {{"{'sku':'X9'}", u"/sku"_s}, {"{'sku':'A1'}", unclear}});
        add(pydanticError(u"qty"_s, u"Field required"_s, u"missing, input_value={}, input_type=dict"_s),
            {{"{'qty':0}", valid}, {"{'n':1}", qty}});
        add(u"data/qty must be >= 1"_s, {{"{'qty':1}", valid}, {"{'qty':0}", qty}});
        add(u"data/3/qty must be <= 10"_s, {{"{'qty':10}", valid}, {"{'qty':11}", qty}});
        add(u"data/qty must be integer"_s,
            {{"{'qty':5000000000}", valid}, {"{'qty':1.5}", qty}, {"{'qty':true}", qty}});
        add(u"data/tags must NOT have more than 2 items"_s,
            {{"{'tags':[1,2]}", valid}, {"{'tags':[1,2,3]}", u"/tags"_s}});
        add(u"data/sku must match pattern \"^[A-Z]\\d$\""_s, {{"{'sku':'A1'}", valid}, {"{'sku':'a1'}", u"/sku"_s}});
        add(u"data/day must match format \"date\""_s,
            {{"{'day':'2027-02-28'}", valid}, {"{'day':'2027-02-30'}", u"/day"_s}});
        add(u"data/state must be equal to one of the allowed values"_s, {{"{'state':'OPEN'}", u"/state"_s}});
        add(u"data/3/state must be equal to one of the allowed values"_s, {{"{'state':'OPEN'}", unclear}});
        add(u"consume.orders[3].name: size must be between 2 and 4"_s,
            {{"{'name':'abcd'}", valid}, {"{'name':'a'}", u"/name"_s}});
        add(u"consume.orders[3].name: must not be blank"_s, {{"{'name':'a'}", valid}, {"{'name':' '}", u"/name"_s}});
        add(u"Cannot deserialize value of type `State` from String \"open\": not one of the values accepted for Enum "
            u"class: [OPEN, PAID]\n"
            " at [Source: REDACTED; line: 1, column: 9] (through reference chain: java.util.ArrayList[3]->Order[\"state\"])"_s,
            {{"{'state':'OPEN'}", valid}, {"{'state':'paid'}", u"/state"_s}});
        add(u"The JSON value could not be converted to System.Int32. Path: $[3].qty | LineNumber: 0 | BytePositionInLine: 9."_s,
            {{"{'qty':3}", valid}, {"{'qty':'3'}", qty}, {"{'qty':5000000000}", unclear}});
        add(u"The JSON value could not be converted to System.Byte. Path: $.qty | LineNumber: 0 | BytePositionInLine: 9."_s,
            {{"{'qty':300}", qty}});
        add(u"json: cannot unmarshal string into Go struct field Order.ids of type int64"_s,
            {{"{'ids':[1,2]}", valid}, {"{'ids':[1,'2']}", u"/ids/1"_s}});
        add(u"Key: 'Order.Qty' Error:Field validation for 'Qty' failed on the 'required' tag"_s,
            {{"{'qty':3}", valid}, {"{'qty':0}", qty}});
        add(u"json: unknown field \"debug\""_s, {{"{'qty':3}", valid}, {"{'debug':3}", u"/debug"_s}});
        add(u"ERROR: value too long for type character varying(4)"_s,
            {{"{'name':'abcd'}", valid}, {"{'name':'abcde'}", u"/name"_s}});
        add(u"For input string: \"six\""_s, {{"{'qty':'7'}", unclear}, {"{'qty':'six'}", qty}});

        const QString blamed; // without a field
        const QString oneRow = u"\n[SQL: INSERT INTO users (id, mail, qty) VALUES (?, ?, ?)]"_s;
        const QString rows = u"\n[SQL: INSERT INTO users (id, mail, qty) VALUES (?, ?, ?), (?, ?, ?)]"_s;
        const QByteArray culprit = "{'id':1,'mail':'a@x.de','qty':-1}";
        const QByteArray other = "{'id':2,'mail':'b@x.de','qty':1}";
        const QString unique
            = u"duplicate key value violates unique constraint \"u\"\nDETAIL:  Key (%1)=(%2) already exists."_s;
        const QString check
            = u"new row violates check constraint \"c\"\nDETAIL:  Failing row contains (1, a@x.de, -1.00)."_s;
        const QString duplicate = u"Duplicate entry '1-a@x.de' for key 'u'"_s;
        for (const QString &error : QStringList{unique.arg(u"mail"_s, u"a@x.de"_s), unique.arg(u"id"_s, u"1"_s) + rows,
                                                check + rows, check + oneRow, duplicate + rows})
            add(error, {{culprit, blamed}, {other, unclear}});
        add(u"value too long for type character varying(2)"_s + rows,
            {{"{'id':'u-2','mail':'b@x.de','qty':1}", unclear}});
        // The consumer may have derived the value, and one message may have several rows.
        add(unique.arg(u"hash"_s, u"f00"_s) + oneRow, {{other, blamed}});
        add(unique.arg(u"id"_s, u"9"_s), {{"{'id':'evt-1'}", blamed}, {"{'id':1,'user':9}", blamed}});
        add(duplicate + oneRow, {{other, blamed}});
        add(duplicate + rows, {{"[{'id':2,'mail':'b'},{'id':3,'mail':'c'}]", blamed}});
    }

    void verdicts()
    {
        using enum Diagnosis::Verdict;
        QFETCH(const QString, error);
        QFETCH(const QByteArray, payload);
        const Diagnosis diagnosis = diagnose(batchOf({payload}, error).front(), {});
        const QString verdict = diagnosis.verdict == LooksValid ? u"valid"_s
            : diagnosis.verdict == Unclear                      ? u"unclear"_s
                                                                : QString();
        QTEST(QString(verdict + diagnosis.pointers().join(u' ')), "outcome");
    }

    void oneBatchIsOneCause_data()
    {
        QTest::addColumn<QString>("error");
        QTest::addColumn<QByteArrayList>("payloads");
        const QByteArrayList flat{"{'qty':3}", "{'qty':6}", "{'qty':'6'}", "{}"};
        for (const char *path : {"qty", "0.qty", "3.qty", "msgs.3.qty"})
            QTest::newRow(path) << quantityAsText(QString::fromLatin1(path)) << flat;
        QTest::newRow("nested") << quantityAsText(u"3.lines.1.qty"_s)
                                << QByteArrayList{"{'lines':[{'qty':1}]}", "{'lines':[{'qty':1},{'qty':'6'}]}",
                                                  "{'lines':[]}"};
        QTest::newRow("union") << quantityAsText(u"item.book.qty"_s)
                               << QByteArrayList{"{'item':{'is':'book','qty':1}}", "{'item':{'is':'book','qty':'6'}}",
                                                 "{'item':{'is':'book','qty':6}}"};
        QTest::newRow("two culprits") << twoCulprits()
                                      << QByteArrayList{"{'qty':1,'state':'OPEN'}", "{'qty':'6','state':'OPEN'}",
                                                        "{'qty':1,'state':'paid'}"};
    }

    void oneBatchIsOneCause()
    {
        QFETCH(const QString, error);
        QFETCH(const QByteArrayList, payloads);
        const auto batch = batchOf(payloads, error);
        for (const LetterEntry &letter : batch)
            QCOMPARE(causeOf(letter, {}), causeOf(batch.front(), {}));
    }

    void notesAndFixesFollowTheCulprit()
    {
        QVERIFY(hasCause(batchOf({"{'qty':'6'}"}, quantityAsText(u"3.qty"_s)).front(),
                         CauseKey::versioned(u"/qty: expected integer, got string"_s), {}));
    }

    void eachCulpritGetsItsOwnFix()
    {
        const auto outcomeOf = [](const QByteArrayList &payloads, const QString &error) {
            return test::RepairCase{.payloads = payloads, .error = error}.outcome();
        };
        QCOMPARE(outcomeOf({"{'qty':1,'state':'OPEN'}", "{'qty':'6','state':'OPEN'}", "{'qty':1,'state':'paid'}"},
                           twoCulprits()),
                 "- {'qty':6,'state':'OPEN'} {'qty':1,'state':'PAID'}");
        const QString noFix = u"5.n\n  Input should be less than 9 [type=less_than, input_value=50, input_type=int]"_s;
        QCOMPARE(outcomeOf({"{'qty':1,'n':50}", "{'qty':'6','n':1}"}, twoCulprits(noFix)), "- {'qty':6,'n':1}");
    }

    void theFixOfOneCulpritDoesNotRepairAnother()
    {
        const auto letters = batchOf({"{'qty':'6','state':'OPEN'}", "{'qty':1,'state':'paid'}"}, twoCulprits());
        const PlanScope scope = PlanScope::of(
            {.letters = PlannedLetters::of(letters)},
            {.change = Change::of({.steps = {step::Set{u"/qty"_s, "6"}}}).value(), .onlyRepaired = true}, {}, {}, {});
        QCOMPARE(scope.leftOut, std::vector<quint32>{1});
    }

    void oneDuplicateDoesNotCondemnItsBatch()
    {
        const QString error
            = u"duplicate key value violates unique constraint \"u\"\nDETAIL:  Key (id)=(1) already exists."_s;
        QCOMPARE(stepOfBatch({"{'id':1}"}, error).kind, CauseStep::Kind::FailsAgain);
        QCOMPARE(stepOfBatch({"{'id':1}", "{'id':2}"}, error).kind, CauseStep().kind);
    }

    void theFixComesFromACulpritAnywhere()
    {
        QByteArrayList payloads(500, "{'qty':3}");
        payloads[333] = "{'qty':'6'}";
        const FixOffer offer = test::RepairCase{.payloads = payloads, .error = quantityAsText()}.offer().value();
        QCOMPARE(offer.matching, 1);
        QCOMPARE(offer.leftovers.unneeded, 499);
        QCOMPARE(offer.leftovers.count, 0);
        QVERIFY(!offer.example);
        QCOMPARE((test::RepairCase{.payloads = {"{'qty':3}", "{'qty':'7'}", "{'qty':'6'}"}, .error = quantityAsText()}
                      .outcome()),
                 "- {'qty':7} {'qty':6}");
    }

    void aCulpritWithoutAFixDoesNotHideTheOthers()
    {
        const QByteArrayList culprits{"{'qty':'many'}", "{'qty':'7'}", "{'qty':'6'}"};
        QCOMPARE(stepOfBatch(culprits, quantityAsText()).kind, CauseStep::Kind::ReviewFix);
        const test::RepairCase batch{.payloads = QByteArrayList{"{'qty':3}"} + culprits, .error = quantityAsText()};
        QCOMPARE(batch.outcome(), "- - {'qty':7} {'qty':6}");
    }

    void theNextStepCoversTheValidMessages()
    {
        const CauseStep fix = stepOfBatch({"{'qty':3}", "{'qty':'6'}", "{'qty':4}"}, quantityAsText());
        QCOMPARE(fix.kind, CauseStep::Kind::ReviewFix);
        QCOMPARE(fix.valid, 2);
        const CauseStep redrive = stepOfBatch({"{'qty':30}", "{'qty':3}"}, u"data/qty must be <= 10"_s);
        QCOMPARE(redrive.kind, CauseStep::Kind::RedriveValid);
        QCOMPARE(redrive.letters.size(), 1U);
        QCOMPARE(redrive.letters[0].rowId(), u"1"_s);
        QCOMPARE(stepOfBatch({"{'qty':30}"}, u"data/qty must be <= 10"_s).kind, CauseStep::Kind::EditOne);
    }

    void aFixNeverChangesAValidValue()
    {
        auto letters = batchOf({"{'qty':3}", "{'qty':'6'}"}, quantityAsText());
        letters.push_back(batchOf({"{'qty':3,'n':1}"}, u"data/n must be <= 10"_s).front()); // of another batch
        const auto scopeOf = [&letters](const FixStep &step) {
            return PlanScope::of({.letters = PlannedLetters::of(letters)},
                                 {.change = Change::of({.steps = {step}}).value(), .onlyRepaired = true}, {}, {}, {});
        };
        const PlanScope converted = scopeOf(step::Convert{u"/qty"_s, step::Convert::To::Number});
        QCOMPARE(converted.unchanged, 1);
        QCOMPARE(converted.leftOut, std::vector<quint32>{2});
        QVERIFY(converted.stillInvalid.empty());
        letters.pop_back();
        const PlanScope overwritten = scopeOf(step::Set{u"/qty"_s, "6"});
        QCOMPARE(overwritten.spared, 1);
        QCOMPARE(overwritten.leftOut, std::vector<quint32>{0});
    }
};

QTEST_GUILESS_MAIN(FailedBatchTest)
#include "tst_failedbatch.moc"
