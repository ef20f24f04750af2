// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/preflightsentences.h"

#include "views/common/text/headersentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/sentencescontext.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/changesentences.h"
#include "redrive/plan/savedplan.h"
#include "redrive/preflight/preflight.h"

#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {
QString withCount(const QString &name, qsizetype count)
{
    return u"%1 (%2)"_s.arg(name, QLocale().toString(count));
}
} // namespace

QString groupCounts(const QMap<QString, qsizetype> &counts)
{
    return visible(namelist::ofGroups(counts));
}

QString destinations(const PreflightReport &report)
{
    QStringList parts;
    for (const auto &[to, count] : report.destinations.asKeyValueRange())
        parts.append(withCount(destination({to.first, to.second}), count));
    return parts.isEmpty() ? QString() : Tr::tr("Destination: %1").arg(parts.join(u", "_s));
}

QString canaryProgress(const std::optional<Verification> &status)
{
    if (!status)
        return Tr::tr("Monitoring the canary…");
    return status->reason == Verification::Reason::None ? Tr::tr("Canary: consumed; the wait is not over yet")
                                                        : Tr::tr("Canary: %1").arg(visible(status->text()));
}

QString finishedWithinCanary()
{
    return Tr::tr("The canary was not checked, because it included every remaining message.");
}

QString overtaken(qsizetype count)
{
    return Tr::tr("Out of order: later messages may have overtaken %Ln earlier message(s).", nullptr, int(count));
}

QString payloadExcerpt(QByteArrayView payload)
{
    constexpr qsizetype longest = 200;
    return QString::fromUtf8(payload.left(longest)).simplified()
        + (payload.size() > longest ? QStringLiteral("…") : QString());
}

QString sideEffects(const RedriveCounts &counts, const QMap<QString, qsizetype> &alsoRemoved)
{
    QStringList parts;
    // Of a run that was resumed only the number is known.
    const bool byGroup = std::reduce(alsoRemoved.cbegin(), alsoRemoved.cend()) == counts.alsoRemoved;
    if (counts.alsoRemoved > 0)
        parts.append(Tr::tr("Unselected dead letters also deleted and kept in the trash: %1.")
                         .arg(byGroup ? groupCounts(alsoRemoved) : QLocale().toString(counts.alsoRemoved)));
    if (counts.possibleDuplicates > 0)
        parts.append(Tr::tr("%Ln message(s) may have arrived twice because of a concurrent redrive by someone else.",
                            nullptr, int(counts.possibleDuplicates)));
    return parts.join(u' ');
}

QString ofFinding(const Finding &finding)
{
    return visible(!finding.hasRemedy() ? finding.text() : finding.text() + u' ' + finding.remedy());
}

QString ofStoppedCheck(const Preflight &check)
{
    if (check.haltReason() == HaltReason::ServerRedriveRunning)
        return Tr::tr("A server-side redrive of this DLQ is running. Wait for it to end.");
    const auto &error = check.haltError();
    const QString why = check.haltReason() == HaltReason::OtherAccount
        ? Tr::tr("The plan was created for a different account or cluster.")
        : error ? ofError(*error).what
                : QString();
    return Tr::tr("Could not check the effects of this action. %1").arg(why).trimmed();
}

QString ofRefusal(const LetterRefusal &refusal)
{
    switch (refusal.code) {
    case VerdictCode::PartitionStopped:
        return Tr::tr("Skipped: this run did not complete an earlier message in its partition.");
    case VerdictCode::AlreadyHandled:
        return whyNot(Reason::Handled);
    case VerdictCode::NoPayload:
        return Tr::tr("The broker did not provide the payload.");
    case VerdictCode::BodyNotKept:
        return Tr::tr("The broker did not store the payload and cannot replay the message.");
    case VerdictCode::PlanOutdated:
        return Tr::tr("The plan lacks the message's headers or contains a payload that the broker did not store. "
                      "Create a new plan.");
    case VerdictCode::NotDecryptable:
        return Tr::tr("The payload is encrypted, and neither the broker nor your keys can decrypt it.");
    case VerdictCode::DoesNotApply:
        if (const auto cause = changeRefusalOf(refusal))
            return changesentences::ofRefusal(*cause);
        return Tr::tr("The change does not apply to this payload.");
    case VerdictCode::PayloadLeftOut:
        return Tr::tr("The decrypted payload was omitted from the file.");
    case VerdictCode::OtherAccount:
        return Tr::tr("The message belongs to a different account or cluster than this connection.");
    case VerdictCode::InvalidDestination:
        return Tr::tr("The destination name has leading or trailing whitespace or contains a control character.");
    case VerdictCode::DestinationIsDlq:
        return Tr::tr("The destination is the DLQ itself. Choose the queue that the consumer reads.");
    case VerdictCode::NoOriginal:
        return Tr::tr("The original message cannot be taken from this failure record, or the connection does not have "
                      "the failure mapping that it was listed with. Correct the mapping, or set the connection to keep "
                      "failure data.");
    case VerdictCode::SideEffects:
        return Tr::tr("Skipped: deleting it would also delete unselected dead letters.");
    case VerdictCode::SideEffectsUnknown:
        return Tr::tr("The queue has unreadable entries, so it is unknown what else would be deleted with this "
                      "message. A republish or delete can be forced.");
    case VerdictCode::SharedId:
        return Tr::tr("A different message has the same transaction ID, and the broker would delete both. Select both, "
                      "then republish or delete them.");
    default:
        return {};
    }
}

QString ofRefusal(const LetterRefusal &refusal, const PreflightReport &report)
{
    if (QString known = ofRefusal(refusal); !known.isEmpty())
        return known;
    switch (refusal.code) {
    case VerdictCode::BrokerRule:
        return headerrules::isProblem(refusal.detail)
            ? headerProblem(refusal.detail)
            : sentences::refusal({refusal.detail, report.offsets.value(refusal, -1)});
    case VerdictCode::Busy:
        return whyNot(Reason::Busy);
    case VerdictCode::Unresolved:
        return whyNot(Reason::UnknownOutcome);
    case VerdictCode::NotAddressable:
        return whyNot(Reason::CannotBeAddressed);
    case VerdictCode::ReceivingMovesLetters:
        return whyNot(Reason::ReceivingMovesLetters);
    case VerdictCode::NotPermitted:
        return Tr::tr("The broker or the credentials do not allow this action.");
    case VerdictCode::NoDestination:
    case VerdictCode::NoSource:
        return Tr::tr(
            "The message names no source queue, and its DLQ does not have exactly one. Specify a destination.");
    case VerdictCode::SentBefore:
        return Tr::tr("This message, or one with the same origin, was already sent.");
    default:
        return report.errors.contains(refusal) ? ofError(report.errors.value(refusal)).what : codeName(refusal);
    }
}

Message ofHalt(HaltReason reason, int failedAgain)
{
    const auto resume = Tr::tr("Then choose Resume.");
    switch (reason) {
    case HaltReason::Auth:
        return {Tr::tr("Paused: the broker requires you to log in again."), Tr::tr("Log in. %1").arg(resume)};
    case HaltReason::NotConnected:
        return {Tr::tr("Paused: the connection was closed."), Tr::tr("Reconnect. %1").arg(resume)};
    case HaltReason::ReadOnly:
        return {Tr::tr("Paused: the connection is now read-only."), Tr::tr("Unlock it. %1").arg(resume)};
    case HaltReason::OtherAccount:
        return {Tr::tr("Paused: the plan was created for a different account or cluster."),
                Tr::tr("Connect to that one. %1").arg(resume)};
    case HaltReason::SecondOperator:
        return {Tr::tr("Paused: someone else appears to be redriving the same messages."),
                Tr::tr("Agree who will continue. %1").arg(resume)};
    case HaltReason::ClaimedByColleague:
        return {Tr::tr("Paused: a colleague has claimed some of these messages."),
                Tr::tr("Wait for their run to end. %1").arg(resume)};
    case HaltReason::TeamUnreachable:
        return {Tr::tr("Paused: the team database cannot be reached, so a colleague could send the same messages."),
                Tr::tr("Wait until it is back. %1").arg(resume)};
    case HaltReason::OrderInDoubt:
        return {Tr::tr("Paused: the remaining messages would overtake one whose outcome is unknown."),
                Tr::tr("Resolve it first in “History”.") + u' ' + resume};
    case HaltReason::ServerRedriveRunning:
        return {Tr::tr("Paused: a server-side redrive of this DLQ is running."),
                Tr::tr("Wait for it to end. %1").arg(resume)};
    case HaltReason::FailureLimit:
        return {Tr::tr("Paused: the error rate exceeded the limit."),
                Tr::tr("Review the errors in the run before you resume.")};
    case HaltReason::CanaryDied:
        return {failedAgain == 0 ? Tr::tr("Paused: at least one canary message failed again.")
                                 : Tr::tr("Paused: %Ln canary message(s) failed again.", nullptr, failedAgain),
                Tr::tr("Fix the cause before you send more.")};
    case HaltReason::FailedAgain:
        return {Tr::tr("Paused: too many messages failed again."),
                Tr::tr("Fix the cause, then resume. The messages that failed again go first.")};
    case HaltReason::ConsumerStalled:
        return {Tr::tr("Paused: the consumer is not taking the messages that were sent."),
                Tr::tr("Start it and resume, or send the rest without pacing.")};
    case HaltReason::PacingUnchecked:
        return {Tr::tr("Paused: it is not known how many messages failed again."),
                Tr::tr("Resume to check again, or send the rest without pacing.")};
    case HaltReason::RetryUnsafe:
        return {Tr::tr("Paused: the run cannot try by itself, because a message that fails again may reach no DLQ."),
                Tr::tr("Resume when the consumer has recovered.")};
    case HaltReason::CanaryFailed:
        return {Tr::tr("Paused: not all canary messages could be sent."), Tr::tr("Review the errors in the run.")};
    case HaltReason::PlanFileChanged:
        return {Tr::tr("Paused: the source file has changed since it was opened. Messages marked “Not started” were "
                       "not sent."),
                Tr::tr("Stop this run and open the plan again.")};
    case HaltReason::PlanFileNotRead:
        return {Tr::tr("Paused: the source file cannot be read."), Tr::tr("Check the file. %1").arg(resume)};
    case HaltReason::CannotRemove:
        return {Tr::tr("Paused: the broker accepts the copies but refuses to delete the originals."),
                Tr::tr("Check the permissions of your credentials. %1").arg(resume)};
    case HaltReason::HeldByAnother:
        return {Tr::tr("Paused: the messages are held by another consumer or an interrupted run."),
                Tr::tr("Wait until they are released. %1").arg(resume)};
    case HaltReason::LeaseLost:
        return {Tr::tr("Paused: the broker took back the messages that this run had reserved."),
                Tr::tr("They are still in the DLQ. %1").arg(resume)};
    case HaltReason::DestinationFull:
        return {Tr::tr("Paused: the destination is full. The remaining messages are still in the DLQ."),
                Tr::tr("Wait for its consumers to catch up, or raise its length limit. %1").arg(resume)};
    case HaltReason::Buffering:
        return {Tr::tr("Paused: the broker buffers messages instead of storing them, as in maintenance mode."),
                Tr::tr("Wait for that to end, and resolve the unfinished actions. %1").arg(resume)};
    case HaltReason::CanaryUnchecked:
        return {Tr::tr("Paused: it is not known whether the canary has held."), Tr::tr("Resume sends all the rest.")};
    case HaltReason::Journal:
        return {Tr::tr("Paused: the journal cannot be written. Nothing is sent without it."), {}};
    case HaltReason::Tls:
        return {Tr::tr("Paused: the broker's certificate was rejected."), {}};
    case HaltReason::Network:
        return {Tr::tr("Paused: connection lost."), {}};
    case HaltReason::RateLimited:
        return {Tr::tr("Paused: the broker's rate limit or quota is used up."), {}};
    case HaltReason::None:
    case HaltReason::Unavailable:
        break;
    }
    return {Tr::tr("Paused: the broker is not responding or is throttling requests."), {}};
}

} // namespace dlo::sentences
