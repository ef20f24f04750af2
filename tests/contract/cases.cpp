// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "contract/cases.h"

#include "redrive/redriver.h"
#include "support/await.h"
#include "support/scanning.h"

#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::test::contract {

namespace {

//! Valid JSON that no parser would write back the same way.
QByteArray awkwardPayload(int number)
{
    return R"({"z": 1.10,  "a":12345678901234567890, "text":"caf\u00e9 )"
           "\xe2\x98\x83"
           R"( \/", "n":)"
        + QByteArray::number(number) + '}';
}

QByteArrayList sorted(QByteArrayList list)
{
    std::ranges::sort(list);
    return list;
}

QByteArrayList payloadsOf(const std::vector<DeadLetter> &letters)
{
    QByteArrayList payloads;
    for (const DeadLetter &letter : letters)
        payloads += letter.payload.bytes();
    return sorted(payloads);
}

QByteArrayList fill(Harness &harness, int count)
{
    QByteArrayList payloads;
    for (int i = 0; i < count; ++i) {
        payloads += awkwardPayload(i);
        harness.addDeadLetter(payloads.last());
    }
    return sorted(payloads);
}

//! Some servers show only what nobody holds.
QByteArrayList onServer(Harness &harness)
{
    if (harness.broker)
        await(harness.broker->giveBack().then([] { return true; }));
    return sorted(harness.deadPayloads());
}

const Capabilities &can(const Harness &harness)
{
    return harness.broker->info().capabilities;
}

std::shared_ptr<LetterReader> reader(Harness &harness, ReadAhead ahead = ReadAhead::Allowed)
{
    return harness.broker->read({.queue = harness.queue}, ahead);
}

void readOn(LetterReader &pass, std::vector<DeadLetter> &letters)
{
    while (!pass.atEnd()) {
        const auto page = await(pass.next());
        QVERIFY2(page, qPrintable(page.error_or(Error()).code));
        QVERIFY(page->unreadable.empty());
        for (const DeadLetter &letter : page->letters) {
            if (!std::ranges::contains(letters, letter.key(), &DeadLetter::key))
                letters.push_back(letter);
        }
    }
}

//! -1: not known.
qint64 depthOf(Harness &harness)
{
    harness.awaitDepth();
    for (const auto &reading : await(harness.broker->depth()).value_or(std::vector<DepthReading>())) {
        if (reading.queue == harness.queue && reading.group.isEmpty())
            return reading.depth.value_or(-1);
    }
    return -1;
}

void expectNothingHeld(Harness &harness)
{
    if (harness.releasesLater)
        QTRY_COMPARE(harness.held(), 0);
    else
        QCOMPARE(harness.held(), 0);
}

Result<RemoveStatus> settle(Lease &lease, const DeadLetter &letter)
{
    return await(lease.settle(letter)).transform([](const RemoveReceipt &receipt) { return receipt.status; });
}

template <typename T>
bool isCancelled(QCoro::Task<Result<T>> task)
{
    const auto result = await(std::move(task));
    return !result && result.error().kind == ErrorKind::Cancelled;
}

void listsEveryLetterWithItsBytes(Harness &harness)
{
    const auto added = fill(harness, harness.manyLetters);
    for (const auto ahead : {ReadAhead::None, ReadAhead::Allowed}) {
        const auto pass = reader(harness, ahead);
        std::vector<DeadLetter> letters;
        readOn(*pass, letters);
        expectNothingHeld(harness); // although the reader is still there
        QCOMPARE(qsizetype(letters.size()), added.size());
        QCOMPARE(payloadsOf(letters), onServer(harness));
        const FateReason why = can(harness).pushed.of(Trait::Payload).why;
        if (why != FateReason::BrokerReprints && why != FateReason::BrokerRewrites)
            QCOMPARE(payloadsOf(letters), added);
    }
}

//! Removing what was read moves the rest up, which makes paging by offset skip letters.
void missesNoneWhenLettersAreRemoved(Harness &harness)
{
    fill(harness, harness.manyLetters);
    const auto before = onServer(harness);
    const auto pass = reader(harness);
    const auto first = await(pass->next());
    QVERIFY(first && first->letters.size() >= 3);
    QCOMPARE(!pass->atEnd(), harness.hasPages);
    auto letters = first->letters;
    const auto lease = harness.broker->lease();
    for (size_t i = 0; i < 3; ++i)
        QCOMPARE(settle(*lease, letters[i]), RemoveStatus::Removed);
    readOn(*pass, letters);
    QCOMPARE(payloadsOf(letters), before);
    QCOMPARE(onServer(harness).size(), before.size() - 3);
}

void droppedReaderHoldsNothing(Harness &harness)
{
    fill(harness, harness.manyLetters);
    auto pass = reader(harness);
    QVERIFY(await(pass->next()));
    if (harness.readsSnapshot)
        expectNothingHeld(harness);
    else
        QCOMPARE(harness.held() > 0, can(harness).reading == ReadEffect::Received);
    pass.reset();
    QTRY_COMPARE(harness.held(), 0);
    QCOMPARE(harness.deadPayloads().size(), harness.manyLetters);
}

void filteredScanAgreesWithTheList(Harness &harness)
{
    fill(harness, harness.manyLetters);
    harness.addDeadLetter(R"("wanted")");
    DlqScan scan(harness.broker.get(), {.query = {.queue = harness.queue}, .filter = payloadFilter("wanted")});
    const auto found = scanToEnd(scan);
    QCOMPARE(found.size(), 1U);
    QVERIFY(scan.outcome().isComplete());
    QCOMPARE(scan.outcome().read, harness.manyLetters + 1);
    expectNothingHeld(harness);
    QCOMPARE(readAll(harness).at(found[0].listPosition() - 1).key(), found[0].key());
    QCOMPARE(settle(*harness.broker->lease(), found[0].letter()), RemoveStatus::Removed);
    QVERIFY(!onServer(harness).join().contains("wanted"));
}

void cancelledScanHoldsNothing(Harness &harness)
{
    fill(harness, harness.manyLetters);
    DlqScan scan(harness.broker.get(), {.query = {.queue = harness.queue}, .filter = payloadFilter("absent")});
    QVERIFY(await(scan.nextEntries()));
    scan.cancel();
    QTRY_COMPARE(harness.held(), 0);
    QCOMPARE(std::ssize(readAll(harness)), harness.manyLetters);
}

void droppedLeaseHoldsNothing(Harness &harness)
{
    fill(harness, 3);
    const auto letters = readAll(harness);
    QCOMPARE(letters.size(), 3U);
    auto lease = harness.broker->lease();
    QCOMPARE(await(lease->reserve(letters[0])), Reservation::Held);
    QCOMPARE(await(lease->reserve(letters[2])), Reservation::Held);
    QCOMPARE(harness.held() >= 2, can(harness).removesByReceipt);
    lease.reset();
    harness.expireHolds();
    QTRY_COMPARE(harness.held(), 0);
    QCOMPARE(harness.deadPayloads().size(), 3);
}

void giveBackReleasesOpenReadersAndLeases(Harness &harness)
{
    fill(harness, harness.manyLetters);
    const auto pass = reader(harness);
    const auto page = await(pass->next());
    QVERIFY(page && !page->letters.empty());
    const auto lease = harness.broker->lease();
    QCOMPARE(await(lease->reserve(page->letters.front())), Reservation::Held);
    QVERIFY(await(harness.broker->giveBack().then([] { return true; })));
    harness.expireHolds();
    expectNothingHeld(harness);
}

void settlingTakesExactlyThatLetter(Harness &harness)
{
    fill(harness, 3);
    const auto letters = readAll(harness);
    QCOMPARE(letters.size(), 3U);
    QCOMPARE(depthOf(harness), 3);
    QCOMPARE(settle(*harness.broker->lease(), letters[1]), RemoveStatus::Removed);
    const auto others = payloadsOf({letters[0], letters[2]});
    QCOMPARE(onServer(harness), others);
    QCOMPARE(payloadsOf(readAll(harness)), others);
    QCOMPARE(depthOf(harness), 2);
}

void settlingTwiceSaysGone(Harness &harness)
{
    fill(harness, 2);
    const auto letters = readAll(harness);
    QCOMPARE(letters.size(), 2U);
    const auto lease = harness.broker->lease();
    QCOMPARE(settle(*lease, letters[0]), RemoveStatus::Removed);
    QCOMPARE(settle(*lease, letters[0]), RemoveStatus::Gone);
    QCOMPARE(settle(*harness.broker->lease(), letters[0]), RemoveStatus::Gone);
    QCOMPARE(onServer(harness), payloadsOf({letters[1]}));
}

void identicalMessagesAreNotMerged(Harness &harness)
{
    for (int i = 0; i < 3; ++i)
        harness.addDeadLetter("{}");
    const auto letters = readAll(harness);
    QCOMPARE(letters.size(), 3U);
    const auto lease = harness.broker->lease();
    QCOMPARE(settle(*lease, letters[0]), RemoveStatus::Removed);
    QCOMPARE(settle(*lease, letters[0]), RemoveStatus::Gone);
    QCOMPARE(onServer(harness).size(), 2);
    QCOMPARE(readAll(harness).size(), 2U);
}

void pushKeepsBytesAndHeaders(Harness &harness)
{
    PushItem item{.to = harness.destination,
                  .transactionId = u"t-1"_s,
                  .payload = awkwardPayload(1),
                  .headers
                  = {{u"tenant"_s, harness.headerType, "caf\xc3\xa9 \"x\""}, {u"trace"_s, harness.headerType, "1.10"}}};
    if (!can(harness).headers.carried) {
        QCOMPARE(await(harness.broker->push(item)).error_or(Error()).code, u"headers-not-carried"_s);
        item.headers.clear();
    }
    const auto receipt = await(harness.broker->push(item));
    QVERIFY2(receipt, qPrintable(receipt.error_or(Error()).code));
    QCOMPARE(receipt->status, PushStatus::Queued);
    const auto arrived = harness.arrived();
    QCOMPARE(arrived.size(), 1U);
    QCOMPARE(arrived[0].payload, item.payload);
    QCOMPARE(arrived[0].headers, storedOf(item).headers);
}

void repeatedPushMatchesDeduplication(Harness &harness)
{
    const PushItem item{.to = harness.destination, .transactionId = u"t-1"_s, .payload = "{}"};
    QVERIFY(await(harness.broker->push(item)));
    const auto again = await(harness.broker->push(item));
    QVERIFY(again);
    const auto copies = harness.arrived().size();
    const auto window = await(harness.broker->dedupWindow(item.to.queue));
    if (can(harness).deduplication != Deduplication::Window)
        QCOMPARE(copies, can(harness).deduplication == Deduplication::Forever ? 1U : 2U);
    else if (window) // an unknown window promises nothing
        QCOMPARE(copies, window->count() > 0 ? 1U : 2U);
    if (copies == 2 || can(harness).tellsDuplicates)
        QCOMPARE(again->status, copies == 2 ? PushStatus::Queued : PushStatus::Duplicate);
}

void eachAbilityHasItsInterface(Harness &harness)
{
    const auto has = [&](Ability ability) { return bool(can(harness).can(ability)); };
    Broker &broker = *harness.broker;
    QVERIFY(has(Ability::ListLetters) && has(Ability::Push) && has(Ability::Remove));
    QVERIFY(broker.replayer() || !(has(Ability::Replay) || has(Ability::ReplayElsewhere)));
    QVERIFY(broker.purger() || !has(Ability::Purge));
    QVERIFY(broker.mover() || !(has(Ability::MoveAll) || has(Ability::MoveAllElsewhere) || has(Ability::CancelMove)));
    QVERIFY(broker.policyEditor() || !has(Ability::SetPolicy));
    QCOMPARE(can(harness).replay != ReplayKind::None, has(Ability::Replay));
    QVERIFY(can(harness).removesByReceipt || can(harness).settlement != Settlement::Acknowledge);
}

void closeCancelsCalls(Harness &harness)
{
    fill(harness, 1);
    const auto letters = readAll(harness);
    QCOMPARE(letters.size(), 1U);
    Broker &broker = *harness.broker;
    const auto lease = broker.lease();
    auto pending = reader(harness)->next();
    broker.close();
    QVERIFY(pending.isReady());
    QVERIFY(isCancelled(std::move(pending)));
    QVERIFY(isCancelled(reader(harness)->next()));
    QVERIFY(isCancelled(lease->settle(letters[0])));
    QVERIFY(!can(harness).removesByReceipt || isCancelled(lease->reserve(letters[0])));
    QVERIFY(isCancelled(broker.push({.to = harness.destination, .transactionId = u"t-1"_s, .payload = "{}"})));
    QVERIFY(isCancelled(broker.queues()));
    QVERIFY(isCancelled(broker.groups()));
    QVERIFY(isCancelled(broker.details(letters[0])));
    QVERIFY(isCancelled(broker.depth()));
    QVERIFY(isCancelled(broker.probe()));
    QCOMPARE(harness.deadPayloads().size(), 1);
    QVERIFY(harness.arrived().empty());
}

void readerAndLeaseOutliveTheBroker(Harness &harness)
{
    fill(harness, 1);
    const auto letters = readAll(harness);
    QCOMPARE(letters.size(), 1U);
    const auto lease = harness.broker->lease();
    QCOMPARE(await(lease->reserve(letters[0])), Reservation::Held);
    const auto idle = reader(harness);
    auto pending = reader(harness)->next();
    harness.broker.reset();
    QVERIFY(pending.isReady());
    QVERIFY(isCancelled(std::move(pending)));
    QVERIFY(isCancelled(idle->next()));
    QVERIFY(isCancelled(lease->reserve(letters[0])));
    QVERIFY(isCancelled(lease->settle(letters[0])));
    lease->release(letters[0]);
}

void redriverRepublishesAndSettles(Harness &harness)
{
    fill(harness, 3);
    const auto letters = readAll(harness);
    QCOMPARE(letters.size(), 3U);
    Redriver redriver({.broker = u"contract"_s}, harness.journal());
    redriver.setBroker(harness.broker.get());
    const auto request = RedriveRequest::republish(letters[1], awkwardPayload(99), harness.destination, true);
    const auto verdict = await(redriver.execute(request));
    QVERIFY2(verdict.outcome == Outcome::Done, qPrintable(codeName(verdict) + verdict.error.value_or(Error()).code));
    // A second attempt sends nothing.
    QCOMPARE_NE(await(redriver.execute(request)).outcome, Outcome::Done);
    const auto arrived = harness.arrived();
    QCOMPARE(arrived.size(), 1U);
    QCOMPARE(arrived[0].payload, request.payload);
    QCOMPARE(onServer(harness), payloadsOf({letters[0], letters[2]}));
}

//! With Identity::Weak the keys shift after each one, so some may be refused. None may be lost or sent twice.
void redriverCountsIdenticalMessages(Harness &harness)
{
    for (int i = 0; i < 3; ++i)
        harness.addDeadLetter("{}");
    Redriver redriver({.broker = u"contract"_s}, harness.journal());
    redriver.setBroker(harness.broker.get());
    qsizetype done = 0;
    for (const DeadLetter &letter : readAll(harness)) {
        const auto verdict
            = await(redriver.execute(RedriveRequest::republish(letter, "{}", harness.destination, true)));
        done += verdict.outcome == Outcome::Done ? 1 : 0;
    }
    QCOMPARE_GE(done, can(harness).identity == Identity::Strong ? 3 : 1);
    QCOMPARE(qsizetype(harness.arrived().size()), done);
    QCOMPARE(onServer(harness).size(), 3 - done);
}

struct Row
{
    MakeHarness make = {};
    void (*run)(Harness &) = nullptr;
};

} // namespace

std::vector<DeadLetter> readAll(Harness &harness)
{
    std::vector<DeadLetter> letters;
    readOn(*reader(harness), letters);
    return letters;
}

void addRows(const std::vector<std::pair<const char *, MakeHarness>> &brokers)
{
    const std::vector<std::pair<const char *, void (*)(Harness &)>> cases{
        {"listsEveryLetterWithItsBytes", listsEveryLetterWithItsBytes},
        {"missesNoneWhenLettersAreRemoved", missesNoneWhenLettersAreRemoved},
        {"droppedReaderHoldsNothing", droppedReaderHoldsNothing},
        {"filteredScanAgreesWithTheList", filteredScanAgreesWithTheList},
        {"cancelledScanHoldsNothing", cancelledScanHoldsNothing},
        {"droppedLeaseHoldsNothing", droppedLeaseHoldsNothing},
        {"giveBackReleasesOpenReadersAndLeases", giveBackReleasesOpenReadersAndLeases},
        {"settlingTakesExactlyThatLetter", settlingTakesExactlyThatLetter},
        {"settlingTwiceSaysGone", settlingTwiceSaysGone},
        {"identicalMessagesAreNotMerged", identicalMessagesAreNotMerged},
        {"pushKeepsBytesAndHeaders", pushKeepsBytesAndHeaders},
        {"repeatedPushMatchesDeduplication", repeatedPushMatchesDeduplication},
        {"eachAbilityHasItsInterface", eachAbilityHasItsInterface},
        {"closeCancelsCalls", closeCancelsCalls},
        {"readerAndLeaseOutliveTheBroker", readerAndLeaseOutliveTheBroker},
        {"redriverRepublishesAndSettles", redriverRepublishesAndSettles},
        {"redriverCountsIdenticalMessages", redriverCountsIdenticalMessages},
    };
    QTest::addColumn<Row>("row");
    for (const auto &[broker, make] : brokers) {
        for (const auto &[name, run] : cases)
            QTest::addRow("%s/%s", broker, name) << Row{make, run};
    }
}

void runRow()
{
    QFETCH(const Row, row);
    const auto harness = row.make();
    const auto probed = await(harness->broker->probe());
    QVERIFY2(probed, qPrintable(probed.error_or(Error()).code));
    row.run(*harness);
}

} // namespace dlo::test::contract
