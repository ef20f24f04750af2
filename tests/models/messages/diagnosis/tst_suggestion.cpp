// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repaircase.h"

#include "messages/diagnosis/diagnosis.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using test::RepairCase;

namespace {

QByteArray booking(int n = 0)
{
    return u"{'type':'booked','version':2,'guest_id':'g%1','at':'2026-11-13T15:46:%1Z','day':'2027-03-%1','seen':"
           u"17944296%1,"
           "'state':'%2','price':%1.50,'feeCents':2%1,'currency':'EUR','mail':'a%1@example.org','paid':true,'tags':['t%"
           "1'],"
           "'home':{'zip':'104%1'},'rooms':[{'beds':1},{'beds':2}],'score':%3%4}"_s
               .arg(QString::number(10 + n), n % 2 == 0 ? u"ON_HOLD" : u"OPEN", n % 3 == 0 ? u"null" : u"4.5",
                    n % 4 == 1 ? u",'coupon':'X'" : u"")
               .toUtf8();
}

//! Two event types, in which "at" has different formats, and an optional member.
Expectations bookings(Expectations::Source source = Expectations::Source::Processed)
{
    QByteArrayList samples;
    for (int n = 0; n < 20; ++n)
        samples << test::requoted(booking(n))
                << test::requoted("{'type':'cancelled','version':1,'guest_id':'g1','at':1794429693}");
    return Expectations::of(source, samples);
}

} // namespace

class SuggestionTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void withoutErrorText_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("places");
        QTest::addColumn<QByteArray>("outcome");
        const auto row
            = [](const char *right, const char *wrong, const char *places, const QByteArray &outcome = booking()) {
                  QTest::addRow("%s as %s", right, wrong)
                      << booking().replace(right, wrong) << QString::fromUtf8(places) << outcome;
              };
        row("T15:46:10Z", "T15:46:10 UTC", "/at");
        row("'2026-11-13T15:46:10Z'", "1794584770000", "/at");
        row("1794429610", "1794429610999", "/seen");
        row("1794429610", "'1794429610'", "/seen");
        row("2027-03-10", "10 Mar 2027", "/day");
        row("ON_HOLD", "on_hold", "/state");
        row("ON_HOLD", "OnHold", "/state");
        row("10.50", "'10,50'", "/price");
        row("true", "'true'", "/paid");
        row(".org", ".org\\n", "/mail");
        row("g10", "g10\\u0000", "/guest_id");
        row("['t10']", "'t10'", "/tags");
        row("'10410'", "10410", "/home/zip");
        row("'beds':2", "'beds':'2'", "/rooms/1/beds");
        row("beds", "Beds", "/rooms/0/beds /rooms/1/beds /rooms/0/Beds");
        row("guest_id", "guestId", "/guest_id /guestId");
        row("{'zip':'10410'}", "{},'zip':'10410'", "/home/zip /zip");
        row("'version':2,", "", "/version");
        row("null", "NaN", "");
        row("15:46:10Z", "15:46:10", "/at", "question");
        row("2027-03-10", "10/03/2027", "/day", "question");
        row("T15:46:10Z", "", "/at", "none");
        row("210", "'2'", "/feeCents", "none");
        row("['t10']", "'t10 t11'", "/tags", "none");
        row("210", "2.10", "/feeCents", "none");
        row("210", "2.0", "/feeCents", "none");
        row("10.50", "'1,050'", "/price", "none");
        row("10.50", "null", "/price", "none");
        row("10.50", "NaN", "", "none");
        row("'currency':'EUR',", "", "/currency", "none");
        row("'guest_id':'g10',", "", "/guest_id", "none");
        row("guest_id", "host_id", "/guest_id", "none");
        row("'version':2", "'version':7", "/version", "none");
        row("'version':2", "'rev':7", "/version", "none");
        row("'10410'", "1041", "/home/zip", "none");
        row("null}", "nu", "", "none");
        row("null", "null,'rare':1", "", "none");
        row("'booked','version':2", "'moved'", "", "none");
    }

    void withoutErrorText()
    {
        QFETCH(const QByteArray, payload);
        static const Expectations expected = bookings();
        QTEST(diagnose({}, {}, test::requoted(payload), expected).pointers().join(u' '), "places");
        QTEST((RepairCase{.payloads = {payload}, .expected = expected}.outcome()), "outcome");
    }

    void removesAnEnvelope()
    {
        QCOMPARE((RepairCase{.payloads = {"{'data':" + booking() + '}'}, .expected = bookings()}.outcome()), booking());
    }

    void healthyMessagesHaveNoFault()
    {
        const Expectations expected = bookings();
        for (int n = 0; n < 22; ++n)
            QCOMPARE(diagnose({}, {}, test::requoted(booking(n)), expected).pointers(), QStringList());
    }

    void evidenceCountsOneEventType()
    {
        const RepairCase times{.payloads = {booking().replace("13T", "13 ")}, .expected = bookings()};
        QVERIFY((times.offer().value().evidence
                 == Evidence{Evidence::Kind::Format, Expectations::Source::Processed, 20, 20}));
    }

    void anotherMessageSettlesDayAndMonth()
    {
        RepairCase days{
            .payloads = {booking().replace("2027-03-10", "03/10/2027"), booking(9).replace("2027-03-19", "03/19/2027")},
            .expected = bookings()};
        QCOMPARE(days.outcome(), QByteArray(booking() + ' ' + booking(9)));

        SavedFix dayFirst = days.offer().value().fix;
        dayFirst.change
            = Change::of({.steps = {step::Convert{u"/day"_s, step::Convert::To::Date, u"d/M/yyyy"_s, u"yyyy-MM-dd"_s}}})
                  .value();
        days.held = {dayFirst};
        QCOMPARE(days.outcome(), QByteArray(booking() + ' ' + booking(9)));
    }

    void needsAnErrorThatMayConcernThePayload()
    {
        RepairCase late{.payloads = {booking().replace("true", "'true'")}, .expected = bookings()};
        for (const QString &error : {u"java.net.SocketTimeoutException: Read timed out"_s, u"The hotel is full"_s}) {
            late.error = error;
            QCOMPARE(late.outcome(), "none");
        }
        late.error = u"cannot handle paid"_s;
        QCOMPARE(late.outcome(), booking());
    }

    void aHeldFixWithoutErrorTextReturnsOnlyForItsField()
    {
        const Change cents
            = Change::of(
                  {.steps = {step::Convert{.place = u"/feeCents"_s, .to = step::Convert::To::Scale, .amount = 2}}})
                  .value();
        RepairCase later{.expected = bookings(),
                         .held = {{.queue = u"orders"_s, .cause = u"(no message)"_s, .change = cents}}};
        for (const QByteArray &payload : {booking().replace("210", "2.10"), booking().replace("true", "'true'")}) {
            later.payloads = {payload};
            QCOMPARE(later.outcome(), booking());
        }
        later.payloads = {booking()};
        QCOMPARE(later.outcome(), "none");
    }

    void deadLettersAreNoEvidence()
    {
        const RepairCase tags{.payloads = {booking().replace("['t10']", "'t10'")},
                              .expected = bookings(Expectations::Source::DeadLetters)};
        QCOMPARE(diagnose({}, {}, test::requoted(tags.payloads[0]), tags.expected).pointers(), QStringList{u"/tags"_s});
        QCOMPARE(tags.outcome(), "none");
    }

    void repairsWhatTheParserHasNotReached()
    {
        const RepairCase quoted{.payloads = {booking().replace("210", "'210'").replace("10.50", "'10.50'")},
                                .error
                                = u"json: cannot unmarshal string into Go struct field Booking.price of type float64"_s,
                                .expected = bookings()};
        QCOMPARE(quoted.outcome(), booking());
    }

    void anUnknownMemberIsRemovedOnlyIfNoneIsMissing()
    {
        RepairCase unknown{.payloads = {booking().replace("null", "null,'who':'g1'")},
                           .error = u"json: unknown field \"who\""_s,
                           .expected = bookings()};
        QCOMPARE(unknown.outcome(), "none"); // it may be the coupon
        unknown.payloads += booking(1).replace("'X'", "'X','who':'g1'");
        QCOMPARE(unknown.outcome(), QByteArray(booking() + ' ' + booking(1)));
        unknown.payloads = {booking().replace("guest_id", "who")};
        QCOMPARE(unknown.outcome(), "none");
    }

    void anErrorAloneDoesNotGiveTheFormOfAValue()
    {
        const auto outcome = [](const QString &name, const QString &value) {
            return RepairCase{.payloads = {u"{'%1':%2}"_s.arg(name, value).toUtf8()},
                              .error = u"data/%1 must be string"_s.arg(name)}
                .outcome();
        };
        QCOMPARE(outcome(u"orderId"_s, u"2980"_s), "{'orderId':'2980'}");
        QCOMPARE(outcome(u"zip"_s, u"2980"_s), "none");
        QCOMPARE(outcome(u"arrival"_s, u"20270406"_s), "none");
        QCOMPARE((RepairCase{.payloads = {"{'total':'700.00'}"}, .error = u"data/total must be number"_s}.outcome()),
                 "none");
    }

    void leavesOutAnOptionalNull()
    {
        const RepairCase empty{.payloads = {booking().replace("null", "null,'coupon':null")},
                               .error = u"data/coupon must be string"_s,
                               .expected = bookings()};
        QCOMPARE(empty.outcome(), booking());
    }

    void theTagOfAUnionIsNotPartOfTheCause()
    {
        const RepairCase tagged{
            .payloads = {"{'type':'room.booked','beds':'2'}"},
            .error
            = u"1 validation error for Event\n`room.booked`.beds\n  Input should be a valid integer [type=int_type, input_value='2', input_type=str]"_s};
        QCOMPARE(tagged.offer().value().fix.cause, u"v2|/beds: expected integer, got string"_s);
    }

    void anEditIsComparedWithHealthySpellings()
    {
        const RepairCase states{.payloads
                                = {booking(1).replace("OPEN", "Open"), booking().replace("ON_HOLD", "On hold")},
                                .expected = bookings(),
                                .edited = booking(1)};
        QCOMPARE(states.offer().value().question.value().answers.back().example.after, u"\"ON_HOLD\""_s);
    }

    void comparesTheKeywordArgumentsOfATask()
    {
        const QByteArray task = "[[],{'tripId':1,'seats':2},{'chain':null}]";
        const RepairCase renamed{
            .payloads = {QByteArray(task).replace("tripId", "trip_id")},
            .expected = Expectations::of(Expectations::Source::File, QByteArrayList(10, test::requoted(task)))};
        QCOMPARE(renamed.outcome(), task);
    }

    void keepsToTheLimitsOfASchema()
    {
        const QByteArray schema = test::requoted(
            "{'properties':{'at':{'type':'integer','maximum':4102444800},'lab':{'pattern':'^L[0-9]$'}}}");
        RepairCase bounded{.payloads = {"{'at':1798498300000,'lab':' L1'}"},
                           .expected = Expectations::of(Expectations::Source::Schema, {}, schema)};
        QCOMPARE(bounded.outcome(), "{'at':1798498300,'lab':'L1'}");
        bounded.payloads = {"{'at':'1798498300000'}"};
        QCOMPARE(bounded.outcome(), "none");
    }

    void followsASchema()
    {
        const QByteArray schema = test::requoted("{'type':'object','required':['version'],'properties':{'version':{'"
                                                 "const':2},'state':{'enum':['ON_HOLD','OPEN']},"
                                                 "'next':{'$ref':'#'},'n':{'anyOf':[{'$ref':'#/$defs/"
                                                 "n'},{'type':'null'}]}},'$defs':{'n':{'type':'integer'}}}");
        RepairCase typed{.payloads = {"{'state':'on hold','n':'3'}"},
                         .expected = Expectations::of(Expectations::Source::Schema, {}, schema)};
        QCOMPARE(typed.outcome(), "{'version':2,'state':'ON_HOLD','n':3}");
        QCOMPARE(diagnose({}, {}, test::requoted("{'version':2,'n':null,'other':1}"), typed.expected).pointers(),
                 QStringList());
    }
};

QTEST_GUILESS_MAIN(SuggestionTest)
#include "tst_suggestion.moc"
