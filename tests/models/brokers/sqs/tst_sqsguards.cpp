// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "stubbedsqs.h"

#include "brokers/endpointoptions.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace dlo::sqs;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

constexpr auto ownAccount = "111122223333"_L1;
constexpr auto otherAccount = "444455556666"_L1;

//! A client whose keys come from a credentials file that the test can change.
struct SwitchableLogin
{
    QTemporaryDir home;
    std::unique_ptr<SqsClient> client;

    SwitchableLogin(SqsStub &stub, const QMap<QString, QString> &options)
    {
        stub.accounts.insert("OTHER", otherAccount);
        use("OWN");
        client = std::make_unique<SqsClient>(
            BrokerEndpoint{.url = stub.url(), .credential = {.kind = CredentialKind::Ambient}, .options = options},
            AwsEnvironment{.variables = {{u"AWS_SHARED_CREDENTIALS_FILE"_s, u"~/keys"_s}}, .home = home.path()});
    }
    void use(const QByteArray &keyId) const
    {
        QFile file(home.filePath(u"keys"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("[default]\naws_access_key_id=" + keyId + "\naws_secret_access_key=secret-of-" + keyId);
    }
    [[nodiscard]] Result<PushReceipt> push() const
    {
        return await(client->push({.to = {.queue = u"orders"_s}, .payload = "{}"}));
    }
};

} // namespace

//! Queue roles, queue names and the account binding.
class TestSqsGuards : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void sendingNeedsNoOtherPermission()
    {
        StubbedSqs sqs;
        QVERIFY(await(sqs.client->probe()));
        sqs.stub.denied = {u"GetQueueUrl"_s, u"GetQueueAttributes"_s, u"ListQueues"_s};
        QVERIFY(await(sqs.client->push({.to = {.queue = u"orders"_s}, .payload = "{}"})));
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 1);
    }

    void role_data()
    {
        QTest::addColumn<QStringList>("denied");
        QTest::addColumn<QueueRole>("ofDlq");
        QTest::addColumn<QueueRole>("ofLive");
        const QString list = u"ListQueues"_s;
        const QString sources = u"ListDeadLetterSourceQueues"_s;
        QTest::newRow("all allowed") << QStringList() << QueueRole::DeadLetter << QueueRole::Live;
        QTest::newRow("no list") << QStringList{list} << QueueRole::DeadLetter << QueueRole::Live;
        QTest::newRow("no sources") << QStringList{sources} << QueueRole::DeadLetter << QueueRole::Unknown;
        QTest::newRow("no URL") << QStringList{u"GetQueueUrl"_s} << QueueRole::DeadLetter << QueueRole::Live;
        QTest::newRow("neither") << QStringList{list, sources} << QueueRole::Unknown << QueueRole::Unknown;
    }
    void role()
    {
        QFETCH(const QStringList, denied);
        StubbedSqs sqs;
        QVERIFY(await(sqs.client->probe()));
        sqs.stub.denied = denied;
        QTEST(await(sqs.client->role(u"orders-dlq"_s)).value(), "ofDlq");
        QTEST(await(sqs.client->role(u"orders"_s)).value(), "ofLive");
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 0);
    }

    void names_data()
    {
        QTest::addColumn<QString>("given");
        QTest::addColumn<QString>("nameOrCode");
        const auto row = [](const char *given, const char *expected) {
            QTest::newRow(given) << QString::fromLatin1(given) << QString::fromLatin1(expected);
        };
        row("q.fifo", "q.fifo");
        row("https://sqs.eu-west-1.amazonaws.com/111122223333/q", "q");
        row("https://SQS.eu-west-1.amazonaws.com:443/111122223333/q", "q");
        row("https://eu-west-1.queue.amazonaws.com/111122223333/q", "q");
        row("arn:aws:sqs:eu-west-1:111122223333:q", "q");
        row("arn:aws:sqs:eu-west-1:444455556666:q", "arn:aws:sqs:eu-west-1:444455556666:q");
        row("arn:aws:sqs:us-east-1:111122223333:q", "other-region");
        row("https://sqs.us-east-1.amazonaws.com/111122223333/q", "other-region");
        row("https://sqs.eu-west-1.amazonaws.com/444455556666/q", "queue-url-other-account");
        row("https://sqs.example/111122223333/q", "queue-url-other-server");
        row("https://sqs.eu-west-1.amazonaws.com/111122223333/", "cannot-be-addressed");
        row("two words", "cannot-be-addressed");
    }
    void names()
    {
        QFETCH(const QString, given);
        const auto name = canonicalQueueName(given,
                                             {.endpoint = QUrl(u"https://sqs.eu-west-1.amazonaws.com"_s),
                                              .region = u"eu-west-1"_s,
                                              .account = ownAccount});
        QTEST(name ? *name : name.error().code.text(), "nameOrCode");
    }

    void destinationMayBeUrlOrArn()
    {
        StubbedSqs sqs;
        QVERIFY(await(sqs.client->probe()));
        const QString url = sqs.stub.url().toString() + u"/111122223333/orders"_s;
        for (const QString &queue : {url, SqsStub::arn(u"orders"_s)}) {
            QVERIFY(await(sqs.client->accepts({.queue = queue}, 2)));
            QCOMPARE(await(sqs.client->push({.to = {.queue = queue}, .payload = "{}"})).value().to.queue, u"orders"_s);
        }
        QVERIFY(
            !await(sqs.client->push({.to = {.queue = u"http://sqs.example/111122223333/orders"_s}, .payload = "{}"})));
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 2U);
        QCOMPARE(await(sqs.client->setPolicy(url, RedrivePolicy{u"orders"_s, 3})).error_or(Error()).code,
                 u"own-dead-letter-queue"_s);
    }

    void account_data()
    {
        QTest::addColumn<bool>("mayList");
        QTest::addColumn<bool>("hasSts");
        QTest::addColumn<QString>("entered");
        QTest::addColumn<QString>("account");
        QTest::newRow("queue URLs") << true << false << QString() << QString(ownAccount);
        QTest::newRow("STS") << false << true << QString() << QString(ownAccount);
        QTest::newRow("an entered queue") << false << false << u"orders"_s << QString(ownAccount);
        QTest::newRow("no way") << false << false << QString() << QString();
    }
    void account()
    {
        QFETCH(const bool, mayList);
        QFETCH(const bool, hasSts);
        QFETCH(const QString, entered);
        QFETCH(const QString, account);
        StubbedSqs sqs;
        sqs.stub.hasSts = hasSts;
        if (!mayList)
            sqs.stub.denied = {u"ListQueues"_s};
        const SwitchableLogin unbound(sqs.stub, {{queuesOption, entered}});
        QCOMPARE(await(unbound.client->probe()).value().identity.id, account);

        const SwitchableLogin bound(sqs.stub, {{queuesOption, entered}, {accountOption, otherAccount}});
        const QString refusal = account.isEmpty() ? u"account-unknown"_s : u"other-account"_s;
        QCOMPARE(await(bound.client->probe()).error_or(Error()).code, refusal);
        QCOMPARE(bound.push().error_or(Error()).code, refusal);
        QVERIFY(sqs.stub.queue(u"orders"_s).messages.empty());
    }

    void renewedKeysOfAnotherAccountSendNothing()
    {
        StubbedSqs sqs;
        const SwitchableLogin login(sqs.stub, {});
        QVERIFY(await(login.client->probe()));
        login.use("OTHER");
        sqs.stub.fault(u"SendMessage"_s, SqsStub::error("ExpiredToken"));
        const Error error = login.push().error_or(Error());
        QCOMPARE(error.code, u"other-account"_s);
        QCOMPARE(error.serverText, u"111122223333\n444455556666"_s);
        QVERIFY(!error.mayHaveHappened);
        QCOMPARE(await(login.client->queues()).error_or(Error()).code, u"other-account"_s);
        QVERIFY(!await(login.client->purge(u"orders-dlq"_s, {})));
        for (const auto &request : sqs.stub.requests())
            QVERIFY(request.account == ownAccount || request.operation == u"ListQueues");
        QVERIFY(sqs.stub.queue(u"orders"_s).messages.empty());

        login.use("RENEWED");
        sqs.stub.forget();
        QVERIFY(login.push() && login.push());
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.size(), 2U);
        QCOMPARE(sqs.stub.count(u"ListQueues"_s), 1);
    }

    void enteredQueuesReplaceTheList()
    {
        StubbedSqs sqs(2);
        sqs.stub.denied = {u"ListQueues"_s};
        const SwitchableLogin login(sqs.stub, {{queuesOption, SqsStub::arn(u"orders-dlq"_s) + u", orders gone"_s}});
        QVERIFY(await(login.client->probe()));
        const auto queues = await(login.client->queues()).value();
        QCOMPARE(queues.size(), 2U);
        QCOMPARE(queues.back().name, u"orders-dlq"_s);
        QCOMPARE(queues.back().sources, QStringList{u"orders"_s});
        QCOMPARE(queues.back().deadLetters, 2);
        QVERIFY(!login.client->info().capabilities.can(Ability::ListQueues));
    }
};

QTEST_GUILESS_MAIN(TestSqsGuards)
#include "tst_sqsguards.moc"
