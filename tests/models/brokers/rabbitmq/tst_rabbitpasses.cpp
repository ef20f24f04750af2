// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "passhelpers.h"
#include "queuemodel.h"

#include "brokers/rabbitmq/passerrors.h"
#include "brokers/rabbitmq/passrules.h"
#include "brokers/rabbitmq/rabbitlease.h"
#include "brokers/rabbitmq/rabbitreader.h"
#include "brokers/rabbitmq/passfilter.h"
#include "support/scanning.h"

#include <QSet>
#include <QTest>

using namespace dlo;
using namespace dlo::rabbitmq;
using namespace dlo::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestRabbitPasses : public QObject
{
    Q_OBJECT

    std::shared_ptr<QueueModel> m_queue;
    std::shared_ptr<QueueAccesses> m_passes;

    std::shared_ptr<LetterReader> newReader(const LetterQuery &query) { return makeRabbitReader(m_passes, query, {}); }

    Result<LetterPage> read(bool anyway = false)
    {
        return readWhole(newReader({.queue = u"dlq"_s, .whateverItDoes = anyway}));
    }
    std::vector<DeadLetter> letters() { return read().value_or(LetterPage()).letters; }
    DlqScan search(const DlqScan::Filter &filter)
    {
        return {[this](const LetterQuery &query, ReadAhead) { return newReader(query); },
                {.query = {.queue = u"dlq"_s}, .filter = filter}};
    }
    void giveBack() { await(m_passes->giveBack()); }

private Q_SLOTS:
    void init()
    {
        m_queue = std::make_shared<QueueModel>();
        m_passes = std::make_shared<QueueAccesses>(m_queue);
    }

    void cleanup()
    {
        giveBack();
        QVERIFY(m_queue->held.empty());
        m_passes->close();
        m_passes.reset();
    }

    void readsInGrowingStepsAndKeepsTheOrder()
    {
        m_queue->fill(2500);
        const auto before = m_queue->bodies();
        const auto page = read();
        QVERIFY(page && page->tellsAll());
        QCOMPARE(bodiesOf(page->letters), before);
        QCOMPARE(m_queue->bodies(), before);
        QCOMPARE(m_queue->steps, (std::vector{1, 16, 256, 1000, 1000, 227}));
    }

    void onlyMatchesCountTowardsTheSizeLimit()
    {
        m_queue->fill(1500);
        m_queue->passLimits.snapshotBytes = 4096;
        const auto before = m_queue->bodies();
        auto one = search(payloadFilter("1499"));
        QCOMPARE(scanToEnd(one).at(0).listPosition(), 1500U);
        QVERIFY(one.outcome().isComplete());
        QCOMPARE(one.outcome().read, 1500);
        QCOMPARE(m_queue->bodies(), before);
        auto many = search(payloadFilter("1"));
        scanToEnd(many);
        QVERIFY(!many.outcome().isComplete());
        QCOMPARE(many.outcome().report.unseenReason, UnseenReason::SizeLimit);
    }

    void aSearchFindsIdenticalMessagesByRowId()
    {
        m_queue->fill(30);
        m_queue->ready[0] = m_queue->ready[5] = m_queue->ready[25] = {"twin"};
        const auto listed = letters();
        for (const quint32 index : {0U, 5U, 25U}) {
            auto scan = search(
                scanFilter([row = listed[index].rowId](const LetterEntry &entry) { return entry.rowId() == row; }));
            const auto found = scanToEnd(scan);
            QCOMPARE(found.size(), 1U);
            QCOMPARE(found[0].listPosition(), index + 1);
            QCOMPARE(scan.outcome().read, 30);
        }
    }

    void theFilterSeesTheFailureAndTheLiveSource()
    {
        const auto matches = [](const LetterEntry &entry) {
            return entry.sourceQueue() == u"orders" && entry.error().contains(u"boom");
        };
        PassFilter filter(std::make_shared<LetterPredicate>(matches),
                          [](const QString &name) -> QCoro::Task<std::optional<Queue>> {
                              co_return name == u"wait" ? std::optional(Queue{.name = name, .retriesTo = {u"orders"_s}})
                                                        : std::nullopt;
                          });
        const AmqpMessage message{.headers = {{u"NServiceBus.FailedQ"_s, u"string"_s, "wait"},
                                              {u"NServiceBus.ExceptionInfo.Message"_s, u"string"_s, "boom"}}};
        const auto delivery
            = std::make_shared<Delivery>(Delivery{.message = message, .fingerprint = QByteArray(32, 'a')});
        await(filter.add({{.delivery = delivery}}, {.queue = u"dlq"_s}).then([] { return true; }));
        QCOMPARE(await(filter.nextPage()).packed->size(), 1U);
        QCOMPARE(delivery.use_count(), 1);
    }

    void repeatedSearchesRenewWhatDoesNotMatch_data() { repeatedReadsLoseAndDoubleNothing_data(); }

    void repeatedSearchesRenewWhatDoesNotMatch()
    {
        QFETCH(const int, limit);
        m_queue->settings.deliveryLimit = limit;
        m_queue->ready = {{"a", limit}, {"twin", limit}, {"b", 0}, {"twin", 0}, {"twin", limit / 2}, {"c", 0}};
        const auto before = inAnyOrder(m_queue->bodies());
        for (int i = 0; i < 25; ++i) {
            auto scan = search(payloadFilter("twin"));
            const auto found = scanToEnd(scan);
            QCOMPARE(found.size(), 3U);
            QVERIFY(found[0].rowId().endsWith(u"-1-of-3") && scan.outcome().isComplete());
            QCOMPARE(scan.outcome().read, 6);
            QCOMPARE(inAnyOrder(m_queue->bodies()), before);
        }
    }

    void aCancelledSearchStopsUnlessThatWouldReorder()
    {
        for (const int earlierDeliveries : {0, 1}) {
            init();
            m_queue->fill(1500, earlierDeliveries);
            auto scan = search(payloadFilter("absent"));
            m_queue->onTake = [&scan] { scan.cancel(); };
            QVERIFY(!await(scan.nextEntries()));
            QTRY_COMPARE(m_queue->ready.size(), 1500U);
            QCOMPARE(m_queue->ready.back().count, 2 * earlierDeliveries);
        }
    }

    void searchesListsAndLeasesDoNotDisturbEachOther()
    {
        m_queue->fill(300);
        const DeadLetter first = letters().front();
        const auto lease = makeRabbitLease(m_passes);
        auto before = search(payloadFilter("299"));
        QVERIFY(await(before.nextEntries()));
        QCOMPARE(await(lease->reserve(first)), Reservation::Held);
        auto during = search(payloadFilter("299"));
        for (DlqScan *scan : {&before, &during}) {
            QCOMPARE(scanToEnd(*scan).at(0).listPosition(), 300U);
            QVERIFY(scan->outcome().isComplete());
        }
        QCOMPARE(letters().size(), 300U);
        QCOMPARE(settled(*lease, first), RemoveStatus::Removed);
    }

    void repeatedReadsLoseAndDoubleNothing_data()
    {
        QTest::addColumn<int>("limit");
        for (const int limit : {0, 1, 2, 3, 20})
            QTest::addRow("limit %d", limit) << limit;
    }

    void repeatedReadsLoseAndDoubleNothing()
    {
        QFETCH(const int, limit);
        m_queue->settings.deliveryLimit = limit;
        // Identical messages with different counts: a renewed copy cannot be told from an untouched original.
        m_queue->ready = {{"a", limit}, {"twin", limit}, {"b", 0}, {"twin", 0}, {"twin", limit / 2}, {"c", 0}};
        const auto before = inAnyOrder(m_queue->bodies());
        QSet<LetterKey> keys;
        for (int i = 0; i < 50; ++i) {
            const auto page = read();
            QVERIFY(page && page->tellsAll());
            QCOMPARE(inAnyOrder(bodiesOf(page->letters)), before);
            QCOMPARE(inAnyOrder(m_queue->bodies()), before);
            for (const DeadLetter &letter : page->letters)
                keys += letter.key();
        }
        QCOMPARE(keys.size(), before.size());
        QVERIFY(m_queue->log->entries.empty());
    }

    void renewsACountCarriedFromTheSourceQueue()
    {
        m_queue->serverVersion = QVersionNumber(4, 3, 0);
        m_queue->fill(200, 21);
        m_queue->log->writable = false;
        QCOMPARE(codeOf(read()), passerror::readOnly);
        m_queue->log->writable = true;
        QCOMPARE(read()->report.renewals.renewed, 200);
        QCOMPARE(m_queue->ready.size(), 200U);
        QCOMPARE(std::ranges::max(m_queue->steps), 16);
    }

    void survivesACrashInEveryPass()
    {
        m_queue->fill(30);
        const auto last = letters().back();
        for (int i = 0; i < 50; ++i) {
            const auto lease = makeRabbitLease(m_passes);
            QCOMPARE(await(lease->reserve(last)), Reservation::Held);
            m_queue->cutConnection();
        }
        QCOMPARE(m_queue->ready.size(), 30U);
    }

    void refusesWhereItCannotRenew()
    {
        m_queue->fill(3, 1);
        m_queue->log->writable = false;
        const Error error = read().error_or(Error());
        QCOMPARE(error.code, passerror::readOnly);
        QVERIFY(isReadRisk(error));
        QVERIFY(explainPassError(error, [](const QString &text) { return text; })
                    .value_or(BrokerDescriptor::Explanation())
                    .next.contains("set_policy"_L1));
        m_queue->log->writable = true;
        m_queue->alarmReason = u"memory"_s;
        QCOMPARE(codeOf(read()), passerror::alarm);
        m_queue->log.reset();
        QCOMPARE(codeOf(read()), passerror::noJournal);
        m_queue->noAmqp = Error();
        QCOMPARE(codeOf(read()), passerror::httpOnly);
        m_queue->noAmqp.reset();
        m_queue->settings.deliveryLimit.reset();
        QCOMPARE(codeOf(read()), passerror::unknownLimit);
        m_queue->settings.deliveryLimit = 1'000'000;
        m_queue->consumers = 1;
        QCOMPARE(codeOf(read()), passerror::hasConsumers);
        QCOMPARE(m_queue->passes, 0);
        QCOMPARE(m_queue->ready.front().count, 1);
        QCOMPARE(read(true)->letters.size(), 3U);
    }

    void readsWithoutRenewalWhereThatIsSafe()
    {
        m_queue->log->writable = false;
        m_queue->fill(3);
        QCOMPARE(letters().size(), 3U);
        QCOMPARE(codeOf(read()), passerror::readOnly);
        m_queue->settings.type = QueueType::Classic;
        m_queue->noAmqp = Error{.code = u"no-port"_s};
        const auto overHttp = letters();
        QCOMPARE(bodiesOf(overHttp), m_queue->bodies());
        QCOMPARE(codeOf(settled(*makeRabbitLease(m_passes), overHttp.at(0))), u"no-port"_s);
    }

    void statisticsFromTheMiddleOfAReadDoNotProveItSafe()
    {
        m_queue->log->writable = false;
        m_queue->fill(3, 20);
        for (const auto held : {&QueueFacts::unacknowledged, &QueueFacts::unacknowledgedBytes}) {
            m_queue->onFacts = [held](QueueFacts &facts) {
                facts.returned = 0;
                facts.*held = 3;
            };
            QCOMPARE(codeOf(read()), passerror::readOnly);
        }
        QCOMPARE(m_queue->dropped, 0);
    }

    void anEarlierPassInTheStatisticsHoldsNothing()
    {
        m_queue->fill(3);
        m_queue->onFacts = [stale = 20](QueueFacts &facts) mutable {
            if (stale-- > 0) {
                facts.unacknowledged = 5;
                facts.consumers = 1;
            }
        };
        QCOMPARE(read()->unseen, 0);
    }

    void aReadOverHttpUsesTheLimitThatItWaitedFor()
    {
        m_queue->noAmqp = Error();
        m_queue->settings.deliveryLimit = 5;
        m_queue->fill(2, 5);
        m_queue->onFacts = [isNew = true](QueueFacts &facts) mutable {
            if (std::exchange(isNew, false))
                facts.deliveryLimit.reset();
        };
        QCOMPARE(read(true)->report.renewals.dropped, 1);
        QCOMPARE(m_queue->log->entries.size(), 1U);
    }

    void quotesTheQueueInThePolicyCommand()
    {
        QVERIFY(raiseLimitCommand({.name = u"a.b'c"_s}).contains(u"'^a\\.b\\'\\''c$'"_s));
        QVERIFY(raiseLimitCommand({.name = u"a"_s, .deliveryLimitArgument = 5}).isEmpty());
    }

    void savesWhatAnOverriddenReadDrops()
    {
        m_queue->log->writable = false;
        m_queue->ready = {{"last", 20}, {"near", 19}, {"fresh", 0}};
        const auto page = read(true);
        QCOMPARE(page->letters.size(), 1U);
        QCOMPARE(page->report.renewals.dropped, 1);
        QCOMPARE(page->report.renewals.saved, 1);
        QCOMPARE(m_queue->bodies(), (QByteArrayList{"near", "fresh"}));
        QCOMPARE(m_queue->log->entries.at(1), "last");
    }

    void stopsWhenARenewalFails()
    {
        m_queue->fill(10, 20);
        m_queue->publishError = Error{.kind = ErrorKind::Forbidden, .code = u"no-write"_s};
        const auto page = read();
        QCOMPARE(page->unseen, 9);
        QCOMPARE(page->report.unseenReason, UnseenReason::DeliveryLimit);
        QCOMPARE(page->report.renewals.error.value_or(Error()).code, u"no-write"_s);
        QCOMPARE(m_queue->log->entries.at(1), "0");
        QCOMPARE(m_queue->log->failures, std::vector{RescueLog::Outcome::NotRenewed});
        QCOMPARE(codeOf(read()), passerror::renewalFailed);
        QCOMPARE(m_queue->ready.size(), 9U);
    }

    void keepsTheEntryOfAnUnconfirmedCopy()
    {
        m_queue->fill(1, 18);
        m_queue->publishError = Error{.kind = ErrorKind::Timeout, .mayHaveHappened = true};
        QCOMPARE(read()->report.renewals.saved, 1);
        QCOMPARE(m_queue->log->failures, std::vector{RescueLog::Outcome::Unknown});
        QCOMPARE(m_queue->ready.size(), 1U);
    }

    void renewsALastDeliveryThatCannotBeSaved()
    {
        m_queue->fill(1, 20);
        m_queue->log->broken = true;
        QCOMPARE(read()->report.renewals.renewed, 1);
        QCOMPARE(m_queue->ready.size(), 1U);
    }

    void reportsWhatItDidNotSee()
    {
        m_queue->fill(30);
        m_queue->heldByOthers = 2;
        auto page = read();
        QCOMPARE(page->unseen, 2);
        QCOMPARE(page->report.unseenReason, UnseenReason::HeldByOthers);
        m_queue->passLimits.snapshotBytes = 1;
        page = read();
        QCOMPARE(page->unseen, 29);
        QCOMPARE(page->report.unseenReason, UnseenReason::SizeLimit);
        m_queue->settings.consumerTimeout = 0ms;
        QCOMPARE(read()->report.unseenReason, UnseenReason::TimeLimit);
    }

    void doesNotChaseArrivals()
    {
        m_queue->fill(5);
        m_queue->onTake = [this] { m_queue->fill(1); };
        const auto page = read();
        QCOMPARE(page->letters.size(), 7U);
        QVERIFY(page->tellsAll());
    }

    void readsWithoutThePermissionToDeclare()
    {
        m_queue->mayDeclare = false;
        m_queue->fill(30, 19);
        const auto page = read();
        QVERIFY(page && page->tellsAll());
        QCOMPARE(page->letters.size(), 30U);
        QCOMPARE(m_queue->ready.size(), 30U);
    }

    void givingBackInterruptsAReadAfterItsRescue()
    {
        m_queue->fill(50, 20);
        m_queue->onTake = [this] { m_passes->giveBack(); };
        QCOMPARE(read().error_or(Error()).kind, ErrorKind::Cancelled);
        QCOMPARE(m_queue->steps.size(), 1U);
        QCOMPARE(m_queue->ready.size(), 50U);
    }

    void aRunIsOnePass()
    {
        m_queue->fill(2000);
        const auto all = letters();
        const auto lease = makeRabbitLease(m_passes);
        for (size_t first = 0; first < all.size(); first += 64) {
            std::vector<QCoro::Task<Result<RemoveReceipt>>> window;
            for (size_t i = first; i < std::min(first + 64, all.size()); i += 2)
                window.push_back(lease->settle(all[i]));
            for (auto &each : window)
                QVERIFY(await(std::move(each)));
        }
        giveBack();
        QCOMPARE(m_queue->passes, 2);
        QCOMPARE(m_queue->ready.size(), 1000U);
        QVERIFY(std::ranges::all_of(m_queue->ready, [](const auto &left) { return left.body.toInt() % 2 == 1; }));
    }

    void settlesAMessageOnItsLastDelivery_data() { repeatedReadsLoseAndDoubleNothing_data(); }

    void settlesAMessageOnItsLastDelivery()
    {
        QFETCH(const int, limit);
        m_queue->settings.deliveryLimit = limit;
        m_queue->fill(5);
        const auto all = letters();
        for (auto &stored : m_queue->ready)
            stored.count = limit;
        QCOMPARE(settled(*makeRabbitLease(m_passes), all.at(2)), RemoveStatus::Removed);
        giveBack();
        QCOMPARE(inAnyOrder(m_queue->bodies()), (QByteArrayList{"0", "1", "3", "4"}));
        QVERIFY(m_queue->log->entries.empty());
    }

    void countsIdenticalMessagesByRow()
    {
        m_queue->ready = {{"x"}, {"x"}, {"x"}};
        const auto all = letters();
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(await(lease->reserve(all.at(0))), Reservation::Held);
        QCOMPARE(codeOf(await(makeRabbitLease(m_passes)->reserve(all.at(0)))), u"held-by-another"_s);
        lease->release(all.at(0));
        QCOMPARE(settled(*lease, all.at(0)), RemoveStatus::Removed);
        QCOMPARE(m_queue->passes, 2);
        giveBack();
        QCOMPARE(settled(*makeRabbitLease(m_passes), all.at(0)), RemoveStatus::Gone);
        QCOMPARE(m_queue->ready.size(), 2U);
        // Listed again, the same row id means another message.
        m_queue->ready.push_back({"x"});
        QCOMPARE(letters().at(0).key(), all.at(0).key());
        QCOMPARE(settled(*lease, all.at(0)), RemoveStatus::Removed);
    }

    void removesTheChosenOneOfIdenticalMessages()
    {
        m_queue->ready = {{"x"}, {"a"}, {"x"}, {"b"}, {"x"}, {"c"}, {"x"}};
        const auto all = letters();
        for (const auto &[row, left] : {std::pair(2U, "xabxcx"), {4U, "xabcx"}, {6U, "xabc"}}) {
            QCOMPARE(settled(*makeRabbitLease(m_passes), all.at(row)), RemoveStatus::Removed);
            giveBack();
            QCOMPARE(m_queue->bodies().join(), left);
        }
    }

    void lateStatisticsDoNotHideWhatAConsumerHolds()
    {
        m_queue->consumers = 1;
        m_queue->onFacts = [this, polls = 0](QueueFacts &) mutable { m_queue->heldByOthers = ++polls > 5 ? 3 : 0; };
        QCOMPARE(read().value().unseen, 3);
    }

    void ownRemovalsDoNotHideWhatAConsumerHolds()
    {
        m_queue->settings.type = QueueType::Classic;
        m_queue->fill(1);
        QCOMPARE(settled(*makeRabbitLease(m_passes), letters().at(0)), RemoveStatus::Removed);
        m_queue->consumers = m_queue->heldByOthers = 1;
        QCOMPARE(read().value().unseen, 1);
    }

    void goneNeedsProof()
    {
        m_queue->fill(3);
        const auto first = letters().at(0);
        m_queue->ready.pop_front();
        m_queue->heldByOthers = 1;
        QCOMPARE(codeOf(await(makeRabbitLease(m_passes)->reserve(first))), u"held-by-another"_s);
        giveBack();
        m_queue->heldByOthers = 0;
        QCOMPARE(await(makeRabbitLease(m_passes)->reserve(first)), Reservation::Gone);
    }

    void messagesThatAreGoneShareACount()
    {
        m_queue->fill(50);
        const auto planned = letters();
        const auto returning = m_queue->ready.front();
        m_queue->ready.clear();
        m_queue->countRequests = 0;
        // The others queue up while the first waits for the statistics.
        m_queue->onFacts = [this, polls = 0](QueueFacts &) mutable { m_queue->heldByOthers = ++polls < 4 ? 1 : 0; };
        const auto lease = makeRabbitLease(m_passes);
        std::vector<QCoro::Task<Result<Reservation>>> waiting;
        waiting.reserve(planned.size());
        for (const DeadLetter &letter : planned)
            waiting.push_back(lease->reserve(letter));
        for (auto &each : waiting)
            QCOMPARE(await(std::move(each)), Reservation::Gone);
        QCOMPARE_LE(m_queue->countRequests, 4);

        m_queue->ready.push_back(returning);
        QCOMPARE(await(lease->reserve(planned.at(0))), Reservation::Held);
    }

    void cachedErrorKeepsItsCode()
    {
        m_queue->fill(3);
        const auto first = letters().at(0);
        m_queue->ready.pop_front();
        m_queue->heldByOthers = 1;
        const auto lease = makeRabbitLease(m_passes);
        for (int attempt = 0; attempt < 2; ++attempt)
            QCOMPARE(codeOf(await(lease->reserve(first))), u"held-by-another"_s);
    }

    void staleStatisticsDoNotProveAbsence()
    {
        m_queue->fill(3);
        const auto first = letters().at(0);
        m_queue->ready.pop_front();
        m_queue->heldByOthers = 1;
        m_queue->onFacts = [polls = 0](QueueFacts &facts) mutable {
            if (++polls < 5)
                facts.ready = facts.unacknowledged = 0;
        };
        QCOMPARE(codeOf(await(makeRabbitLease(m_passes)->reserve(first))), u"held-by-another"_s);
    }

    void aMessageThatReturnsDuringTheWaitIsFound()
    {
        m_queue->fill(3);
        const auto first = letters().at(0);
        m_queue->onFacts = [this, held = m_queue->ready.front(), polls = 0](QueueFacts &) mutable {
            m_queue->heldByOthers = ++polls < 5 ? 1 : 0;
            if (polls == 5)
                m_queue->ready.push_front(held);
        };
        m_queue->ready.pop_front();
        QCOMPARE(await(makeRabbitLease(m_passes)->reserve(first)), Reservation::Held);
    }

    void aSettledMessageDoesNotHideOneThatAnotherClientHolds()
    {
        m_queue->fill(3);
        const auto all = letters();
        m_queue->ready.pop_back();
        m_queue->heldByOthers = 1;
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(await(lease->reserve(all.at(0))), Reservation::Held);
        std::optional<QCoro::Task<Result<RemoveReceipt>>> settling;
        m_queue->onFacts = [&](QueueFacts &) {
            if (!settling)
                settling.emplace(lease->settle(all.at(0)));
        };
        const auto reserved = await(lease->reserve(all.at(2)));
        m_queue->onFacts = {};
        QVERIFY(settling);
        QVERIFY(await(*std::move(settling)));
        QCOMPARE(codeOf(reserved), u"held-by-another"_s);
    }

    void aReadSharesTheRunsPass()
    {
        m_queue->fill(30);
        const auto all = letters();
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(settled(*lease, all.at(0)), RemoveStatus::Removed);
        QCOMPARE(await(lease->reserve(all.at(3))), Reservation::Held);
        QCOMPARE(bodiesOf(letters()), bodiesOf(all).mid(1));
        QCOMPARE(settled(*lease, all.at(3)), RemoveStatus::Removed);
        QCOMPARE(m_queue->passes, 2);
    }

    void aReadReportsWhatALargeRunHolds()
    {
        m_queue->fill(30);
        m_queue->passLimits.runBytes = 0;
        const auto all = letters();
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(await(lease->reserve(all.at(3))), Reservation::Held);
        const auto page = read();
        QCOMPARE(page->letters.size(), 13U);
        QCOMPARE(page->unseen, 17);
        QCOMPARE(page->report.unseenReason, UnseenReason::HeldByRun);
    }

    void anIdleLeaseGivesBackAndGoesOn()
    {
        m_queue->passLimits.idle = 1ms;
        m_queue->fill(10);
        const auto all = letters();
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(settled(*lease, all.at(3)), RemoveStatus::Removed);
        QTRY_COMPARE(m_queue->ready.size(), 9U);
        QCOMPARE(settled(*lease, all.at(4)), RemoveStatus::Removed);
        QTRY_COMPARE(m_queue->ready.size(), 8U);
    }

    void anIdleLeaseGivesBackBeforeTheConsumerTimeout()
    {
        m_queue->fill(10);
        const auto all = letters();
        m_queue->settings.consumerTimeout = 1s;
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(settled(*lease, all.at(0)), RemoveStatus::Removed);
        QCOMPARE(settled(*lease, all.at(1)), RemoveStatus::Removed);
        QTRY_COMPARE(m_queue->ready.size(), 8U);
    }

    void aLeaseCoversTheReturnedMessagesAndSparesTheRest()
    {
        m_queue->fill(30);
        const auto all = letters();
        m_queue->fill(300);
        QCOMPARE(settled(*makeRabbitLease(m_passes), all.at(0)), RemoveStatus::Removed);
        giveBack();
        QCOMPARE(m_queue->ready.at(28).count, 2);
        QCOMPARE(m_queue->ready.back().count, 0);
    }

    void rollsOverOnceTheReservationsHaveEnded()
    {
        m_queue->fill(5);
        const auto all = letters();
        m_queue->settings.consumerTimeout = 2400ms;
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(await(lease->reserve(all.at(1))), Reservation::Held);
        QTest::qWait(1200ms); // the deadline itself is under test
        auto next = lease->reserve(all.at(2));
        QVERIFY(!next.isReady());
        QCOMPARE(settled(*lease, all.at(1)), RemoveStatus::Removed);
        QCOMPARE(await(std::move(next)), Reservation::Held);
        QCOMPARE(m_queue->passes, 3);
    }

    void aLostConnectionEndsTheLease()
    {
        m_queue->fill(10);
        const auto all = letters();
        const auto lease = makeRabbitLease(m_passes);
        QCOMPARE(await(lease->reserve(all.at(0))), Reservation::Held);
        m_queue->cutConnection();
        QVERIFY(isLinkError(await(lease->settle(all.at(0))).error_or(closedError())));
        QVERIFY(isLinkError(await(lease->reserve(all.at(1))).error_or(closedError())));
        QCOMPARE(m_queue->passes, 2);
        QCOMPARE(settled(*makeRabbitLease(m_passes), all.at(0)), RemoveStatus::Removed);
        QVERIFY(isLinkError(await(lease->reserve(all.at(1))).error_or(closedError())));
    }

    void refusesAForeignRowId()
    {
        QCOMPARE(codeOf(settled(*makeRabbitLease(m_passes), {.rowId = u"17"_s})), u"cannot-be-addressed"_s);
        QCOMPARE(codeOf(readWhole(newReader({}))), passerror::needsQueue);
    }
};

QTEST_GUILESS_MAIN(TestRabbitPasses)
#include "tst_rabbitpasses.moc"
