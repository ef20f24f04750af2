// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/checkedmessage.h"

#include "base/core/messagememo.h"
#include "brokers/failures/retrystate.h"
#include "brokers/findingtypes.h"
#include "payload/fields/bodylayers.h"
#include "payload/chain/decoderchain.h"
#include "payload/fields/changedpaths.h"
#include "payload/fields/headerchanges.h"
#include "messages/diagnosis/culprits.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/diagnosis/remainingfault.h"
#include "base/json/jsonprecision.h"
#include "payload/document/envelope.h"
#include "redrive/fidelity.h"
#include "redrive/outcomes.h"

#include <QUuid>

namespace dlo {

namespace {

//! The list's own entry knows the failure cause already. It lacks a payload that was recovered or decrypted since.
LetterEntry entryOfChecked(const CheckedMessage &message, const PlannedLetters &letters)
{
    const Slice &payload = message.letter().payload;
    return letters.visit(message.row, [&]<typename Stored>(const Stored &stored) {
        if constexpr (std::is_same_v<Stored, LetterEntry>) {
            if (stored.payload() && stored.payload()->data() == payload.view().data())
                return stored;
        }
        return LetterEntry::of(message.letter());
    });
}

} // namespace

void CheckedMessage::prepare(const RedrivePlan &plan, const Rules &rules)
{
    const MessageMemo memo(plan.letters.memoOf(row));
    const DeadLetter planned = plan.letters[row];
    auto made = plan.requestFor(planned, rules.republish);
    if (made)
        return prepare(*std::move(made), rules);
    hasRequest = false;
    verdict.letter = planned.key();
    close(Outcome::Refused, made.error());
}

void CheckedMessage::prepare(RedriveRequest made, const Rules &rules)
{
    const MessageMemo memo(rules.plan->letters.memoOf(row));
    request = std::move(made);
    const RedrivePlan &part = rules.plan->partFor(row);
    const auto entry = [&] { return entryOfChecked(*this, rules.plan->letters); };
    request.isParking = part.to && rules.roles.value(part.to->queue, QueueRole::Unknown) == QueueRole::DeadLetter
        && request.mayPark(rules.can);
    verdict = request.verdict();
    isOpen = hasRequest = true;
    isKnown = rules.known.mayContain(verdict.letter);
    // A plan may leave out the payloads of a replay, and only those tell a job's UUID from a key.
    if (isSent() && (letter().payload.isPresent() || QUuid::fromString(letter().transactionId).isNull()))
        groupsInDoubt = rules.republish.keys().groupsInDoubt(letter());
    if (isSent()) {
        inspectCopy(rules.can);
        cautions
            = failures::cautionsFor(request.headers ? *request.headers : letter().headers, letter().payload.view());
    } else if (verdictOn(entry(), rules.republish.decoder()) != Diagnosis::Verdict::Blamed) {
        cautions = {&finding::looksValid};
    }
    if (request.action == RedriveAction::Replay) {
        checkSchema(QByteArray::fromRawData(letter().payload.view().data(), letter().payload.size()), rules);
        replayedRetryState = rules.republish.retryStateIn(letter().payload.view());
        discardedAfter = taskIn(letter().headers, letter().payload.view()).discardedAfter;
    }
    if (!request.pushes())
        return;
    message = prepareMessage(request, rules.can, rules.check, rules.key, rules.republish);
    const OutgoingMessage &content = message.content;
    verdict.newTransactionId = message.item.transactionId;
    isKnown = isKnown || (!message.originPrefix.isEmpty() && !rules.known.isEmpty());
    isChanged = content.payload != content.unedited;
    isPolled = rules.can.hasExchanges && failures::isPolled(content.ownHeaders, content.unedited);
    if (!message.item.isRestore)
        discardedAfter = taskIn(content.headers, content.payload).discardedAfter;
    dropsSecondFailure = failures::dropsSecondFailure(content.payload);
    checkSchema(content.isSentDecrypted ? request.payload : content.payload, rules);
    isMissed = part.change && request.payload == content.unedited && !request.headers
        && verdictOn(entry(), rules.republish.decoder()) != Diagnosis::Verdict::LooksValid;
    const auto chain = rules.republish.decoder().chainOf(letter());
    mayBeDecrypted = chain && chain->mayDecrypt() && letter().protection != Protection::Envelope;
    changesEnvelope = isChanged && request.payload != content.unedited && !chain
        && changesOnlyEnvelope(content.unedited, content.payload);
    isStillInvalid = isChanged && request.payload != content.unedited
        && request.destination().queue == letter().home().queue
        && remainingFault(entry(), request.payload, rules.republish.decoder());
    inspectEdit(part, rules);
    constexpr RedriveLanes::Row allCompared = 2000; // then a sample
    isNotCompared = isChanged && row >= allCompared && row % 97 != 0;
    if (!isChanged || isNotCompared)
        return;
    SchemaContext context = rules.republish.decoder().contextOf(letter(), queue());
    if (!part.constants.isEmpty())
        filled = filledFields(content.unedited, content.payload, context, part.constants,
                              expectationsFor(letter(), rules.republish.decoder()));
    context.spelling = part.spelling.orElse(context.spelling);
    if (isEdited() && !content.isSentDecrypted)
        spelling = doubtOfSpelling(content.unedited, content.payload, context);
}

void CheckedMessage::inspectCopy(const Capabilities &can)
{
    const DeadLetter &own = letter();
    // A broker that moves the message itself keeps it encrypted where the queue is (queen-http.md section 9).
    isPlainText = request.action == RedriveAction::Replay ? isMoved() && own.protection == Protection::DecryptedByBroker
                                                          : own.protection != Protection::Plain
            && (isMoved() || !own.protectionAssumed) && !envelope::looksLikeOne(request.payload);
    const bool isReprinted = payloadRuleOf(own, request.action, can).why == FateReason::BrokerReprints;
    mayBeRounded = isReprinted && (!own.payload.isPresent() || mayHaveRoundedNumbers(own.payload.view()));
}

void CheckedMessage::inspectEdit(const RedrivePlan &part, const Rules &rules)
{
    const OutgoingMessage &content = message.content;
    const MessageDecoder &decoder = rules.republish.decoder();
    if (letter().payload.isPresent() && request.payload != content.unedited) {
        changedPaths = dlo::changedPaths(content.unedited, request.payload, decoder.contextOf(letter(), queue()));
        if (part.replacesPayloads)
            damage = damageOfEdit(content.unedited, request.payload, letter(), decoder);
    }
    // A consumer may drop a header that was set, so only the payload shows that a message is untouched.
    if (isEdited())
        evidence = ChangeTraces::of(request, message, changedPaths, rules.can, rules.republish);
    if (!request.headers)
        return;
    changedPaths += changedHeaderPaths(content.ownHeaders, *request.headers);
    if (part.replacesPayloads && !damage)
        damage = damageOfHeaderEdit(content.ownHeaders, *request.headers, letter(), decoder);
}

void CheckedMessage::checkSchema(const QByteArray &payload, const Rules &rules)
{
    QStringList queues{verdict.letter.queue};
    if (queue() != verdict.letter.queue)
        queues += queue();
    if (rules.schemas && rules.schemas->hasAny(queues))
        schema = rules.schemas->check(queues, payload, rules.republish.decoder().contextOf(letter(), queue()));
}

void CheckedMessage::close(Outcome outcome, const LetterRefusal &why, const std::optional<Error> &error)
{
    verdict.outcome = outcome;
    verdict.code = why.code;
    verdict.detail = why.detail;
    verdict.error = error;
    verdict.letterGone = outcome == Outcome::Gone;
    isOpen = false;
}

void CheckedMessage::failToRead(Error error)
{
    error.mayHaveHappened = false;
    close(outcomeOf(error), {}, error);
}

bool CheckedMessage::isMoved() const
{
    return request.to && (request.destination() != letter().home() || !letter().address.partition);
}

bool CheckedMessage::isEdited() const
{
    return (isChanged && request.payload != message.content.unedited) || request.headers.has_value();
}

} // namespace dlo
