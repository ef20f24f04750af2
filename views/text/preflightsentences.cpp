// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/text/preflightsentences.h"

#include "views/text/headersentences.h"
#include "views/text/sentences.h"
#include "views/text/sentencescontext.h"
#include "views/text/visibletext.h"
#include "views/text/changesentences.h"
#include "plan/savedplan.h"

#include <QLocale>
#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {
QString plainText(const PreflightReport &report)
{
    if (!report.destinationEncrypts)
        return Tr::tr("The payload was encrypted at rest and is sent as plaintext. It is unknown whether the "
                      "destination queue encrypts it at rest.");
    return *report.destinationEncrypts
        ? Tr::tr("The payload was encrypted at rest and is sent as plaintext. The destination queue encrypts it again, "
                 "but only if the broker has a key.")
        : Tr::tr("The payload was encrypted at rest and is sent as plaintext. The destination queue stores it "
                 "unencrypted.");
}

QString quotedNames(const QStringList &names)
{
    constexpr qsizetype most = 10;
    QStringList shown;
    for (const QString &name : names.first(std::min(most, names.size())))
        shown.append(Tr::tr("“%1”").arg(visible(name)));
    return shown.join(u", "_s) + (names.size() > most ? u", …"_s : QString());
}

QString withCount(const QString &name, qsizetype count)
{
    return u"%1 (%2)"_s.arg(name, QLocale().toString(count));
}

QString namesWithCounts(const QMap<QString, qsizetype> &counts)
{
    constexpr qsizetype most = 20;
    constexpr qsizetype longest = 100;
    QStringList parts;
    for (auto each = counts.cbegin(); each != counts.cend() && parts.size() < most; ++each)
        parts.append(withCount(visible(each.key().left(longest)), each.value()));
    return parts.join(u", "_s) + (counts.size() > most ? u", …"_s : QString());
}
} // namespace

QString groupCounts(const QMap<QString, qsizetype> &counts)
{
    QStringList parts;
    for (const auto &[group, count] : counts.asKeyValueRange())
        parts.append(withCount(groupName(group), count));
    return parts.join(u", "_s);
}

QString destinations(const PreflightReport &report)
{
    QStringList parts;
    for (const auto &[to, count] : report.destinations.asKeyValueRange())
        parts.append(withCount(destination({to.first, to.second}), count));
    return parts.isEmpty() ? QString() : Tr::tr("Destination: %1").arg(parts.join(u", "_s));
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

QString stillFailing(EpochMs latest)
{
    return Tr::tr("Messages are still failing (last seen: %1). Unless the cause is fixed, they will fail again.")
        .arg(ago(latest, QDateTime::currentMSecsSinceEpoch()));
}

QString effect(Effect effect, const PreflightReport &report)
{
    const auto number = [](qsizetype count) { return QLocale().toString(count); };
    switch (effect) {
    case Effect::LiveQueue:
        return Tr::tr("No queue is known to use this one as its DLQ. These may be live messages.");
    case Effect::Irreversible:
        return Tr::tr("This cannot be undone. The trash will not keep %Ln payload(s): encrypted, possibly encrypted, "
                      "or not provided by the broker.",
                      nullptr, int(report.irreversible));
    case Effect::SideEffects:
        return Tr::tr("Also deletes unselected dead letters of the same messages: %1.")
            .arg(groupCounts(report.alsoRemoved));
    case Effect::RemovalDeferred:
        return Tr::tr(
            "A sent message stays in the DLQ until you republish or delete the other message with its transaction ID.");
    case Effect::OtherMessages:
        return Tr::tr("This includes %Ln different message(s) that only share the transaction ID and will not be sent.",
                      nullptr, int(report.otherMessages));
    case Effect::NewQueue:
        return Tr::tr("The broker has no queue %1. Sending creates it, and it may have no consumers.")
            .arg(quotedNames(report.newQueues));
    case Effect::UnknownFields:
        return Tr::tr("Republishing drops fields that this version does not recognise: %1. Messages affected: %2. A "
                      "replay keeps these fields.")
            .arg(quotedNames(report.unknownFields), number(report.withUnknownFields));
    case Effect::NumbersMayBeRounded:
        return Tr::tr("The broker may have rounded long numbers in %Ln message(s).", nullptr, int(report.mayBeRounded))
            + u' '
            + (report.replayKeepsNumbers ? Tr::tr("A replay keeps the exact numbers.")
                                         : Tr::tr("If exact values matter, check them with the producer."));
    case Effect::JsonReprinted:
        return Tr::tr("The broker reprints JSON: keys are sorted, and decimals keep about 15 digits.");
    case Effect::StillOccurring:
        return Tr::tr("Cause still occurring (%1): %Ln unchanged message(s) may fail again.", nullptr,
                      int(report.stillOccurring))
            .arg(ago(report.lastOccurredAt, QDateTime::currentMSecsSinceEpoch()));
    case Effect::OrderUnchecked:
        return Tr::tr("Not checked: the original order. Source offsets are missing or were reused.");
    case Effect::MayOvertake:
        return Tr::tr("Not checked: whether this overtakes an older message. The list is incomplete or out of date.");
    case Effect::DestinationIsOtherDlq:
        return Tr::tr("The destination is a DLQ, so the messages may never reach a consumer.");
    case Effect::DestinationRoleUnchecked:
        return Tr::tr("Not checked: whether the destination is itself a DLQ.");
    case Effect::ViolatesSchema:
        return Tr::tr("The queue's JSON Schema rejects %Ln payload(s).", nullptr, int(report.schemaViolations))
            + (report.schemaExample.isEmpty() ? QString()
                                              : u' ' + Tr::tr("For example: %1").arg(visible(report.schemaExample)));
    case Effect::SchemaUnchecked:
        return Tr::tr("Not checked: %Ln payload(s) against the queue's JSON Schema. The payload or the schema cannot "
                      "be read as JSON.",
                      nullptr, int(report.schemaUnchecked));
    case Effect::FillsOneValue:
        return Tr::tr("Several messages lack %1, and all get the same value. Check that it is right for each of them.")
            .arg(quotedNames(report.filledFields));
    case Effect::AlreadyConsumed: {
        QMap<QString, qsizetype> counts;
        for (const ConsumerGroup &group : report.passedBy)
            counts[group.name] += group.deadLetters.value_or(0);
        return Tr::tr("Consumer groups of the DLQ have passed some of these records, and may have redriven them: %1.")
            .arg(groupCounts(counts));
    }
    case Effect::ServerRedriveUnchecked:
        return Tr::tr("Not checked: whether a server-side redrive of this DLQ is running.");
    case Effect::OrderAfterRedrive:
        return Tr::tr("The original order is unknown: messages that failed again after a redrive have lost their place "
                      "in the DLQ.");
    case Effect::MappingFindsNothing:
        return Tr::tr("The failure mapping finds no %1 in any message, so the copies have none.")
            .arg(quotedNames(report.emptyMappedFields));
    case Effect::Overtakes:
        return Tr::tr("Out of order: overtakes an older message in the DLQ.");
    case Effect::KeepsRetryState:
        return Tr::tr("Keeps this retry state, which may stop retries or hide the next error: %1.")
            .arg(namesWithCounts(report.keptRetryState));
    case Effect::ResetsRetryState:
        return Tr::tr("Resets this retry state: %1.").arg(namesWithCounts(report.resetRetryState));
    case Effect::Unordered:
        return Tr::tr("Order is not preserved: an older message may arrive after a newer one.");
    case Effect::SideEffectsUnchecked:
        return Tr::tr("Not checked: the queue has unreadable entries. Any of them may also be deleted, with no copy in "
                      "the trash.");
    case Effect::DestinationUnchecked:
        return Tr::tr("Not checked: whether the destination exists. If it does not, sending creates it.");
    case Effect::DestinationUnreadable:
        return Tr::tr("Not checked: whether the destination exists and accepts messages of this size. Its attributes "
                      "could not be read.");
    case Effect::AccountUnchecked:
        return Tr::tr("Not checked: the plan does not specify which account it is for.");
    case Effect::PresenceUnchecked:
        return Tr::tr("Not checked: whether the DLQ has changed since it was read.");
    case Effect::AllGroups:
        return Tr::tr("All consumer groups receive the copy.");
    case Effect::Unwrapped:
        return Tr::tr("Unwraps %Ln failure record(s): only the original message is sent.", nullptr,
                      int(report.unwrapped));
    case Effect::StripsHeaders:
        return Tr::tr("Removes these error and retry headers: %1.").arg(namesWithCounts(report.strippedHeaders));
    case Effect::DefaultDestination:
        return Tr::tr("Messages without a source queue go to the DLQ's default destination: %1.")
            .arg(namesWithCounts(report.defaultDestinations));
    case Effect::LiveMessage:
        return Tr::tr(
            "Also deletes the stored message itself. Consumer groups that have not read it yet will never receive it.");
    case Effect::PermissionUnchecked:
        return Tr::tr("Not checked: the permission to send. Without it, the messages stay in the DLQ.");
    case Effect::ReceivesOthers:
        return Tr::tr("A message must be received before it can be deleted. This temporarily hides other messages in "
                      "the queue and increases their receive count.");
    case Effect::NotAtomic:
        if (report.settlement == Settlement::MarkHandled)
            return Tr::tr("Publishes, then marks the original as redriven. The original stays on the broker.");
        return Tr::tr("Publishes, then deletes. If the delete fails, the original stays in the DLQ.");
    case Effect::MayDuplicate:
        return Tr::tr("If the response is lost, retrying may create a duplicate.");
    case Effect::PlainText:
        return plainText(report);
    case Effect::EncryptedAgain:
        return Tr::tr("Edited payloads are encrypted again with their key or codec, which may also set headers.");
    case Effect::MixedEncryption:
        return Tr::tr("These messages differ in what is encrypted. A value for a field that is missing or not "
                      "encrypted is sent as plain text.");
    case Effect::SentDecrypted:
        return Tr::tr("Encrypted payloads are sent as plain text. Anyone who can read the destination can read them.");
    case Effect::MovesEnvelope:
        return Tr::tr(
            "The broker has not decrypted the payload and sends the encrypted envelope unchanged. If the broker's key "
            "does not match, consumers receive the envelope, and an encrypting queue encrypts it a second time.");
    case Effect::OtherDestination:
        return Tr::tr("The destination differs from the source.");
    }
    return {};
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
        return Tr::tr("The message belongs to a different account from the one this connection is signed in to.");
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
        return Tr::tr("The broker does not report the source queue. Specify a destination.");
    case VerdictCode::SentBefore:
        return Tr::tr("The journal shows that this message, or one with the same origin, was already sent.");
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
        return {Tr::tr("Paused: the plan was created for a different account."),
                Tr::tr("Connect to that account. %1").arg(resume)};
    case HaltReason::SecondOperator:
        return {Tr::tr("Paused: someone else appears to be redriving the same messages."),
                Tr::tr("Agree who will continue. %1").arg(resume)};
    case HaltReason::OrderInDoubt:
        return {Tr::tr("Paused: the remaining messages would overtake one whose outcome is unknown."),
                Tr::tr("Resolve it first in “Unfinished actions”.") + u' ' + resume};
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
    case HaltReason::CanaryUnchecked:
        return {Tr::tr("Paused: could not check whether the canary failed again."),
                Tr::tr("Check the DLQ manually. %1").arg(resume)};
    case HaltReason::Journal:
        return {Tr::tr("Paused: the journal cannot be written. Nothing is sent without it."), {}};
    case HaltReason::Tls:
        return {Tr::tr("Paused: the broker's certificate was rejected."), {}};
    case HaltReason::None:
    case HaltReason::Network:
    case HaltReason::Unavailable:
    case HaltReason::RateLimited:
        break;
    }
    return {Tr::tr("Paused: the broker is not responding or is throttling requests."), {}};
}

} // namespace dlo::sentences
