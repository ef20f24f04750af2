// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "restorefixture.h"
#include "journal/marks/journalmarks.h"
#include "brokers/kafka/kafkaledger.h"
#include "support/kafkaserver.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class KafkaRestoreTest : public RestoreFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { beginRestores(); }
    void cleanup() { end(); }

    void discardedRecordsOpenAgainForTheTeam()
    {
        KafkaServer server;
        const QString topic = server.name(u"orders"_s);
        const QString dlq = topic + u".DLT"_s;
        const QString ledger = server.name(u"ledger"_s);
        server.createTopic(topic);
        server.createTopic(dlq);
        server.createTopic(ledger, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        auto records = KafkaServer::withValues(orders({0, 2, 4}));
        for (kafka::Record &record : records)
            record.headers.push_back({"kafka_dlt-original-topic", topic.toUtf8()});
        server.produce(dlq, records);
        server.allow(server.prefix(), {u"ALL"_s});
        BrokerEndpoint endpoint = server.restrictedEndpoint();
        endpoint.options.insert(kafka::ledgerTopicOption, ledger);
        connectTo(endpoint);
        deleteFound(3, "until retention");

        // A colleague, who has a journal of their own, reopens one record and redrives it.
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        BrokerEndpoint theirs = session()->profile().endpoint(endpoint.credential);
        theirs.marks = handledMarks(journal, session()->broker());
        const auto colleague = makeBroker(theirs).value();
        QVERIFY(await(colleague->probe()));
        const auto isLast = [](const LetterEntry &entry) { return entry.letter().payload.bytes() == order(4); };
        const DeadLetter taken = (*std::ranges::find_if(m_found.front().letters, isLast)).letter();
        QVERIFY(await(colleague->reopener()->reopen(taken.key())).value());
        QVERIFY(await(colleague->lease()->settleAs(taken, {.state = HandledState::Redriven})));
        QTRY_COMPARE(await(session()->client()->lease()->markOf(taken.key()))->state, HandledState::Redriven);

        press("runCardUndo");
        press("reopenConfirm");
        QTRY_VERIFY2(m_notice.startsWith(u"2 ") && m_notice.endsWith(u" reopened · 1 redriven since."),
                     qPrintable(m_notice));
        for (const LetterEntry &entry : m_found.front().letters)
            QTRY_COMPARE(await(colleague->lease()->markOf(entry.key()))->isOpen(), entry.key() != taken.key());
        QCOMPARE(server.values(dlq), orders({0, 2, 4}));
        m_restores->bringBackRun(m_deleteRun, TrashSelection::Purpose::Redrive); // It would leave the two open.
        QTRY_VERIFY(shown("planConfirm"));
        QCOMPARE(review()->draft().letters().size(), size_t(1));
        press("planCancel");
        QTRY_VERIFY(!review());
        QVERIFY(server.values(topic).isEmpty());

        redriveFound(2);
        QCOMPARE(server.values(topic), orders({0, 2}));
    }
};

QTEST_MAIN(KafkaRestoreTest)
#include "tst_kafkaliverestore.moc"
