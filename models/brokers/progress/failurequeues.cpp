// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/failurequeues.h"

#include "base/core/job.h"
#include "brokers/queuepoller.h"
#include "brokers/queueroles.h"
#include "base/core/errorcode.h"
#include "brokers/dlqscan.h"
#include "brokers/failures/deathhistory.h"

#include <QDeadlineTimer>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::failurequeues {

namespace {

constexpr auto retryWords = "retr(y|ie[sd])|delay|wait|back-?off|redeliver|reprocess"_L1;

const QRegularExpression &failureWords()
{
    static const QRegularExpression words(
        u"(?i:dl[qtx]|dead(?!line)|error|(?<![a-z])err|fail|poison|(?<!s)park|reject|skipped|quarantine|invalid|"
        "unprocess|exception|%1)([a-z]+|[A-Z]+(?![a-z]))?"_s.arg(retryWords));
    return words;
}

//! The words of a name that may say whose failures they are.
QStringList subjectsOf(QString queue)
{
    static const QRegularExpression noService(
        uR"((?i)(?<![a-z\d])\d+(ms|[smhd]|sec|min)(?![a-z\d])|[^a-z\d]|letters?|queue|topic|messages?|events?|jobs?|tasks?|fifo|(?<![a-z])(q|lot|all|app|global|shared|common|default)(?![a-z]))"_s);
    return queue.replace(failureWords(), u"."_s).split(noService, Qt::SkipEmptyParts);
}

//! Nobody consumes it, and what expires there goes to a live queue. Each message may have its own TTL.
bool isDelayQueue(const Queue &queue)
{
    return queue.retryDelayMs
        || (!queue.deadLetterRoute.isEmpty() && queue.deadLetterFault == DeadLetterFault::None && queue.consumers == 0
            && !queue.policy && !queue.isDeadLetterQueue());
}

//! Those of \a names that this user may read. A marked queue is no guess, so it stays even if it is denied.
QCoro::Task<Result<std::vector<Queue>>> readCandidates(QPointer<Broker> broker, QStringList names)
{
    const DeadLetterMarks marks = broker->deadLetterMarks();
    const QMap<QString, Error> earlier = broker->lookupErrors();
    names.removeIf(
        [&](const QString &name) { return earlier.value(name).kind == ErrorKind::Forbidden && !marks.contains(name); });
    std::vector<QCoro::Task<Result<std::vector<Queue>>>> reads;
    reads.reserve(size_t(names.size()));
    for (const QString &name : std::as_const(names))
        reads.push_back(broker->queuesNamed({name}));
    std::vector<Queue> queues;
    std::vector<Queue> denied;
    std::optional<Error> error;
    for (qsizetype at = 0; at < names.size(); ++at) {
        auto &reading = reads[size_t(at)];
        const auto read = co_await reading;
        if (read)
            queues.insert(queues.end(), read->begin(), read->end());
        else if (read.error().kind != ErrorKind::Forbidden)
            error = read.error();
        else if (marks.contains(names.at(at)))
            denied.push_back({.name = names.at(at)});
    }
    if (error)
        co_return fail(*error);
    applyDeadLetterMarks(denied, marks);
    queues.insert(queues.end(), denied.begin(), denied.end());
    co_return queues;
}

} // namespace

bool isCandidate(const Queue &queue)
{
    return queue.sources.isEmpty()
        && (queue.isDeadLetterQueue() || !queue.retriesTo.isEmpty() || isDelayQueue(queue)
            || (queue.isRoleUncertain && queue.pending) || queue.name.contains(failureWords()));
}

bool wasMovedByPolicy(const DeadLetter &letter)
{
    return std::ranges::any_of(failures::deathHistory(letter.headers), &DeadLettering::isFailure)
        || (!letter.sourceQueue.isEmpty() && letter.error.isEmpty() && !letter.isLogRecord());
}

Listing Listing::of(std::vector<Queue> queues, QStringList markedLive)
{
    Listing listing{.queues = std::move(queues), .markedLive = std::move(markedLive)};
    for (const Queue &queue : listing.queues) {
        if (!isCandidate(queue) && !queue.isDeadLetterQueue())
            listing.liveNames += queue.name + u'\n';
    }
    return listing;
}

Listing Listing::ofNames(const QStringList &names, QStringList markedLive)
{
    std::vector<Queue> queues;
    queues.reserve(size_t(names.size()));
    for (const QString &name : names)
        queues.push_back({.name = name});
    return of(std::move(queues), std::move(markedLive));
}

Queue Listing::queue(const QString &name) const
{
    const auto found = std::ranges::find(queues, name, &Queue::name);
    return found == queues.end() ? Queue{.name = name} : *found;
}

bool Listing::lacksPolicy(const QString &destination) const
{
    return !queues.empty() && std::ranges::none_of(queues, [&destination](const Queue &each) {
        return each.name == destination ? each.policy || !each.deadLetterRoute.isEmpty()
                                        : each.sources.contains(destination);
    });
}

std::vector<Queue> Listing::retryQueuesOf(const QString &destination) const
{
    std::vector<Queue> found;
    std::ranges::copy_if(queues, std::back_inserter(found), [&](const Queue &each) {
        if (each.name == destination || markedLive.contains(each.name))
            return false;
        // A consumed queue with "delay" in its name is another service's, unless it is named after the destination.
        return each.retriesTo.contains(destination)
            || (isForRetries(each) && mayServe(each, destination)
                && (!isConsumed(each) || each.name.contains(destination)));
    });
    return found;
}

bool Listing::mayServe(const Queue &queue, const QString &destination) const
{
    if (!isCandidate(queue) || queue.name == destination || !queue.retriesTo.isEmpty()
        || markedLive.contains(queue.name))
        return false;
    if (isDelayQueue(queue))
        return true;
    if (queue.name.contains(destination))
        return queue.isDeadLetterQueue() || QString(queue.name).remove(destination).contains(failureWords());
    return std::ranges::all_of(subjectsOf(queue.name), [&](const QString &word) {
        return destination.contains(word, Qt::CaseInsensitive) || !liveNames.contains(word, Qt::CaseInsensitive)
            || (word.front().isDigit() && isForRetries(queue));
    });
}

bool isAboutSomethingElse(const QString &queue, const QString &destination)
{
    const QStringList subjects = subjectsOf(queue);
    return !subjects.isEmpty() && std::ranges::none_of(subjects, [&destination](const QString &word) {
        return destination.contains(word, Qt::CaseInsensitive) || word.contains(destination, Qt::CaseInsensitive);
    });
}

bool isForRetries(const Queue &queue)
{
    static const QRegularExpression words(retryWords, QRegularExpression::CaseInsensitiveOption);
    return !queue.retriesTo.isEmpty() || isDelayQueue(queue)
        || (!queue.isDeadLetterQueue() && queue.name.contains(words));
}

qint64 messagesIn(const Queue &queue)
{
    return queue.deadLetters.value_or(queue.pending.value_or(0) + queue.notPending);
}

qint64 readyIn(const Queue &queue)
{
    return std::max<qint64>(0, messagesIn(queue) - queue.inFlight.value_or(0) - queue.delayed);
}

bool isConsumed(const Queue &queue)
{
    return queue.consumers ? queue.consumers > 0 : queue.inFlight > 0 || queue.policy;
}

QCoro::Task<Result<Listing>> list(QPointer<Broker> broker, QSet<Route> routes)
{
    if (!broker)
        co_return fail(closedError());
    if (!broker->info().capabilities.deadLetterQueues || routes.isEmpty())
        co_return {};
    const QStringList markedLive = broker->liveQueues();
    if (!broker->poller()) {
        auto all = co_await broker->queues();
        if (!all)
            co_return fail(all.error());
        co_return Listing::of(*std::move(all), markedLive);
    }
    auto names = co_await broker->poller()->queueNames();
    if (!names && names.error().kind == ErrorKind::Forbidden) // this user works with named queues
        names = QStringList();
    if (!names || !broker)
        co_return fail(names.error_or(closedError()));
    const Listing named = Listing::ofNames(*names, markedLive);
    names->removeIf([&](const QString &name) {
        const Queue queue{.name = name};
        return std::ranges::none_of(routes, std::bind_front(&Listing::mayServe, &named, queue), &Route::second);
    });
    *names += broker->deadLetterMarks().keys();
    QStringList required;
    for (const auto &[origin, destination] : std::as_const(routes))
        required << origin << destination;
    names->removeIf([&required](const QString &name) { return required.contains(name); });
    for (QStringList *each : {&required, &*names}) {
        each->removeIf([&broker](const QString &name) { return !broker->canonicalName(name); });
        each->removeDuplicates();
    }

    auto queues = co_await broker->queuesNamed(required);
    if (!queues || !broker)
        co_return fail(queues.error_or(closedError()));
    const auto candidates = co_await readCandidates(broker, *names);
    if (!candidates)
        co_return fail(candidates.error());
    queues->insert(queues->end(), candidates->begin(), candidates->end());
    Listing listing = Listing::of(*std::move(queues), markedLive);
    listing.liveNames += named.liveNames;
    co_return listing;
}

QCoro::Task<Result<void>> visitQueue(QPointer<Broker> broker, QString queue,
                                     std::function<void(const DeadLetter &)> visit, std::optional<EpochMs> since,
                                     StateFilter states, QSet<QString> groups)
{
    if (!broker)
        co_return fail({.kind = ErrorKind::Cancelled, .code = u"not-connected"_s});
    const QDeadlineTimer limit(std::chrono::minutes(5));
    const Capabilities can = broker->info().capabilities;
    const LetterQuery query{.queue = queue,
                            .range = can.readsRanges ? ReadRange{.states = states, .since = since} : ReadRange()};
    const auto isOlder = [&](const DeadLetter &letter) {
        return can.newestFirst && !can.readsRanges && letter.failedAt && letter.failedAt < since;
    };
    const auto isInGroups
        = [&groups](const DeadLetter &letter) { return groups.contains(letter.address.partition.value_or(QString())); };
    const ReadAhead ahead = since && !can.readsRanges ? ReadAhead::None : ReadAhead::Allowed;
    DlqScan scan(broker, {.query = query, .ahead = ahead, .budget = {.deadline = limit}});
    bool mayHideGroups = groups.isEmpty();
    while (auto letters = co_await scan.next()) {
        mayHideGroups = mayHideGroups || std::ranges::any_of(*letters, isInGroups);
        const bool isFarEnough = std::ranges::any_of(*letters, isOlder);
        co_await onWorker([&] { std::ranges::for_each(std::exchange(*letters, {}), visit); });
        if (isFarEnough)
            break;
    }
    DlqScan::Outcome outcome = scan.outcome();
    if (outcome.error)
        co_return fail(*outcome.error);
    if (outcome.report.areUnseenBehindGroups && !mayHideGroups)
        outcome.unseen = 0;
    co_return outcome.hasGaps() ? fail({.kind = ErrorKind::Conflict, .code = ErrorCode::NotSeen}) : Result<void>();
}

} // namespace dlo::failurequeues
