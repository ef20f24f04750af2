// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "stubbedsqs.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! Confirmed reads of a DLQ that has a redrive policy of its own. Its messages arrive with a receive count of 3.
class TestSqsBudget : public QObject
{
    Q_OBJECT

    std::unique_ptr<StubbedSqs> m_sqs;
    const QString m_dlq = u"orders-dlq"_s;

    std::deque<SqsStub::Message> &messages() { return m_sqs->stub.queue(m_dlq).messages; }
    void fill(int limit)
    {
        m_sqs->stub.add(m_dlq, u"attic"_s, limit);
        m_sqs->stub.put(m_dlq, u"m"_s, u"{}"_s);
        messages().front().received = 3;
    }
    Result<LetterPage> read() { return m_sqs->all({.queue = m_dlq, .whateverItDoes = true}); }

private Q_SLOTS:
    void init()
    {
        m_sqs = std::make_unique<StubbedSqs>();
        m_sqs->stub.add(u"attic"_s);
        m_sqs->client->setPatience({.poll = std::chrono::seconds(0), .linger = std::chrono::hours(1)});
    }

    void readsLeaveAReceiveForTheRedrive_data()
    {
        QTest::addColumn<int>("limit");
        QTest::addColumn<int>("reads");
        for (const auto &[limit, reads] : {std::pair(1, 0), {3, 0}, {4, 0}, {5, 1}, {10, 2}, {30, 17}})
            QTest::addRow("limit %d", limit) << limit << reads;
    }

    void readsLeaveAReceiveForTheRedrive()
    {
        QFETCH(const int, limit);
        QFETCH(const int, reads);
        fill(limit);
        for (int i = 0; i < 50; ++i)
            QCOMPARE(read().error_or(Error()).deliveriesLeft.has_value(), i >= reads);
        QCOMPARE(messages().front().received, 3 + reads);
        QCOMPARE(await(m_sqs->client->lease()->settle(StubbedSqs::letter(u"m"_s))).has_value(), limit > 3);
        QCOMPARE(messages().empty(), limit > 3);
    }

    void aPausedReadDoesNotReceiveAgain()
    {
        fill(5);
        const auto reader = m_sqs->client->read({.queue = m_dlq, .whateverItDoes = true}, ReadAhead::None);
        QCOMPARE(await(reader->next())->letters.size(), size_t(1));
        await(m_sqs->client->giveBack());
        QCOMPARE(await(reader->next()).error_or(Error()).deliveriesLeft, 1);
        QCOMPARE(messages().front().received, 4);
    }

    void anEmptyQueueOrAHigherLimitEndsTheRefusal()
    {
        fill(5);
        QVERIFY(read());
        messages().clear();
        QVERIFY(read());
        fill(5);
        QVERIFY(read());
        QVERIFY(!read());
        fill(100);
        QVERIFY(read());
    }

    void messagesThatLeaveAreReported()
    {
        fill(100);
        QCOMPARE(read()->report.moved, 0);
        m_sqs->stub.before = [this](const SqsStub::Request &request) {
            if (request.operation == u"ReceiveMessage")
                messages().clear();
        };
        QCOMPARE(read()->report.moved, 1);
    }
};

QTEST_GUILESS_MAIN(TestSqsBudget)
#include "tst_sqsbudget.moc"
