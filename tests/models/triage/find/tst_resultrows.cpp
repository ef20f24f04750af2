// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/resultrows.h"

#include "support/fakebroker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class ResultRowsTest : public QObject
{
    Q_OBJECT

    static constexpr EpochMs readAt = 2'000'000'000'000;
    MergeInput m_input;

    static FindHit message(int number)
    {
        const auto letter = LetterEntry::of(test::sampleLetter(number));
        return {.connection = u"shop"_s,
                .broker = u"broker"_s,
                .key = letter.key(),
                .letter = letter,
                .matches = {{.field = u"/orderId"_s, .excerpt = u"8812"_s, .isExact = true, .rank = MatchRank::Exact}},
                .readAt = readAt};
    }
    void list(const FindHit &hit)
    {
        m_input.listed.push_back(std::make_shared<const FindHits>(1, std::make_shared<const FindHit>(hit)));
    }
    void redrive(int number, FindAction action)
    {
        FindHit hit = message(number);
        hit.letter = {};
        hit.state = FindState::Redriven;
        action.entry = m_input.history.size() + 1;
        hit.action = std::move(action);
        m_input.history.insert(hit.action->entry, std::make_shared<const FindHit>(hit));
    }
    FindRow onlyRow() const
    {
        const auto rows = buildResults(m_input).rows;
        return rows.size() == 1 ? rows.front() : FindRow();
    }
    void useList() { m_input.query = FindQuery::ofList({.values = {u"8812"_s}}, std::nullopt); }

private Q_SLOTS:
    void init() { m_input = {.query = FindQuery::parse(u"8812"_s, QDateTime::currentDateTimeUtc()).value()}; }

    void markAndEntryAreOneHit()
    {
        FindHit marked = message(1);
        marked.state = FindState::Redriven;
        marked.action = FindAction{.at = 11};
        list(marked);
        redrive(1, {.run = 31, .at = 10});
        QCOMPARE(onlyRow().hits.size(), 1U);
        QCOMPARE(onlyRow().hit()->action->run, 31);
    }

    void originalThatReturnedShowsItsRedrive()
    {
        redrive(1, {.run = 31, .at = readAt - 60'000, .fate = LetterFate::Redriven});
        FindHit listed = message(1);
        listed.failedAt = readAt - 90'000;
        list(listed);
        QCOMPARE(onlyRow().state(), FindState::Open);
        QCOMPARE(onlyRow().hit()->action.value_or(FindAction()).run, 31);
        QVERIFY(onlyRow().hit()->action->isUndone);
        listed.failedAt = readAt - 30'000; // the same job, later
        list(listed);
        QVERIFY(!buildResults(m_input).rows.front().hit()->action);
    }

    void laterOfMarkAndEntryCounts()
    {
        FindHit discarded = message(1);
        discarded.state = FindState::Deleted;
        discarded.action = FindAction{.at = 20};
        list(discarded);
        redrive(1, {.at = 10});
        QCOMPARE(onlyRow().state(), FindState::Deleted);
        redrive(1, {.at = 30});
        QCOMPARE(onlyRow().state(), FindState::Redriven);
    }

    void onlyLaterRemovalClosesListedMessage()
    {
        list(message(1));
        redrive(1, {.at = readAt - 1});
        QCOMPARE(onlyRow().state(), FindState::Open);
        redrive(1, {.at = readAt + 1, .fate = LetterFate::Copied});
        QCOMPARE(onlyRow().state(), FindState::Open);
        redrive(1, {.at = readAt + 2});
        QCOMPARE(onlyRow().state(), FindState::Redriven);
    }

    void unknownOutcomeIsCountedApartAndNotOffered()
    {
        list(message(1));
        redrive(1, {.at = 10, .isOutcomeUnknown = true});
        const FindResults results = buildResults(m_input);
        QCOMPARE(results.unknownOutcomes, 1);
        QCOMPARE(results.count(FindState::Open) + results.count(FindState::Redriven), 0);
        QVERIFY(results.open.empty());
    }

    void repeatFailuresAreOneOpenRow()
    {
        redrive(1, {.at = 10, .failedAgainAs = message(2).key});
        redrive(2, {.at = 20, .failedAgainAs = message(3).key});
        QCOMPARE(onlyRow().state(), FindState::Open);
        QVERIFY(buildResults(m_input).open.empty());

        m_input.completeReads.insert({u"broker"_s, u"orders"_s}, readAt);
        QCOMPARE(onlyRow().state(), FindState::Redriven);

        list(message(3));
        QVERIFY(onlyRow().hasFailedAgain());
        QCOMPARE(onlyRow().hits.size(), 3U);
        QCOMPARE(buildResults(m_input).openMessageCount(), 1);
    }

    void openMessageWinsUnlessItIsInFile()
    {
        useList();
        FindHit exported = message(1);
        exported.isInFile = true;
        list(exported);
        redrive(2, {.at = readAt});
        QCOMPARE(onlyRow().state(), FindState::Redriven);
        list(message(3));
        QCOMPARE(onlyRow().state(), FindState::Open);
        QCOMPARE(onlyRow().hits.size(), 3U);
        QCOMPARE(buildResults(m_input).openMessageCount(), 1);
    }

    void referenceToOrderIsNotThatOrder()
    {
        useList();
        FindHit hit = message(1);
        hit.name = {u"9000"_s, u"/orderId"_s};
        hit.matches.front().field = u"/replaces/orderId"_s;
        list(hit);
        QCOMPARE(buildResults(m_input).count(FindState::NotFound), 1);
    }

    void queuesMayCallTheOrderDifferently()
    {
        const auto add = [this](int number, const QString &matched, const MessageName &name) {
            FindHit hit = message(number);
            hit.matches.front().field = matched;
            hit.name = name;
            list(hit);
        };
        add(1, u"/orderId"_s, {u"8812"_s, u"/orderId"_s});
        add(2, u"/after/order_number"_s, {u"8812"_s, u"/after/order_number"_s});
        add(3, u"payload:OrderId"_s, {});
        add(4, u"/customerId"_s, {});
        add(5, u"/orderRef"_s, {u"9000"_s, u"/orderId"_s});
        QCOMPARE(buildResults(m_input).openMessageCount(), 3);
        useList();
        QCOMPARE(buildResults(m_input).openMessageCount(), 3);
        m_input.query = FindQuery::ofList({.values = {u"8812"_s}, .header = u"Order ID"_s}, std::nullopt);
        add(6, u"/WorkOrder"_s, {u"8812"_s, u"/WorkOrder"_s});
        QCOMPARE(buildResults(m_input).openMessageCount(), 3);
        m_input.field = u"/orderId"_s;
        QCOMPARE(buildResults(m_input).openMessageCount(), 2);
    }

    void valueInAnotherFieldIsNear()
    {
        useList();
        list(message(1));
        m_input.field = u"/invoiceId"_s;
        QCOMPARE(onlyRow().state(), FindState::NotFound);
        QCOMPARE(onlyRow().shown().match.field, u"/orderId");
        QCOMPARE(buildResults(m_input).nearRows, 1);
        QVERIFY(buildResults(m_input).open.empty());
    }

    void runningActionIsNoUnknownOutcome()
    {
        list(message(1));
        redrive(1, {.at = readAt + 1, .isOutcomeUnknown = true, .isInProgress = true});
        const FindResults results = buildResults(m_input);
        QCOMPARE(results.inProgress, 1);
        QCOMPARE(results.unknownOutcomes, 0);
        QVERIFY(results.open.empty());
    }

    void outputOmitsDecryptedText()
    {
        FindHit hit = message(1);
        hit.name = {u"secret"_s, u"/orderId"_s, true};
        hit.matches.front().isDecrypted = true;
        list(hit);
        const FindResults results = buildResults(m_input);
        const FindRow row = rowsForOutput(m_input.query, results, false).front();
        QCOMPARE(row.name, u"row-1");
        QVERIFY(row.match.excerpt.isEmpty());
        QCOMPARE(rowsForOutput(m_input.query, results, true).front().name, u"secret");

        useList();
        m_input.field = u"/invoiceId"_s;
        const FindRow nearRow = rowsForOutput(m_input.query, buildResults(m_input), false).front().shown();
        QVERIFY(nearRow.isNear && nearRow.match.excerpt.isEmpty());
    }

    void longestListKeepsItsOrder()
    {
        ValueList values;
        for (qsizetype number = ValueList::maxValues; number > 0; --number)
            values.values += QString::number(number);
        m_input.query = FindQuery::ofList(values, std::nullopt);
        list(message(1));
        const FindResults results = buildResults(m_input);
        QVERIFY(std::ranges::equal(results.rows, values.values, {}, &FindRow::value));
        QCOMPARE(results.count(FindState::NotFound), ValueList::maxValues - 1);
    }
};

QTEST_GUILESS_MAIN(ResultRowsTest)
#include "tst_resultrows.moc"
