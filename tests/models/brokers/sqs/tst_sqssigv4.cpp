// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqssigv4.h"

#include <QCryptographicHash>
#include <QTest>
#include <QTimeZone>

using namespace dlo;
using namespace dlo::sqs;
using namespace Qt::StringLiterals;

namespace {

AwsKeys exampleKeys()
{
    return {.accessKeyId = "AKIDEXAMPLE", .secretKey = Secret("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY")};
}

constexpr auto exampleDate = "20150830T123600Z";

SignedParts listQueues(const QByteArray &host, const QByteArray &body)
{
    return {.headers = {{"Content-Type", "application/x-amz-json-1.0"},
                        {"Host", host},
                        {"X-Amz-Date", exampleDate},
                        {"X-Amz-Target", "AmazonSQS.ListQueues"}},
            .body = body};
}

QByteArray signatureOf(const QByteArray &authorization)
{
    return authorization.mid(authorization.indexOf("Signature=") + 10);
}

QByteArray hashOf(const SignedParts &parts)
{
    return QCryptographicHash::hash(SigV4::canonicalRequest(parts), QCryptographicHash::Sha256).toHex();
}

} // namespace

class TestSqsSigV4 : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void suite_data();
    void suite();
    void signingKeys();
    void listUsers();
    void sqs();
    void sessionToken();
    void otherPort();
    void headerOrderAndSpaceDoNotMatter();
    void pathsAndQueries_data();
    void pathsAndQueries();
    void keptKeyIsOfDayAndSigner();
    void hosts_data();
    void hosts();
    void dates();
};

void TestSqsSigV4::suite_data()
{
    QTest::addColumn<QByteArray>("verb");
    QTest::addColumn<QByteArray>("hash");
    QTest::addColumn<QByteArray>("signature");
    QTest::newRow("get-vanilla") << QByteArray("GET")
                                 << QByteArray("bb579772317eb040ac9ed261061d46c1f17a8133879d6129b6e1c25292927e63")
                                 << QByteArray("5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31");
    QTest::newRow("post-vanilla") << QByteArray("POST")
                                  << QByteArray("553f88c9e4d10fc9e109e2aeb65f030801b70c2f6468faca261d401ae622fc87")
                                  << QByteArray("5da7c1a2acd57cee7505fc6676e4e544621c30862966e37dddb68e92efbe5d6b");
}

//! AWS's own test suite (brokers-http.md section 2.8).
void TestSqsSigV4::suite()
{
    QFETCH(const QByteArray, verb);
    QFETCH(const QByteArray, hash);
    QFETCH(const QByteArray, signature);
    const SignedParts parts{.verb = verb, .headers = {{"Host", "example.amazonaws.com"}, {"X-Amz-Date", exampleDate}}};
    QCOMPARE(hashOf(parts), hash);
    SigV4 signer("us-east-1", "service");
    QCOMPARE(signer.authorization(parts, exampleKeys(), exampleDate),
             "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20150830/us-east-1/service/aws4_request, "
             "SignedHeaders=host;x-amz-date, Signature="
                 + signature);
}

//! AWS's documented examples.
void TestSqsSigV4::signingKeys()
{
    SigV4 iam("us-east-1", "iam");
    QCOMPARE(iam.signingKey(exampleKeys(), "20120215").toHex(),
             "f4780e2d9f65fa895f9c67b32ce1baf0b0d8a43505a000a1a9e090d414db404d");
    QCOMPARE(iam.signingKey(exampleKeys(), "20150830").toHex(),
             "c4afb1cc5771d871763a393e44b703571b55cc28424d1a5e86da6ed3c154a4b9");
    SigV4 sqs("us-east-1", "sqs");
    QCOMPARE(sqs.signingKey(exampleKeys(), "20150830").toHex(),
             "9e65b0be0d065ec1c6ad437e0f495e15797093b99ad6de07a06d7ff044ca5c6a");
}

void TestSqsSigV4::listUsers()
{
    SigV4 signer("us-east-1", "iam");
    const SignedParts parts{.verb = "GET",
                            .query = "Version=2010-05-08&Action=ListUsers",
                            .headers = {{"content-type", "application/x-www-form-urlencoded; charset=utf-8"},
                                        {"host", "iam.amazonaws.com"},
                                        {"x-amz-date", exampleDate}}};
    QCOMPARE(signatureOf(signer.authorization(parts, exampleKeys(), exampleDate)),
             "5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7");
}

void TestSqsSigV4::sqs()
{
    const QByteArray body = R"({"QueueNamePrefix":"a","MaxResults":10})";
    const auto parts = listQueues("sqs.us-east-1.amazonaws.com", body);
    QCOMPARE(hashOf(parts), "6d683408e5989c126afffe3bcb153c047ef83ea70da892aa2da326d16908726a");
    SigV4 signer("us-east-1", "sqs");
    const auto value = signer.authorization(parts, exampleKeys(), exampleDate);
    QCOMPARE(signatureOf(value), "ba0c75e0d3f3a7fc817177a8e0bee76cf283dccd030701750c3e4fe913d470b2");
    QVERIFY(value.contains("SignedHeaders=content-type;host;x-amz-date;x-amz-target,"));
    // What is kept gives the same again.
    QCOMPARE(signer.authorization(parts, exampleKeys(), exampleDate), value);
}

void TestSqsSigV4::sessionToken()
{
    const QByteArray body = R"({"QueueNamePrefix":"a","MaxResults":10})";
    auto parts = listQueues("sqs.us-east-1.amazonaws.com", body);
    parts.headers.emplace_back("X-Amz-Security-Token", "AQoDYXdzEPTEXAMPLETOKEN");
    SigV4 signer("us-east-1", "sqs");
    QCOMPARE(signatureOf(signer.authorization(parts, exampleKeys(), exampleDate)),
             "bde20f2f2a77c2c55a75b361311c648cc76247a31deaf9b5030cfeaee0f432ae");
}

void TestSqsSigV4::otherPort()
{
    const auto parts = listQueues(SigV4::hostOf(QUrl(u"http://127.0.0.1:4566"_s)), "{}");
    SigV4 signer("us-east-1", "sqs");
    QCOMPARE(signatureOf(signer.authorization(parts, exampleKeys(), exampleDate)),
             "f2e70304413c60bfbc13a430721c7b2ab05350f2a25b9dd3bd09536dc0890008");
}

void TestSqsSigV4::headerOrderAndSpaceDoNotMatter()
{
    const SignedParts plain{.headers = {{"a", "1 2"}, {"host", "h"}, {"x-amz-date", exampleDate}}};
    const SignedParts wild{.headers = {{"X-AMZ-DATE", exampleDate}, {"Host", " h "}, {"A", "  1   2 "}}};
    QCOMPARE(SigV4::canonicalRequest(wild), SigV4::canonicalRequest(plain));
    SigV4 signer("us-east-1", "sqs");
    QVERIFY(signer.authorization(wild, exampleKeys(), exampleDate).contains(" SignedHeaders=a;host;x-amz-date,"));
}

void TestSqsSigV4::pathsAndQueries_data()
{
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("query");
    QTest::addColumn<QByteArray>("canonical");
    const auto row = [](const char *name, const char *path, const char *query, const char *canonical) {
        QTest::newRow(name) << QByteArray(path) << QByteArray(query) << QByteArray(canonical);
    };
    row("empty", "", "", "/\n\n");
    row("encoded once more", "/a%20b/~c", "", "/a%2520b/~c\n\n");
    row("sorted", "/", "b=2&a=1", "/\na=1&b=2\n");
    row("same name, sorted by value", "/", "a=2&a=1", "/\na=1&a=2\n");
    row("no value", "/", "acl", "/\nacl=\n");
    row("encoded", "/", "k=a%20b%2Fc&m=1+2", "/\nk=a%20b%2Fc&m=1%2B2\n");
    row("value with an equals sign", "/", "t=a==", "/\nt=a%3D%3D\n");
}

void TestSqsSigV4::pathsAndQueries()
{
    QFETCH(const QByteArray, path);
    QFETCH(const QByteArray, query);
    QFETCH(const QByteArray, canonical);
    const auto text = SigV4::canonicalRequest({.verb = "GET", .path = path, .query = query});
    QVERIFY2(text.startsWith("GET\n" + canonical), text.constData());
}

//! One signer for several days and credentials gives what a fresh one gives.
void TestSqsSigV4::keptKeyIsOfDayAndSigner()
{
    SigV4 kept("eu-west-1", "sqs");
    const auto parts = listQueues("h", "{}");
    const AwsKeys other{.accessKeyId = "AKIDEXAMPLE", .secretKey = Secret("other")};
    for (const auto &keys : {exampleKeys(), other, exampleKeys()}) {
        for (const QByteArray &date : {QByteArray("20150830T235959Z"), QByteArray("20150831T000000Z")})
            QCOMPARE(kept.authorization(parts, keys, date), SigV4("eu-west-1", "sqs").authorization(parts, keys, date));
    }
}

void TestSqsSigV4::hosts_data()
{
    QTest::addColumn<QString>("url");
    QTest::addColumn<QByteArray>("host");
    QTest::newRow("own port") << u"https://sqs.eu-west-1.amazonaws.com/"_s << QByteArray("sqs.eu-west-1.amazonaws.com");
    QTest::newRow("own port, written") << u"https://sqs.eu-west-1.amazonaws.com:443/"_s
                                       << QByteArray("sqs.eu-west-1.amazonaws.com");
    QTest::newRow("other port") << u"http://localhost:5000"_s << QByteArray("localhost:5000");
    QTest::newRow("443 of http") << u"http://localhost:443"_s << QByteArray("localhost:443");
    QTest::newRow("IPv6") << u"http://[::1]:5000"_s << QByteArray("[::1]:5000");
    QTest::newRow("upper case") << u"http://LocalHost:80"_s << QByteArray("localhost");
}

void TestSqsSigV4::hosts()
{
    QFETCH(const QString, url);
    QFETCH(const QByteArray, host);
    QCOMPARE(SigV4::hostOf(QUrl(url)), host);
}

void TestSqsSigV4::dates()
{
    const QDateTime time(QDate(2015, 8, 30), QTime(12, 36, 0), QTimeZone::UTC);
    QCOMPARE(SigV4::amzDate(time), exampleDate);
    QCOMPARE(SigV4::amzDate(time.toOffsetFromUtc(7200)), exampleDate);
    QCOMPARE(SigV4::amzDate(QDateTime(QDate(2027, 1, 2), QTime(3, 4, 5), QTimeZone::UTC)), "20270102T030405Z");
}

QTEST_GUILESS_MAIN(TestSqsSigV4)
#include "tst_sqssigv4.moc"
