// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/repeatfailurecheck.h"

#include "base/core/job.h"
#include "journal/journalworker.h"
#include "journal/runtable.h"
#include "messages/list/entrylist.h"
#include "brokers/progress/failurequeues.h"
#include "redrive/verification/verifier.h"
#include "redrive/preflight/eventfacts.h"

#include <algorithm>

namespace dlo {

QCoro::Task<Result<void>> RepeatFailureCheck::recordFailures(std::shared_ptr<PreflightContext> context)
{
    QSet<QString> dlqs;
    auto letters = co_await onWorker([&dlqs, plan = context->plan, listed = context->listed.entries] {
        EntryList all = listed ? *listed : EntryList();
        for (size_t row = 0; row < plan->letters.size(); ++row) {
            dlqs.insert(plan->letters.columns(row).queue);
            if (!listed)
                all.push_back(LoadedLetters{plan->letters, plan->whole}.entry(row));
        }
        return all;
    });
    if (!context->journal)
        co_return fail(closedError());
    Verifier verifier(*context->journal, context->origin.broker);
    const Verifier::Scope scope{.since = context->startedAt - std::chrono::milliseconds(trackingPeriod).count(),
                                .origins = dlqs,
                                .rechecksHeld = true,
                                .onlySearches = true};
    const auto loaded = co_await verifier.load(context->broker, scope);
    if (loaded && !verifier.redrives().empty())
        co_await verifier.search(std::move(letters));
    co_return loaded;
}

void RepeatFailureCheck::add(const CheckedMessage &message)
{
    constexpr int loopingRedrives = 3;
    if (!message.isSent() || context().isRestore(message))
        return;
    const DeadLetter &letter = message.letter();
    const int redrives = context().redrivesOf(message);
    if (redrives >= loopingRedrives && !plan().failedCopies.contains(letter.key())) // their run limits those
        m_looping.push_back(message.row);
    if (plan().followsDecisions && !plan().partFor(message.row).pace.retryFor && context().isCopy(message)
        && !plan().failedCopies.contains(message.verdict.letter))
        m_returned.push_back(message.row);
    Target &target = m_targets[message.queue()];
    target.all.push_back(message.row);
    if (can().deadLetterQueues && failurequeues::wasMovedByPolicy(letter))
        target.needingPolicy.push_back(message.row);
    if (message.dropsSecondFailure)
        target.dropping.push_back(message.row);
    if (message.isEdited())
        return;
    m_recent.unchanged[message.queue()].push_back(message.row);
    if (redrives > 0)
        m_recent.redriven.insert(message.row);
}

//! Records their repeat failures in the journal, as far as that needs no read with side effects.
QCoro::Task<> RepeatFailureCheck::searchForCopies(std::set<RedriveId> redrives)
{
    // A run that is being resumed must find its failures itself: its canary pauses only for new ones.
    const auto leaveOutActiveRuns = [&redrives](JournalFile &file) {
        std::erase_if(redrives, [&file](RedriveId id) {
            const auto run = runtable::find(file, id.run).value_or(std::nullopt);
            return run && run->state == RunRecord::State::Open && run->isWorkedOn;
        });
        return Result<void>();
    };
    const auto filtered = co_await callJournal(context().journal, leaveOutActiveRuns);
    if (!filtered || !context().journal || redrives.empty())
        co_return;
    Verifier verifier(*context().journal, context().origin.broker);
    const Verifier::Scope scope{
        .since = m_recent.now - RecentRedrives::periodMs, .redrives = std::move(redrives), .rechecksHeld = true};
    if (!co_await verifier.load(broker(), scope))
        co_return;
    if (can().reading == ReadEffect::None) {
        context().readings->hasSearchedForCopies = (co_await verifier.findFailures(broker())).has_value();
        co_return;
    }
    if (context().listed.entries)
        co_await verifier.search(*context().listed.entries);
    const auto presence = context().readings->presence;
    const std::vector<DeadLetter> letters = presence->newLetters();
    co_await verifier.search(&letters);
    context().readings->hasSearchedForCopies = presence->hasReadQueues();
}

QCoro::Task<> RepeatFailureCheck::checkRecentRedrives()
{
    m_recent.broker = context().origin.broker;
    m_recent.rules = RepublishRules::of(broker());
    m_recent.letters = plan().letters;
    m_recent.now = context().startedAt;
    RecentRedrives recent = co_await RecentRedrives::read(context().journal, m_recent);
    if (!recent.undecided.empty() && !context().readings->hasSearchedForCopies) {
        co_await searchForCopies(recent.undecided);
        recent = co_await RecentRedrives::read(context().journal, m_recent);
    }
    recent.describe(findings());
}

QCoro::Task<> RepeatFailureCheck::checkWayBack(QString queue, const Target *target)
{
    const auto add = [&](const Finding::Rows &rows, const QString &why) {
        findings().add(Finding::about(finding::noDeadLetterQueue, rows, {queue}).because(why));
        report().unverifiable.insert(queue);
    };
    const bool needsPolicy = !target->needingPolicy.empty();
    if (!target->dropping.empty())
        add(target->dropping,
            tr("Symfony Messenger discards a message that fails with its SentToFailureTransportStamp. Let the redrive "
               "reset the retry state, or use messenger:failed:retry."));
    if (!can().deadLetterQueues && broker()) {
        if ((co_await broker()->mayDropFailures(queue)).value_or(false))
            add(target->all, tr("Its DLQ is turned off."));
    } else if (needsPolicy && !context().preview && broker()) { // a broker's own preview knows its routes
        const QStringList names{broker()->canonicalName(queue).value_or(queue)};
        const auto found = (co_await broker()->cachedQueues(names, context().startedAt)).value_or(std::vector<Queue>());
        const auto destination = std::ranges::find(found, names.front(), &Queue::name);
        if (destination != found.end() && destination->pending && !destination->policy
            && !destination->isDeadLetterQueue())
            add(target->needingPolicy,
                tr("It has no redrive policy, so the message stays there until it expires.")
                    + (plan().to ? u' '
                               + tr("To park messages there, first mark it as a DLQ, so that they keep their source.")
                                 : QString()));
    }
    if (context().preview && context().preview->losesFailures(queue, needsPolicy))
        report().unverifiable.insert(queue);
}

QCoro::Task<> RepeatFailureCheck::finish()
{
    findings().addRows(finding::redriveLoop, std::move(m_looping));
    findings().addRows(finding::repeatFailure, std::move(m_returned));
    for (const auto &[queue, target] : std::as_const(m_targets).asKeyValueRange())
        co_await checkWayBack(queue, &target);
    if (!m_recent.unchanged.isEmpty())
        co_await checkRecentRedrives();
}

} // namespace dlo
