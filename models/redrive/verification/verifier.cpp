// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/verifier.h"

#include "base/core/job.h"
#include "base/core/errorcode.h"
#include "journal/journalworker.h"

#include <ranges>

namespace dlo {

namespace {

using Why = Verification::Reason;

auto checkedOf(auto &redrives)
{
    return redrives | std::views::values | std::views::filter(&TrackedRedrive::isChecked);
}

} // namespace

Verifier::Verifier(Journal &journal, QString brokerKey, DlqCheck::Clock now)
    : m_journal(&journal)
    , m_brokerKey(std::move(brokerKey))
    , m_now(std::move(now))
{ }

QCoro::Task<> Verifier::takeBaseline(QPointer<Broker> broker, QSet<failurequeues::Route> routes)
{
    m_settings = {.takesAnyOrigin = true, .baselineAt = m_now()};
    m_search = std::make_shared<DlqSearch>();
    const auto finder = broker ? broker->failureFinder() : nullptr;
    if (!finder)
        co_return;
    if (!co_await finder->load(routes))
        co_return;
    for (const Queue &queue : finder->listing().queues)
        m_settings.baselineDepths.insert(queue.name, queue.deadLetters.value_or(failurequeues::readyIn(queue)));
    QStringList dlqs;
    for (const auto &[origin, destination] : std::as_const(routes)) {
        dlqs += finder->dlqsOf({.queue = destination, .origins = {origin}}, true);
        const auto ends = co_await finder->endOffsets(destination);
        m_settings.baselineOffsets.insert(destination, ends);
    }
    dlqs.removeDuplicates();
    for (const QString &dlq : std::as_const(dlqs)) {
        if (co_await finder->read(dlq, {}, std::bind_front(&DlqSearch::addToBaseline, m_search)))
            m_search->completeBaseline(dlq);
    }
}

QCoro::Task<Result<void>> Verifier::load(QPointer<Broker> broker, Scope scope,
                                         std::function<bool(const JournalEntry &)> isNew)
{
    m_settings.takesAnyOrigin = m_settings.baselineAt || (broker && broker->acceptsReadRisks());
    m_redrives.clear();
    m_loader = std::make_unique<RedriveLoader>(m_journal, m_brokerKey, m_search, &m_redrives);
    const auto loaded = co_await m_loader->load(broker, std::move(scope), std::move(isNew), m_now());
    if (!loaded)
        m_redrives.clear();
    co_return loaded;
}

void Verifier::requireGroups(const QString &destination, const QSet<QString> &groups)
{
    for (Redrive &redrive : m_redrives | std::views::values) {
        const auto found = redrive.destinations.find(destination);
        if (found == redrive.destinations.end())
            continue;
        DestinationCopies &copies = found->second;
        QHash<QString, qsizetype> counts;
        for (const auto &ofGroup : std::as_const(copies.partitionsOfGroup)) {
            for (const auto &[partition, count] : ofGroup.asKeyValueRange())
                counts[partition] = std::max(counts.value(partition), count);
        }
        for (const QString &group : groups - copies.groups)
            copies.partitionsOfGroup.insert(group, counts);
        copies.groups.unite(groups);
    }
}

QSet<QString> Verifier::dlqs() const
{
    QSet<QString> all;
    for (const Redrive &redrive : m_redrives | std::views::values) {
        for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
            all.unite(copies.origins);
            for (const QString &dlq : m_finder ? m_finder->dlqsOf(copies, false) : QStringList())
                all.insert(dlq);
        }
    }
    return all;
}

QSet<failurequeues::Route> Verifier::routes() const
{
    QSet<failurequeues::Route> all;
    for (const Redrive &redrive : checkedOf(m_redrives)) {
        for (const DestinationCopies &copies : redrive.destinations | std::views::values)
            all.unite(copies.routes());
    }
    return all;
}

QCoro::Task<Result<void>> Verifier::readProgress(QPointer<Broker> broker)
{
    if (!broker)
        co_return fail(closedError());
    for (Redrive &redrive : checkedOf(m_redrives)) {
        for (auto &[queue, copies] : redrive.destinations)
            copies.retryTimeMs = retryTimeMsOf(broker->retryTimes(), queue);
    }
    const auto reader = broker->progressReader();
    const EpochMs readAt = m_now();
    if (reader && std::ranges::any_of(checkedOf(m_redrives), &Redrive::asksAboutAny)) {
        if (const auto read = co_await reader->read(routes()); !read)
            co_return co_await storeError(read.error());
    }
    for (Redrive &redrive : checkedOf(m_redrives))
        co_await updateProgress(reader.get(), &redrive, readAt);
    co_return {};
}

QCoro::Task<> Verifier::updateProgress(ProgressReader *reader, Redrive *redrive, EpochMs readAt)
{
    Verification slowest{.reason = Why::None};
    for (const auto &[queue, copies] : redrive->destinations) {
        TrackedProgress &tracked = redrive->record.progress[queue];
        if (redrive->asksAbout(queue)) {
            Result<ConsumerProgress> answer
                = ConsumerProgress{.status = ConsumerProgress::Status::NoCounts, .queue = queue};
            if (reader)
                answer = co_await reader->progressOf(&copies, &tracked.history, readAt);
            // No counter shows a consumer that retries after it has acknowledged.
            const EpochMs retriedUntil = copies.lastSentAt + copies.shownRetryTime.milliseconds();
            if (answer && answer->status == ConsumerProgress::Status::Passed && !tracked.hasPassed
                && !copies.retryTimeMs && std::max(readAt, copies.lastSentAt) < retriedUntil)
                answer = ConsumerProgress{
                    .status = ConsumerProgress::Status::InFlight, .queue = queue, .ahead = 0, .until = retriedUntil};
            if (answer)
                slowest.combine(Verification::of(tracked.update(*answer, m_now())));
            else if (!redrive->wasHeld)
                slowest.combine({.reason = Why::ReadFailed, .queue = queue, .error = answer.error()});
        }
        slowest.isEstimated = slowest.isEstimated || tracked.isEstimated;
    }
    slowest.at = readAt;
    redrive->progress = slowest;
    if (redrive->wasHeld && slowest.reason != Why::None) {
        redrive->wasHeld = false;
        redrive->latest = slowest;
        redrive->record.withdrawsEstimate = true;
        if (!redrive->record.isInDoubt)
            redrive->record.result = slowest;
    }
    redrive->updateNeedsProgress(m_now());
}

QCoro::Task<> Verifier::visit(std::span<const DeadLetter> letters)
{
    std::ignore = co_await m_loader->lookUp(letters); // it serves no verdict, and the next read tries again
    co_await onWorker([&] {
        for (const DeadLetter &letter : letters)
            m_search->visit(letter, DlqSearch::Place::OwnDlq);
    });
}

QCoro::Task<> Verifier::search(const std::vector<DeadLetter> *page)
{
    if (m_redrives.empty())
        co_return;
    co_await visit(*page);
    std::ignore = co_await recordFailures(); // conclude() tries again
}

QCoro::Task<> Verifier::search(EntryList letters)
{
    constexpr size_t pageSize = 2000;
    for (size_t first = 0; first < letters.size() && !m_redrives.empty(); first += pageSize) {
        const auto page = co_await onWorker([&] {
            std::vector<DeadLetter> some;
            for (size_t index = first; index < std::min(first + pageSize, letters.size()); ++index)
                some.push_back(letters[index].letter());
            return some;
        });
        co_await visit(page);
    }
    std::ignore = co_await recordFailures();
}

void Verifier::noteRead(const QString &dlq, EpochMs beganAt, bool hasHidden)
{
    const Error hidden{.kind = ErrorKind::Conflict, .code = ErrorCode::NotSeen};
    m_search->originals().noteListedAt(beganAt);
    m_listed.insert(dlq, {beganAt, hasHidden ? fail(hidden) : Result<void>()});
}

QCoro::Task<Result<void>> Verifier::recordFailures()
{
    for (DlqSearch::Failure &failure : m_search->takeFailures()) {
        Redrive &redrive = m_redrives[failure.redrive];
        ++redrive.failures;
        ++redrive.destinations[failure.destination].failed;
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
    if (!broker)
        co_return fail(closedError());
    m_finder = broker->failureFinder();
    if (const auto loaded = co_await m_finder->load(routes()); !loaded)
        co_return loaded;
    for (Redrive &redrive : checkedOf(m_redrives)) {
        if (redrive.wasHeld)
            continue;
        Verification route{.reason = Why::None};
        for (const auto &[queue, copies] : redrive.destinations) {
            const auto keepsFailures = co_await m_finder->keepsFailures(&copies);
            if (!keepsFailures)
                co_return fail(keepsFailures.error());
            if (!*keepsFailures)
                route.combine({.reason = Why::NoDlq, .queue = queue});
            else if (!copies.hasIds)
                route.combine({.reason = Why::NoIds});
            redrive.losesFailures = redrive.losesFailures || m_finder->losesFailures(copies);
        }
        redrive.route = route;
    }
    co_return {};
}

//! Whether a repeat failure can have left its DLQ before the search.
QCoro::Task<Result<Verification>> Verifier::lostFailures(const Redrive *redrive)
{
    // Where restarts cannot be seen, a later check is only an estimate.
    constexpr EpochMs longestUnwatched = 60'000;
    Verification result{.reason = Why::None};
    for (const DestinationCopies &copies : redrive->destinations | std::views::values) {
        const QStringList dlqs = m_finder->dlqsOf(copies, true);
        if (!m_lastEmptied.contains(dlqs)) {
            const auto emptied = co_await callJournal(m_journal, verificationstore::lastEmptied, m_brokerKey, dlqs);
            if (!emptied)
                co_return fail(emptied.error());
            m_lastEmptied.insert(dlqs, *emptied);
        }
        const EpochMs age = m_beganAt - copies.firstSentAt;
        const auto hasExpired = [&](const QString &dlq) {
            const auto retention = m_finder->listing().queue(dlq).retentionSeconds;
            return retention && age / 1000 >= *retention;
        };
        if (m_lastEmptied.value(dlqs) > std::ranges::min(redrive->entries) || std::ranges::any_of(dlqs, hasExpired))
            result.combine({.reason = Why::DlqEmptied});
        const auto restart = co_await m_finder->restartSince(&copies);
        if (restart == FailureFinder::Restart::MayHaveLostCopies)
            result.combine({.reason = Why::Restarted});
        else if (restart == FailureFinder::Restart::Unknown && !m_settings.baselineAt && age > longestUnwatched)
            result.isEstimated = true;
    }
    co_return result;
}

void Verifier::confirmHeld(Redrive &redrive, const Verification &searched) const
{
    Verification &stored = redrive.record.result;
    const bool isWithdrawn = searched.reason == Why::OriginalsReturned
        || (searched.reason == Why::DlqHidden && redrive.hasJustLeft(m_beganAt));
    if (isWithdrawn) {
        stored = searched;
        redrive.wasHeld = false;
    }
    if (isWithdrawn || searched.reason == Why::None)
        stored.at = m_beganAt;
    redrive.latest = stored;
}

QCoro::Task<Result<void>> Verifier::decide(Redrive *redrive, Verification searched)
{
    if (redrive->wasHeld) {
        confirmHeld(*redrive, searched);
        co_return {};
    }
    verificationstore::Record &record = redrive->record;
    Verification result = redrive->progress;
    result.combine(searched);
    const bool isInDoubt
        = redrive->losesFailures || result.reason == Why::NotAttributed || result.reason == Why::Republished;
    result.combine(redrive->route.value_or(Verification{.reason = Why::None}));
    if (m_finder && redrive->leftAt() && result.reason < Why::DlqNotRead) {
        const auto lost = co_await lostFailures(redrive);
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
    redrive->updateNeedsProgress(m_beganAt);
    co_return {};
}

QCoro::Task<Result<void>> Verifier::conclude(QPointer<Broker> broker, Reading reading)
{
    auto checked = checkedOf(m_redrives);
    m_beganAt = m_now();
    m_lastEmptied.clear();
    auto listed = std::exchange(m_listed, {});
    const auto restart = qScopeGuard([this] { m_search->restart(); });
    const bool searches = reading != Reading::None && !checked.empty();
    if (searches || std::ranges::any_of(checked, [](const Redrive &each) { return !each.wasHeld && !each.route; })) {
        if (const auto looked = co_await checkRoutes(broker); !looked)
            co_return co_await storeError(looked.error());
    }
    DlqCheck check(m_finder, m_settings, m_search, std::move(listed));
    if (searches)
        co_await check.read(&m_redrives, reading, m_now);
    if (const auto recorded = co_await recordFailures(); !recorded)
        co_return recorded;
    for (Redrive &redrive : checked) {
        if (!searches && (redrive.wasHeld || redrive.leftAt())) // only a search can change the result
            continue;
        const Verification searched = searches ? check.resultFor(redrive) : Verification{.reason = Why::None};
        if (const auto decided = co_await decide(&redrive, searched); !decided)
            co_return decided;
        if (searches && !redrive.latest.error)
            redrive.latest.error = check.errorFor(redrive);
    }
    co_return co_await store();
}

QCoro::Task<Result<void>> Verifier::findFailures(QPointer<Broker> broker)
{
    if (!broker)
        co_return fail(closedError());
    m_finder = broker->failureFinder();
    if (const auto loaded = co_await m_finder->load(routes()); !loaded)
        co_return loaded;
    DlqCheck check(m_finder, m_settings, m_search, {});
    co_await check.read(&m_redrives, Reading::Harmless, m_now);
    m_search->restart();
    auto recorded = co_await recordFailures();
    for (const Redrive &redrive : checkedOf(m_redrives)) {
        if (const auto error = check.errorFor(redrive); error && recorded)
            recorded = fail(*error);
    }
    co_return recorded;
}

QCoro::Task<Result<void>> Verifier::store()
{
    std::vector<verificationstore::Record> records;
    for (Redrive &redrive : checkedOf(m_redrives)) {
        const auto &error = redrive.record.result.error;
        if (!error || error->kind != ErrorKind::Cancelled)
            records.push_back(redrive.record);
        redrive.record.withdrawsEstimate = false;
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
    for (Redrive &redrive : checkedOf(m_redrives)) {
        if (redrive.wasHeld)
            continue;
        redrive.latest
            = {.reason = Why::ReadFailed, .queue = redrive.destinations.begin()->first, .at = m_now(), .error = error};
        redrive.progress = redrive.latest;
        if (!redrive.record.isInDoubt)
            redrive.record.result = redrive.latest;
    }
    if (error.kind != ErrorKind::Cancelled)
        std::ignore = co_await store();
    co_return fail(error);
}

} // namespace dlo
