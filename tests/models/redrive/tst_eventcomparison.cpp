// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/eventcomparison.h"

#include "brokers/headerrules.h"
#include "redrive/verification/eventid.h"
#include "redrive/redriver.h"
#include "support/await.h"
#include "support/fakebroker.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Old and repeated events, among the planned messages, the source's log and the journal.
class EventComparisonTest : public QObject
{
    Q_OBJECT
    using Rows = std::vector<std::size_t>;

    std::vector<DeadLetter> m_planned;
    std::vector<SourceEvent> m_source;
    SourceEvents m_kept;
    PastActions m_past;

    //! Message \a number of one partition.
    static DeadLetter message(int number, const QByteArray &payload)
    {
        DeadLetter letter = test::sampleLetter(7 * number);
        letter.enqueuedAt = letter.failedAt;
        letter.payload = Slice::of(payload);
        return letter;
    }
    static DeadLetter event(int number, const QByteArray &order, const QByteArray &status, const QByteArray &id = {})
    {
        QJsonObject payload{{u"orderId"_s, QString::fromUtf8(order)}, {u"status"_s, QString::fromUtf8(status)}};
        if (!id.isEmpty())
            payload.insert(u"eventId"_s, QString::fromUtf8(id));
        return message(number, QJsonDocument(payload).toJson(QJsonDocument::Compact));
    }
    static DeadLetter record(int offset, const QByteArray &key, const QByteArray &value)
    {
        DeadLetter letter = message(offset, value);
        letter.transactionId.clear();
        letter.sequence = QString::number(offset);
        letter.headers = {{recordKeyRow, {}, key}};
        return letter;
    }
    void process(const DeadLetter &letter) { m_source.push_back({.message = letter}); }
    void deadLetter(const DeadLetter &letter)
    {
        m_source.push_back({.message = letter, .hasFailed = true});
        m_planned.push_back(letter);
    }
    void redriven(const DeadLetter &letter, bool isProcessed = true)
    {
        m_past.actions.push_back({letter, u"orders"_s, {u"dlq:"_s + letter.rowId}, isProcessed});
    }
    //! Kafka's log is read from its oldest message, and Queen's from its newest.
    [[nodiscard]] EventComparison::Result compare(bool hasField = true)
    {
        QFETCH_GLOBAL(const bool, isNewestFirst);
        EventComparison comparison(
            {.queue = u"orders"_s,
             .planned = {m_planned},
             .field = hasField ? FieldPath::parse(u"/orderId"_s).value_or(FieldPath()) : FieldPath(),
             .past = &m_past,
             .hasSource = true});
        std::vector<SourceEvent> page = m_source;
        for (qint64 rank = 0; SourceEvent & event : page)
            event.rank = rank++;
        if (isNewestFirst)
            std::ranges::reverse(page);
        comparison.keep(page, m_kept);
        return comparison.compare(m_kept);
    }
    static DeadLetter withKey(const QByteArray &key, const DeadLetter &letter)
    {
        DeadLetter keyed = letter;
        keyed.headers = {{recordKeyRow, {}, key}};
        return keyed;
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isNewestFirst");
        QTest::newRow("oldest first") << false;
        QTest::newRow("newest first") << true;
    }

    void init()
    {
        m_kept = {};
        m_planned.clear();
        m_source.clear();
        m_past = {};
    }

    void onlyALaterEventOfTheSameOrderIsNewer()
    {
        process(event(1, "A", "CREATED"));
        deadLetter(event(2, "A", "PAID"));
        deadLetter(event(3, "B", "PAID"));
        deadLetter(event(4, "C", "PAID"));
        process(event(5, "B", "CANCELLED"));
        process(event(6, "D", "PAID"));
        const auto found = compare();
        QCOMPARE(found.outdated, Rows{1});
        QVERIFY(found.isByField && found.repeated.empty());
        QCOMPARE(found.newerAt, m_source[4].message.enqueuedAt);
    }

    void aLaterEventThatFailedTooIsNotNewer()
    {
        deadLetter(event(1, "A", "PAID"));
        deadLetter(event(2, "A", "SHIPPED"));
        m_planned.pop_back();
        QCOMPARE(compare().outdated, Rows());
    }

    void aRedrivenEventHasThePlaceOfItsOriginal()
    {
        m_planned = {event(2, "A", "PAID"), event(3, "B", "PAID"), event(4, "C", "PAID")};
        redriven(event(1, "A", "CREATED"));
        redriven(event(5, "B", "CANCELLED"));
        redriven(event(6, "C", "CANCELLED"), false);
        QCOMPARE(compare().outdated, Rows{1});
    }

    void theOrderOfARunSettlesEqualFailureTimes()
    {
        const EventPlace created{.failedAt = 1000, .firstRedrive = 7};
        const EventPlace shipped{.failedAt = 1000, .firstRedrive = 9};
        QVERIFY(shipped.isAfter(created) && !created.isAfter(shipped));
        QVERIFY(!shipped.isAfter({.failedAt = 1000}));
        QVERIFY(!shipped.isAfter({.failedAt = 2000, .firstRedrive = 7}));
    }

    void theJournalGivesTheFailureTimeThatAMessageStates()
    {
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        DeadLetter letter = event(1, "A", "CANCELLED");
        letter.failedAt = letter.enqueuedAt = std::nullopt;
        letter.headers = {{u"MT-Reason"_s, {}, "fault"_ba}, {u"MT-Fault-Timestamp"_s, {}, "2026-11-29T09:10:00Z"_ba}};
        test::FakeBroker broker;
        broker.setLetters({letter});
        Redriver redriver({.broker = u"broker"_s}, journal);
        redriver.setBroker(&broker);
        QCOMPARE(test::await(redriver.execute(RedriveRequest::replay(letter, std::nullopt))).outcome, Outcome::Done);
        m_past = test::await(PastActions::read(&journal, u"broker"_s, {}));
        m_planned = {event(2, "A", "PAID"), event(100, "A", "SHIPPED")}; // at 09:00:14 and 09:11:40
        QCOMPARE(compare().outdated, Rows{0});
    }

    void theSameEventIsSentOnce()
    {
        for (int number = 1; number <= 3; ++number)
            deadLetter(event(number, "A", "PAID", "e-1"));
        deadLetter(event(4, "A", "PAID", "e-2"));
        const auto found = compare();
        QCOMPARE(found.repeated, (Rows{1, 2}));
        QCOMPARE(found.timesPlanned, 3);
    }

    void anEventThatTheProducerHasSentAgainIsRepeated()
    {
        deadLetter(event(1, "A", "PAID", "e-1"));
        deadLetter(event(2, "B", "PAID", "e-2"));
        process(event(3, "A", "PAID", "e-1"));
        const auto found = compare();
        QCOMPARE(found.repeated, Rows{0});
        QCOMPARE(found.outdated, Rows());
    }

    void equalPayloadsWithoutAnIdAreDifferentEvents()
    {
        deadLetter(event(1, "A", "PING"));
        deadLetter(event(2, "A", "PING"));
        process(event(3, "A", "PING"));
        const auto found = compare();
        QVERIFY(found.repeated.empty() && found.outdated.empty());
    }

    void oneEventForTwoSubscribersIsNotRepeated()
    {
        m_planned = {event(1, "A", "PAID", "e-1"), event(2, "A", "PAID", "e-1")};
        m_planned[1].sourceQueue = u"shipping"_s;
        DeadLetter third = event(3, "A", "PAID", "e-1");
        third.sourceQueue = u"mail"_s;
        redriven(third);
        const auto found = compare();
        QVERIFY(found.repeated.empty() && found.outdated.empty());
    }

    void oneCopyServesEveryGroupOfAQueue()
    {
        m_planned = {event(1, "A", "PAID", "e-1"), event(1, "A", "PAID", "e-1"), event(2, "A", "PAID", "e-1")};
        m_planned[1].address.group = m_planned[2].address.group = u"mail"_s;
        QCOMPARE(compare().repeated, Rows{2});
    }

    void aSharedKeyRelatesNoEventWithoutTheField()
    {
        deadLetter(withKey("north", event(1, "A-1", "PAID")));
        deadLetter(withKey("order-B-2", event(2, "B-2", "PAID")));
        deadLetter(withKey("south", event(3, "C-3", "PAID")));
        process(withKey("north", event(4, "D-4", "PAID")));
        process(withKey("north", message(5, R"({"shop":"closed"})")));
        process(withKey("order-B-2", message(6, "cancelled")));
        process(withKey("south", message(7, {})));
        QCOMPARE(compare().outdated, (Rows{1, 2}));
    }

    void aTombstoneIsOutdatedOnlyByANewerValue()
    {
        deadLetter(record(1, "gone", {}));
        deadLetter(record(2, "back", {}));
        process(record(3, "back", "a"));
        process(record(4, "gone", {}));
        QCOMPARE(compare(false).outdated, Rows{1});
    }

    void whatIsKeptDoesNotGrowWithTheSource()
    {
        deadLetter(event(1, "A", "PAID"));
        for (int number = 2; number < 500; ++number)
            process(event(number, number % 2 == 0 ? "A" : QByteArray::number(number), QByteArray::number(number)));
        const auto found = compare();
        QCOMPARE(found.outdated, Rows{0});
        QCOMPARE(m_kept.originals.size(), 1U);
        EventFacts facts;
        facts.identify(LetterEntry::of(m_planned[0]), FieldPath::parse(u"/orderId"_s).value_or(FieldPath()), {});
        QCOMPARE(m_kept.others.of(NewestEvents::Slot::Subject, facts.subject).size(), 2U);
    }

    void theLastMessageOfALongPlanIsCompared()
    {
        QFETCH_GLOBAL(const bool, isNewestFirst);
        const int count = isNewestFirst ? 3 : 50'001;
        for (int number = 1; number <= count; ++number)
            m_planned.push_back(message(number, R"({"orderId":)" + QByteArray::number(number) + '}'));
        process(message(count + 1, R"({"status":"CANCELLED","orderId":)" + QByteArray::number(count) + '}'));
        QCOMPARE(compare().outdated, Rows{std::size_t(count - 1)});
    }

    void aLaterRecordOfTheKeyIsNewer_data()
    {
        QTest::addColumn<bool>("hasOffsets");
        QTest::newRow("by offset") << true;
        QTest::newRow("by value") << false;
    }
    void aLaterRecordOfTheKeyIsNewer()
    {
        QFETCH(const bool, hasOffsets);
        DeadLetter tombstone = record(6, "deleted", {});
        tombstone.payload = {};
        for (const DeadLetter &each :
             {record(1, "earlier", "a"), record(2, "earlier", "b"), record(3, "both", "a"), record(4, "both", "b"),
              record(5, "deleted", "a"), tombstone, record(7, "copied", "a"), record(8, "changed", "a"),
              record(20, "changed", "b"), record(21, "copied", "old")})
            process(each);
        m_source.back().isCopy = true;
        for (const std::size_t failed : {1U, 2U, 3U, 4U, 6U, 7U}) {
            DeadLetter &letter = m_planned.emplace_back(m_source[failed].message);
            if (!hasOffsets) {
                letter.sequence.clear();
                letter.enqueuedAt.reset();
                letter.failedAt = message(10, {}).failedAt;
            }
        }
        const auto found = compare(false);
        QCOMPARE(found.outdated, (Rows{3, 5}));
        QVERIFY(!found.isByField);
    }

    void aFailedCopyIsOlderThanLaterCopies()
    {
        deadLetter(record(1, "key", "a"));
        process(record(2, "key", "b"));
        for (SourceEvent &each : m_source)
            each.isCopy = true;
        QCOMPARE(compare(false).outdated, Rows{0});
    }

    void manyCopiesDoNotHideANewerRecord()
    {
        deadLetter(record(1, "key", "a"));
        process(record(2, "key", "b"));
        for (int offset = 3; offset < 30; ++offset)
            m_source.push_back({.message = record(offset, "key", "old"), .isCopy = true});
        QCOMPARE(compare(false).outdated, Rows{0});
    }

    void theEventIdIsFound_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("id");
        QTest::newRow("any spelling") << R"({"Event_ID":7})"_ba << "7"_ba;
        QTest::newRow("in an envelope") << R"({"metadata":{"messageId":"m"}})"_ba << R"("m")"_ba;
        QTest::newRow("generated") << R"({"id":"0123456789abcdef"})"_ba << R"("0123456789abcdef")"_ba;
        QTest::newRow("of a business record") << R"({"id":"A-1","order":{"eventId":"e"}})"_ba << "header"_ba;
        QTest::newRow("not JSON") << "text"_ba << "header"_ba;
    }
    void theEventIdIsFound()
    {
        QFETCH(const QByteArray, payload);
        DeadLetter letter = message(1, payload);
        letter.headers = {{u"message_id"_s, {}, "header"_ba}};
        const LetterEntry entry = LetterEntry::of(letter);
        const MessageDecoder decoder;
        FieldReader reader(entry, decoder);
        QTEST(eventIdOf(reader), "id");
    }
};

QTEST_GUILESS_MAIN(EventComparisonTest)
#include "tst_eventcomparison.moc"
