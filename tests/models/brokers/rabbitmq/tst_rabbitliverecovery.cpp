// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/unfinishedbatch.h"

#include "journal/entries/journalrescues.h"
#include "redrive/preconditions.h"
#include "redrive/redriver.h"
#include "support/await.h"
#include "support/rabbitserver.h"
#include "support/journalsteps.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Resolves the journal states that a crash leaves, on a real server.
class RabbitLiveRecoveryTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_server = std::make_unique<RabbitServer>();
        QVERIFY(m_server->isRunning());
        m_server->declareDlq(m_source, m_dlq, RabbitServer::QueueType::Quorum);
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        auto made = makeBroker(m_server->endpoint());
        QVERIFY(made);
        m_broker = *std::move(made);
        m_broker->setRescueLog(journalRescues(*m_journal, [this] { return m_origin.stamp({}); }, [] { return true; }));
        QVERIFY(await(m_broker->probe()));
        m_redriver = std::make_unique<Redriver>(m_origin, *m_journal);
        m_redriver->setBroker(m_broker.get());
    }
    void cleanup()
    {
        m_redriver.reset();
        m_broker.reset();
        m_journal.reset();
        m_server.reset();
    }

    void acknowledgesOnlyWhatWasSent()
    {
        // Published straight into the DLQ, so that no x-death time tells the twins apart.
        m_server->publish(m_dlq, RabbitServer::withBodies({"acked", "twin", "sent", "twin", "twin", "unknown", "x"}));
        const auto letters = read();
        QCOMPARE(letters.size(), 7);
        const auto twins = letters.values("twin");
        for (const DeadLetter &letter : {letters.value("acked"), twins.at(0), twins.at(1), letters.value("sent")})
            leaveOpen(letter, Step::Sent);
        leaveOpen(letters.value("unknown"), Step::Unknown);
        {
            const auto lease = m_broker->lease();
            QVERIFY(await(lease->settle(letters.value("acked"))));
            QVERIFY(await(lease->settle(twins.at(0))));
        }
        const auto summary = resolveAll();
        QCOMPARE(summary.closed, 4);
        QCOMPARE(summary.stillOpen, 1);
        QTRY_COMPARE(m_server->ready(m_dlq), 3);
        QByteArrayList left = m_server->bodies(m_dlq);
        std::ranges::sort(left);
        QCOMPARE(left, (QByteArrayList{"twin", "unknown", "x"}));
        QCOMPARE(m_server->ready(m_source), 0);
    }

    void repeatFailureProvesThePublish()
    {
        m_server->deadLetter(m_source, m_dlq, RabbitServer::withBodies({"one"}));
        const DeadLetter letter = read().value("one");
        leaveOpen(letter, Step::Unknown);
        QVERIFY(await(
            m_broker->push({.to = {.queue = m_source}, .transactionId = u"fix-"_s + letter.rowId, .payload = "copy"})));
        QCOMPARE(resolveAll().stillOpen, 1);
        QTRY_COMPARE(m_server->ready(m_dlq), 1);
        m_server->rejectAll(m_source, m_dlq);
        QCOMPARE(resolveAll().closed, 1);
        QTRY_COMPARE(m_server->ready(m_dlq), 1);
        QCOMPARE(m_server->bodies(m_dlq), QByteArrayList{"copy"});
    }

    void singleActionHoldsNothingAfterwards()
    {
        m_server->deadLetter(m_source, m_dlq, RabbitServer::withBodies({"a", "b", "c"}));
        const auto request = RedriveRequest::republish(read().value("b"), "fixed", {.queue = m_source}, true);
        QCOMPARE(await(m_redriver->execute(request)).outcome, Outcome::Done);
        QTRY_COMPARE(m_server->ready(m_dlq), 2);
        QCOMPARE(m_server->unacked(m_dlq), 0);
        QCOMPARE(m_server->bodies(m_source), QByteArrayList{"fixed"});
    }

private:
    QMultiHash<QByteArray, DeadLetter> read()
    {
        QMultiHash<QByteArray, DeadLetter> letters;
        m_server->awaitStatistics(m_dlq); // they have the delivery limit
        const auto reader = m_broker->read({.queue = m_dlq}, ReadAhead::Allowed);
        while (!reader->atEnd()) {
            const auto page = await(reader->next());
            if (!page)
                break;
            for (const DeadLetter &letter : page->letters)
                letters.insert(letter.payload.bytes(), letter);
        }
        return letters;
    }
    void leaveOpen(const DeadLetter &letter, Step step)
    {
        const auto request = RedriveRequest::republish(letter, letter.payload.bytes(), {.queue = m_source}, true);
        JournalEntry entry = m_origin.stamp(preconditions::claim(request, m_broker->info()));
        entry.run = 1;
        entry.newTransactionId = u"fix-"_s + letter.rowId;
        const auto id = await(claimEntry(m_journal.get(), entry, letter));
        QVERIFY(id);
        QVERIFY(await(releaseEntry(m_journal.get(), *id, step)));
    }
    UnfinishedBatch::Summary resolveAll()
    {
        UnfinishedBatch batch(*m_redriver, *m_journal);
        return await(batch.run(await(m_journal->unfinished()).value_or(std::vector<JournalEntry>()),
                               UnfinishedBatch::Mode::FindOut));
    }

    const QString m_source = u"orders"_s;
    const QString m_dlq = u"orders.dlq"_s;
    const Redriver::Origin m_origin{.broker = u"broker"_s, .connection = u"id"_s, .connectionName = u"test"_s};
    std::unique_ptr<RabbitServer> m_server;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<Broker> m_broker;
    std::unique_ptr<Redriver> m_redriver;
};

QTEST_GUILESS_MAIN(RabbitLiveRecoveryTest)
#include "tst_rabbitliverecovery.moc"
