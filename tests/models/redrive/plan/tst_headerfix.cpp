// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaletter.h"
#include "brokers/queen/queenheaders.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "payload/fields/maskmarker.h"
#include "messages/diagnosis/editdamage.h"
#include "messages/exchange/letterline.h"
#include "redrive/plan/editedexport.h"
#include "redrive/plan/editedheaders.h"
#include "redrive/plan/planhead.h"
#include "redrive/preparedmessage.h"
#include "triage/repair/fixtrial.h"
#include "support/envelopes.h"
#include "support/fakebroker.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

//! Headers are written "NAME/TYPE=VALUE", separated by spaces.
class HeaderFixTest : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;
    Capabilities m_can;
    RepublishRules m_rules;

    void use(const HeaderRules &headers)
    {
        test::FakeBroker broker;
        BrokerInfo info = broker.info();
        info.capabilities.headers = headers;
        info.capabilities.deadLetterQueues = !headers.types.empty();
        broker.setInfo(info);
        m_can = info.capabilities;
        m_rules = RepublishRules::of(&broker);
    }
    static std::vector<Header> rows(const QByteArray &text)
    {
        std::vector<Header> all;
        for (const QByteArray &row : text.isEmpty() ? QByteArrayList() : text.split(' ')) {
            const QString head = QString::fromUtf8(row.first(row.indexOf('=')));
            all.push_back({head.section(u'/', 0, 0), head.section(u'/', 1), row.sliced(row.indexOf('=') + 1)});
        }
        return all;
    }
    static DeadLetter message(const QByteArray &headers, const QByteArray &payload = "\xff\x00 binary"_ba)
    {
        DeadLetter letter = test::sampleLetter(1);
        letter.payload = Slice::of(payload);
        letter.headers = rows(headers);
        return letter;
    }
    static Change fix(const QByteArray &steps)
    {
        const Change given = Change::fromJson(R"({"version":7,"steps":[)" + steps + "]}").value();
        return Change::fromJson(given.toJson()).value();
    }
    [[nodiscard]] std::expected<PreparedMessage, LetterRefusal> prepared(const Change &change,
                                                                         const DeadLetter &letter) const
    {
        const SavedPlan plan{.head = {.action = RedriveAction::Republish, .change = change}};
        const auto accepts = [](QByteArrayView) { return std::optional<Broker::Refusal>(); };
        return plan.redrivePlan().requestFor(letter, m_rules).transform([&](const RedriveRequest &request) {
            return prepareMessage(request, m_can, accepts, {}, m_rules);
        });
    }
    //! The headers of the copy, or "refused at" a place or by a rule.
    [[nodiscard]] QByteArray sent(const Change &change, const DeadLetter &letter) const
    {
        const auto copy = prepared(change, letter);
        if (!copy)
            return "refused at " + changeRefusalOf(copy.error()).value().pointer.toUtf8();
        if (copy->isRefused())
            return "refused by " + copy->refusal.detail.toUtf8();
        QByteArrayList all;
        for (const Header &row : copy->item.headers)
            all += row.name.toUtf8() + '/' + row.type.toUtf8() + '=' + row.value.value_or("null");
        return all.join(' ');
    }
    EditedExport::Fix fixOf(const QByteArray &line, const DeadLetter &letter)
    {
        QFile file(m_dir.filePath(u"edited.jsonl"_s));
        if (!file.open(QIODevice::WriteOnly) || file.write(line) < 0 || !file.flush())
            return {};
        const auto edited = EditedExport::read(file.fileName(), userfile::Source::RegularFile);
        EditedExport::Fix made = edited.value().fixFor({letter}, m_rules).value();
        made.change = Change::fromJson(made.change.toJson()).value();
        return made;
    }

private Q_SLOTS:
    void init() { use(rabbitmq::amqpHeaderRules()); }

    void stepsReachTheHeadersOfAnEnvelope_data()
    {
        QTest::addColumn<QByteArray>("steps");
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        const auto row = [](const char *name, const QByteArray &steps, const QByteArray &before,
                            const QByteArray &after) { QTest::newRow(name) << steps << before << after; };
        const QByteArray task = test::CeleryTask{.retries = "0"}.envelope();
        const auto taskWith
            = [&task](const char *old, const char *now) { return QByteArray(task).replace(old, now).toBase64(); };
        row("set", R"({"kind":"set","place":"header:task","value":"shop.charge"})", task.toBase64(),
            taskWith("billing.", "shop."));
        row("null", R"({"kind":"set","place":"header:expires","value":"2999-01-01"})", task.toBase64(),
            taskWith("null", R"("2999-01-01")"));
        row("number", R"({"kind":"set","place":"header:retries","value":"2"})", task.toBase64(),
            taskWith(R"("retries": 0)", R"("retries": 2)"));
        const auto notification = [](const QByteArray &version) {
            return test::inSnsNotification("{}", R"({"version":{"Type":"String","Value":")" + version + R"("}})");
        };
        row("SNS", R"({"kind":"set","place":"header:version","value":"v2"})", notification("v1"), notification("v2"));
        row("remove", R"({"kind":"remove","place":"header:version"})", notification("v1"),
            test::inSnsNotification("{}"));
    }
    void stepsReachTheHeadersOfAnEnvelope()
    {
        QFETCH(QByteArray, steps);
        QFETCH(QByteArray, before);
        const DeadLetter letter = message("own/string=1", before);
        QTEST(prepared(fix(steps), letter).value().item.payload, "after");
        QCOMPARE(sent(fix(steps), letter), "own/string=1"_ba);
    }

    void stepsReachHeadersThatArePackedIntoOne()
    {
        const DeadLetter letter = message(R"(NServiceBus.AmazonSQS.Headers/string={"Type":"a","Id":"1"})");
        QCOMPARE(sent(fix(R"({"kind":"set","place":"header:Type","value":"b"})"), letter),
                 R"(NServiceBus.AmazonSQS.Headers/string={"Type":"b","Id":"1"})"_ba);
    }

    void anExportMayEditTheProducersTypeHeader()
    {
        use(kafka::kafkaHeaderRules());
        const DeadLetter letter
            = message("__TypeId__/bytes=[B record.added-encodings/origin=base64 record.source-type/origin=old.Order",
                      R"("e30=")");
        const ReadLetter row{
            .letter
            = message("__TypeId__/bytes=[B record.added-encodings/origin=base64 record.source-type/origin=new.Order",
                      R"("e30=")"),
            .hasHeaders = true};
        const auto edited = EditedHeaders::of(row, letter, m_rules.decoder());
        QVERIFY(edited);
        QCOMPARE(edited->rows.keys(), QStringList{u"__TypeId__"_s});
        QCOMPARE(edited->rows.first(), rows("__TypeId__/bytes=new.Order"));
        QVERIFY(headerrules::problems(m_can.headers, letter.headers, letter.headers).empty());
    }

    void steps_data()
    {
        QTest::addColumn<QByteArray>("steps");
        QTest::addColumn<QByteArray>("own");
        QTest::addColumn<QByteArray>("expected");
        const auto row = [](const char *name, const QByteArray &steps, const QByteArray &own,
                            const QByteArray &expected) { QTest::newRow(name) << steps << own << expected; };
        const auto set = [](const QByteArray &name, const QByteArray &rest) {
            return QByteArray(R"({"kind":"set","place":"header:)" + name + R"(","value":)" + rest + '}');
        };
        row("keeps type and place", set("a", R"("7")"), "a/int32=1 b/string=x", "a/int32=7 b/string=x");
        row("not of its type", set("a", R"("x")"), "a/int32=1", "refused by header-value-not-of-type");
        row("new text", set("a", R"("7")"), "", "a/string=7");
        row("new number", set("a", "7") + ',' + set("b", "1.50") + ',' + set("c", "true"), "",
            "a/int64=7 b/double=1.50 c/bool=true");
        row("stated type", set("a", R"({"type":"int16","value":7})"), "a/string=1", "a/int16=7");
        row("bytes", set("a", R"({"valueBase64":"/w=="})"), "", "a/bytes=\xff");
        row("new property", set("content_type", R"("a/b")"), "", "content_type/property=a/b");
        row("header beside property", set("type", R"({"type":"string","value":"b"})"), "type/property=a",
            "type/property=a type/string=b");
        row("header or property", set("type", R"("c")"), "type/property=a type/string=b", "refused at header:type");
        row("old value decides", set("type", R"("c","only":"b")"), "type/property=a type/string=b",
            "type/property=a type/string=c");
        row("third value", set("a", R"("new","only":"old")") + ',' + set("b", "1"), "a/string=x",
            "refused at header:a");
        row("add", R"({"kind":"add","place":"header:a","value":"2"},{"kind":"add","place":"header:b","value":"2"})",
            "a/string=1", "a/string=1 b/string=2");
        row("remove", R"({"kind":"remove","place":"header:a"})", "a/string=1 b/string=2", "b/string=2");
        row("nothing to remove", R"({"kind":"remove","place":"header:a"})", "b/string=2", "refused at header:a");
        row("rename", R"({"kind":"move","place":"header:a","to":"header:c"})", "a/int8=1 b/string=2",
            "c/int8=1 b/string=2");
        row("text",
            R"j({"kind":"replace","place":"header:a","find":"expression","what":"^old\\.(.*)","with":"\\1\u0022"})j",
            "a/string=old.Zoë", "a/string=Zoë\"");
        row("convert", R"({"kind":"convert","place":"header:a","to":"upper"})", "a/string=eur", "a/string=EUR");
        row("its own result", R"({"kind":"replace","place":"header:a","find":"text","what":"v","with":"v2"})",
            "a/string=v", "a/string=v2 x-dlo-changed/string=header:a");
        for (const char *name : {"routing_key", "routing-key", "CC", "x-exception-message"}) {
            row(name, set(name, R"("x")"),
                "routing_key/envelope=k x-exception-message/string=e x-original-routingKey/string=k",
                "refused at header:"_ba + name);
        }
    }
    void steps()
    {
        QFETCH(const QByteArray, steps);
        QFETCH(const QByteArray, own);
        QTEST(sent(fix(steps), message(own)), "expected");
        if (const auto copy = prepared(fix(steps), message(own)))
            QCOMPARE(copy->item.payload, message(own).payload.bytes());
    }

    void otherBrokers()
    {
        const Change set = fix(R"({"kind":"set","place":"header:a","value":7})");
        use(kafka::kafkaHeaderRules());
        QCOMPARE(sent(set, message("a/bytes=1 b/bytes=\xff a/bytes=2")), "a/bytes=7 b/bytes=\xff a/bytes=7");
        QCOMPARE(sent(set, message("")), "a/bytes=7");
        QCOMPARE(sent(fix(R"({"kind":"remove","place":"header:a","only":{"valueBase64":"/w=="}})"),
                      message("a/bytes=\xff a/bytes=2")),
                 "a/bytes=2");
        use(queen::supportedHeaderRules());
        QCOMPARE(sent(set, message("b=1")), "b/=1 a/=7");
        QCOMPARE(sent(fix(R"({"kind":"set","place":"header:queen-x","value":7})"), message("")),
                 "refused by header-name-reserved");
        use({});
        QCOMPARE(sent(set, message("")), "refused by headers-not-carried");
    }

    void invalidStepsAreRejected()
    {
        for (const char *place : {"header:", "header:x-dlo-changed", "header:X-DLO-redrives", "header:x-death"})
            QCOMPARE(Change::of({.steps = {step::Set{QLatin1StringView(place), "1"}}}).error().code,
                     ChangeError::Code::BadField);
        QVERIFY(!Change::of({.steps = {step::Move{u"header:a"_s, u"/a"_s}}}));
        QVERIFY(!Change::of({.steps = {step::Move{u"/a"_s, u"header:a"_s}}}));
        for (const char *value : {"[1]", R"({"a":1})", R"({"valueBase64":"*"})", "{}", "text"})
            QVERIFY2(!Change::of({.steps = {step::Set{u"header:a"_s, value}}}), value);
    }

    void payloadAndHeaderStepsAreOneFix()
    {
        const Change both = fix(R"({"kind":"set","place":"/v","value":2},{"kind":"remove","place":"header:a"})");
        QCOMPARE(prepared(both, message("a/string=1", R"({"v":1})"))->item.payload, R"({"v":2})");
        QCOMPARE(sent(both, message("a/string=1", R"({"v":1})")), "");
        QCOMPARE(sent(both, message("b/string=1", R"({"v":1})")), "b/string=1");
        QCOMPARE(sent(both, message("a/string=1", "{}")), "");
        QCOMPARE(sent(both, message("b/string=1", "{}")), "refused at /v");
        QCOMPARE(sent(both, message("a/string=1", "{broken")), "refused at ");
    }

    void anotherHeaderIsAnotherSend()
    {
        const auto idOf
            = [this](const Change &change) { return prepared(change, message("a/string=1"))->item.transactionId; };
        const auto setting
            = [](const char *value) { return *Change::of({.steps = {step::Set{u"header:a"_s, value}}}); };
        QCOMPARE(idOf(setting("1")), idOf({}));
        QCOMPARE(idOf(setting("2")), idOf(setting("2")));
        QCOMPARE((QSet{idOf({}), idOf(setting("2")), idOf(setting("3"))}).size(), 3);
    }

    void aPlanKeepsItsHeaderSteps()
    {
        const Change header = fix(R"({"kind":"remove","place":"header:a"})");
        QVERIFY(header.changesHeaders() && !fix(R"({"kind":"remove","place":"/header:a"})").changesHeaders());
        const QByteArray head = planhead::write({.action = RedriveAction::Republish, .change = header});
        QCOMPARE(planhead::read(head).value().change, header);
    }

    void editedExport_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<QByteArray>("expected"); // the first headers of the copy, "unchanged" or part of a problem
        const auto row = [](const char *name, const QByteArray &from, const QByteArray &to,
                            const QByteArray &expected) { QTest::newRow(name) << from << to << expected; };
        const QByteArray first = R"({"name":"a","type":"int32","value":"1"},)";
        row("changed", R"("value":"1")", R"("value":"2")", "a/int32=2 ");
        row("without its type", first, R"({"name":"a","value":"2"},)", "a/int32=2 ");
        row("removed", first, "", "b/bytes=\xff c/");
        row("added", "}],", R"(},{"name":"d","value":"4"}],)", "d/string=4");
        row("also in the error", "old", "new", R"(c/string={"k":"new"})");
        row("printed anew", R"({\"k\":)", R"({ \"k\": )", "unchanged");
        row("no member", R"("headers":)", R"("other":)", "unchanged");
        row("earlier delivery count", R"("value":"5")", R"("value":"4")", "unchanged");
        row("only the error", "old-error", "other", "unchanged");
        row("masked", R"("1")", '"' + maskmarker::numbered(1) + '"', "is masked");
        row("forged", first, first + R"({"name":"x-dlo-changed","value":"*"},)", "belongs to");
        row("route", R"("value":"key")", R"("value":"other")", "belongs to");
        row("emptied", R"("headers":)", R"("headers":[],"other":)", "lost all");
    }
    void editedExport()
    {
        QFETCH(const QByteArray, from);
        QFETCH(const QByteArray, to);
        QFETCH(const QByteArray, expected);
        const DeadLetter letter = message("a/int32=1 b/bytes=\xff c/string={\"k\":\"old\"} routing_key/envelope=key "
                                          "x-delivery-count/int64=5 x-exception-message/string=old-error "
                                          "x-original-routingKey/string=k");
        QByteArray line = letterline::write(letter);
        QVERIFY(line.contains(from));
        const auto made = fixOf(line.replace(from, to), letter);
        const QByteArray outcome = made.unchanged == 1 ? "unchanged"_ba
            : made.problems.empty()                    ? sent(made.change, letter)
                                                       : made.problems.front().detail.toUtf8();
        QVERIFY2(outcome.contains(expected) && !outcome.contains("x-exception"), outcome.constData());
        QCOMPARE(outcome.contains("a/int32"), !made.letters.empty() && !to.isEmpty());
        QCOMPARE(made.ignoredHeaders, from.startsWith("old") ? QStringList{u"x-exception-message"_s} : QStringList());
    }

    void anExportWithoutDecryptedPayloadsChangesHeaders()
    {
        DeadLetter letter = message("a/string=old", "secret");
        letter.protection = Protection::DecryptedByBroker;
        const auto made
            = fixOf(letterline::write(letter, letterline::PayloadUse::LeftOut).replace("old", "new"), letter);
        QCOMPARE(sent(made.change, letter), "a/string=new");
        QVERIFY(!made.change.specification().decrypted && !made.change.toJson().contains("secret"));
    }

    void damageByAScript()
    {
        const auto isDamage = [](const QByteArray &before, const QByteArray &after) {
            return damageOfHeaderEdit(rows("a=" + before), rows("a=" + after), message(""), {}).has_value();
        };
        QVERIFY(isDamage("Zoë", "ZoÃ«") && isDamage("Zoë", "Zo?") && isDamage("x", "") && isDamage("\xff", "\uFFFD"));
        QVERIFY(isDamage("9007199254740993", "9007199254740992"));
        QVERIFY(!isDamage("legacy.Order", "shop.Order") && !isDamage("1", "2") && !isDamage("", "x"));
    }

    void anEditIsOfferedForTheRest()
    {
        const auto fixFor = [this](const QByteArray &edited, const QByteArray &payload = R"({"v":1})") {
            const DeadLetter letter = message("__TypeId__/string=old b/int32=1", R"({"v":1})");
            return fixOfEdit({letter, {letter.payload.bytes(), payload}, rows(edited)}, m_rules.decoder())
                .transform([](const SavedFix &saved) { return saved.change; });
        };
        const DeadLetter other = message("c/string=x b/int32=2 __TypeId__/string=old", R"({"v":1,"n":2})");
        const Change renamed = fixFor("__TypeId__/string=shop.v2.Order b/int32=1").value();
        QCOMPARE(sent(renamed, other), "c/string=x b/int32=2 __TypeId__/string=shop.v2.Order");
        QCOMPARE(sent(renamed, message("__TypeId__/string=else")), "refused at header:__TypeId__");
        QCOMPARE(exampleOf(renamed, other, m_rules).value().after, u"\"shop.v2.Order\""_s);
        QCOMPARE(sent(*fixFor("__TypeId__/string=old d/int8=3"), other), "c/string=x __TypeId__/string=old d/int8=3");
        QCOMPARE(sent(*fixFor("__TypeId__/string=old e/int32=1"), other), "c/string=x e/int32=2 __TypeId__/string=old");

        const auto both = prepared(*fixFor("b/int32=1", R"({"v":2})"), other);
        QVERIFY(both->item.payload == R"({"v":2,"n":2})" && both->item.headers == rows("c/string=x b/int32=2"));
        QCOMPARE(fixFor("b/int32=1 __TypeId__/string=old").error(), NoFix::Unchanged);
        QCOMPARE(fixFor("trace/string=4bf92f3577b34da6").error(), NoFix::IndividualHeader);
        QCOMPARE(fixFor("order-id/string=A-1042").error(), NoFix::IndividualHeader);
        QCOMPARE(fixFor("x-dlo-redrives/string=0").error(), NoFix::ProtectedHeader);
    }
};

QTEST_GUILESS_MAIN(HeaderFixTest)
#include "tst_headerfix.moc"
