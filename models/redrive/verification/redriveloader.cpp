// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/redriveloader.h"

#include "base/core/job.h"
#include "brokers/failures/retrystate.h"
#include "journal/journalworker.h"
#include "journal/repeatfailures.h"
#include "redrive/verification/progressbaselines.h"

#include <ranges>

namespace dlo {

namespace {

void applyScope(TrackedRedrive &redrive, const RedriveLoader::Scope &scope, EpochMs now)
{
    verificationstore::Record &record = redrive.record;
    bool isInScope = scope.origin.isEmpty();
    for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
        isInScope = isInScope || copies.origins.contains(scope.origin) || copies.queue == scope.origin;
        if (copies.lastSentAt > record.covers)
            record = {record.redrive, record.isInDoubt ? record.result : Verification(), copies.lastSentAt,
                      record.isInDoubt};
    }
    redrive.wasHeld = record.result.reason == Verification::Reason::None;
    redrive.latest = record.result;
    redrive.updateNeedsProgress(now);
    const bool mayBeWithdrawn = redrive.needsProgress || (!scope.origin.isEmpty() && redrive.hasJustLeft(now));
    redrive.isChecked = isInScope && (scope.rechecksHeld || (redrive.wasHeld ? mayBeWithdrawn : !record.isInDoubt));
}

bool needsOriginals(const TrackedRedrive &redrive)
{
    return redrive.isChecked && (!redrive.wasHeld || redrive.asksAboutAny());
}

} // namespace

RedriveLoader::RedriveLoader(QPointer<Journal> journal, QString brokerKey, std::shared_ptr<DlqSearch> search)
    : m_journal(std::move(journal))
    , m_brokerKey(std::move(brokerKey))
    , m_search(std::move(search))
{ }

QCoro::Task<Result<TrackedRedrives>> RedriveLoader::load(QPointer<Broker> broker, Scope scope, EntryFilter isNew,
                                                         EpochMs now)
{
    auto entries = co_await repeatfailures::allFollowed(m_journal, m_brokerKey, scope.since);
    if (!entries || !broker || !m_journal)
        co_return fail(entries.error_or(closedError()));
    if (entries->empty())
        co_return {};
    const auto failures = co_await callJournal(m_journal, repeatfailures::latestByTransactionId, m_brokerKey);
    if (!failures || !broker || !m_journal)
        co_return fail(failures.error_or(closedError()));
    auto rules = CopyMatcher::Rules::of(broker, m_journal->idKey());
    rules.isWhileSending = scope.isWhileSending;
    m_search->setRules(rules);
    const bool mayForgetDeletes = broker->failureFinder()->isVolatile();
    co_await onWorker([&, identity = broker->info().identity, clock = broker->clock()] {
        for (const JournalEntry &entry : std::exchange(*entries, {})) {
            if ((scope.includes && !scope.includes(entry)) || identity.contradicts(entry.account))
                continue;
            auto copy = CopyIndex::Copy::of(entry, clock);
            if (const auto previous = failures->constFind(copy.transactionId); previous != failures->cend())
                copy.previousFailureAt = *previous;
            addEntry(entry, copy, isNew && isNew(entry));
            if (mayForgetDeletes)
                m_search->originals().watch(m_search->redriveOf(entry.id), entry, clock);
        }
    });
    auto read = co_await callJournal(m_journal, [&](JournalFile &file) { return readRecords(file, scope, now); });
    if (read)
        read = co_await loadOriginals(&scope);
    co_return read.transform([this] { return std::move(m_redrives); });
}

void RedriveLoader::addEntry(const JournalEntry &entry, const CopyIndex::Copy &copy, bool isNew)
{
    const RedriveId id{.run = entry.run, .entry = entry.run == 0 ? entry.id : 0};
    m_search->addCopy(id, copy, isNew);
    TrackedRedrive &redrive = m_redrives[id];
    redrive.entries += entry.id;
    DestinationCopies &copies = redrive.destinations[copy.queue];
    copies.queue = copy.queue;
    copies.add({copy.from, entry.at, entry.changedAt, copy.transactionId, copy.messageId});
}

Result<void> RedriveLoader::readRecords(JournalFile &file, const Scope &scope, EpochMs now)
{
    using progressbaselines::Owner;
    for (auto &[id, redrive] : m_redrives) {
        auto record = verificationstore::read(file, id);
        if (!record)
            return fail(record.error());
        redrive.record = *std::move(record);
        applyScope(redrive, scope, now);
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
QCoro::Task<Result<void>> RedriveLoader::loadOriginals(const Scope *scope)
{
    QList<qint64> first;
    QList<qint64> rest;
    QList<qint64> restOfHeld;
    for (const TrackedRedrive &redrive : m_redrives | std::views::values) {
        if (needsOriginals(redrive) || (redrive.isChecked && scope->rechecksHeld)) {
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
    DeadLetter &letter = original.letter;
    const CopyIndex::Copy copy = m_search->copyOf(original.entry);
    const Failure failure = m_search->failureRules().read(letter.headers, letter.payload.view());
    TrackedRedrive &redrive = m_redrives[m_search->redriveOf(original.entry)];
    if (!needsOriginals(redrive)) {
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

} // namespace dlo
