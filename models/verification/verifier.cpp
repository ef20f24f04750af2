// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "verification/verifier.h"

#include "brokers/failures/retrystate.h"
#include "brokers/queueroles.h"
#include "core/errorcode.h"
#include "journal/journalworker.h"
#include "journal/repeatfailures.h"

#include <QCoroFuture>
#include <QDateTime>
#include <QtConcurrentRun>

#include <ranges>

namespace dlo {

namespace {

using Why = Verification::Reason;
using SearchPlace = DlqSearch::Place;
using failurequeues::Listing;

constexpr EpochMs longestCountLag = 60'000;

template <typename Work>
QCoro::Task<> runOnWorker(Work work)
{
    auto running = QtConcurrent::run(std::move(work));
    co_await qCoro(running).waitForFinished();
}

void addRoutes(QSet<failurequeues::Route> &routes, const DestinationCopies &copies)
{
    for (const QString &origin : copies.origins)
        routes.insert({origin, copies.queue});
}

//! The DLQs of the destination, and those that the copies came from.
QStringList dlqsOf(const DestinationCopies &copies, const Capabilities &can, const Listing &listing,
                   bool takesAnyOrigin)
{
    QStringList dlqs = repeatFailureQueuesOf(can, listing.queues, {}, copies.queue);
    for (const Queue &queue : listing.queues) {
        if (copies.origins.contains(queue.name) && queue.name != copies.queue
            && (takesAnyOrigin || queue.isDeadLetterQueue()))
            dlqs += queue.name;
    }
    if (can.readsRanges) { // a record in a retry topic has failed
        for (const Queue &queue : listing.queues) {
            if (queue.retriesTo.contains(copies.queue))
                dlqs += queue.name;
        }
    }
    dlqs.removeDuplicates();
    return dlqs;
}

//! A failure in the destination is lost for certain, so repairing the route later proves nothing.
bool losesFailures(const DestinationCopies &copies, const Listing &listing)
{
    const Queue queue = listing.queue(copies.queue);
    return copies.dropsSecondFailure
        || (queue.pending
            && ((copies.wasMovedByPolicy && listing.lacksPolicy(queue.name))
                || queue.deadLetterFault != DeadLetterFault::None));
}

bool hasKnownDlq(const DestinationCopies &copies, const Capabilities &can, const Listing &listing)
{
    if (losesFailures(copies, listing) || (copies.wasMovedByPolicy && listing.lacksPolicy(copies.queue)))
        return false;
    return !repeatFailureQueuesOf(can, listing.queues, {}, copies.queue).isEmpty()
        || (copies.failedHere && !dlqsOf(copies, can, listing, true).isEmpty());
}

//! A user need not have access to other services' topics, and a busy topic always has an open transaction.
bool isUsualForOtherTopics(const Error &error)
{
    return error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::NotFound || error.code == ErrorCode::NotSeen;
}

} // namespace

std::optional<EpochMs> Verifier::Redrive::passedAt() const
{
    EpochMs last = 0;
    for (const QString &queue : destinations | std::views::keys) {
        const auto history = record.progress.find(queue);
        const auto at = history == record.progress.end() ? std::nullopt : history->second.passedAt;
        if (!at)
            return std::nullopt;
        last = std::max(last, *at);
    }
    return last;
}

Verifier::Verifier(Journal &journal, QString brokerKey)
    : m_journal(&journal)
    , m_brokerKey(std::move(brokerKey))
{ }

QCoro::Task<Result<Verification>> Verifier::predict(QPointer<Broker> broker, std::vector<DestinationCopies> copies)
{
    QSet<failurequeues::Route> routes;
    for (const DestinationCopies &each : copies)
        addRoutes(routes, each);
    ProgressReader reader(broker, routes);
    if (const auto read = co_await reader.read(); !read)
        co_return fail(read.error());
    Result<Listing> listing = reader.listing().value_or(Listing());
    if (!reader.listing())
        listing = co_await failurequeues::list(broker, routes);
    Verification obstacle{.reason = Why::None};
    for (const DestinationCopies &each : copies) {
        if (!listing || !broker)
            co_return fail(listing.error_or(closedError()));
        obstacle.combine(reader.obstacleFor(each));
        const bool hasDlq = hasKnownDlq(each, broker->info().capabilities, *listing);
        if (!hasDlq || (co_await broker->mayDropFailures(each.queue)).value_or(false))
            obstacle.combine({.reason = Why::NoDlq, .queue = each.queue});
    }
    co_return obstacle;
}

QCoro::Task<> Verifier::takeBaseline(QPointer<Broker> broker, QSet<failurequeues::Route> routes)
{
    m_baselineAt = QDateTime::currentMSecsSinceEpoch();
    m_baselineDepths.clear();
    m_search = std::make_shared<DlqSearch>();
    const Listing listing = (co_await failurequeues::list(broker, routes)).value_or(Listing());
    for (const Queue &queue : listing.queues)
        m_baselineDepths.insert(queue.name, queue.deadLetters.value_or(failurequeues::readyIn(queue)));
    if (!broker)
        co_return;
    QStringList dlqs;
    for (const auto &[origin, destination] : std::as_const(routes))
        dlqs += dlqsOf({.queue = destination, .origins = {origin}}, broker->info().capabilities, listing, true);
    dlqs.removeDuplicates();
    for (const QString &dlq : std::as_const(dlqs)) {
        if (co_await failurequeues::visitQueue(broker, dlq, std::bind_front(&DlqSearch::addToBaseline, m_search)))
            m_search->completeBaseline(dlq);
    }
}

QCoro::Task<Result<void>> Verifier::load(QPointer<Broker> broker, Scope scope,
                                         std::function<bool(const JournalEntry &)> isNew)
{
    auto entries = co_await repeatfailures::allFollowed(m_journal, m_brokerKey, scope.since);
    if (!entries || !broker || !m_journal)
        co_return fail(entries.error_or(closedError()));
    if (entries->empty())
        co_return {};
    m_can = broker->info().capabilities;
    m_readsAnyOrigin = m_baselineAt || broker->acceptsReadRisks() || m_can.reading == ReadEffect::None;
    m_search->setRules(CopyMatcher::Rules::of(broker, m_journal->idKey()));
    std::map<RedriveId, Redrive> redrives;
    const BrokerIdentity identity = broker->info().identity;
    co_await runOnWorker([&] {
        for (const JournalEntry &entry : std::exchange(*entries, {})) {
            if ((scope.includes && !scope.includes(entry)) || identity.contradicts(entry.account))
                continue;
            const RedriveId id{.run = entry.run, .entry = entry.run == 0 ? entry.id : 0};
            const auto copy = CopyIndex::Copy::of(entry);
            m_search->addCopy(id, copy, isNew && isNew(entry));
            Redrive &redrive = redrives[id];
            redrive.entries += entry.id;
            DestinationCopies &copies = redrive.destinations[copy.queue];
            copies.queue = copy.queue;
            copies.add(copy, entry.changedAt);
        }
    });
    const auto readRecords = [&redrives](JournalFile &file) -> Result<void> {
        for (auto &[id, redrive] : redrives) {
            auto record = verificationstore::read(file, id);
            if (!record)
                return fail(record.error());
            redrive.record = *std::move(record);
        }
        return {};
    };
    if (const auto read = co_await callJournal(m_journal, readRecords); !read)
        co_return read;

    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    std::vector<RedriveId> unsettled;
    for (auto &[id, redrive] : redrives) {
        verificationstore::Record &record = redrive.record;
        bool isInScope = scope.origin.isEmpty();
        for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
            isInScope = isInScope || copies.origins.contains(scope.origin) || copies.queue == scope.origin;
            if (copies.lastSentAt > record.covers)
                record = {id, record.isInDoubt ? record.result : Verification(), copies.lastSentAt, record.isInDoubt};
        }
        redrive.wasHeld = record.result.reason == Why::None;
        redrive.latest = record.result;
        const bool mayBeWithdrawn = !scope.origin.isEmpty() && now - redrive.passedAt().value_or(0) < longestCountLag;
        redrive.isChecked = isInScope && (scope.rechecksHeld || (redrive.wasHeld ? mayBeWithdrawn : !record.isInDoubt));
        if (redrive.isChecked && !redrive.wasHeld)
            unsettled.push_back(id);
    }
    m_redrives = std::move(redrives);
    co_return co_await loadOriginals(unsettled);
}

QCoro::Task<Result<void>> Verifier::loadOriginals(std::vector<RedriveId> ids)
{
    constexpr qsizetype pageSize = CopyContents::mostPayloads;
    for (const RedriveId id : ids) {
        Redrive &redrive = m_redrives[id];
        for (qsizetype first = 0; first < redrive.entries.size(); first += pageSize) {
            auto page = co_await callJournal(m_journal, verificationstore::originals,
                                             redrive.entries.mid(first, pageSize), first == 0);
            if (!page)
                co_return fail(page.error());
            auto destinations = redrive.destinations;
            co_await runOnWorker([&] {
                for (auto &[entry, letter, toPartition, sentPayload] : *page) {
                    const CopyIndex::Copy copy = m_search->copyOf(entry);
                    const Failure failure = m_search->failureRules().read(letter.headers, letter.payload.view());
                    letter.statedGroup = failure.position.value_or(OriginPosition()).group;
                    m_search->addOriginal(copy, letter, failure, sentPayload);
                    DestinationCopies &copies = destinations[copy.queue];
                    copies.addOriginal(letter, toPartition);
                    copies.dropsSecondFailure = copies.dropsSecondFailure || failures::dropsSecondFailure(sentPayload);
                }
            });
            redrive.destinations = std::move(destinations);
        }
    }
    co_return {};
}

void Verifier::requireGroups(const QString &destination, const QSet<QString> &groups)
{
    for (Redrive &redrive : m_redrives | std::views::values) {
        if (const auto copies = redrive.destinations.find(destination); copies != redrive.destinations.end())
            copies->second.groups.unite(groups);
    }
}

void Verifier::discardEstimates()
{
    for (Redrive &redrive : m_redrives | std::views::values) {
        for (auto &history : redrive.record.progress | std::views::values) {
            if (history.isEstimated)
                history.passedAt.reset();
        }
    }
}

QSet<QString> Verifier::dlqs() const
{
    QSet<QString> all;
    for (const Redrive &redrive : m_redrives | std::views::values) {
        for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
            all.unite(copies.origins);
            for (const QString &dlq : m_listing ? dlqsOf(copies, m_can, *m_listing, false) : QStringList())
                all.insert(dlq);
        }
    }
    return all;
}

QSet<failurequeues::Route> Verifier::routes() const
{
    QSet<failurequeues::Route> all;
    for (const Redrive &redrive : m_redrives | std::views::values | std::views::filter(&Redrive::isChecked)) {
        for (const DestinationCopies &copies : redrive.destinations | std::views::values)
            addRoutes(all, copies);
    }
    return all;
}

QCoro::Task<Result<void>> Verifier::readProgress(QPointer<Broker> broker)
{
    m_listing.reset();
    const bool lacksGroups = m_can.numbersPartitions && m_consumedTopics.isEmpty(); // for addLogTargets()
    const auto isPending = [lacksGroups](const Redrive &redrive) {
        return redrive.isChecked && !redrive.wasHeld && (lacksGroups || !redrive.passedAt());
    };
    ProgressReader reader(broker, routes());
    if (std::ranges::any_of(m_redrives | std::views::values, isPending)) {
        if (const auto read = co_await reader.read(); !read)
            co_return co_await storeError(read.error());
        for (const ConsumerGroup &group : reader.groups())
            m_consumedTopics.insert(group.queue);
    }
    for (Redrive &redrive : m_redrives | std::views::values | std::views::filter(&Redrive::isChecked)) {
        Verification slowest{.reason = Why::None};
        for (const auto &[queue, copies] : redrive.destinations) {
            consumerprogress::History &history = redrive.record.progress[queue];
            if (!history.passedAt && !redrive.wasHeld) {
                const Verification progress = co_await reader.progressOf(&copies, &history);
                slowest.combine(progress);
                history.isEstimated = progress.isEstimated;
                if (progress.reason == Why::None)
                    history.passedAt = QDateTime::currentMSecsSinceEpoch();
            }
            slowest.isEstimated = slowest.isEstimated || history.isEstimated;
        }
        redrive.progress = slowest;
    }
    co_return {};
}

QCoro::Task<> Verifier::search(const std::vector<DeadLetter> *page)
{
    if (m_redrives.empty())
        co_return;
    co_await runOnWorker([&] {
        for (const DeadLetter &letter : *page)
            m_search->visit(letter, SearchPlace::OwnDlq);
    });
    std::ignore = co_await recordFailures(); // conclude() tries again
}

QCoro::Task<> Verifier::search(EntryList letters)
{
    co_await runOnWorker([&] {
        for (const LetterEntry &entry : letters)
            m_search->visit(entry.letter(), SearchPlace::OwnDlq);
    });
}

void Verifier::noteRead(const QString &dlq, EpochMs beganAt, bool hasHidden)
{
    const Error hidden{.kind = ErrorKind::Conflict, .code = ErrorCode::NotSeen};
    m_reads.insert(dlq, {beganAt, hasHidden ? fail(hidden) : Result<void>(), m_can.readsRanges});
}

QCoro::Task<Result<void>> Verifier::recordFailures()
{
    for (DlqSearch::Failure &failure : m_search->takeFailures()) {
        ++m_redrives[failure.redrive].failures;
        m_unrecorded.push_back({failure.entry, failure.letter, failure.by});
        m_failures.push_back(std::move(failure));
    }
    if (m_unrecorded.empty())
        co_return {};
    const auto noted = co_await repeatfailures::noteUnannounced(m_journal, m_unrecorded);
    if (noted)
        m_unrecorded.clear();
    co_return noted;
}

QCoro::Task<Result<void>> Verifier::checkRoutes(QPointer<Broker> broker)
{
    auto listing = co_await failurequeues::list(broker, routes());
    if (!listing)
        co_return fail(listing.error());
    m_listing = *std::move(listing);
    QHash<QString, bool> mayDrop;
    for (Redrive &redrive : m_redrives | std::views::values) {
        if (!redrive.isChecked || redrive.wasHeld)
            continue;
        redrive.route = Verification{.reason = Why::None};
        for (const auto &[queue, copies] : redrive.destinations) {
            if (!mayDrop.contains(queue)) {
                if (!broker)
                    co_return fail(closedError());
                const auto drops = co_await broker->mayDropFailures(queue);
                if (!drops)
                    co_return fail(drops.error());
                mayDrop.insert(queue, *drops);
            }
            if (mayDrop[queue] || !hasKnownDlq(copies, m_can, *m_listing))
                redrive.route = Verification{.reason = Why::NoDlq, .queue = queue};
            else if (!copies.hasIds)
                redrive.route->combine({.reason = Why::NoIds});
            redrive.losesFailures = redrive.losesFailures || losesFailures(copies, *m_listing);
        }
    }
    co_return {};
}

Verifier::Targets Verifier::targetsOf(const DestinationCopies &copies, bool wasHeld) const
{
    const EpochMs sentAt = copies.firstSentAt - repeatmatch::clockTolerance;
    // The writer of a record chooses its timestamp, so a log is read whole until the redrive has held.
    std::optional<EpochMs> since = std::max(sentAt, copies.newestFailureAt);
    if (m_can.readsRanges)
        since = wasHeld ? std::optional(sentAt) : std::nullopt;
    Targets targets;
    for (const QString &dlq : dlqsOf(copies, m_can, *m_listing, m_readsAnyOrigin))
        targets.try_emplace(dlq, SearchPlace::OwnDlq, since);
    if (wasHeld)
        return targets;
    if (m_can.readsRanges) {
        addLogTargets(copies, targets);
        return targets;
    }
    for (const Queue &queue : m_listing->queues) {
        const bool isUnchanged
            = queue.deadLetters == 0 || (m_baselineAt && queue.deadLetters == m_baselineDepths.value(queue.name));
        if (queue.isDeadLetterQueue() && !isUnchanged && m_listing->mayServe(queue, copies.queue))
            targets.try_emplace(queue.name, SearchPlace::OtherDlq, since);
    }
    return targets;
}

//! A log's new records are cheap to read, so a canary also searches other services' topics and its own destination.
void Verifier::addLogTargets(const DestinationCopies &copies, Targets &targets) const
{
    const EpochMs sentAt = copies.firstSentAt - repeatmatch::clockTolerance;
    for (const Queue &queue : m_listing->queues) {
        const bool isDlq = queue.isDeadLetterQueue();
        const bool mayServe = m_listing->mayServe(queue, copies.queue);
        const bool mayHaveNew = m_baselineAt ? queue.deadLetters != m_baselineDepths.value(queue.name) : mayServe;
        if (m_baselineAt && queue.name == copies.queue)
            targets.try_emplace(queue.name, SearchPlace::Destination, m_baselineAt);
        else if (m_listing->markedLive.contains(queue.name))
            continue;
        else if (isDlq ? mayHaveNew : mayServe && !m_consumedTopics.contains(queue.name))
            targets.try_emplace(queue.name, SearchPlace::OtherDlq, std::nullopt);
        else if (!isDlq && (m_baselineAt ? failurequeues::isCandidate(queue) : mayServe))
            targets.try_emplace(queue.name, SearchPlace::Candidate, sentAt);
    }
}

std::optional<Verifier::Read> Verifier::readOf(const QString &queue) const
{
    if (m_reads.contains(queue))
        return m_reads.value(queue);
    const bool isInListOfAll = m_reads.contains({}) && !isLiveQueue(m_can, m_listing->queues, queue);
    return isInListOfAll ? std::optional(m_reads.value({})) : std::nullopt;
}

QCoro::Task<> Verifier::readTargets(QPointer<Broker> broker, Reading reading)
{
    Targets targets;
    QHash<QString, EpochMs> passedAt;
    QSet<QString> fifoGroups;
    EpochMs oldest = std::numeric_limits<EpochMs>::max(); // a repeat failure may have the timestamp of its original
    for (const Redrive &redrive : m_redrives | std::views::values | std::views::filter(&Redrive::isChecked)) {
        for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
            oldest = std::min({oldest, copies.oldestFailureAt, copies.firstSentAt});
            fifoGroups.unite(copies.partitions);
            for (const auto &[queue, wanted] : targetsOf(copies, redrive.wasHeld)) {
                Target &target = targets.try_emplace(queue, wanted).first->second;
                target = {std::min(target.place, wanted.place), std::min(target.since, wanted.since)};
                passedAt[queue] = std::max(passedAt.value(queue), redrive.passedAt().value_or(0));
            }
        }
    }
    for (const auto &[queue, target] : targets) {
        const auto visit
            = [search = m_search, place = target.place](const DeadLetter &letter) { search->visit(letter, place); };
        const auto given = readOf(queue);
        const bool isEmpty = m_listing->queue(queue).deadLetters == 0;
        Read read{.beganAt = QDateTime::currentMSecsSinceEpoch()};
        if (given && given->beganAt >= passedAt.value(queue)) {
            read = *given;
            if (read.result && read.lacksHandled) // by a colleague, perhaps
                read.result = co_await failurequeues::visitQueue(broker, queue, visit, oldest, StateFilter::Handled);
        } else if (reading == Reading::All || m_can.reading == ReadEffect::None
                   || (isEmpty && m_can.reading == ReadEffect::Received && passedAt.value(queue) > 0)) {
            read.result
                = co_await failurequeues::visitQueue(broker, queue, visit, target.since, StateFilter::All, fifoGroups);
        } else if (!isEmpty) {
            continue;
        }
        if (!read.result && target.place != SearchPlace::OwnDlq && m_can.readsRanges
            && isUsualForOtherTopics(read.result.error()))
            read.result = {};
        m_reads.insert(queue, read);
    }
}

//! Such a queue is not read, because it may be live. Its name alone is no evidence: nobody must consume it.
Verification Verifier::unreadErrorQueue(const DestinationCopies &copies) const
{
    using namespace failurequeues;
    const auto found = std::ranges::find_if(m_listing->queues, [&](const Queue &queue) {
        const qint64 ready = readyIn(queue);
        return !queue.isDeadLetterQueue() && !copies.origins.contains(queue.name) && !isConsumed(queue)
            && (!queue.pending || (ready > 0 && ready != m_baselineDepths.value(queue.name))) && !isForRetries(queue)
            && m_listing->mayServe(queue, copies.queue)
            // Without a baseline, old messages look the same as new ones. The originals show where failures go.
            && (m_baselineAt || !copies.failedHere || queue.isDeadLetterQueue()
                || !isAboutSomethingElse(queue.name, copies.queue));
    });
    if (m_can.readsRanges || found == m_listing->queues.end())
        return {.reason = Why::None};
    return {.reason = Why::PossibleErrorQueue, .queue = found->name};
}

Verification Verifier::searchResult(RedriveId id, const DestinationCopies &copies) const
{
    const Redrive &redrive = m_redrives.at(id);
    const auto passedAt = redrive.passedAt();
    Verification result = passedAt && !redrive.wasHeld ? unreadErrorQueue(copies) : Verification{.reason = Why::None};
    for (const auto &[queue, target] : targetsOf(copies, redrive.wasHeld)) {
        const auto read = readOf(queue);
        if (m_search->hasDoubt(queue, id)) {
            const Why why = target.place == SearchPlace::OwnDlq ? Why::NotAttributed
                : target.place == SearchPlace::Destination      ? Why::Republished
                                                                : Why::PossibleErrorQueue;
            result.combine({.reason = why, .queue = queue});
        }
        if (!passedAt)
            continue;
        if (!read || read->beganAt < *passedAt)
            result.combine({.reason = Why::DlqNotRead, .queue = queue});
        else if (!read->result && read->result.error().code == ErrorCode::NotSeen)
            result.combine({.reason = Why::DlqHidden, .queue = queue});
        else if (!read->result)
            result.combine({.reason = Why::ReadFailed, .queue = queue, .error = read->result.error()});
    }
    return result;
}

//! Whether a repeat failure can have left its DLQ before the search.
QCoro::Task<Result<Verification>> Verifier::lostFailures(QPointer<Broker> broker, const Redrive *redrive)
{
    Verification result{.reason = Why::None};
    for (const DestinationCopies &copies : redrive->destinations | std::views::values) {
        const QStringList dlqs = dlqsOf(copies, m_can, *m_listing, true);
        const auto emptied = co_await callJournal(m_journal, verificationstore::lastEmptied, m_brokerKey, dlqs);
        if (!emptied || !broker)
            co_return fail(emptied.error_or(closedError()));
        const EpochMs age = m_beganAt - copies.firstSentAt;
        const auto hasExpired = [&](const QString &dlq) {
            const auto retention = m_listing->queue(dlq).retentionSeconds;
            return retention && age / 1000 >= *retention;
        };
        if (*emptied > std::ranges::min(redrive->entries) || std::ranges::any_of(dlqs, hasExpired))
            result.combine({.reason = Why::DlqEmptied});
        if (!m_can.hasExchanges || !copies.hasTransient)
            continue;
        const auto startedAt = co_await broker->startedAt();
        if (startedAt > copies.firstSentAt)
            result.combine({.reason = Why::Restarted});
        result.isEstimated = result.isEstimated || (!startedAt && !m_baselineAt && age > longestCountLag);
    }
    co_return result;
}

QCoro::Task<Result<void>> Verifier::decide(QPointer<Broker> broker, Redrive *redrive, bool hasSearched)
{
    verificationstore::Record &record = redrive->record;
    Verification result = redrive->progress;
    if (hasSearched) {
        for (const DestinationCopies &copies : redrive->destinations | std::views::values)
            result.combine(searchResult(record.redrive, copies));
    } else if (result.reason == Why::None) {
        co_return {};
    }
    result.at = m_beganAt;
    if (redrive->wasHeld) {
        // Counts lag, so a check may have missed messages that another client had just taken.
        if (result.reason == Why::None)
            record.result.at = m_beganAt;
        else if (result.reason == Why::DlqHidden && m_beganAt - redrive->passedAt().value_or(0) < longestCountLag)
            record.result = result;
        redrive->latest = record.result;
        co_return {};
    }
    const bool isInDoubt
        = redrive->losesFailures || result.reason == Why::NotAttributed || result.reason == Why::Republished;
    result.combine(redrive->route.value_or(Verification{.reason = Why::None}));
    if (result.reason == Why::None) {
        const auto lost = co_await lostFailures(broker, redrive);
        if (!lost)
            co_return fail(lost.error());
        result.combine(*lost);
    }
    const bool haveAllFailed = redrive->failures == redrive->entries.size();
    if (haveAllFailed)
        result = {.reason = Why::None};
    result.at = m_beganAt;
    redrive->latest = result;
    redrive->wasHeld = result.reason == Why::None;
    if (!record.isInDoubt || isInDoubt)
        record.result = result;
    record.isInDoubt = record.isInDoubt || (isInDoubt && !haveAllFailed);
    co_return {};
}

QCoro::Task<Result<void>> Verifier::conclude(QPointer<Broker> broker, Reading reading)
{
    auto checked = m_redrives | std::views::values | std::views::filter(&Redrive::isChecked);
    m_beganAt = QDateTime::currentMSecsSinceEpoch();
    const auto restart = qScopeGuard([this] {
        m_reads.clear();
        m_search->restart();
    });
    const bool searches = reading != Reading::None && !checked.empty();
    if (searches || std::ranges::any_of(checked, [](const Redrive &each) { return !each.wasHeld && !each.route; })) {
        if (const auto looked = co_await checkRoutes(broker); !looked)
            co_return co_await storeError(looked.error());
    }
    if (searches)
        co_await readTargets(broker, reading);
    if (const auto recorded = co_await recordFailures(); !recorded)
        co_return recorded;
    for (Redrive &redrive : checked) {
        if (const auto decided = co_await decide(broker, &redrive, searches); !decided)
            co_return decided;
    }
    co_return co_await store();
}

QCoro::Task<Result<void>> Verifier::store()
{
    std::vector<verificationstore::Record> records;
    for (const Redrive &redrive : m_redrives | std::views::values | std::views::filter(&Redrive::isChecked)) {
        const auto &error = redrive.record.result.error;
        if (!error || error->kind != ErrorKind::Cancelled)
            records.push_back(redrive.record);
    }
    const auto write = [&records](JournalFile &file) {
        Result<void> written;
        for (const verificationstore::Record &record : records)
            written = written.and_then([&] { return verificationstore::write(file, record); });
        return written;
    };
    if (records.empty())
        co_return {};
    co_return co_await callJournal<JournalAccess::Write>(m_journal, write);
}

//! Returns \a error.
QCoro::Task<Result<void>> Verifier::storeError(Error error)
{
    for (Redrive &redrive : m_redrives | std::views::values | std::views::filter(&Redrive::isChecked)) {
        if (redrive.wasHeld)
            continue;
        redrive.latest = {.reason = Why::ReadFailed,
                          .queue = redrive.destinations.begin()->first,
                          .at = QDateTime::currentMSecsSinceEpoch(),
                          .error = error};
        redrive.progress = redrive.latest;
        if (!redrive.record.isInDoubt)
            redrive.record.result = redrive.latest;
    }
    if (error.kind != ErrorKind::Cancelled)
        std::ignore = co_await store();
    co_return fail(error);
}

} // namespace dlo
