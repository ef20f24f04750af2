// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"

#include "brokers/progress/failurefinder.h"
#include "brokers/progress/progressreader.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class SqsProgressTest : public QObject
{
    Q_OBJECT

    using Status = ConsumerProgress::Status;
    static constexpr EpochMs sentAt = 1'000'000'000;

    Result<ConsumerProgress> progressAt(EpochMs second)
    {
        const auto reader = m_sqs->client->progressReader();
        return await(reader->read(m_copies.routes())).and_then([&] {
            return await(reader->progressOf(&m_copies, &m_history, sentAt + second * 1000));
        });
    }

    const DestinationCopies m_copies{
        .queue = u"orders"_s, .count = 1, .origins = {u"orders-dlq"_s}, .firstSentAt = sentAt, .lastSentAt = sentAt};
    std::unique_ptr<StubbedSqs> m_sqs;
    ProgressHistory m_history;

private Q_SLOTS:
    void init()
    {
        m_history = {};
        m_sqs = std::make_unique<StubbedSqs>();
        QVERIFY(await(m_sqs->client->probe()));
    }
    void cleanup() { m_sqs.reset(); }

    void aLateCheckTakesBothSamples()
    {
        QCOMPARE(progressAt(3600).value().status, Status::Passed);
        QCOMPARE(m_sqs->stub.count(u"GetQueueAttributes"_s), 2);
    }

    void theForecastFollowsTheAttributes()
    {
        QJsonObject &attributes = m_sqs->stub.queue(u"orders"_s).attributes;
        attributes[u"VisibilityTimeout"] = u"900"_s;
        attributes[u"DelaySeconds"] = u"10"_s;
        const auto reader = m_sqs->client->progressReader();
        QVERIFY(await(reader->read(m_copies.routes())));
        QCOMPARE(await(reader->forecast(&m_copies)).value().durationMs, 2'800'000);
    }

    void deniedQueuesThatAreOnlyGuessedAreSkipped()
    {
        for (const QString &name : {u"resize-lambda-dlq"_s, u"resize-retry"_s}) {
            m_sqs->stub.add(name);
            m_sqs->stub.denied << u"GetQueueAttributes:"_s + name << u"GetQueueUrl:"_s + name;
        }
        QCOMPARE(progressAt(90).value().status, Status::InFlight);
        const auto finder = m_sqs->client->failureFinder();
        QVERIFY(await(finder->load(m_copies.routes())));
        QCOMPARE(finder->targetsOf(m_copies, {}).size(), size_t(1));
        QCOMPARE(finder->unreadErrorQueue(m_copies, {}), QString());

        m_sqs->stub.forget();
        QCOMPARE(progressAt(95).value().status, Status::Passed);
        QCOMPARE(m_sqs->stub.requests().size(), size_t(2));

        m_sqs->client->setDeadLetterMarks({{u"resize-lambda-dlq"_s, u"orders"_s}});
        QVERIFY(await(finder->load(m_copies.routes())));
        QVERIFY(finder->targetsOf(m_copies, {}).contains(u"resize-lambda-dlq"_s));
    }

    void aDeniedDestinationIsAnError()
    {
        m_sqs->stub.denied << u"GetQueueAttributes:orders"_s;
        QCOMPARE(progressAt(3600).error_or(Error()).kind, ErrorKind::Forbidden);
    }

    void theBaselineCountsASharedRetryQueue()
    {
        m_sqs->stub.add(u"shared-retry"_s);
        m_sqs->stub.put(u"shared-retry"_s, u"other"_s, u"{}"_s);
        m_history.baseline = await(m_sqs->client->progressReader()->baseline(m_copies, sentAt));
        QCOMPARE(progressAt(200).value().status, Status::Passed);

        m_history.samples = {};
        m_sqs->stub.put(u"shared-retry"_s, u"copy"_s, u"{}"_s);
        for (const int second : {200, 9000})
            QCOMPARE(progressAt(second).value().status, Status::InRetryQueue);
    }
};

QTEST_GUILESS_MAIN(SqsProgressTest)
#include "tst_sqsprogress.moc"
