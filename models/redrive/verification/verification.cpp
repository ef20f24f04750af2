// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/verification.h"

#include "brokers/brokerregistry.h"
#include "journal/journal.h"

#include <QDateTime>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::array verificationReasonNames{""_L1,
                                             "not-checked"_L1,
                                             "in-flight"_L1,
                                             "in-retry-queue"_L1,
                                             "backlog"_L1,
                                             "no-consumer"_L1,
                                             "offline"_L1,
                                             "not-consumed"_L1,
                                             "no-consumption-counts"_L1,
                                             "dlq-not-read"_L1,
                                             "expired"_L1,
                                             "no-counts"_L1,
                                             "no-group"_L1,
                                             "possible-error-queue"_L1,
                                             "republished"_L1,
                                             "not-attributed"_L1,
                                             "not-seen"_L1,
                                             "read-failed"_L1,
                                             "originals-returned"_L1,
                                             "unknown-outcome"_L1,
                                             "no-ids"_L1,
                                             "broker-restarted"_L1,
                                             "dlq-emptied"_L1,
                                             "may-be-lost"_L1,
                                             "no-dead-letter-queue"_L1};
static_assert(verificationReasonNames.size() == size_t(Verification::Reason::NoDlq) + 1);

Verification::Reason reasonOfProgress(ConsumerProgress::Status status)
{
    using enum ConsumerProgress::Status;
    switch (status) {
    case Passed:
        return Verification::Reason::None;
    case InFlight:
        return Verification::Reason::InFlight;
    case InRetryQueue:
        return Verification::Reason::InRetryQueue;
    case Backlog:
        return Verification::Reason::Backlog;
    case NoConsumer:
        return Verification::Reason::NoConsumer;
    case NotConsumed:
        return Verification::Reason::NotConsumed;
    case MayBeLost:
        return Verification::Reason::MayBeLost;
    case NoConsumptionCounts:
        return Verification::Reason::NoConsumptionCounts;
    case NoCounts:
        return Verification::Reason::NoCounts;
    case NoGroup:
        break;
    }
    return Verification::Reason::NoGroup;
}

//! Only the time in which they can still fail is left.
bool areCopiesConsumed(const Verification &result)
{
    return result.reason == Verification::Reason::InFlight && result.ahead == 0;
}

} // namespace

Verification Verification::of(const ConsumerProgress &progress)
{
    if (progress.status == ConsumerProgress::Status::Passed)
        return {.reason = Reason::None, .isEstimated = progress.isEstimated};
    return {.reason = reasonOfProgress(progress.status),
            .queue = progress.queue,
            .group = progress.group,
            .ahead = progress.ahead,
            .until = progress.until};
}

Verification::State Verification::state() const
{
    if (failedAgain > 0)
        return State::FailedAgain;
    if (reason == Reason::None)
        return State::Held;
    return reason < Reason::NotConsumed ? State::Waiting : State::CannotTell;
}

Verification Verification::ofQueue(const QString &name) const
{
    Verification part = *this;
    part.failedAgain = 0;
    for (const auto &[route, count] : failedByRoute.asKeyValueRange())
        part.failedAgain += route.first == name || route.second == name ? count : 0;
    return part;
}

void Verification::combine(const Verification &other)
{
    const bool isEitherEstimated = isEstimated || other.isEstimated;
    const auto rank
        = [](const Verification &of) { return std::tuple(of.reason, !areCopiesConsumed(of), of.ahead, of.until); };
    if (rank(other) > rank(*this))
        *this = other;
    isEstimated = isEitherEstimated;
}

QString Verification::text() const
{
    switch (state()) {
    case State::Held:
        return isEstimated ? tr("Held (estimated)") : tr("Held (observed)");
    case State::Waiting:
        return tr("Waiting: %1").arg(reasonText());
    case State::CannotTell:
        return tr("Cannot tell: %1").arg(reasonText());
    case State::FailedAgain:
        break;
    }
    const auto count = int(failedAgain);
    return reason == Reason::None ? tr("Failed again: %Ln message(s)", nullptr, count)
                                  : tr("Failed again: %Ln message(s) so far", nullptr, count);
}

QString Verification::reasonText() const
{
    const auto count = int(std::min<qint64>(ahead.value_or(0), std::numeric_limits<int>::max()));
    const QString name = groupDisplayName(group);
    const qint64 seconds = (until.value_or(0) - QDateTime::currentMSecsSinceEpoch()) / 1000;
    const auto withTimeLeft = [seconds](const QString &what) {
        if (seconds > 120)
            return tr("%1 (%2 min left)").arg(what, QString::number((seconds + 59) / 60));
        return seconds > 0 ? tr("%1 (%2 s left)").arg(what, QString::number(seconds)) : what;
    };
    switch (reason) {
    case Reason::None:
        return {};
    case Reason::NotChecked:
        return tr("not checked yet");
    case Reason::InFlight:
        return withTimeLeft(areCopiesConsumed(*this) ? tr("consumed, none seen back yet")
                                                     : tr("the copies may still be in flight in “%1”").arg(queue));
    case Reason::InRetryQueue:
        return withTimeLeft(tr("the copies may be waiting for a retry in “%1”").arg(queue));
    case Reason::Backlog:
        if (group.isEmpty())
            return tr("%Ln message(s) to go in “%1”", nullptr, count).arg(queue);
        return ahead ? tr("group “%1” has %Ln message(s) to go in “%2”", nullptr, count).arg(name, queue)
                     : tr("group “%1” has not passed the copies in “%2”").arg(name, queue);
    case Reason::NoConsumer:
        if (!ahead)
            return group.isEmpty() ? tr("“%1” has no consumer").arg(queue) : tr("group “%1” has no members").arg(name);
        return group.isEmpty()
            ? tr("“%1” has no consumer, and %Ln message(s) to go", nullptr, count).arg(queue)
            : tr("group “%1” has no members, and %Ln message(s) to go in “%2”", nullptr, count).arg(name, queue);
    case Reason::NotConsumed:
        return group.isEmpty()
            ? tr("the copies have left “%1”, but not all were counted as consumed").arg(queue)
            : tr("group “%1” has moved past the copies in “%2”, but may not have received them all").arg(name, queue);
    case Reason::NoConsumptionCounts:
        return tr("the broker does not report how many messages were consumed from “%1”").arg(queue);
    case Reason::DlqNotRead:
        return tr("the copies have left their queue, but “%1” has not been read since").arg(queue);
    case Reason::Offline:
        return tr("the broker is not connected");
    case Reason::Expired:
        return tr("no check was completed within a week");
    case Reason::NoCounts:
        return tr("the broker reports no message counts for “%1”").arg(queue);
    case Reason::NoGroup:
        return group.isEmpty() ? tr("no visible consumer group reads “%1”").arg(queue)
                               : tr("no visible consumer group “%1” reads “%2”").arg(name, queue);
    case Reason::PossibleErrorQueue:
        return tr("“%1” may hold failed copies").arg(queue);
    case Reason::Republished:
        return tr("a consumer has published a copy to “%1” again").arg(queue);
    case Reason::NotAttributed:
        return tr("a dead letter in “%1” may be one of the copies").arg(queue);
    case Reason::DlqHidden:
        return tr("some messages in “%1” are hidden or unreadable").arg(queue);
    case Reason::ReadFailed:
        return tr("“%1” could not be read").arg(queue);
    case Reason::OriginalsReturned:
        return tr("deleted originals are in “%1” again").arg(queue);
    case Reason::UnknownOutcome:
        return tr("it is unknown whether some messages were sent");
    case Reason::NoIds:
        return tr("the broker did not report the ID of every copy");
    case Reason::Restarted:
        return tr("the broker has restarted, which loses transient messages");
    case Reason::DlqEmptied:
        return tr("a purge, a server-side redrive or retention may have removed a repeat failure");
    case Reason::MayBeLost:
        return queue.isEmpty() ? tr("a repeat failure may have gone unseen")
                               : tr("the broker may have accepted a failure in “%1” without filing it").arg(queue);
    case Reason::NoDlq:
        break;
    }
    return tr("no DLQ of “%1” is known to keep a message that fails").arg(queue);
}

QString Verification::advice() const
{
    const EpochMs longWait = areCopiesConsumed(*this) ? 10'000 : 300'000;
    switch (failedAgain > 0 ? Reason::None : reason) {
    case Reason::InFlight:
        return at > 0 && until > at + longWait ? tr("If its consumer gives up sooner, set the queue's retry time.")
                                               : QString();
    case Reason::NoConsumer:
        return group.isEmpty() ? tr("Start the consumer.")
                               : tr("Start the consumer, or delete the group if it is unused.");
    case Reason::InRetryQueue:
        return until ? QString()
                     : tr("Its delay is long or unknown. Set the destination's retry time, or mark it as live if it "
                          "holds no retries.");
    case Reason::NotConsumed:
        return tr(
            "They may have expired, or been purged or skipped. Check the consumer's log; the trash has the originals.");
    case Reason::DlqNotRead:
        return tr("Reading it has side effects. Choose Check now, or use the verify command.");
    case Reason::Offline:
        return tr("Checks resume when it is reachable.");
    case Reason::NoCounts:
        return tr("Check that the queue exists and that this user may see its statistics.");
    case Reason::NoGroup:
        return tr("Start the consumer, or let this user describe its group. Kafka share groups cannot be seen.");
    case Reason::PossibleErrorQueue:
        return tr("Mark it as a DLQ so that it is searched, or mark it as live.");
    case Reason::NotAttributed:
        return tr("Have the consumer keep the headers of a message that it dead-letters.");
    case Reason::DlqHidden:
        if (queue.endsWith(".fifo"_L1))
            return tr(
                "Check again when no other client holds them. A FIFO queue shows only ten messages of each group.");
        return tr("Check again when no other client or open transaction holds them.");
    case Reason::ReadFailed:
        return tr("Check the connection and this user's permissions.");
    case Reason::OriginalsReturned:
        return tr("Do not redrive them. Resolve deletes those that are certain to be the same messages.");
    case Reason::UnknownOutcome:
        return tr("Resolve the unfinished actions.");
    case Reason::NoConsumptionCounts:
    case Reason::Republished:
    case Reason::NoIds:
    case Reason::Restarted:
    case Reason::DlqEmptied:
        return tr("Check the consumer's log.");
    case Reason::MayBeLost:
        return queue.isEmpty() ? tr("Check the consumer's log.")
                               : tr("It does that when its space for dead letters is full. Check the consumer's log; "
                                    "the trash has the originals.");
    case Reason::NoDlq:
        return tr("It needs a DLQ that is not full and has no consumer. If you marked its DLQ, set this queue as the "
                  "default destination.");
    default:
        return {};
    }
}

QString codeName(Verification::State state)
{
    static constexpr std::array names{"held"_L1, "waiting"_L1, "cannot-tell"_L1, "failed-again"_L1};
    return names.at(size_t(state));
}

QString codeName(Verification::Reason reason)
{
    return verificationReasonNames.at(size_t(reason));
}

std::optional<Verification::Reason> verificationReason(const QString &name)
{
    const auto found = std::ranges::find(verificationReasonNames, name);
    if (found == verificationReasonNames.end())
        return std::nullopt;
    return Verification::Reason(found - verificationReasonNames.begin());
}

RedriveId redriveOf(const JournalEntry &entry)
{
    return {.run = entry.run, .entry = entry.run == 0 ? entry.id : 0};
}

} // namespace dlo
