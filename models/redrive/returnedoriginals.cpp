// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/returnedoriginals.h"

#include "brokers/progress/failurefinder.h"
#include "journal/journalworker.h"
#include "redrive/redriver.h"
#include "redrive/returnrule.h"

#include <QDateTime>

#include <map>
#include <ranges>

namespace dlo {

namespace {

//! One search of a broker's DLQs.
struct ReturnSearch
{
    QPointer<Broker> broker;
    QPointer<Journal> journal;
    QString brokerKey;
    std::shared_ptr<RecoveryPass> pass;
    std::optional<EpochMs> startedAt = std::nullopt;
    ReturnedOriginals found = {};

    QCoro::Task<Result<std::vector<EntryOfListed>>> entriesOf(const RecoveryPass::Listing *listing) const
    {
        constexpr size_t pageSize = 1000;
        std::vector<EntryOfListed> all;
        for (size_t first = 0; first < listing->contents.size(); first += pageSize) {
            QList<LetterKey> contents;
            for (const auto &listed : listing->contents | std::views::drop(first) | std::views::take(pageSize))
                contents += listed.content;
            auto page = co_await callJournal(journal, removalchecks::entriesOf, brokerKey, contents);
            if (!page)
                co_return fail(page.error());
            for (EntryOfListed &known : *page)
                all.emplace_back(std::move(known)).listed += qsizetype(first);
        }
        co_return all;
    }

    QCoro::Task<Result<void>> searchQueue(QString queue, std::vector<RemovalDoubt> doubts)
    {
        RecoveryPass::Listing listing{.begun = QDateTime::currentMSecsSinceEpoch()};
        if (!queue.isEmpty()) { // otherwise there is only a restart to record
            co_await pass->count(broker, queue, Redriver::listTimeout);
            listing = pass->takeListing(queue);
        }
        const auto entries = co_await entriesOf(&listing);
        if (!entries || !broker)
            co_return fail(entries.error_or(closedError()));
        const ReturnRule rule(*broker, listing, *entries, doubts, startedAt);
        if (rule.lookAlikes() > 0)
            found.lookAlikes.insert(queue, rule.lookAlikes());
        if (listing.error || !rule.isConclusive())
            doubts.clear();
        const auto record = [&](JournalFile &file) {
            Result<void> written = removalchecks::reopen(file, rule.returned());
            for (const RemovalDoubt &doubt : std::as_const(doubts))
                written = written.and_then(
                    [&] { return removalchecks::noteSearched(file, brokerKey, doubt, listing.begun); });
            return written;
        };
        const auto written = co_await callJournal<JournalAccess::Write>(journal, record);
        co_return listing.error ? fail(*listing.error) : written;
    }
};

} // namespace

QCoro::Task<ReturnedOriginals> ReturnedOriginals::find(QPointer<Redriver> redriver, QPointer<Journal> journal,
                                                       Scope scope, std::shared_ptr<RecoveryPass> pass)
{
    const auto finder = redriver && redriver->broker() ? redriver->broker()->failureFinder() : nullptr;
    if (!finder || !finder->isVolatile())
        co_return {};
    ReturnSearch search{redriver->broker(), journal, redriver->origin().broker, std::move(pass)};
    const auto isInScope = [&scope](const QString &queue) { return !scope.queues || scope.queues->contains(queue); };
    const auto hasRemovals = co_await callJournal(journal, removalchecks::hasRemovals, search.brokerKey);
    if (hasRemovals.value_or(false) && journal) {
        search.startedAt = co_await finder->startedAt();
        const auto doubts = co_await callJournal(journal, removalchecks::doubts, search.brokerKey, search.startedAt);
        std::map<QString, std::vector<RemovalDoubt>> byQueue;
        for (const RemovalDoubt &doubt : doubts.value_or(std::vector<RemovalDoubt>())) {
            if ((doubt.queue.isEmpty() || isInScope(doubt.queue))
                && (scope.includesBrokenRuns || doubt.kind != RemovalDoubt::Kind::BrokenRun))
                byQueue[doubt.queue].push_back(doubt);
        }
        for (const auto &[queue, those] : byQueue) {
            if (const auto searched = co_await search.searchQueue(queue, those); !searched && !queue.isEmpty())
                search.found.unread.insert(queue, searched.error());
        }
    }
    const auto pending = co_await callJournal(journal, removalchecks::pending, search.brokerKey);
    for (const JournalEntry &entry : pending.value_or(std::vector<JournalEntry>())) {
        if (isInScope(entry.letter.queue))
            search.found.pending.push_back(entry);
    }
    co_return std::move(search.found);
}

} // namespace dlo
