// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/preflightreport.h"

#include "payload/envelope.h"
#include "redrive/preconditions.h"
#include "json/jsonprecision.h"
#include "redrive/fidelity.h"
#include "core/errorcode.h"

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
    add(Effect::AllGroupsSeeCopy, !can.deadLetterQueues); // the others have no groups
    add(Effect::PermissionUnchecked, can.deadLetterQueues && can.settlement == Settlement::Delete);
    add(Effect::DestinationChanged, moved && (!can.deadLetterQueues || !letter.sourceQueue.isEmpty()));
    // A broker that moves the message itself keeps it encrypted where the queue is (queen-http.md section 9).
    add(Effect::TravelsInPlainText,
        replay ? moved && letter.protection == Protection::DecryptedByBroker
               : letter.protection != Protection::Plain && (moved || !letter.protectionAssumed)
                && !envelope::looksLikeOne(request.payload));
    add(Effect::MovesEnvelope,
        replay && (letter.protection == Protection::Envelope || letter.protection == Protection::DecryptedHere));
    const bool reprints = payloadRuleOf(letter, request.action, can).why == FateReason::BrokerReprints;
    add(Effect::ReprintsJson, reprints);
    add(Effect::RoundsNumbers,
        reprints && (!letter.payload.isPresent() || mayHaveRoundedNumbers(letter.payload.view())));
    add(Effect::NotAtomic, replay ? can.replay == ReplayKind::PushThenDelete : request.removes());
    // Our own pushes carry an id that the broker knows again; its own old replay does not (3.1).
    add(Effect::MayDuplicateOnRetry, replay && can.replay == ReplayKind::PushThenDelete);
}
} // namespace

std::set<Effect> effectsOf(const RedriveRequest &request, const Capabilities &can)
{
    std::set<Effect> effects;
    if (request.action != RedriveAction::Remove)
        addCopyEffects(effects, request, can);
    if (preconditions::reach(can, request.action, request.removeOriginal) == RemovalReach::LiveMessage)
        effects.insert(Effect::LiveMessageGoes);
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
    switch (effect) {
    case Effect::LiveQueue:
        return codeName(ErrorCode::LiveQueue);
    case Effect::Irreversible:
        return u"irreversible"_s;
    case Effect::OtherGroupsRowsGo:
        return u"side-effects"_s;
    case Effect::OtherMessagesGo:
        return u"other-messages"_s;
    case Effect::LiveMessageGoes:
        return u"live-message"_s;
    case Effect::CreatesQueue:
        return u"new-queue"_s;
    case Effect::DropsFields:
        return u"unknown-fields"_s;
    case Effect::RoundsNumbers:
        return u"numbers-may-be-rounded"_s;
    case Effect::ReprintsJson:
        return u"json-reprinted"_s;
    case Effect::StillOccurring:
        return u"still-occurring"_s;
    case Effect::OrderUnchecked:
        return u"order-unchecked"_s;
    case Effect::Unordered:
        return u"unordered"_s;
    case Effect::MayOvertake:
        return u"may-overtake"_s;
    case Effect::DestinationIsDlq:
        return u"destination-is-other-dlq"_s;
    case Effect::DestinationRoleUnchecked:
        return u"destination-role-unchecked"_s;
    case Effect::ViolatesSchema:
        return u"violates-schema"_s;
    case Effect::FillsOneValue:
        return u"fills-one-value"_s;
    case Effect::AlreadyConsumed:
        return u"already-consumed"_s;
    case Effect::SchemaUnchecked:
        return u"schema-unchecked"_s;
    case Effect::ServerRedriveUnchecked:
        return u"server-redrive-unchecked"_s;
    case Effect::OrderAfterRedrive:
        return u"order-after-redrive"_s;
    case Effect::MappingFindsNothing:
        return u"mapping-finds-nothing"_s;
    case Effect::Overtakes:
        return u"overtakes"_s;
    case Effect::KeepsRetryState:
        return u"keeps-retry-state"_s;
    case Effect::ResetsRetryState:
        return u"resets-retry-state"_s;
    case Effect::TravelsInPlainText:
        return u"plain-text"_s;
    case Effect::EncryptedAgain:
        return u"encrypted-again"_s;
    case Effect::MixedEncryption:
        return u"mixed-encryption"_s;
    case Effect::SentDecrypted:
        return u"sent-decrypted"_s;
    case Effect::MovesEnvelope:
        return u"moves-envelope"_s;
    case Effect::SideEffectsUnchecked:
        return u"side-effects-unchecked"_s;
    case Effect::DestinationUnchecked:
        return u"destination-unchecked"_s;
    case Effect::DestinationUnreadable:
        return u"destination-unreadable"_s;
    case Effect::AccountUnchecked:
        return u"account-unchecked"_s;
    case Effect::AllGroupsSeeCopy:
        return u"all-groups"_s;
    case Effect::Unwrapped:
        return u"unwrapped"_s;
    case Effect::StripsHeaders:
        return u"strips-headers"_s;
    case Effect::DefaultDestination:
        return u"default-destination"_s;
    case Effect::MayDuplicateOnRetry:
        return u"may-duplicate"_s;
    case Effect::PresenceUnchecked:
        return u"presence-unchecked"_s;
    case Effect::PermissionUnchecked:
        return u"permission-unchecked"_s;
    case Effect::ReceivesOthers:
        return u"receives-others"_s;
    case Effect::NotAtomic:
        return u"not-atomic"_s;
    case Effect::DestinationChanged:
        return u"other-destination"_s;
    }
    return {};
}

} // namespace dlo
