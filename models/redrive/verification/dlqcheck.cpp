// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/dlqcheck.h"

#include "base/core/errorcode.h"

#include <ranges>

namespace dlo {

namespace {

void mergeTarget(FailureFinder::Targets &targets, const QString &queue, const FailureFinder::Target &wanted)
{
    FailureFinder::Target &target = targets.try_emplace(queue, wanted).first->second;
    target.place = std::min(target.place, wanted.place);
    target.since = std::min(target.since, wanted.since);
    if (target.firstOffsets != wanted.firstOffsets)
        target.firstOffsets.clear();
}

Verification::Reason doubtIn(FailureFinder::Place place)
{
    using enum Verification::Reason;
    if (place == FailureFinder::Place::OwnDlq)
        return NotAttributed;
    return place == FailureFinder::Place::Destination ? Republished : PossibleErrorQueue;
}

} // namespace

DlqCheck::DlqCheck(std::shared_ptr<FailureFinder> finder, FailureFinder::Search settings,
                   std::shared_ptr<DlqSearch> search, Reads listed)
    : m_finder(std::move(finder))
    , m_settings(std::move(settings))
    , m_search(std::move(search))
    , m_reads(std::move(listed))
{ }

FailureFinder::Search DlqCheck::searchFor(const TrackedRedrive &redrive, const DestinationCopies &copies) const
{
    FailureFinder::Search search = m_settings;
    search.sentAt = m_finder->clock().fromLocal(copies.firstSentAt) - repeatmatch::clockTolerance;
    search.hasHeld = redrive.wasHeld;
    return search;
}

FailureFinder::Targets DlqCheck::targetsOf(const TrackedRedrive &redrive) const
{
    FailureFinder::Targets targets;
    for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
        for (const auto &[queue, target] : m_finder->targetsOf(copies, searchFor(redrive, copies)))
            mergeTarget(targets, queue, target);
    }
    return targets;
}

std::optional<DlqCheck::Read> DlqCheck::readOf(const QString &queue) const
{
    if (m_reads.contains(queue))
        return m_reads.value(queue);
    return m_reads.contains({}) && m_finder->isInListOfAll(queue) ? std::optional(m_reads.value({})) : std::nullopt;
}

QCoro::Task<> DlqCheck::read(const TrackedRedrives *redrives, Reading reading, Clock now)
{
    FailureFinder::Targets targets;
    QHash<QString, EpochMs> dueAt;
    QSet<QString> partitions;
    EpochMs oldest = std::numeric_limits<EpochMs>::max(); // a repeat failure may have the timestamp of its original
    for (const auto &redrive : *redrives | std::views::values | std::views::filter(&TrackedRedrive::isChecked)) {
        for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
            oldest = std::min({oldest, copies.oldestFailureAt, m_finder->clock().fromLocal(copies.firstSentAt)});
            partitions.unite(copies.partitions);
        }
        for (const auto &[queue, target] : targetsOf(redrive)) {
            mergeTarget(targets, queue, target);
            dueAt[queue] = std::max(dueAt.value(queue), redrive.leftAt().value_or(0));
        }
    }
    for (auto &[queue, target] : targets) {
        const auto visit
            = [search = m_search, place = target.place](const DeadLetter &letter) { search->visit(letter, place); };
        target.partitions = partitions;
        Read done{.beganAt = now()};
        if (const auto listed = readOf(queue); listed && listed->beganAt >= dueAt.value(queue)) {
            target.since = oldest;
            done.beganAt = listed->beganAt;
            done.result = co_await m_finder->completeRead(queue, target, visit, listed->result);
        } else if (reading == Reading::All || m_finder->isHarmlessToRead(queue, dueAt.value(queue) > 0)) {
            done.result = co_await m_finder->read(queue, target, visit);
        } else if (m_finder->listing().queue(queue).deadLetters != 0) {
            continue;
        }
        m_reads.insert(queue, done);
    }
}

Verification DlqCheck::resultFor(const TrackedRedrive &redrive) const
{
    using enum Verification::Reason;
    const auto leftAt = redrive.leftAt();
    Verification result{.reason = None};
    for (const DestinationCopies &copies : redrive.destinations | std::views::values) {
        const QString unread
            = leftAt && !redrive.wasHeld ? m_finder->unreadErrorQueue(copies, searchFor(redrive, copies)) : QString();
        if (!unread.isEmpty())
            result.combine({.reason = PossibleErrorQueue, .queue = unread});
    }
    if (const QString dlq = m_search->originals().queueOf(redrive.record.redrive); !dlq.isEmpty())
        result.combine({.reason = OriginalsReturned, .queue = dlq});
    for (const auto &[queue, target] : targetsOf(redrive)) {
        if (m_search->hasDoubt(queue, redrive.record.redrive))
            result.combine({.reason = doubtIn(target.place), .queue = queue});
        if (!leftAt)
            continue;
        const auto done = readOf(queue);
        if (!done || done->beganAt < *leftAt)
            result.combine({.reason = DlqNotRead, .queue = queue});
        else if (!done->result && done->result.error().code == ErrorCode::NotSeen)
            result.combine({.reason = DlqHidden, .queue = queue});
        else if (!done->result)
            result.combine({.reason = ReadFailed, .queue = queue, .error = done->result.error()});
    }
    return result;
}

std::optional<Error> DlqCheck::errorFor(const TrackedRedrive &redrive) const
{
    for (const auto &[queue, target] : targetsOf(redrive)) {
        const auto done = readOf(queue);
        if (done && !done->result && done->result.error().code != ErrorCode::NotSeen)
            return done->result.error();
    }
    return std::nullopt;
}

} // namespace dlo
