// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/oauthtokens.h"
#include "support/rawserver.h"
#include "transportcalls.h"

#include <QScopeGuard>

using namespace dlo;
using namespace dlo::kafka;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

RawScript tokenResponse(const QByteArray &body, const QByteArray &status = "200 OK")
{
    return {RawStep::read(), RawStep::write(RawServer::answer(body, status, "Connection: close\r\n")),
            RawStep::close()};
}

RawScript grantedToken(const QByteArray &token, const QByteArray &expiresIn = "100")
{
    return tokenResponse("{\"access_token\":\"" + token + "\",\"expires_in\":" + expiresIn + '}');
}

KafkaSettings oidcSettings(const QUrl &url)
{
    return {.bootstrap = {u"127.0.0.1:1"_s},
            .sasl = SaslMode::Oidc,
            .credential = {.kind = CredentialKind::UserLogin, .user = u"app"_s, .secret = Secret("s3cr3t-value")},
            .tokenUrl = url,
            .scope = u"kafka a&b"_s};
}

QByteArray tokenBytes(QCoro::Task<Result<OAuthToken>> task)
{
    return transportValue(std::move(task)).value.reveal().toByteArray();
}

QByteArray presignedUrl(const Secret &token)
{
    return QByteArray::fromBase64(token.reveal().toByteArray(), QByteArray::Base64UrlEncoding);
}

} // namespace

class TestOAuthTokens : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sharesAndRenewsAToken()
    {
        RawServer server;
        server.then(grantedToken("one", "\"100\""))
            .then(tokenResponse("", "503 Down"))
            .then(grantedToken("two"))
            .then(grantedToken("three"));
        EpochMs now = 0;
        const auto tokens = std::make_shared<OAuthTokens>(oidcSettings(server.url("/token")),
                                                          std::make_shared<HiddenSecrets>(), [&now] { return now; });
        auto first = tokens->token();
        QCOMPARE(tokenBytes(tokens->token()), "one");
        QCOMPARE(tokenBytes(std::move(first)), "one");
        now = 74'000;
        QCOMPARE(tokenBytes(tokens->token()), "one");
        QCOMPARE(server.requests().size(), 1U);
        QCOMPARE(server.requests()[0].body, "grant_type=client_credentials&scope=kafka%20a%26b");
        QCOMPARE(server.requests()[0].header("Authorization"), "Basic " + QByteArray("app:s3cr3t-value").toBase64());

        now = 76'000;
        QCOMPARE(tokenBytes(tokens->token()), "one"); // still valid while the provider is down
        QCOMPARE(tokenBytes(tokens->token()), "two");
        tokens->forget();
        QCOMPARE(tokenBytes(tokens->token()), "three");
    }

    void reportsARefusalWithoutTheSecret()
    {
        RawServer server;
        server
            .then(tokenResponse("{\"error\":\"invalid_client\",\"error_description\":\"not s3cr3t-value\"}", "401 No"))
            .then(tokenResponse("<html>"));
        const auto transport = makeTransport(oidcSettings(server.url()));
        const auto refused = await(transport->cluster());
        QVERIFY(!refused);
        QCOMPARE(refused.error().kind, ErrorKind::Auth);
        QCOMPARE(refused.error().component, Component::IdentityProvider);
        QCOMPARE(refused.error().serverText, u"HTTP 401 invalid_client not [secret]"_s);
        QCOMPARE(transportOutcome(transport->produce(u"t"_s, {})), errors::tokenFailed);
    }

    void namesTheLimitOfAResponse()
    {
        RawServer server;
        server.always({RawStep::read(), RawStep::write("HTTP/1.1 200 OK\r\nContent-Length: 1048577\r\n\r\n{")});
        const Error error = await(makeTransport(oidcSettings(server.url()))->cluster()).error_or(Error());
        QVERIFY2(error.serverText.contains(u"1 MiB"_s), qPrintable(error.serverText));
    }

    void refusesATokenUrlThatIsNotHttps()
    {
        QCOMPARE(transportOutcome(makeTransport(oidcSettings(QUrl(u"ftp://127.0.0.1/"_s)))->cluster()),
                 errors::badSettings);
    }

    void closeEndsATokenRequest()
    {
        RawServer server;
        server.then({RawStep::read(), RawStep::wait()});
        const auto transport = makeTransport(oidcSettings(server.url()));
        auto pending = transport->cluster();
        QTRY_COMPARE(server.waiting(), 1);
        transport->close();
        QVERIFY(pending.isReady());
        QCOMPARE(transportOutcome(std::move(pending)), closedError().code);
    }

    // The expected URLs are from botocore's SigV4QueryAuth, which AWS's own MSK signer uses.
    void presignsAsBotocoreDoes()
    {
        const QByteArray start = "https://kafka.eu-west-1.amazonaws.com/?Action=kafka-cluster%3AConnect"
                                 "&X-Amz-Algorithm=AWS4-HMAC-SHA256"
                                 "&X-Amz-Credential=AKIDEXAMPLE%2F20231114%2Feu-west-1%2Fkafka-cluster%2Faws4_request"
                                 "&X-Amz-Date=20231114T221320Z&X-Amz-Expires=900&X-Amz-SignedHeaders=host";
        constexpr EpochMs now = 1'700'000'000'000;
        const KafkaSettings settings{
            .sasl = SaslMode::MskIam,
            .credential
            = {.kind = CredentialKind::AccessKey, .user = u"AKIDEXAMPLE"_s, .secret = Secret("example-secret")},
            .awsRegion = u"eu-west-1"_s};
        const auto tokens
            = std::make_shared<OAuthTokens>(settings, std::make_shared<HiddenSecrets>(), [] { return now; });
        QCOMPARE(presignedUrl(transportValue(tokens->token()).value),
                 start
                     + "&X-Amz-Signature=faeac36ee1452906518009bfb4c15f617523c5eb51d32662df7adeb1c58b15cf"
                       "&User-Agent=dead-letter-office");
        QCOMPARE(
            presignedUrl(mskToken({"AKIDEXAMPLE", Secret("example-secret"), Secret("to/ken+=")}, "eu-west-1", now)),
            start
                + "&X-Amz-Security-Token=to%2Fken%2B%3D"
                  "&X-Amz-Signature=6cf5184c3cb71f79fd9878fcacc3ae85438e82707766cebf45845fa92865d6f3"
                  "&User-Agent=dead-letter-office");
    }

    void signsAsTheAssumedRole()
    {
        RawServer sts;
        sts.always(
            tokenResponse("<C><AccessKeyId>ASIAROLE</AccessKeyId><SecretAccessKey>role-secret</SecretAccessKey>"
                          "<SessionToken>session</SessionToken><Expiration>2023-11-14T23:13:20Z</Expiration></C>"));
        qputenv("AWS_ENDPOINT_URL_STS", sts.url().toEncoded());
        qputenv("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "false");
        const auto restore = qScopeGuard([] { qunsetenv("AWS_ENDPOINT_URL_STS"); });
        const KafkaSettings settings{
            .sasl = SaslMode::MskIam,
            .credential = {.kind = CredentialKind::AccessKey, .user = u"AKIDBASE"_s, .secret = Secret("base-secret")},
            .awsRole = {.arn = "arn:aws:iam::123456789012:role/support", .sessionName = "ann"},
            .awsRegion = u"eu-west-1"_s};
        EpochMs now = 1'700'000'000'000;
        const auto tokens
            = std::make_shared<OAuthTokens>(settings, std::make_shared<HiddenSecrets>(), [&now] { return now; });
        for (const size_t calls : {1U, 1U, 2U}) { // the role's keys last an hour
            const Secret expected = mskToken({"ASIAROLE", Secret("role-secret"), Secret("session")}, "eu-west-1", now);
            QCOMPARE(tokenBytes(tokens->token()), expected.reveal().toByteArray());
            QCOMPARE(sts.requests().size(), calls);
            now += 1'740'000;
        }
        QVERIFY(sts.requests()[0].header("Authorization").contains("AKIDBASE/20231114/eu-west-1/sts/"));
    }

    void findsTheRegionOfAnMskHost()
    {
        QCOMPARE(mskRegion(u"b-1.shop.abc123.c2.kafka.eu-west-1.amazonaws.com:9098"_s), u"eu-west-1"_s);
        QCOMPARE(mskRegion(u"boot-abc.c1.kafka-serverless.us-east-2.amazonaws.com:9098"_s), u"us-east-2"_s);
        QCOMPARE(mskRegion(u"kafka.eu-west-1.example.org:9098"_s), QString());
    }
};

QTEST_GUILESS_MAIN(TestOAuthTokens)
#include "tst_oauthtokens.moc"
