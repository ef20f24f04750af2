// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/preflightreport.h"

#include "payload/envelope.h"
#include "redrive/preconditions.h"
#include "json/jsonprecision.h"
#include "redrive/fidelity.h"
#include "core/enumcodes.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
void addCopyEffects(std::set<Effect> &effects, const RedriveRequest &request, const Capabilities &can)
{
    const DeadLetter &letter = request.letter;
    const bool replay = request.action == RedriveAction::Replay;
    const bool moved = request.destination() != letter.home() || (request.to && !letter.address.partition);
    const auto add = [&effects](Effect effect, bool holds) {
        if (holds)
            effects.insert(effect);
    };
    add(Effect::AllGroups, !can.deadLetterQueues); // the others have no groups
    add(Effect::PermissionUnchecked, can.deadLetterQueues && can.settlement == Settlement::Delete);
    add(Effect::OtherDestination, moved && (!can.deadLetterQueues || !letter.sourceQueue.isEmpty()));
    // A broker that moves the message itself keeps it encrypted where the queue is (queen-http.md section 9).
    add(Effect::PlainText,
        replay ? moved && letter.protection == Protection::DecryptedByBroker
               : letter.protection != Protection::Plain && (moved || !letter.protectionAssumed)
                && !envelope::looksLikeOne(request.payload));
    add(Effect::MovesEnvelope,
        replay && (letter.protection == Protection::Envelope || letter.protection == Protection::DecryptedHere));
    const bool reprints = payloadRuleOf(letter, request.action, can).why == FateReason::BrokerReprints;
    add(Effect::JsonReprinted, reprints);
    add(Effect::NumbersMayBeRounded,
        reprints && (!letter.payload.isPresent() || mayHaveRoundedNumbers(letter.payload.view())));
    add(Effect::NotAtomic, replay ? can.replay == ReplayKind::PushThenDelete : request.removes());
    // Our own pushes carry an id that the broker knows again; its own old replay does not (3.1).
    add(Effect::MayDuplicate, replay && can.replay == ReplayKind::PushThenDelete);
}
} // namespace

std::set<Effect> effectsOf(const RedriveRequest &request, const Capabilities &can)
{
    std::set<Effect> effects;
    if (request.action != RedriveAction::Remove)
        addCopyEffects(effects, request, can);
    if (preconditions::reach(can, request.action, request.removeOriginal) == RemovalReach::LiveMessage)
        effects.insert(Effect::LiveMessage);
    // What else an acknowledgement costs depends on the queue: Broker::preview() says it.
    if (request.removes() && can.deadLetterQueues && can.settlement == Settlement::Delete)
        effects.insert(Effect::ReceivesOthers);
    return effects;
}

void PreflightReport::count(const OutgoingMessage &message, const QString &queue)
{
    if (message.isUnwrapped) {
        if (unwrapped++ == 0)
            emptyMappedFields = message.emptyMappedFields;
        emptyMappedFields.removeIf(
            [&message](const QString &name) { return !message.emptyMappedFields.contains(name); });
        if (emptyMappedFields.isEmpty())
            effects.erase(Effect::MappingFindsNothing);
        else
            effects.insert(Effect::MappingFindsNothing);
        effects.insert(Effect::Unwrapped);
    }
    for (const QString &name : message.stripped) {
        ++strippedHeaders[name];
        effects.insert(Effect::StripsHeaders);
    }
    for (const QString &name : message.resetInHeaders + message.resetInPayload) {
        ++resetRetryState[name];
        effects.insert(Effect::ResetsRetryState);
    }
    for (const QString &name : message.notReset) {
        ++keptRetryState[name];
        effects.insert(Effect::KeepsRetryState);
    }
    resetsPayloads = resetsPayloads || !message.resetInPayload.isEmpty();
    if (message.usesDefaultDestination) {
        ++defaultDestinations[queue];
        effects.insert(Effect::DefaultDestination);
    }
}

qsizetype PreflightReport::warnings() const
{
    return std::ranges::count_if(effects, isWarning) + std::ssize(notes)
        - std::ranges::count(notes, ActionNote::Level::Info, &ActionNote::level);
}

QStringList PreflightReport::toConfirm() const
{
    QStringList texts;
    for (const ActionNote &note : notes) {
        if (note.level == ActionNote::Level::Confirm)
            texts.append(note.text);
    }
    return texts;
}

qsizetype PreflightReport::forceable(RedriveAction action) const
{
    if (action == RedriveAction::Replay)
        return 0;
    return refusals.value({VerdictCode::SideEffectsUnknown}) + refusals.value({VerdictCode::SharedId});
}

QString codeName(Effect effect)
{
    return enumCodes<Effect>().at(qsizetype(effect));
}

} // namespace dlo
