// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/schemaregistry.h"
#include "support/rawserver.h"

#include <QEventLoop>
#include <QTest>
#include <QTimer>

#include <future>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

namespace {

std::future<SchemaLookup> startLookup(const SchemaRegistry &registry, const SchemaId &id)
{
    return std::async(std::launch::async, registry.source(), id);
}

SchemaLookup finishLookup(std::future<SchemaLookup> future)
{
    // QTRY_* sleeps between events, which hundreds of requests would add up. The lookup has its own deadline.
    QEventLoop loop;
    QTimer poll;
    QObject::connect(&poll, &QTimer::timeout, &loop, [&] {
        if (future.wait_for(0s) == std::future_status::ready)
            loop.quit();
    });
    poll.start(2ms);
    loop.exec();
    return future.get();
}

SchemaLookup lookUpSchema(const SchemaRegistry &registry, quint32 id)
{
    return finishLookup(startLookup(registry, {.number = id}));
}

void respondOnce(RawServer &server, const QByteArray &body, const QByteArray &status = "200 OK")
{
    server.then(
        {RawStep::read(), RawStep::write(RawServer::answer(body, status, "Connection: close\r\n")), RawStep::close()});
}

QByteArrayList requestLines(const RawServer &server)
{
    QByteArrayList lines;
    for (const RawRequest &request : server.requests())
        lines.append(request.verb + ' ' + request.target);
    return lines;
}

QByteArray schemaBody(const QByteArray &text, const QByteArrayList &subjects = {}, const QByteArray &type = {})
{
    QByteArrayList references;
    for (const QByteArray &subject : subjects)
        references.append("{\"name\":\"n-" + subject + "\",\"subject\":\"" + subject + "\",\"version\":2}");
    const QByteArray typeMember = type.isEmpty() ? QByteArray() : QByteArray(",\"schemaType\":\"" + type + '"');
    return "{\"schema\":\"" + text + "\",\"references\":[" + references.join(',') + ']' + typeMember + '}';
}

} // namespace

class SchemaRegistryTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void fetchesOnceForAllCallers()
    {
        RawServer server;
        respondOnce(server, schemaBody("s"));
        const SchemaRegistry registry({.url = server.url("/sr/"), .user = u"ann"_s, .password = Secret("pw"_ba)});
        QCOMPARE(registry.source()({.number = 7}).error().code, u"schema-not-loaded"_s); // this thread never waits
        auto other = startLookup(registry, {.number = 7});
        const auto schema = lookUpSchema(registry, 7);
        QVERIFY(schema && (*schema)->type == RegisteredSchema::Type::Avro && (*schema)->text == "s");
        QVERIFY(finishLookup(std::move(other)).value() == *schema);
        QVERIFY(registry.source()({.number = 7}));
        QCOMPARE(requestLines(server), QByteArrayList{"GET /sr/schemas/ids/7"});
        QCOMPARE(server.requests()[0].header("Authorization"), "Basic YW5uOnB3"_ba);
    }

    void findsAGuidWithABearerToken()
    {
        RawServer server;
        respondOnce(server, schemaBody("{}", {}, "JSON"));
        const SchemaRegistry registry({.url = server.url(),
                                       .bearerToken = Secret("tok"_ba),
                                       .logicalCluster = u"lsrc-1"_s,
                                       .identityPool = u"pool-2"_s});
        const auto schema
            = finishLookup(startLookup(registry, {.guid = QByteArray::fromHex("00112233445566778899aabbccddeeff")}));
        QVERIFY(schema && (*schema)->type == RegisteredSchema::Type::Json);
        QCOMPARE(requestLines(server), QByteArrayList{"GET /schemas/guids/00112233-4455-6677-8899-aabbccddeeff"});
        QCOMPARE(server.requests()[0].header("Authorization"), "Bearer tok"_ba);
        QCOMPARE(server.requests()[0].header("target-sr-cluster"), "lsrc-1"_ba);
        QCOMPARE(server.requests()[0].header("Confluent-Identity-Pool-Id"), "pool-2"_ba);
    }

    void followsReferencesInOrderAndEndsACycle()
    {
        RawServer server;
        respondOnce(server, schemaBody("text", {"a/x", "b"}, "PROTOBUF"));
        respondOnce(server, schemaBody("binary", {"a/x", "b"}, "PROTOBUF"));
        respondOnce(server, schemaBody("A", {"b"}));
        respondOnce(server, schemaBody("B", {"a/x"}));
        const SchemaRegistry registry({.url = server.url()});
        const auto schema = lookUpSchema(registry, 1).value();
        QCOMPARE(schema->text, "binary"_ba);
        QCOMPARE(schema->references.size(), 2U);
        QVERIFY(schema->references[0].text == "B" && schema->references[1].name == "n-a/x");
        QCOMPARE(requestLines(server),
                 (QByteArrayList{"GET /schemas/ids/1", "GET /schemas/ids/1?format=serialized",
                                 "GET /subjects/a%2Fx/versions/2?deleted=true&format=serialized",
                                 "GET /subjects/b/versions/2?deleted=true&format=serialized"}));
    }

    void keepsTheTextIfDescriptorsAreNotSupported()
    {
        RawServer server;
        respondOnce(server, schemaBody("text", {"a"}, "PROTOBUF"));
        respondOnce(server, "{}", "501 Not Implemented");
        respondOnce(server, schemaBody("A"));
        const SchemaRegistry registry({.url = server.url()});
        QCOMPARE(lookUpSchema(registry, 1).value()->text, "text"_ba);
        QCOMPARE(requestLines(server).last(), "GET /subjects/a/versions/2?deleted=true"_ba);
    }

    void endlessReferencesAreGivenUp()
    {
        RawServer server;
        for (int n = 0; n <= SchemaRegistry::maxReferences; ++n)
            respondOnce(server, schemaBody("s", {QByteArray::number(n)}));
        const SchemaRegistry registry({.url = server.url()});
        QCOMPARE(lookUpSchema(registry, 1).error().code, u"too-many-references"_s);
    }

    void referencesCountTowardsTheSizeLimit()
    {
        RawServer server;
        const QByteArray half((SchemaRegistry::maxSchemaBytes / 2) + 1, 's');
        respondOnce(server, schemaBody(half, {"last"}));
        respondOnce(server, schemaBody(half));
        const SchemaRegistry registry({.url = server.url()});
        QCOMPARE(lookUpSchema(registry, 1).error_or(Error()).code, u"too-large"_s);
    }

    void failuresAreClassifiedAndExpire()
    {
        RawServer server;
        const SchemaRegistry registry(
            {.url = server.url(), .bearerToken = Secret("s3cret-token"_ba), .failureLifetime = 0ms});
        const auto failure = [&](const QByteArray &body, const QByteArray &status) {
            respondOnce(server, body, status);
            return lookUpSchema(registry, 1).error_or(Error());
        };
        QCOMPARE(failure("{\"error_code\":40403}", "404 Not Found").kind, ErrorKind::NotFound);
        QCOMPARE(failure("{\"error_code\":404}", "404 Not Found").kind, ErrorKind::Unavailable);
        QCOMPARE(failure("", "403 Forbidden").kind, ErrorKind::Forbidden);
        QCOMPARE(failure("{\"message\":\"bad s3cret-token\"}", "401 Unauthorized").serverText, u"bad [secret]"_s);
        for (const char *body : {"<html>", "[]", "{\"schema\":1}", "{\"schema\":\"s\",\"schemaType\":\"XML\"}",
                                 "{\"schema\":\"s\",\"references\":[1]}"})
            QCOMPARE(failure(body, "200 OK").code, u"not-a-schema"_s);
        respondOnce(server, schemaBody("s"));
        QVERIFY(lookUpSchema(registry, 1));
    }

    void anOutageIsNotRetriedForEachId()
    {
        RawServer server;
        respondOnce(server, schemaBody("s"));
        respondOnce(server, "", "401 Unauthorized");
        const SchemaRegistry registry({.url = server.url(), .failureLifetime = 1h});
        QVERIFY(lookUpSchema(registry, 1));
        for (const quint32 id : {2U, 2U, 3U})
            QCOMPARE(lookUpSchema(registry, id).error().kind, ErrorKind::Auth);
        QVERIFY(lookUpSchema(registry, 1));
        QCOMPARE(server.requests().size(), 2U);
    }

    void failuresAreTheRegistrys()
    {
        RawServer server;
        respondOnce(server, "", "503 Service Unavailable");
        respondOnce(server, "<html>");
        server.then(
            {RawStep::read(), RawStep::write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"), RawStep::close()});
        const SchemaRegistry registry({.url = server.url()});
        std::optional<Error> logged;
        connect(&registry, &SchemaRegistry::exchanged, this,
                [&](const HttpExchange &exchange) { logged = exchange.error; });
        for (const quint32 id : {1U, 2U, 3U})
            QCOMPARE(lookUpSchema(registry, id).error().component, Component::SchemaRegistry);
        QVERIFY(logged);
        QCOMPARE(logged->component, Component::SchemaRegistry);
    }

    void closingWakesWaitingWorkers()
    {
        RawServer server;
        server.then({RawStep::read(), RawStep::wait()});
        auto registry = std::make_unique<SchemaRegistry>(SchemaRegistryOptions{.url = server.url()});
        const SchemaSource source = registry->source();
        auto waiting = startLookup(*registry, {.number = 1});
        QTRY_COMPARE(server.waiting(), 1);
        registry.reset();
        QCOMPARE(waiting.get().error().kind, ErrorKind::Cancelled);
        QCOMPARE(source({.number = 2}).error().kind, ErrorKind::Cancelled);
    }
};

QTEST_GUILESS_MAIN(SchemaRegistryTest)
#include "tst_schemaregistry.moc"
