// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/canarywatch.h"

#include "brokers/queueroles.h"
#include "journal/repeatfailures.h"
#include "core/errorcode.h"
#include "journal/entries/journalrow.h"
#include "redrive/failurequeues.h"

#include <QCoroFuture>
#include <QDateTime>
#include <QDeadlineTimer>
#include <QtConcurrentRun>
#include <QCoroTimer>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using failurequeues::messagesIn;
using failurequeues::visitQueue;

Error canaryError(const ErrorId &code, const QString &queue = {}, ErrorKind kind = ErrorKind::Conflict)
{
    return {.kind = kind, .code = code, .serverText = queue, .component = Component::Program};
}

//! Unlike its key, this stays the same when an identical message leaves the queue.
size_t baselineHash(const DeadLetter &letter)
{
    return qHashMulti(0, letter.messageId, letter.transactionId, letter.error, letter.failureTime().value_or(0),
                      letter.payload.view());
}

struct WatchedQueues
{
    std::vector<Queue> all = {};
    QStringList toRead = {};
    QStringList consumed = {}; //!< error queues whose depth proves nothing
    QSet<QString> withoutDlq = {}; //!< destinations
    QString busyRetryQueue = {}; //!< not read, because that would disturb its messages
};

QCoro::Task<Result<WatchedQueues>> watchedQueues(QPointer<Broker> broker, QSet<CanaryWatch::Route> routes,
                                                 failurequeues::Scope scope = failurequeues::Scope::AllCandidates)
{
    if (!broker)
        co_return fail({.kind = ErrorKind::Cancelled, .code = u"not-connected"_s});
    const Capabilities can = broker->info().capabilities;
    const auto listing = co_await failurequeues::list(broker, routes, scope);
    if (!listing)
        co_return fail(listing.error());
    WatchedQueues watched{.all = listing->queues};
    for (const auto &[origin, destination] : std::as_const(routes)) {
        const bool isOriginDlq = can.deadLetterQueues && std::ranges::contains(watched.all, origin, &Queue::name);
        QStringList places = repeatFailureQueuesOf(can, watched.all, {}, destination);
        if (places.isEmpty())
            watched.withoutDlq.insert(destination);
        watched.toRead += isOriginDlq ? places << origin : places;
        for (const Queue &queue : watched.all) {
            const bool retries = queue.name != destination && queue.retriesTo.contains(destination);
            if (!retries && !listing->mayServe(queue, destination))
                continue;
            if (can.readsRanges)
                watched.toRead += queue.name;
            else if (failurequeues::isForRetries(queue) && (queue.pending != 0 || queue.notPending > 0))
                watched.busyRetryQueue = queue.name;
            else if (queue.inFlight > 0 || queue.consumers > 0)
                watched.consumed += queue.name;
        }
    }
    watched.toRead.removeDuplicates();
    co_return watched;
}

//! Such a queue is not read, because that has side effects.
QString changedErrorQueue(const std::vector<Queue> &queues, const QHash<QString, qint64> &before,
                          const QSet<CanaryWatch::Route> &routes)
{
    for (const Queue &queue : queues) {
        if (failurequeues::isCandidate(queue) && !std::ranges::contains(routes, queue.name, &CanaryWatch::Route::second)
            && messagesIn(queue) > 0 && messagesIn(queue) != before.value(queue.name))
            return queue.name;
    }
    return {};
}

//! WatchedQueues::withoutDlq, corrected by how the originals reached their DLQ.
QSet<QString> withoutDlqFor(const std::vector<CanaryWatch::Sent> &sent, const WatchedQueues &watched,
                            const failurequeues::Listing &listing)
{
    QSet<QString> failedBefore;
    QSet<QString> withoutPolicy;
    for (const auto &[verdict, original, at] : sent) {
        if (listing.lacksPolicyFor(original, verdict.to.queue))
            withoutPolicy.insert(verdict.to.queue);
        else if (watched.toRead.contains(original.address.queue))
            failedBefore.insert(original.sourceQueue);
    }
    return watched.withoutDlq - failedBefore + withoutPolicy;
}

//! A user need not have access to them, and a busy topic always has an open transaction.
bool isUsualForOtherTopics(const Error &error)
{
    return error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::NotFound || error.code == ErrorCode::NotSeen;
}

//! Queen's lag leaves out the partitions that a group has never read, so it is unknown if a copy may be in one.
QCoro::Task<Result<std::vector<ConsumerGroup>>> consumerGroups(QPointer<Broker> broker, bool mayBeUnread)
{
    const Capabilities can = broker->info().capabilities;
    auto groups = co_await broker->groups();
    if (!groups || !broker)
        co_return fail(groups.error_or(closedError()));
    if (!mayBeUnread || !can.lettersHaveGroups())
        co_return groups;
    const auto queues = co_await broker->queues();
    if (!queues)
        co_return fail(queues.error());
    for (ConsumerGroup &group : *groups) {
        if (unreadPartitions(can, *queues, group) > 0)
            group.lag = group.lagMs = std::nullopt;
    }
    co_return groups;
}

enum class Progress : std::uint8_t
{
    Consumed, //!< or nothing shows otherwise
    Waiting,
    NoConsumer,
};

//! Counts cannot tell the canary from other messages, so the queue must be seen empty.
Progress progressIn(const Queue &queue)
{
    if (queue.pending > 0 && queue.consumers.value_or(queue.inFlight.value_or(1)) == 0)
        return Progress::NoConsumer;
    if (queue.consumers > 0 && !queue.inFlight) // what they hold is not counted
        return Progress::Waiting;
    return queue.pending && *queue.pending + queue.notPending > 0 ? Progress::Waiting : Progress::Consumed;
}

//! By the offsets of the group that failed or, if that is not known, of each group.
Progress progressIn(std::vector<ConsumerGroup> groups, const CanaryWatch::Sent &sent, const QString &failedGroup)
{
    static const QRegularExpression position(uR"((\d+)\D+(\d+)$)"_s);
    const auto copy = position.match(sent.verdict.newMessageId);
    const auto hasPassed = [&](const ConsumerGroup &group) {
        if (!sent.original.address.group
                 .isEmpty()) { // Queen: the age of the oldest unconsumed message, in whole seconds
            const qint64 waited = QDateTime::currentMSecsSinceEpoch() - sent.at;
            return group.lag == 0 || (group.lagMs && (!group.lag || *group.lagMs > 0) && *group.lagMs + 1000 < waited);
        }
        return copy.hasMatch() ? group.committed.value(copy.captured(1).toInt()) > copy.captured(2).toLongLong()
                               : group.lag == 0;
    };
    std::erase_if(groups, [&sent](const ConsumerGroup &group) {
        return group.queue != sent.verdict.to.queue || isConsoleConsumer(group.name);
    });
    const auto isOther = [&failedGroup](const ConsumerGroup &group) { return !group.name.endsWith(failedGroup); };
    const auto ownsRetryGroup
        = [&failedGroup](const ConsumerGroup &group) { return failedGroup.startsWith(group.name); };
    if (!std::ranges::all_of(groups, isOther))
        std::erase_if(groups, isOther);
    else if (sent.verdict.to.queue == sent.original.home().queue && std::ranges::none_of(groups, ownsRetryGroup))
        return Progress::NoConsumer; // its offsets may have expired
    const auto isStopped = [&](const ConsumerGroup &group) { return group.members == 0 && !hasPassed(group); };
    if (groups.empty() || std::ranges::any_of(groups, isStopped))
        return Progress::NoConsumer;
    return std::ranges::all_of(groups, hasPassed) ? Progress::Consumed : Progress::Waiting;
}

} // namespace

//! One worker at a time.
struct CanaryWatch::Search
{
    CopyMatcher matcher;
    CopyMatcher beforeResume; //!< of what the run had sent by then
    QHash<QString, Contents> baselines;
    std::vector<repeatfailures::Found> found;
    int foundEarlier = 0; //!< by a window
    QString unattributedIn;
    Result<void> read;
    qint64 run = 0;
    bool isRetried = false; //!< in its destination
    QSet<QByteArray> payloads; //!< the hashes of what was sent

    //! The run stops whether or not that succeeds.
    QCoro::Task<> record(QPointer<Journal> journal)
    {
        if (journal && !found.empty())
            std::ignore = co_await repeatfailures::noteUnannounced(journal, found);
        else if (journal && run != 0 && (isRetried || !unattributedIn.isEmpty()))
            std::ignore = co_await repeatfailures::noteDoubt(journal, run);
    }

    void visit(const DeadLetter &letter)
    {
        auto arrival = CopyMatcher::Arrival::ByItsTime;
        bool wasThere = false;
        if (const auto baseline = baselines.find(letter.address.queue); baseline != baselines.end()) {
            wasThere = (*baseline)[baselineHash(letter)]-- > 0;
            arrival = CopyMatcher::Arrival::AfterSending;
        }
        const auto match = wasThere ? CopyMatcher::Match() : matcher.match(letter, arrival);
        switch (match.isCopy.value()) {
        case Observed::Yes:
            found.push_back({match.of.id, letter.key(), match.of.by});
            matcher.remove(match.of.id);
            break;
        case Observed::Unknown:
            unattributedIn = letter.address.queue;
            break;
        case Observed::No:
            if (const auto earlier = beforeResume.match(letter); earlier.isCopy.value() == Observed::Yes) {
                found.push_back({earlier.of.id, letter.key(), earlier.of.by});
                beforeResume.remove(earlier.of.id);
            }
            break;
        }
    }
};

CanaryWatch::CanaryWatch(Journal &journal, QString brokerKey)
    : m_journal(&journal)
    , m_brokerKey(std::move(brokerKey))
    , m_beganAt(QDateTime::currentMSecsSinceEpoch())
{ }

QCoro::Task<> CanaryWatch::takeBaseline(QPointer<Broker> broker, QSet<Route> routes)
{
    const WatchedQueues watched = (co_await watchedQueues(broker, routes)).value_or(WatchedQueues());
    for (const Queue &queue : watched.all)
        m_depths.insert(queue.name, watched.consumed.contains(queue.name) ? 0 : messagesIn(queue));
    for (const QString &queue : watched.toRead) {
        const auto contents = std::make_shared<Contents>();
        const auto count = [contents](const DeadLetter &letter) { ++(*contents)[baselineHash(letter)]; };
        if (co_await visitQueue(broker, queue, count))
            m_baselines.insert(queue, *contents);
    }
}

//! The journal has the hashes of the payloads that were sent.
QCoro::Task<Result<void>> CanaryWatch::loadSent(std::shared_ptr<Search> search, std::vector<Sent> sent)
{
    const EpochMs since = m_plannedAt > 0 ? std::min(m_plannedAt, m_beganAt) : m_beganAt;
    const auto entries = co_await repeatfailures::allFollowed(m_journal, m_brokerKey, since - kinship::clockTolerance);
    if (!entries)
        co_return fail(entries.error());
    auto loading = QtConcurrent::run([search, sent, followed = *entries] {
        QHash<LetterKey, const JournalEntry *> byLetter;
        for (const JournalEntry &entry : followed)
            byLetter.insert(entry.letter, &entry);
        for (const auto &[verdict, original, at] : sent) {
            if (const JournalEntry *entry = byLetter.take(verdict.letter)) {
                auto copy = SentLetters::Sent::of(*entry);
                copy.at = 0; // so that a broker's slow clock hides no failure
                search->matcher.add(copy, original);
                search->payloads.insert(copy.content);
                search->run = entry->run;
            } else {
                ++search->foundEarlier;
            }
            const auto baseline = search->baselines.find(original.address.queue);
            if (baseline != search->baselines.end() && verdict.letterGone
                && verdict.settlement != Settlement::MarkHandled)
                --(*baseline)[baselineHash(original)];
        }
        for (const JournalEntry *entry : std::as_const(byLetter)) {
            if (entry->run != 0 && entry->run == search->run)
                search->beforeResume.add(SentLetters::Sent::of(*entry));
        }
    });
    co_await qCoro(loading).waitForFinished();
    co_return {};
}

//! "not-consumed" if a destination may still hold the canary. Statistics and committed offsets lag by some seconds.
QCoro::Task<Result<void>> CanaryWatch::awaitConsumption(QPointer<Broker> broker, QSet<Route> routes,
                                                        std::vector<Sent> sent)
{
    const auto wentElsewhere = [](const Sent &each) { return each.verdict.to != each.original.home(); };
    for (const QDeadlineTimer grace(std::chrono::seconds(10));;) {
        const auto watched = co_await watchedQueues(broker, routes, failurequeues::Scope::OfDestinations);
        if (!watched || !broker)
            co_return fail(watched.error_or(closedError()));
        const Capabilities &can = broker->info().capabilities;
        const bool hasGroups = can.numbersPartitions || can.lettersHaveGroups();
        Result<std::vector<ConsumerGroup>> groups;
        if (hasGroups)
            groups = co_await consumerGroups(broker, std::ranges::any_of(sent, wentElsewhere));
        if (!groups)
            co_return fail(groups.error());
        std::pair worst(Progress::Consumed, QString());
        for (const Sent &each : sent) {
            const QString &name = each.verdict.to.queue;
            for (const QString &group : m_failedGroups.value(name) + QSet{each.original.failedGroup()})
                worst = std::max(worst,
                                 std::pair(hasGroups ? progressIn(*groups, each, group) : Progress::Consumed, name));
            if (const auto queue = std::ranges::find(watched->all, name, &Queue::name); queue != watched->all.end())
                worst = std::max(worst, std::pair(progressIn(*queue), name));
            else if (!watched->all.empty()) // deleted or hidden
                worst = {Progress::NoConsumer, name};
        }
        if (worst.first == Progress::Consumed)
            co_return {};
        if (worst.first == Progress::NoConsumer || grace.hasExpired())
            co_return fail(canaryError(ErrorCode::NotConsumed, worst.second));
        co_await QCoro::sleepFor(std::chrono::seconds(1));
    }
}

/*! In a log, new records are cheap to read, so this also searches other topics that may hold failures. Returns a
   destination to which a consumer has published the canary again. */
QCoro::Task<QString> CanaryWatch::searchOtherLogs(QPointer<Broker> broker, std::shared_ptr<Search> search,
                                                  std::vector<Queue> others, std::vector<Sent> sent)
{
    QHash<QString, QHash<QString, int>> copies; // by destination and redrive ID
    for (const Sent &each : sent)
        copies[each.verdict.to.queue].insert(each.verdict.newTransactionId, 0);
    QString unattributedIn = search->unattributedIn;
    const Secret key = m_journal ? m_journal->idKey() : Secret();
    const auto hasNoOrigin
        = [](const DeadLetter &letter) { return letter.transactionId.isEmpty() && letter.sourceQueue.isEmpty(); };
    const auto isBareCopy = [&](const DeadLetter &letter) {
        return hasNoOrigin(letter) && search->payloads.contains(journalrow::hashOf(letter.payload.view(), key));
    };
    const EpochMs since = m_beganAt - kinship::clockTolerance;
    const QStringList destinations = copies.keys();
    QString retriedIn;
    for (const Queue &queue : others) {
        const auto count = [&](const DeadLetter &letter) {
            if (auto &ids = copies[queue.name];
                isBareCopy(letter) || (ids.contains(letter.transactionId) && ++ids[letter.transactionId] > 1))
                retriedIn = queue.name;
        };
        const auto visit = [&](const DeadLetter &letter) {
            if (queue.isDeadLetterQueue())
                search->visit(letter);
            else if (search->matcher.match(letter).isCopy.value() == Observed::Yes) // or an event with its headers
                unattributedIn = queue.name;
            const auto isMentioned
                = [&letter](const QString &topic) { return letter.payload.view().contains(topic.toUtf8()); };
            if (isBareCopy(letter)
                || (hasNoOrigin(letter) && letter.failedAt >= m_beganAt
                    && std::ranges::any_of(destinations, isMentioned)))
                unattributedIn = queue.name;
        };
        Result<void> read;
        if (copies.contains(queue.name))
            read = co_await visitQueue(broker, queue.name, count, m_beganAt);
        else if (queue.isDeadLetterQueue() && queue.deadLetters != m_depths.value(queue.name))
            read = co_await visitQueue(broker, queue.name, visit);
        else if (!queue.isDeadLetterQueue() && failurequeues::isCandidate(queue))
            read = co_await visitQueue(broker, queue.name, visit, since);
        if (!read && !isUsualForOtherTopics(read.error()))
            search->read = read;
    }
    search->unattributedIn = unattributedIn;
    search->isRetried = !retriedIn.isEmpty();
    co_return retriedIn;
}

QCoro::Task<Result<int>> CanaryWatch::countFailedAgain(QPointer<Broker> broker, std::vector<Sent> sent)
{
    QSet<Route> routes;
    for (const auto &[verdict, original, at] : sent) {
        if (verdict.newTransactionId.isEmpty() && verdict.newMessageId.isEmpty())
            co_return fail(canaryError(u"no-transaction-id"_s, {}, ErrorKind::Malformed));
        routes.insert({verdict.letter.queue, verdict.to.queue.isEmpty() ? verdict.letter.queue : verdict.to.queue});
    }
    // First, so that a message on its way to a DLQ is seen in one place or the other.
    const auto consumed = co_await awaitConsumption(broker, routes, sent);
    auto watched = co_await watchedQueues(broker, routes);
    if (!watched || !m_journal)
        co_return fail(watched.error_or(closedError()));
    const auto search = std::make_shared<Search>();
    search->matcher.setRules(CopyMatcher::Rules::of(broker, m_journal->idKey()));
    search->beforeResume = search->matcher;
    search->baselines = m_baselines;
    if (const auto loaded = co_await loadSent(search, sent); !loaded)
        co_return fail(loaded.error());

    for (const QString &queue : std::as_const(watched->toRead)) {
        if (const auto visited = co_await visitQueue(broker, queue, std::bind_front(&Search::visit, search)); !visited)
            search->read = visited;
    }
    const failurequeues::Listing listing{watched->all};
    std::erase_if(watched->all, [&watched](const Queue &queue) { return watched->toRead.contains(queue.name); });
    if (broker && broker->info().capabilities.readsRanges)
        watched->busyRetryQueue += co_await searchOtherLogs(broker, search, watched->all, sent);
    else if (search->unattributedIn.isEmpty() && watched->busyRetryQueue.isEmpty())
        search->unattributedIn = changedErrorQueue(watched->all, m_depths, routes);
    co_await search->record(m_journal);
    if (const int failed = int(search->found.size()) + search->foundEarlier; failed > 0)
        co_return failed;

    watched->withoutDlq = withoutDlqFor(sent, *watched, listing);
    for (const auto &[origin, destination] : std::as_const(routes)) {
        if (!broker)
            co_return fail(closedError());
        if (const auto mayDrop = co_await broker->mayDropFailures(destination); !mayDrop)
            search->read = fail(mayDrop.error());
        else if (*mayDrop)
            watched->withoutDlq.insert(destination);
    }
    if (!watched->withoutDlq.isEmpty())
        co_return fail(canaryError(ErrorCode::NoDeadLetterQueue, *watched->withoutDlq.cbegin(), ErrorKind::NotFound));
    if (!search->read)
        co_return fail(search->read.error());
    if (!search->unattributedIn.isEmpty())
        co_return fail(canaryError(ErrorCode::NotAttributed, search->unattributedIn));
    if (!watched->busyRetryQueue.isEmpty())
        co_return fail(canaryError(ErrorCode::InRetryQueue, watched->busyRetryQueue));
    co_return consumed.transform([] { return 0; });
}

} // namespace dlo
