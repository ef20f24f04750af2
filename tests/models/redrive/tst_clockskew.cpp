// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "queenworld.h"

#include "journal/entries/journalrow.h"
#include "messages/search/lettersearch.h"
#include "support/fakebroker.h"
#include "redrive/verification/verifier.h"

using namespace dlo;
using namespace dlo::test;

//! Each rule gives the same answer however far the broker's clock is ahead of this computer's.
class ClockSkewTest : public QObject
{
    Q_OBJECT

    static constexpr EpochMs minute = 60'000;
    EpochMs m_lead = 0;
    std::unique_ptr<FakeBroker> m_broker;

    [[nodiscard]] DeadLetter failedAgo(int number, EpochMs age) const
    {
        DeadLetter letter = sampleLetter(number);
        letter.error = u"unavailable"_s;
        letter.failedAt = QDateTime::currentMSecsSinceEpoch() + m_lead - age;
        return letter;
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<int>("minutes");
        QTest::newRow("equal") << 0;
        QTest::newRow("fast laptop") << -10;
        QTest::newRow("slow laptop") << 10;
        QTest::newRow("New York") << -300;
        QTest::newRow("Kolkata") << 330;
    }
    void init()
    {
        QFETCH_GLOBAL(const int, minutes);
        m_lead = minutes * minute;
        m_broker = std::make_unique<FakeBroker>();
        m_broker->observeClock({.serverTime = m_lead});
    }
    void cleanup() { m_broker.reset(); }

    void onlyAContradictionChangesTheLead()
    {
        const BrokerClock copy = m_broker->clock();
        m_broker->observeClock({.serverTime = m_lead, .sentAt = 900, .receivedAt = 950});
        m_broker->observeClock({.serverTime = m_lead, .sentAt = 0, .receivedAt = minute});
        QCOMPARE(copy.lead(), m_lead);
        m_broker->observeClock({.serverTime = m_lead + 60 * minute});
        QCOMPARE(copy.lead(), m_lead + 60 * minute);
        QVERIFY(copy.isKnown() && !BrokerClock().isKnown());
    }

    void aFailedCopyIsFound_data()
    {
        QTest::addColumn<int>("changeSinceSend"); // minutes
        QTest::newRow("steady") << 0;
        QTest::newRow("summer time has begun") << 60;
        QTest::newRow("summer time has ended") << -60;
    }
    void aFailedCopyIsFound()
    {
        QFETCH(const int, changeSinceSend);
        Operator who;
        m_broker->setLetters({failedAgo(1, 30 * minute)});
        const RedrivePlan plan{.action = RedriveAction::Republish, .letters = m_broker->lettersThere()};
        QCOMPARE(who.run(plan, *m_broker)->counts().of(RowState::Done), 1);
        std::vector<DeadLetter> letters;
        for (int number = 2; number < 8; ++number)
            letters.push_back(failedAgo(number, 0));
        letters.back().transactionId = m_broker->stored().front().transactionId;
        m_broker->setLetters(letters);
        m_broker->setPageSize(2);
        m_broker->observeClock({.serverTime = m_lead + changeSinceSend * minute});

        Verifier verifier(who.journal, who.origin.broker);
        QVERIFY(await(verifier.load(m_broker.get(), {})));
        QVERIFY(await(verifier.findFailures(m_broker.get())));
        QCOMPARE(std::ssize(verifier.failures()), 1);
    }

    void anEarlierCopysFailureDoesNotCount()
    {
        DeadLetter earlier = failedAgo(2, 5 * minute);
        earlier.transactionId = u"fix-1"_s;
        const JournalEntry entry{.id = 1,
                                 .at = QDateTime::currentMSecsSinceEpoch(),
                                 .letter = failedAgo(1, 30 * minute).key(),
                                 .newTransactionId = earlier.transactionId};
        auto copy = CopyIndex::Copy::of(entry, m_broker->clock());
        copy.previousFailureAt = earlier.failedAt;
        CopyIndex index;
        index.add(copy);
        QVERIFY(!index.find(earlier));
        earlier.failedAt = failedAgo(2, 0).failedAt;
        QVERIFY(index.find(earlier));
    }

    void aCopyWithoutItsHeadersIsNotRuledOut()
    {
        const auto inDlq = [this](int number, EpochMs age) {
            DeadLetter letter = failedAgo(number, age);
            letter.address = {.queue = u"orders.dlq"_s};
            letter.sourceQueue = u"orders"_s;
            letter.payload = Slice::of("sent"_ba);
            return letter;
        };
        CopyMatcher::Rules rules{.key = Secret("key"_ba)};
        rules.can.deadLetterQueues = true;
        JournalEntry entry{.id = 1, .at = QDateTime::currentMSecsSinceEpoch() - 1000, .letter = inDlq(1, minute).key()};
        entry.to.queue = u"orders"_s;
        entry.contentHash = journalrow::hashOf("sent", rules.key);
        const auto isCopy = [&](const BrokerClock &clock, EpochMs age) {
            CopyMatcher matcher;
            matcher.setRules(rules);
            matcher.add(CopyIndex::Copy::of(entry, clock));
            return matcher.match(inDlq(2, age)).isCopy;
        };
        QCOMPARE(isCopy(m_broker->clock(), 0), Observed::Yes);
        QCOMPARE(isCopy(m_broker->clock(), 5 * minute), Observed::No);
        if (m_lead > -BrokerClock::assumedSkew)
            QCOMPARE_NE(isCopy(BrokerClock(), 0), Observed::No);
    }

    void durationsCountFromTheBrokersTime()
    {
        const DeadLetter letter = failedAgo(1, 3 * minute);
        const auto matches = [&](const QString &time) {
            auto search = LetterSearch::read(u"failed:"_s + time, QDateTime::currentDateTimeUtc()).value();
            search.setDecoder(MessageDecoder::of(m_broker.get()));
            return search.matches(letter);
        };
        const QString printed
            = QDateTime::fromMSecsSinceEpoch(letter.key().failedAt, QTimeZone::UTC).toString(Qt::ISODate);
        for (const QString &time :
             {u"5min"_s, u"<5min"_s, u">1min"_s, u"5min..1min"_s, printed, QString(printed + u"..1min"_s)})
            QVERIFY2(matches(time), qPrintable(time));
        for (const QString &time : {u"1min"_s, u">5min"_s, u">2h"_s, u"2h..5min"_s})
            QVERIFY2(!matches(time), qPrintable(time));
    }
};

QTEST_GUILESS_MAIN(ClockSkewTest)
#include "tst_clockskew.moc"
