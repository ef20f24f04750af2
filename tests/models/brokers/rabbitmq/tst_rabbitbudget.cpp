// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "passhelpers.h"
#include "queuemodel.h"

#include "brokers/rabbitmq/passerrors.h"
#include "brokers/rabbitmq/passrules.h"
#include "brokers/rabbitmq/rabbitreader.h"

#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace dlo::rabbitmq;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! Confirmed reads of a quorum queue that cannot renew messages. Each read is a new start of the program.
class TestRabbitBudget : public QObject
{
    Q_OBJECT

    std::shared_ptr<QueueModel> m_queue;
    std::optional<QTemporaryDir> m_folders;

    Result<LetterPage> read(int folder = 0)
    {
        m_queue->store = std::make_shared<DeliveryStore>(m_folders->filePath(u"%1/journal"_s.arg(folder)),
                                                         std::make_shared<QString>(u"broker"_s));
        const auto queues = std::make_shared<QueueAccesses>(m_queue);
        auto page = readWhole(makeRabbitReader(queues, {.queue = u"dlq"_s, .whateverItDoes = true}, {}));
        queues->close();
        return page;
    }
    [[nodiscard]] int highestCount() const
    {
        return std::ranges::max(m_queue->ready, {}, &QueueModel::Stored::count).count;
    }
    void spendBudget()
    {
        m_queue->fill(3, 9);
        QVERIFY(read());
        QCOMPARE(read().error_or(Error()).deliveriesLeft, 10);
    }

private Q_SLOTS:
    void init()
    {
        m_folders.emplace();
        m_queue = std::make_shared<QueueModel>();
        m_queue->log->writable = false;
    }

    void fiftyReadsLoseNothing_data()
    {
        QTest::addColumn<QString>("code");
        QTest::addColumn<int>("limit");
        QTest::addColumn<int>("folders");
        QTest::addColumn<int>("deliveries");
        for (const auto code : {passerror::readOnly, passerror::noJournal, passerror::alarm, passerror::httpOnly,
                                passerror::renewalFailed}) {
            for (const auto &[limit, folders, deliveries] : {std::array{0, 2, 0},
                                                             {1, 2, 0},
                                                             {2, 2, 0},
                                                             {3, 2, 2},
                                                             {5, 1, 3},
                                                             {20, 1, 10},
                                                             {20, 2, 11},
                                                             {50, 1, 40}})
                QTest::addRow("%s, limit %d, %d folders", code.data(), limit, folders)
                    << QString(code) << limit << folders << deliveries;
        }
    }

    void fiftyReadsLoseNothing()
    {
        QFETCH(const QString, code);
        QFETCH(const int, limit);
        QFETCH(const int, folders);
        m_queue->settings.deliveryLimit = limit;
        m_queue->log->writable = code != passerror::readOnly;
        m_queue->mayPublish = code != passerror::renewalFailed;
        if (code == passerror::noJournal)
            m_queue->log.reset();
        else if (code == passerror::alarm)
            m_queue->alarmReason = u"memory"_s;
        else if (code == passerror::httpOnly)
            m_queue->noAmqp = Error();
        m_queue->fill(3);
        Error error;
        for (int i = 0; i < 50; ++i)
            error = read(i % folders).error_or(Error());
        QCOMPARE(m_queue->ready.size(), 3U);
        QTEST(highestCount(), "deliveries");
        QCOMPARE(error.code, code);
        const auto text = explainPassError(error, [](const QString &plain) { return plain; });
        QVERIFY(text && text->next.contains(u"set_policy") && !text->next.contains(u"--read-anyway"));
    }

    void tenColleaguesLoseNothing()
    {
        m_queue->fill(3);
        for (int i = 0; i < 50; ++i)
            std::ignore = read(i % 10);
        QCOMPARE(m_queue->ready.size(), 3U);
        QCOMPARE(highestCount(), 19);
    }

    void renewalsThatKeepFailingLoseNothing()
    {
        m_queue->log->writable = true;
        m_queue->publishError = Error{.kind = ErrorKind::Rejected};
        m_queue->fill(3);
        for (int i = 0; i < 50; ++i)
            std::ignore = read();
        QCOMPARE(m_queue->ready.size(), 3U);
        QCOMPARE(codeOf(read()), passerror::renewalFailed);
    }

    void interruptedReadsCount()
    {
        m_queue->fill(3);
        m_queue->onTake = [this] {
            if (!m_queue->held.empty())
                m_queue->cutConnection();
        };
        for (int i = 0; i < 50; ++i)
            QVERIFY(!read());
        QCOMPARE(highestCount(), 10);
    }

    void readsWithRenewalCountToo()
    {
        m_queue->fill(3, 17);
        m_queue->log->writable = true;
        QVERIFY(read());
        m_queue->log->writable = false;
        QCOMPARE(read().error_or(Error()).deliveriesLeft, 2);
        m_queue->log->writable = true;
        QCOMPARE(read()->report.renewals.renewed, 3);
        m_queue->log->writable = false;
        QVERIFY(read());
    }

    void aHigherLimitEndsTheRefusal()
    {
        spendBudget();
        m_queue->settings.deliveryLimit = 100;
        QVERIFY(read());
    }

    void newMessagesHaveANewBudget()
    {
        spendBudget();
        m_queue->ready = {{"new"}};
        QVERIFY(read());
        QVERIFY(read());
    }

    void staleStatisticsDoNotResetTheBudget()
    {
        m_queue->passLimits.statisticsLag = std::chrono::hours(1);
        m_queue->onFacts = [](QueueFacts &facts) { facts.returned = 0; };
        spendBudget();
        m_queue->ready.clear();
        QVERIFY(read());
        m_queue->fill(1);
        QVERIFY(read());
    }

    void theCountOfTheSourceQueueIsIgnoredBefore43()
    {
        const Delivery delivery{.redelivered = true, .deliveryCount = 21};
        const QueueFacts facts{.type = QueueType::Quorum, .returned = 1, .deliveryLimit = 20};
        QVERIFY(showsSourceCount(delivery, 1, facts, QVersionNumber(4, 2)));
        QVERIFY(!showsSourceCount(delivery, 0, facts, QVersionNumber(4, 2)));
        QVERIFY(!showsSourceCount(delivery, 1, facts, QVersionNumber(4, 3)));
        QVERIFY(!showsSourceCount({.redelivered = true, .deliveryCount = 20}, 1, facts, QVersionNumber(4, 2)));
    }

    void aDamagedRecordStopsReadsUntilItIsDeleted()
    {
        spendBudget();
        QFile file(QDir(m_folders->filePath(u"0/deliveries"_s)).entryInfoList(QDir::Files).value(0).filePath());
        QVERIFY(file.open(QIODevice::ReadWrite | QIODevice::Unbuffered));
        const QByteArray whole = file.readAll();
        const auto changed = [&whole](const char *from, const char *to) { return QByteArray(whole).replace(from, to); };
        for (const QByteArray &damaged : {QByteArray(), whole.left(5), "[]"_ba, "{}"_ba, changed(":1,", ":2,"),
                                          changed(":10,", ":-1,"), changed("savedAtMs", "x")}) {
            QVERIFY(file.resize(0));
            file.write(damaged);
            QCOMPARE(codeOf(read()), u"deliveries-unreadable"_s);
        }
        QCOMPARE(highestCount(), 10);
        QVERIFY(file.remove());
        QVERIFY(read());
        QCOMPARE(read().error_or(Error()).deliveriesLeft, 9);
    }

    void aReadThatCannotBeRecordedIsRefused()
    {
        QVERIFY(QFile(m_folders->filePath(u"0"_s)).open(QIODevice::WriteOnly));
        m_queue->fill(3, 1);
        QCOMPARE(codeOf(read()), u"deliveries-not-saved"_s);
        QCOMPARE(highestCount(), 1);
    }
};

QTEST_GUILESS_MAIN(TestRabbitBudget)
#include "tst_rabbitbudget.moc"
