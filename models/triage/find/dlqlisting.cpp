// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/dlqlisting.h"

#include "session/fileconnection.h"

#include <algorithm>

namespace dlo {

namespace {

//! One list of all dead letters saves a request for each queue, but a server pages through a long one slowly.
bool prefersOneList(const std::vector<Queue> &queues)
{
    constexpr qsizetype fewQueues = 32;
    constexpr qint64 lettersPerRequest = 100;
    qint64 letters = 0;
    for (const Queue &queue : queues)
        letters += queue.deadLetters.value_or(0);
    return queues.empty() || (std::ssize(queues) > fewQueues && letters < lettersPerRequest * std::ssize(queues));
}

DlqTarget dlqTargetOf(const Queue &queue, const Capabilities &can)
{
    return {.queue = queue.name,
            .effect = queue.type == u"stream" ? ReadEffect::None : can.reading,
            .isCountedEmpty
            = queue.deadLetters == 0 && queue.inFlight.value_or(0) + queue.notPending + queue.delayed == 0};
}

std::optional<FindGap> gapOfOtherQueue(const FindSource &source, const Queue &queue, const QMap<QString, Error> &errors)
{
    const qint64 messages = queue.pending.value_or(0) + queue.notPending;
    if (source.client->liveQueues().contains(queue.name) || queue.isTemporary)
        return std::nullopt;
    // A queue that could not be looked up may be a DLQ. A denied one is outside what these credentials cover.
    if (const auto error = errors.find(queue.name); error != errors.end()) {
        const bool isOutside = error->kind == ErrorKind::Forbidden || error->kind == ErrorKind::NotFound;
        return isOutside ? std::nullopt : std::optional(source.gap(*error, queue.name));
    }
    if (!queue.retriesTo.isEmpty())
        return messages > 0 ? std::optional(source.gap(FindGap::Reason::RetryQueue, queue.name, messages))
                            : std::nullopt;
    if (queue.isRoleUncertain && (messages > 0 || !queue.pending))
        return source.gap(FindGap::Reason::PossibleDlq, queue.name, messages);
    return std::nullopt;
}

FindGap gapOfMissingAbility(const FindSource &source, FindGap::Reason otherwise)
{
    const Limitation *outage = source.client->info().outage();
    const bool isFailure = outage && gapReasonOf(*outage->cause) == FindGap::Reason::Failed;
    return isFailure ? source.gap(*outage->cause) : source.gap(otherwise);
}

void addMarkedDlqs(const Broker &broker, std::vector<DlqTarget> &targets)
{
    for (const QString &mark : broker.deadLetterMarks().keys()) {
        const QString name = broker.canonicalName(mark).value_or(mark);
        if (!std::ranges::contains(targets, name, &DlqTarget::queue))
            targets.push_back({.queue = name, .effect = broker.info().capabilities.reading});
    }
}

} // namespace

DlqListing DlqListing::of(const FindSource &source, const Result<std::vector<Queue>> &queues)
{
    const Capabilities &can = source.client->info().capabilities;
    if (!can.can(Ability::ListLetters))
        return {.gaps = {gapOfMissingAbility(source, FindGap::Reason::Denied)}};
    const std::vector<Queue> none;
    const std::vector<Queue> &listed = queues ? *queues : none;
    DlqListing listing;
    const auto errors = source.client->lookupErrors();
    for (const Queue &queue : listed) { // its failures are no dead letters, so no read finds them
        if (!can.deadLetterQueues && queue.isRoleUncertain && errors.contains(queue.name))
            listing.gaps.push_back(source.gap(errors.value(queue.name), queue.name));
    }
    if (isFileConnection(source.profile) || (!can.deadLetterQueues && prefersOneList(listed))) {
        listing.targets.push_back({.dlqs = queues ? std::ssize(listed) : 1, .effect = can.reading});
        return listing;
    }
    if (const auto gap = source.client->info().listGap())
        listing.gaps.push_back(source.gap(*gap));

    for (const Queue &queue : listed) {
        if (!can.deadLetterQueues || queue.isDeadLetterQueue())
            listing.targets.push_back(dlqTargetOf(queue, can));
        else if (const auto gap = gapOfOtherQueue(source, queue, errors))
            listing.gaps.push_back(*gap);
    }
    std::ranges::stable_sort(listing.targets, {}, &DlqTarget::isCountedEmpty);
    if (queues && can.can(Ability::ListQueues))
        return listing;
    addMarkedDlqs(*source.client, listing.targets);
    if (!queues && (can.can(Ability::ListQueues) || isLinkError(queues.error())))
        listing.gaps.push_back(source.gap(queues.error()));
    else
        listing.gaps.push_back(gapOfMissingAbility(
            source, listing.targets.empty() ? FindGap::Reason::Denied : FindGap::Reason::QueuesNotListed));
    return listing;
}

} // namespace dlo
