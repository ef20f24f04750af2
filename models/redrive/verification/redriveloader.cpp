// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/redriveloader.h"

#include "base/core/job.h"
#include "base/core/messagememo.h"
#include "brokers/failures/retrystate.h"
#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"
#include "journal/repeatfailures.h"
#include "redrive/verification/progressbaselines.h"

#include <ranges>

namespace dlo {

namespace {

void applyScope(TrackedRedrive &redrive, const RedriveLoader::Scope &scope, EpochMs now)
{
    verificationstore::Record &record = redrive.record;
    bool isInScope = scope.origins.isEmpty();
    for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
        isInScope = isInScope || copies.origins.intersects(scope.origins) || scope.origins.contains(copies.queue);
        if (copies.lastSentAt > record.covers)
            record = {record.redrive, record.isInDoubt ? record.result : Verification(), copies.lastSentAt,
                      record.isInDoubt};
    }
    redrive.wasHeld = record.result.reason == Verification::Reason::None;
    redrive.latest = record.result;
    redrive.updateNeedsProgress(now);
    const bool mayBeWithdrawn = redrive.needsProgress || (!scope.origins.isEmpty() && redrive.hasJustLeft(now));
    redrive.isChecked = isInScope && (scope.rechecksHeld || (redrive.wasHeld ? mayBeWithdrawn : !record.isInDoubt));
}

bool needsOriginals(const TrackedRedrive &redrive)
{
    return redrive.isChecked && (!redrive.wasHeld || redrive.asksAboutAny());
}

void outline(TrackedRedrive &redrive, const std::vector<followedentries::Segment> &segments)
{
    for (const followedentries::Segment &segment : segments) {
        DestinationCopies &copies = redrive.destinations[segment.destination];
        copies.queue = segment.destination;
        copies.origins.insert(segment.origin);
        copies.lastSentAt = std::max(copies.lastSentAt, segment.changedAt);
    }
}

} // namespace

RedriveLoader::RedriveLoader(QPointer<Journal> journal, QString brokerKey, std::shared_ptr<DlqSearch> search,
                             TrackedRedrives *redrives)
    : m_journal(std::move(journal))
    , m_brokerKey(std::move(brokerKey))
    , m_search(std::move(search))
    , m_redrives(*redrives)
{ }

QCoro::Task<Result<void>> RedriveLoader::load(QPointer<Broker> broker, Scope scope, EntryFilter isNew, EpochMs now)
{
    m_scope = std::move(scope);
    m_isNew = std::move(isNew);
    const auto runs = co_await callJournal(m_journal, [&](JournalFile &file) { return selectRuns(file, now); });
    if (!runs || !broker || !m_journal)
        co_return fail(runs.error_or(closedError()));
    m_rules = CopyMatcher::Rules::of(broker, m_journal->idKey());
    m_rules.isWhileSending = m_scope.isWhileSending;
    m_search->setRules(m_rules);
    m_identity = broker->info().identity;
    m_clock = broker->clock();
    m_mayForgetDeletes = broker->failureFinder()->isVolatile();

    constexpr qsizetype all = std::numeric_limits<qsizetype>::max();
    Result<void> read;
    for (const auto &[run, segments] : *runs | std::views::reverse) {
        const qsizetype most = m_scope.onlySearches && run != 0 ? CopyContents::mostPayloads - m_loaded.size() : all;
        if (read)
            read = co_await loadRun(&segments, most);
    }
    if (read)
        read = co_await callJournal(m_journal, [&](JournalFile &file) { return readRecords(file, now); });
    if (read)
        read = co_await loadOriginals();
    if (read && m_scope.onlySearches && m_search->hasTasks()) { // no index has their IDs
        for (const Segments &segments : *runs | std::views::values) {
            if (read)
                read = co_await loadRun(&segments, all);
        }
        if (read)
            read = co_await loadOriginals();
    }
    m_isNew = {};
    m_scope.includes = {}; // they may refer to the caller's variables
    co_return read;
}

//! Those whose entries are to be read. The others get an outline in m_redrives.
Result<std::map<qint64, RedriveLoader::Segments>> RedriveLoader::selectRuns(JournalFile &file, EpochMs now)
{
    const auto segments = followedentries::segments(file, m_brokerKey, m_scope.since);
    if (!segments || segments->empty())
        return segments.transform([](const Segments &) { return std::map<qint64, Segments>(); });
    std::map<qint64, Segments> runs;
    for (const followedentries::Segment &segment : *segments) {
        if (m_scope.redrives.empty() || std::ranges::contains(m_scope.redrives, segment.run, &RedriveId::run))
            runs[segment.run].push_back(segment);
    }
    for (auto run = runs.begin(); run != runs.end();) {
        const RedriveId id{.run = run->first};
        TrackedRedrive redrive;
        if (id.run != 0 && !m_scope.includes && m_scope.redrives.empty()) {
            auto record = verificationstore::read(file, id);
            if (!record)
                return fail(record.error());
            redrive.record = *std::move(record);
            outline(redrive, run->second);
            applyScope(redrive, m_scope, now);
        }
        if (redrive.isChecked) {
            ++run;
            continue;
        }
        m_redrives[id] = std::move(redrive);
        leaveOut(run->second);
        run = runs.erase(run);
    }
    return repeatfailures::latestByTransactionId(file, m_brokerKey).transform([&](QHash<QString, EpochMs> failures) {
        m_latestFailures = std::move(failures);
        return std::move(runs);
    });
}

void RedriveLoader::leaveOut(const Segments &segments)
{
    for (const followedentries::Segment &segment : segments)
        m_leftOutQueues << segment.origin << segment.destination;
}

QCoro::Task<Result<void>> RedriveLoader::loadRun(const Segments *segments, qsizetype mostEntries)
{
    std::vector<JournalEntry> entries;
    for (const followedentries::Segment &segment : *segments) {
        FollowedPlace place;
        for (bool hasMore = true; hasMore;) {
            if (std::ssize(entries) >= mostEntries) {
                leaveOut(*segments);
                break;
            }
            auto page = co_await callJournal(m_journal, followedentries::ofSegment, m_brokerKey, m_scope.since,
                                             segment.key, place);
            if (!page)
                co_return fail(page.error());
            hasMore = std::ssize(*page) == Journal::followedAtOnce;
            if (hasMore)
                place = {page->back().changedAt, page->back().id};
            std::ranges::move(*page, std::back_inserter(entries));
        }
    }
    co_await addEntries(std::move(entries));
    co_return {};
}

QCoro::Task<> RedriveLoader::addEntries(std::vector<JournalEntry> entries)
{
    co_await onWorker([&] {
        std::ranges::sort(entries, {}, [](const JournalEntry &entry) { return std::pair(entry.changedAt, entry.id); });
        for (const JournalEntry &entry : std::exchange(entries, {})) {
            const bool isIncluded = (m_scope.redrives.empty() || m_scope.redrives.contains(redriveOf(entry)))
                && (!m_scope.includes || m_scope.includes(entry));
            if (!isIncluded || m_loaded.contains(entry.id) || m_identity.contradicts(entry.account))
                continue;
            auto copy = CopyIndex::Copy::of(entry, m_clock);
            if (const auto previous = m_latestFailures.constFind(copy.transactionId);
                previous != m_latestFailures.cend())
                copy.previousFailureAt = *previous;
            addEntry(entry, copy);
        }
    });
}

void RedriveLoader::addEntry(const JournalEntry &entry, const CopyIndex::Copy &copy)
{
    const RedriveId id = redriveOf(entry);
    m_loaded.insert(entry.id);
    m_search->addCopy(id, copy, m_isNew && m_isNew(entry));
    if (m_mayForgetDeletes)
        m_search->originals().watch(id, entry, m_clock);
    TrackedRedrive &redrive = m_redrives[id];
    redrive.entries += entry.id;
    DestinationCopies &copies = redrive.destinations[copy.queue];
    copies.queue = copy.queue;
    copies.add({copy.from, entry.at, entry.changedAt, copy.transactionId, copy.messageId});
}

Result<void> RedriveLoader::readRecords(JournalFile &file, EpochMs now)
{
    using progressbaselines::Owner;
    for (auto &[id, redrive] : m_redrives) {
        if (redrive.entries.isEmpty())
            continue;
        auto record = verificationstore::read(file, id);
        if (!record)
            return fail(record.error());
        redrive.record = *std::move(record);
        applyScope(redrive, m_scope, now);
        const Owner owner = id.run == 0 ? Owner(m_search->copyOf(id.entry).from) : Owner(id.run);
        for (const auto &[queue, copies] : redrive.destinations) {
            if (!redrive.isChecked || !redrive.asksAbout(queue))
                continue;
            const auto baseline = progressbaselines::read(file, owner, copies);
            if (!baseline)
                return fail(baseline.error());
            redrive.record.progress[queue].history.baseline = *baseline;
        }
    }
    return {};
}

//! Only the copies of tasks need every payload: nothing but the ID in it stays the same when they are retried.
QCoro::Task<Result<void>> RedriveLoader::loadOriginals()
{
    QList<qint64> first;
    QList<qint64> rest;
    QList<qint64> restOfHeld;
    for (const TrackedRedrive &redrive : m_redrives | std::views::values) {
        if (needsOriginals(redrive) || (redrive.isChecked && m_scope.rechecksHeld)) {
            first += redrive.entries.mid(0, CopyContents::mostPayloads);
            (needsOriginals(redrive) ? rest : restOfHeld) += redrive.entries.mid(CopyContents::mostPayloads);
        }
    }
    if (const auto loaded = co_await loadPages(first, true); !loaded)
        co_return loaded;
    if (m_search->hasTasks())
        rest += restOfHeld;
    co_return co_await loadPages(rest, m_search->hasTasks());
}

QCoro::Task<Result<void>> RedriveLoader::loadPages(QList<qint64> entries, bool withPayloads)
{
    constexpr qsizetype pageSize = CopyContents::mostPayloads;
    for (qsizetype first = 0; first < entries.size(); first += pageSize) {
        auto page
            = co_await callJournal(m_journal, verificationstore::originals, entries.mid(first, pageSize), withPayloads);
        if (!page)
            co_return fail(page.error());
        co_await onWorker([&] {
            for (verificationstore::Original &original : *page)
                addOriginal(std::move(original));
        });
    }
    co_return {};
}

void RedriveLoader::addOriginal(verificationstore::Original original)
{
    const MessageMemo memo;
    DeadLetter &letter = original.letter;
    const CopyIndex::Copy copy = m_search->copyOf(original.entry);
    const Failure failure = m_search->failureRules().read(letter.headers, letter.payload.view());
    TrackedRedrive &redrive = m_redrives[m_search->redriveOf(original.entry)];
    if (!needsOriginals(redrive) || m_scope.onlySearches) {
        m_search->addProducerIds(original.entry, letter, failure);
        return;
    }
    letter.statedGroup = failure.position.value_or(OriginPosition()).group;
    m_search->addOriginal(copy, letter, failure, original.sentPayload);
    letter.statedFailedAt = failure.failedAt; // the journal does not keep it
    DestinationCopies &copies = redrive.destinations[copy.queue];
    copies.dropsSecondFailure = copies.dropsSecondFailure || failures::dropsSecondFailure(original.sentPayload);
    copies.lastCopy = {copies.addOriginal(letter, original.toPartition, original.otherGroups), copy.transactionId};
    if (copies.firstCopy.partition.isEmpty())
        copies.firstCopy = copies.lastCopy;
}

followedentries::Clues RedriveLoader::cluesOf(std::span<const DeadLetter> letters) const
{
    followedentries::Clues clues;
    for (const DeadLetter &letter : letters) {
        const bool isConcerned
            = m_leftOutQueues.contains(letter.address.queue) || m_leftOutQueues.contains(letter.home().queue);
        // Only where DLQs are queues can a copy fail further downstream.
        if (!isConcerned && !m_rules.can.deadLetterQueues && !letter.address.group.isEmpty())
            continue;
        clues.transactionIds.insert(letter.transactionId);
        clues.messageIds.insert(CopyIndex::sourceIdOf(letter));
        if (!letter.payload.isPresent() || (!isConcerned && !letter.sourceQueue.isEmpty()))
            continue;
        clues.contentHashes.insert(journalrow::hashOf(letter.payload.view(), m_rules.key));
        if (!m_rules.can.deadLetterQueues)
            continue;
        if (const auto wrapped
            = m_rules.failures.read(letter.headers, letter.payload.view(), letter.address.queue).wrapped)
            clues.contentHashes.insert(journalrow::hashOf(wrapped->payload, m_rules.key));
    }
    return clues;
}

QCoro::Task<Result<void>> RedriveLoader::lookUp(std::span<const DeadLetter> letters)
{
    if (m_leftOutQueues.isEmpty())
        co_return {};
    const auto clues = co_await onWorker([&] { return cluesOf(letters); });
    if (clues.transactionIds.isEmpty())
        co_return {};
    const qsizetype mostPerClue = std::ssize(letters) + CopyMatcher::mostCompared;
    auto found
        = co_await callJournal(m_journal, followedentries::matching, m_brokerKey, m_scope.since, clues, mostPerClue);
    if (!found)
        co_return fail(found.error());
    // A redrive that gets a verdict must not grow during its check.
    std::erase_if(*found, [this](const JournalEntry &entry) {
        const auto redrive = m_redrives.find(redriveOf(entry));
        return m_loaded.contains(entry.id)
            || (!m_scope.onlySearches && (redrive == m_redrives.end() || redrive->second.isChecked));
    });
    co_await addEntries(*found);
    QList<qint64> checked;
    for (const JournalEntry &entry : *found) {
        if (m_loaded.contains(entry.id) && m_redrives[redriveOf(entry)].isChecked)
            checked += entry.id;
    }
    co_return co_await loadPages(checked, false);
}

} // namespace dlo
