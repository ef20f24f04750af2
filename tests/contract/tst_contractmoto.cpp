// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "contract/cases.h"
#include "contract/sqsharness.h"
#include "support/await.h"
#include "support/motoserver.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUuid>

using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::contract;
using namespace Qt::StringLiterals;

namespace {

//! Sees the server through requests of its own. A receive shows ten messages at most, and none that is held.
class MotoHarness final : public SqsHarness
{
public:
    explicit MotoHarness(const QUrl &url)
        : m_link(std::make_shared<sqs::SqsLink>(endpointAt(url), sqs::AwsEnvironment{}))
    {
        destination.queue = QUuid::createUuid().toString(QUuid::Id128);
        queue = destination.queue + u"-dlq"_s;
        m_dead = create(queue, {});
        const auto policy
            = u"{\"deadLetterTargetArn\":\"arn:aws:sqs:us-east-1:123456789012:%1\",\"maxReceiveCount\":100}"_s;
        m_live = create(destination.queue, {{u"RedrivePolicy"_s, policy.arg(queue)}});
        connectTo(url);
    }
    ~MotoHarness() override
    {
        for (const auto &url : {m_live, m_dead})
            call("DeleteQueue", {{u"QueueUrl"_s, url}});
    }

    void addDeadLetter(const QByteArray &payload) override
    {
        call("SendMessage", {{u"QueueUrl"_s, m_dead}, {u"MessageBody"_s, QString::fromUtf8(payload)}});
    }
    QByteArrayList deadPayloads() override
    {
        QByteArrayList payloads;
        for (const Stored &message : peek(m_dead))
            payloads += message.payload;
        return payloads;
    }
    std::vector<Stored> arrived() override { return peek(m_live); }
    qsizetype held() override
    {
        const auto name = u"ApproximateNumberOfMessagesNotVisible"_s;
        const auto response
            = call("GetQueueAttributes", {{u"QueueUrl"_s, m_dead}, {u"AttributeNames"_s, QJsonArray{name}}});
        return response.value(u"Attributes").toObject().value(name).toString(u"-1"_s).toInt();
    }

private:
    QJsonObject call(const QByteArray &operation, const QJsonObject &body)
    {
        const auto response = await(m_link->send({.operation = operation, .body = QJsonDocument(body).toJson()}));
        if (!response)
            qWarning("%s: %s", operation.constData(), qPrintable(response.error().code));
        return QJsonDocument::fromJson(response.value_or(QByteArray())).object();
    }
    QString create(const QString &name, const QJsonObject &attributes)
    {
        return call("CreateQueue", {{u"QueueName"_s, name}, {u"Attributes"_s, attributes}})
            .value(u"QueueUrl")
            .toString();
    }
    std::vector<Stored> peek(const QString &url)
    {
        const auto response = call("ReceiveMessage",
                                   {{u"QueueUrl"_s, url},
                                    {u"MaxNumberOfMessages"_s, 10},
                                    {u"VisibilityTimeout"_s, 0},
                                    {u"MessageAttributeNames"_s, QJsonArray{u"All"_s}}});
        std::vector<Stored> messages;
        for (const auto &value : response.value(u"Messages").toArray()) {
            const auto message = value.toObject();
            messages.push_back(
                stored(message.value(u"Body").toString(), message.value(u"MessageAttributes").toObject()));
        }
        return messages;
    }

    std::shared_ptr<sqs::SqsLink> m_link;
    QString m_dead; //!< queue URL
    QString m_live;
};

} // namespace

//! The broker contract against an SQS that others wrote.
class TestContractMoto : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_moto.isRunning(), m_moto.output().constData()); }
    void contract_data()
    {
        addRows({{"moto", [this] { return std::make_unique<MotoHarness>(m_moto.url()); }}});
    }
    void contract() { runRow(); }

private:
    MotoServer m_moto;
};

QTEST_GUILESS_MAIN(TestContractMoto)
#include "tst_contractmoto.moc"
