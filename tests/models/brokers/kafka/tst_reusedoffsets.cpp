// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaclient.h"
#include "brokers/kafka/ledgerrecord.h"
#include "brokers/logposition.h"
#include "journal/journal.h"
#include "journal/marks/journalmarks.h"

#include "support/await.h"
#include "support/faketransport.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::FakeTransport;

//! A log loses its end and grows again.
class TestReusedOffsets : public QObject
{
    Q_OBJECT

    const QString m_dlq = u"orders-dlt"_s;
    const QString m_team = u"ledger"_s;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Journal> m_journal;
    std::shared_ptr<FakeTransport> m_cluster;
    std::unique_ptr<kafka::KafkaClient> m_client;
    QString m_ledgerTopic;

    void restart()
    {
        m_cluster = m_cluster->another();
        m_client = std::make_unique<kafka::KafkaClient>(
            BrokerEndpoint{.options = {{u"ledgerTopic"_s, m_ledgerTopic}, {u"detectByHeaders"_s, u"no"_s}},
                           .marks = handledMarks(*m_journal, u"kafka"_s)},
            m_cluster);
    }
    //! One record for each character, which is its value. A dot is a transaction marker.
    void add(QByteArrayView values, EpochMs time = 1000)
    {
        for (const char value : values) {
            if (value == '.')
                m_cluster->skip(m_dlq, 0);
            else
                m_cluster->append(m_dlq, {.partition = 0, .timestamp = time, .value = QByteArray(1, value)});
        }
    }
    //! Oldest first.
    std::vector<DeadLetter> letters(StateFilter states = StateFilter::Open, QByteArray *position = nullptr)
    {
        std::vector<DeadLetter> all;
        const LetterQuery query{.queue = m_dlq, .range = {states}, .after = position ? *position : QByteArray()};
        for (const auto reader = m_client->read(query, ReadAhead::None); !reader->atEnd();) {
            const LetterPage page = await(reader->next()).value();
            all.insert(all.begin(), page.letters.rbegin(), page.letters.rend());
            if (position && page.report.position)
                *position = page.report.position->token();
        }
        return all;
    }
    QByteArray listed(StateFilter states = StateFilter::Open, QByteArray *position = nullptr)
    {
        QByteArray values;
        for (const DeadLetter &letter : letters(states, position))
            values += letter.payload.view();
        return values;
    }
    qint64 depth() { return await(m_client->depth()).value().at(0).depth.value_or(-1); }
    void redrive(QByteArrayView values)
    {
        const auto lease = m_client->lease();
        for (const DeadLetter &letter : letters()) {
            if (!values.contains(letter.payload.view()))
                continue;
            QCOMPARE(await(lease->reserve(letter)), Reservation::Held);
            QCOMPARE(await(lease->settleAs(letter, {HandledState::Redriven})).value().status, RemoveStatus::Removed);
        }
    }
    [[nodiscard]] bool hasTopicIds() const { return !m_cluster->topic(m_dlq).id.isEmpty(); }
    void addMarkOfAnEarlierRelease(qint64 offset)
    {
        const LogMark mark{m_cluster->topic(m_dlq).id, 0, offset, {.state = HandledState::Discarded, .at = 1}};
        if (m_ledgerTopic.isEmpty())
            QVERIFY(await(handledMarks(*m_journal, QString())->logMarks(u"fake-cluster"_s)->mark(mark)));
        else
            m_cluster->append(m_team, kafka::ledgerRecord(u"fake-cluster"_s, mark));
    }

private Q_SLOTS:
    void initTestCase_data() const
    {
        QTest::addColumn<QString>("ledgerTopic");
        QTest::addColumn<bool>("hasIds");
        QTest::newRow("local") << QString() << true;
        QTest::newRow("shared") << m_team << true;
        QTest::newRow("local, no topic IDs") << QString() << false;
        QTest::newRow("shared, no topic IDs") << m_team << false;
    }
    void init()
    {
        QFETCH_GLOBAL(const QString, ledgerTopic);
        m_ledgerTopic = ledgerTopic;
        m_client.reset();
        m_journal.reset();
        m_folder = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_folder->filePath(u"journal.sqlite"_s));
        m_cluster = std::make_shared<FakeTransport>();
        m_cluster->addTopic(m_dlq);
        m_cluster->addTopic(m_team, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        QFETCH_GLOBAL(const bool, hasIds);
        if (!hasIds) {
            m_cluster->topic(m_dlq).id.clear();
            m_cluster->topic(m_team).id.clear();
        }
        restart();
    }

    void newRecordsAreOpen_data()
    {
        QTest::addColumn<QByteArray>("before"); // vowels stay open
        QTest::addColumn<int>("cut");
        QTest::addColumn<QByteArray>("added");
        QTest::addColumn<int>("time");
        QTest::addColumn<QByteArray>("open");
        QTest::addColumn<QByteArray>("handled");
        QTest::addColumn<bool>("restarts");
        for (const bool restarts : {false, true}) {
            const auto row = [restarts](const char *name, const QByteArray &before, int cut, const QByteArray &added,
                                        int time, const QByteArray &open, const QByteArray &handled) {
                QTest::addRow("%s%s", name, restarts ? ", restarted" : "")
                    << before << cut << added << time << open << handled << restarts;
            };
            row("as many", "bcdf", 0, "WXYZ", 2000, "WXYZ", "");
            row("fewer", "abcdf", 2, "X", 2000, "aX", "b");
            row("more", "abcd", 2, "WXYZ", 2000, "aWXYZ", "b");
            row("same timestamps", "bcdf", 2, "XY", 1000, "XY", "bc");
            row("same values", "bcdf", 2, "df", 2000, "df", "bc");
            row("records at markers", "b.c.a.", 2, "WXYZ", 2000, "WXYZ", "b");
            row("markers at marks", "bcdf", 1, "X..", 2000, "X", "b");
            row("only aborted records", "ba..", 2, "XY", 2000, "aXY", "b");
            row("above all marks", "bcae", 3, "X", 2000, "aX", "bc");
            row("many", QByteArray(24, 'b'), 1, QByteArray(24, 'X'), 2000, QByteArray(24, 'X'), "b");
        }
    }
    void newRecordsAreOpen()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const int, cut);
        QFETCH(const QByteArray, added);
        QFETCH(const int, time);
        QFETCH(const QByteArray, open);
        QFETCH(const QByteArray, handled);
        QFETCH(const bool, restarts);
        add(before);
        redrive("bcdf");
        QByteArray position;
        QCOMPARE(depth(), listed(StateFilter::Open, &position).size());
        m_cluster->truncate(m_dlq, 0, cut);
        add(added, time);
        if (restarts)
            restart();
        QCOMPARE(depth(), open.size());
        QCOMPARE(listed(StateFilter::Open, &position), open);
        QCOMPARE(listed(StateFilter::Handled), handled);

        // A right mark on top of the lost ones does not bring them back.
        add("-+", 3000);
        redrive("+");
        restart();
        QCOMPARE(listed(), QByteArray(open + '-'));
        redrive(QByteArray(open + '-'));
        restart();
        QCOMPARE(depth(), 0);
    }

    void aLostRecordIsGone()
    {
        add("bcd");
        const auto lost = letters();
        redrive("b");
        m_cluster->truncate(m_dlq, 0, 0);
        add("XY.", 2000);
        redrive("X");
        restart();
        const auto lease = m_client->lease();
        for (DeadLetter letter : lost) {
            QCOMPARE(await(lease->reserve(letter)), Reservation::Gone);
            QCOMPARE(await(lease->settle(letter)).value().status, RemoveStatus::Gone);
            QVERIFY(await(lease->markOf(letter.key())).value().isOpen());
            QCOMPARE(await(m_client->reopen(letter.key())).error().kind, ErrorKind::NotFound);
            letter.payload = {};
            QCOMPARE(await(m_client->details(letter)).error().kind, ErrorKind::NotFound);
        }
        QCOMPARE(listed(), "Y");
    }

    void marksWithoutAStampHoldUntilTheLogIsSeenShorter()
    {
        if (!hasTopicIds())
            QSKIP("Earlier releases marked only topics with IDs");
        add("bcd");
        for (const qint64 offset : {0, 1, 2})
            addMarkOfAnEarlierRelease(offset);
        QCOMPARE(depth(), 0);
        m_cluster->truncate(m_dlq, 0, 1);
        QCOMPARE(depth(), 0);
        add("XY", 2000);
        redrive("Y");
        restart();
        QCOMPARE(listed(), "X");
        QCOMPARE(listed(StateFilter::Handled), "bY");
    }

    void aHealthyTopicKeepsItsMarksAndCostsLittle()
    {
        if (!hasTopicIds())
            QSKIP("tst_topicswithoutids has the costs without IDs");
        add("bbbbbbbbcd.f.");
        redrive("bcdf");
        restart();
        QCOMPARE(depth(), 0);
        const qint64 fetched = m_cluster->recordsFetched() - std::ssize(m_cluster->records(m_team));
        QCOMPARE_LE(fetched, 4); // with those that the count and the detection of the source read
        const int fetches = m_cluster->calls(FakeTransport::Call::Fetch);
        QCOMPARE(depth(), 0);
        QCOMPARE(m_cluster->calls(FakeTransport::Call::Fetch), fetches);

        m_cluster->remove(m_dlq, 0, 11);
        m_cluster->expireBefore(m_dlq, 0, 8);
        ++m_cluster->state().interruptions;
        QCOMPARE(listed(StateFilter::Handled), "cd");
        restart();
        QCOMPARE(listed(), "");
        QCOMPARE(listed(StateFilter::Handled), "cd");
    }

    void aPositionOutlivesTheRestartOfAHealthyBroker()
    {
        add("ab.");
        QByteArray position;
        QCOMPARE(listed(StateFilter::Open, &position), "ab");
        ++m_cluster->state().interruptions;
        add("c");
        QCOMPARE(listed(StateFilter::Open, &position), "c");
        restart();
        QCOMPARE(listed(StateFilter::Open, &position), "");
    }

    void marksHoldIfTheTopicMayNotBeRead()
    {
        if (!hasTopicIds())
            QSKIP("Without an ID, only the records show whose marks they are");
        add("abc");
        redrive("bc");
        m_cluster->topic(m_dlq).denied = {FakeTransport::Call::Fetch};
        restart();
        QCOMPARE(depth(), 1);
    }

    void aSharedLedgerThatHasLostRecordsIsReadAgain()
    {
        if (!hasTopicIds())
            QSKIP("Earlier releases marked only topics with IDs");
        m_ledgerTopic = m_team;
        restart();
        add("abc");
        addMarkOfAnEarlierRelease(0);
        QCOMPARE(listed(), "bc");
        m_cluster->truncate(m_team, 0, 0);
        m_cluster->state().now = 5;
        addMarkOfAnEarlierRelease(2);
        QCOMPARE(listed(), "ab");
    }
};

QTEST_GUILESS_MAIN(TestReusedOffsets)
#include "tst_reusedoffsets.moc"
