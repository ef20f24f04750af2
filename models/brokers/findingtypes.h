// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"

#include <array>

//! The findings that do not belong to one broker. Scripts depend on their codes.
namespace dlo::finding {

// Removal
inline constexpr FindingType liveQueue{
    .code = "live-queue",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .text = QT_TRANSLATE_NOOP("Finding", "No queue is known to use this one as its DLQ. These may be live messages."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "If it is a DLQ, mark it as one."),
    .option = "`mark QUEUE`"};
inline constexpr FindingType irreversible{.code = "irreversible",
                                          .level = FindingLevel::Harm,
                                          .mayBeNote = true,
                                          .text = QT_TRANSLATE_NOOP("Finding", "This cannot be undone."),
                                          .remedy = QT_TRANSLATE_NOOP("Finding", "Export the messages first."),
                                          .option = "`export --decrypted`"};
inline constexpr FindingType sideEffects{
    .code = "side-effects",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .isAlwaysShown = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Also deletes unselected dead letters of the same messages: %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Select those too.")};
inline constexpr FindingType otherMessages{
    .code = "other-messages",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "Deleting %Ln message(s) also deletes different messages that only share the transaction ID."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Select those too.")};
inline constexpr FindingType sideEffectsUnchecked{
    .code = "side-effects-unchecked",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP(
        "Finding", "The queue has unreadable entries. Any of them may also be deleted, with no copy in the trash."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Remove the unreadable entries first.")};
inline constexpr FindingType removalDeferred{
    .code = "removal-deferred",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP(
        "Finding",
        "A sent message stays in the DLQ until you republish or delete the other message with its transaction ID."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Correct what the other message is refused for.")};
inline constexpr FindingType liveMessage{
    .code = "live-message",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP(
        "Finding",
        "Also deletes the stored message itself. Consumer groups that have not read it yet will never receive it."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Keep the originals until every group has caught up."),
    .option = "`plan --keep-original`"};
inline constexpr FindingType presenceUnchecked{
    .code = "presence-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked: whether the DLQ has changed since it was read.")};

// Order
inline constexpr FindingType overtakes{
    .code = "overtakes",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::IndependentEvents,
    .needsList = true,
    .text
    = QT_TRANSLATE_N_NOOP("Finding", "Out of order: %Ln message(s) would overtake an older one that stays in the DLQ."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Select the older messages too, or discard them.")};
inline constexpr FindingType orderAfterRedrive{
    .code = "order-after-redrive",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::IndependentEvents,
    .needsList = true,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "The original order of %Ln message(s) is unknown: messages that failed again after a "
                                "redrive have lost their place in the DLQ."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Check their order, and send them one at a time.")};
inline constexpr FindingType orderUnchecked{
    .code = "order-unchecked",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "The original order is not certain."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Redrive the messages of one key separately, in the right order.")};
inline constexpr FindingType unordered{
    .code = "unordered",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Order is not preserved: an older message may arrive after a newer one."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Send them in order."),
    .option = "--keep-order"};
inline constexpr FindingType mayOvertake{
    .code = "may-overtake",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP(
        "Finding", "Not checked: whether this overtakes an older message. The list is incomplete or out of date.")};

// Destination
inline constexpr FindingType newQueue{
    .code = "new-queue",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "The broker has no queue %1. Sending would create it, and it may have no consumers."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Check the name of the destination."),
    .option = "`plan --to-queue QUEUE`"};
inline constexpr FindingType destinationIsOtherDlq{
    .code = "destination-is-other-dlq",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "The destination is a DLQ, so the messages may never reach a consumer."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Choose the queue that the consumer reads."),
    .option = "`plan --to-queue QUEUE`"};
inline constexpr FindingType sourceNotKept{
    .code = "source-not-kept",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "%Ln message(s) have no room for a header that keeps their source queue or error."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Check the destination when you redrive them later.")};
inline constexpr FindingType allGroups{
    .code = "all-groups",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::ToleratesRepeats,
    .text = QT_TRANSLATE_NOOP("Finding", "Every consumer group of “%1” gets the copy."),
    .remedy = QT_TRANSLATE_NOOP("Finding",
                                "If they cannot handle a duplicate, choose a queue that only the failed group reads."),
    .option = "`plan --action republish --to-queue QUEUE`"};
inline constexpr FindingType defaultDestination{
    .code = "default-destination",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Messages without a source queue go to the DLQ's default destination: %1.")};
inline constexpr FindingType destinationUnchecked{.code = "destination-unchecked",
                                                  .level = FindingLevel::Note,
                                                  .isUnchecked = true,
                                                  .text
                                                  = QT_TRANSLATE_NOOP("Finding", "Not checked: whether “%1” exists.")};
inline constexpr FindingType accountUnchecked{
    .code = "account-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked: the plan does not specify which cluster or account it is for.")};
inline constexpr FindingType serverRedriveUnchecked{
    .code = "server-redrive-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked: whether a server-side redrive of this DLQ is running.")};

// Content
inline constexpr FindingType violatesSchema{
    .code = "violates-schema",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "The queue's JSON Schema rejects %Ln payload(s)."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Repair them, or correct the schema.")};
inline constexpr FindingType stillInvalid{
    .code = "still-invalid",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln changed payload(s) would still break the rule that they failed on."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Correct the change.")};
inline constexpr FindingType schemaUnchecked{
    .code = "schema-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "Not checked: %Ln payload(s) against the queue's JSON Schema. The payload or the "
                                "schema cannot be read as JSON.")};
inline constexpr FindingType fillsOneValue{
    .code = "fills-one-value",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding", "Several messages would get the same value for %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "If each needs its own, look the values up in a CSV file."),
    .option = "`plan --lookup FILE`"};
inline constexpr FindingType unknownFields{
    .code = "unknown-fields",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "Republishing drops fields of %Ln message(s) that this version does not recognise: %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "A replay keeps these fields."),
    .option = "`plan --action replay`"};
inline constexpr FindingType numbersMayBeRounded{
    .code = "numbers-may-be-rounded",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding",
        "The broker may have rounded long numbers in %Ln message(s), and their exact values cannot be read."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding",
        "Reading them needs an admin credential and the original message. Otherwise, check them with the producer.")};
inline constexpr FindingType mappingFindsNothing{
    .code = "mapping-finds-nothing",
    .level = FindingLevel::Harm,
    .text
    = QT_TRANSLATE_NOOP("Finding", "The failure mapping finds no %1 in any message, so the copies would have none."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Correct the connection's failure mapping.")};
inline constexpr FindingType unmappedFailure{
    .code = "unmapped-failure",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln message(s) have failure data that this mapping would read: %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Accept the mapping, and select the messages again."),
    .option = "`mapping QUEUE --accept`"};
inline constexpr FindingType keyRestored{
    .code = "key-restored",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "Sends %Ln message(s) with the original key, which is in a header.")};
inline constexpr FindingType keyLost{
    .code = "key-lost",
    .level = FindingLevel::Harm,
    .text
    = QT_TRANSLATE_N_NOOP("Finding", "The framework replaced the key of %Ln message(s) with their partition number."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "If consumers need the key, edit each message and set record.key.")};
inline constexpr FindingType taskExpired{
    .code = "task-expired",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "Workers would discard %Ln task(s): the expires header or max_age option has run out."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Change it in the editor, or delete the tasks.")};
inline constexpr FindingType secondRecord{
    .code = "second-record",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "Laravel also keeps %Ln job(s) in failed_jobs, from where queue:retry would run them again."),
    .remedy
    = QT_TRANSLATE_NOOP("Finding", "After the redrive, remove them there with “php artisan queue:forget UUID”.")};
inline constexpr FindingType base64Guessed{
    .code = "base64-guessed",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "The queue's messages do not confirm the Base64 padding or alphabet of %Ln edited message(s)."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Try one message first. A change file can state the style."),
    .option = "--canary 1"};
inline constexpr FindingType keepsRetryState{
    .code = "keeps-retry-state",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Keeps this retry state, which may stop retries or hide the next error: %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding",
                                "Add the line “reset = NAME” or “strip = NAME” to the connection's failure mapping.")};
inline constexpr FindingType replaysRetryState{
    .code = "replays-retry-state",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding", "A replay keeps the used attempts in %1, so the job may not be run."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Republish instead, which resets them."),
    .option = "`plan --action republish`"};
inline constexpr FindingType resetsRetryState{.code = "resets-retry-state",
                                              .level = FindingLevel::Note,
                                              .text = QT_TRANSLATE_NOOP("Finding", "Resets this retry state: %1.")};
inline constexpr FindingType unwrapped{
    .code = "unwrapped",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "Unwraps %Ln failure record(s): only the original message is sent.")};
inline constexpr FindingType stripsHeaders{
    .code = "strips-headers",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Removes these error and retry headers: %1.")};

// Encryption
inline constexpr FindingType plainText{
    .code = "plain-text",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::AcceptsPlainText,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "The payloads of %Ln message(s) were encrypted at rest and would be sent as plaintext."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Choose a destination that encrypts, or turn its encryption on.")};
inline constexpr FindingType sentDecrypted{
    .code = "sent-decrypted",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP(
        "Finding", "Encrypted payloads are sent as plain text. Anyone who can read the destination can read them."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Turn plain text off to encrypt them again.")};
inline constexpr FindingType mixedEncryption{
    .code = "mixed-encryption",
    .level = FindingLevel::Harm,
    .question = Question::AcceptsPlainText,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "These messages differ in what is encrypted. A value for a field that is missing or not "
                              "encrypted would be sent as plain text."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Repair each kind of message separately.")};
inline constexpr FindingType movesEnvelope{
    .code = "moves-envelope",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP(
        "Finding",
        "The broker has not decrypted the payload and sends the encrypted envelope unchanged. If the broker's key does "
        "not match, consumers receive the envelope, and an encrypting queue encrypts it a second time."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Republish with your key instead."),
    .option = "`plan --action republish`"};

// Duplicates and repeat failures
inline constexpr FindingType alreadyConsumed{
    .code = "already-consumed",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::ToleratesRepeats,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "The DLQ's consumer group %1 has read %Ln of these record(s). It may only have "
                                "logged them, or may have processed them."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Ask its owner whether they were processed.")};
inline constexpr FindingType failedAgain{
    .code = "failed-again",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "%Ln unchanged message(s) already failed again after a redrive, within the last hour."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Fix the messages or their consumer, then try one message first.")};
inline constexpr FindingType causeFailedAgain{
    .code = "cause-failed-again",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "A redriven message with the same cause as %Ln unchanged message(s) failed again "
                                "within the last hour."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Fix the messages or their consumer, then try one message first.")};
inline constexpr FindingType redriveLoop{
    .code = "redrive-loop",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln message(s) already failed after three or more redrives."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Fix the cause first.")};
inline constexpr FindingType changedTwice{
    .code = "changed-twice",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "%Ln message(s) already got this change in an earlier redrive, and would get it twice."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Resume that run, or redrive them without the change.")};
inline constexpr FindingType mayChangeTwice{
    .code = "may-change-twice",
    .level = FindingLevel::Harm,
    .text
    = QT_TRANSLATE_N_NOOP("Finding", "%Ln message(s) may already have this change, which would alter them again."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Check their values, and redrive those that have it without the change.")};
inline constexpr FindingType repeatFailure{
    .code = "repeat-failure",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "%Ln message(s) failed again after a redrive. A remembered decision does not send them again."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Redrive, fix or delete them yourself.")};
inline constexpr FindingType deleteUndone{
    .code = "delete-undone",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "%Ln message(s) were restored or reopened. A remembered decision does not delete them again."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Redrive, fix or delete them yourself.")};
inline constexpr FindingType noDeadLetterQueue{
    .code = "no-dead-letter-queue",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding", "A message that fails again in “%1” may reach no DLQ."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Give the queue a DLQ first.")};
inline constexpr FindingType canaryUnverifiable{
    .code = "canary-unverifiable",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "The run may pause after its canary, because %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Correct that first, or send without a canary."),
    .option = "--canary 0"};
inline constexpr FindingType canaryDuration{
    .code = "canary-duration",
    .isAlwaysShown = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Verifying the canary can take %1, plus the time for any backlog.")};
inline constexpr FindingType pacingLimited{
    .code = "pacing-limited",
    .level = FindingLevel::Note,
    .isAlwaysShown = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Pacing is limited in “%1”."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Start the consumer, or send everything without pacing."),
    .option = "--unpaced"};
inline constexpr FindingType resendLimit{
    .code = "resend-limit",
    .level = FindingLevel::Note,
    .isAlwaysShown = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Unless you resume it, the run sends a failing message at most %1 times.")};
inline constexpr FindingType repeatedCopy{
    .code = "repeated-copy",
    .level = FindingLevel::Harm,
    .question = Question::ToleratesRepeats,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln message(s) failed again. Other consumers would get yet another copy."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Redrive them once the consumer has recovered.")};
inline constexpr FindingType newerRecord{
    .code = "newer-record",
    .level = FindingLevel::Harm,
    .question = Question::IndependentEvents,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "%Ln message(s) may be out of date: a newer event for the same %2 was processed or is "
                                "waiting in “%1”."),
    .remedy
    = QT_TRANSLATE_NOOP("Finding", "Compare them with the newer events, and discard those that are out of date.")};
inline constexpr FindingType olderRecord{
    .code = "older-record",
    .level = FindingLevel::Harm,
    .question = Question::IndependentEvents,
    .needsList = true,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "%Ln message(s) would reach “%1” before an older event for the same %2, which stays in the DLQ."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Select the older events too, or discard them.")};
inline constexpr FindingType newerUnchecked{
    .code = "newer-unchecked",
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked in full: whether “%1” has had newer events for these messages.")};
inline constexpr FindingType newerUnread{
    .code = "newer-unread",
    .level = FindingLevel::Harm,
    .question = Question::IndependentEvents,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "%Ln message(s) may be out of date: not all later messages of “%1” could be read."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding", "Use a credential that may read the queue's messages, or check them with the producer.")};
inline constexpr FindingType idempotencyKey{
    .code = "idempotency-key",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::ToleratesRepeats,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "“%1” may have done the work for %Ln message(s) before it failed, and may recognise a "
                                "repeat only by the producer's transaction ID."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Republish them, which keeps that ID as soon as the broker accepts it.")};
inline constexpr FindingType compacted{
    .code = "compacted",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::IndependentEvents,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "“%1” is compacted. Each copy replaces the latest value of its key, which may be newer."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Check that the keys have no newer values.")};
inline constexpr FindingType originalAndCopy{
    .code = "original-and-copy",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "%Ln message(s) repeat an event that is selected too, or that was already processed."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Compare them, and discard the repeats.")};
inline constexpr FindingType looksValid{
    .code = "looks-valid",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "The error of %Ln message(s) seems to be about another message, as in a failed batch."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Redrive them unchanged.")};
inline constexpr FindingType identicalSent{
    .code = "identical-sent",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP(
        "Finding",
        "Identical messages were sent or deleted before. If the broker has crashed since, these may be the same ones."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Check with the consumer how many it has received.")};

// Changes
inline constexpr FindingType changesNothing{
    .code = "changes-nothing",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "The change has no effect on %Ln message(s)."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Correct the change, or select only the messages that it fits.")};
inline constexpr FindingType changesEnvelope{
    .code = "changes-envelope",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding", "The change applies to the envelope, not to the message inside it."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding", "To change the message, edit it in the decoded view, or list decoders in a change file.")};
inline constexpr FindingType damagedEdit{
    .code = "damaged-edit",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln edited payload(s) seem to have been damaged by a script or an editor."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Edit them again with a tool that keeps long numbers and UTF-8 intact.")};
inline constexpr FindingType changedPaths{.code = "changed-paths",
                                          .level = FindingLevel::Note,
                                          .isAlwaysShown = true,
                                          .text = QT_TRANSLATE_NOOP("Finding", "Changed: %1.")};

inline constexpr FindingType waiting{
    .code = "waiting",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "It was decided that %Ln message(s) wait until %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "If the wait is over, forget that decision.")};

// Team
inline constexpr FindingType teamUnreachable{
    .code = "team-unreachable",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "The team database cannot be reached. A colleague may have sent these messages, "
                              "or decided otherwise."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Wait until it is back, or agree with your colleagues who sends.")};
inline constexpr FindingType colleagueSending{
    .code = "colleague-sending",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%1 on %2 is working on %Ln of these message(s) now."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Wait for that run to end.")};
inline constexpr FindingType colleagueWaiting{
    .code = "colleague-waiting",
    .level = FindingLevel::Harm,
    .text
    = QT_TRANSLATE_N_NOOP("Finding", "%1 on %2 has a paused or waiting run for the failure cause of %Ln message(s)."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Leave them to that run, or ask for it to be stopped.")};
inline constexpr FindingType colleagueUnfinished{
    .code = "colleague-unfinished",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%1 may already have sent %Ln message(s): an action on %2 is unfinished."),
    .remedy = QT_TRANSLATE_NOOP("Finding",
                                "Ask them to start the program and resolve it. If you allow this, you take the "
                                "messages over, and some may arrive twice.")};

// Consumer groups
inline constexpr FindingType blockedPartition{
    .code = "blocked-partition",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "Consumer group “%1” is blocked in partition “%2”. %Ln redriven message(s) will wait "
                                "behind the blocking message."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Unblock the consumer first. The Consumer groups tab shows the message.")};
inline constexpr FindingType conflatingGroup{
    .code = "conflating-group",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::IndependentEvents,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "Consumer group “%1” conflates: it receives only the newest message of a partition. "
                                "%Ln redriven message(s) can hide a newer message, or each other."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding", "Let the group catch up, and redrive only what is still the latest state of its partition.")};
inline constexpr FindingType groupMissing{
    .code = "group-missing",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "Consumer group “%1”, in which %Ln message(s) failed, no longer reads “%2”. If it "
                                "subscribes again to new messages only, it never receives the copies."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Start its consumer first.")};
inline constexpr FindingType checkFailed{
    .code = "check-failed",
    .level = FindingLevel::Harm,
    .text
    = QT_TRANSLATE_N_NOOP("Finding",
                          "The broker did not answer a check of “%1”. %Ln message(s) might be processed twice, or "
                          "undo newer events."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Try again when the broker responds.")};
inline constexpr FindingType groupsUnchecked{
    .code = "groups-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked: which consumer groups read “%1”. Each of them gets the copy.")};

// Server-side redrives
inline constexpr FindingType expiresOnArrival{
    .code = "expires-on-arrival",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "%Ln message(s) will be lost on arrival: older than the destination's retention period."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Export first, or republish instead."),
    .option = "`plan --action republish`"};
inline constexpr FindingType expiryUnknown{
    .code = "expiry-unknown",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "Expiry could not be checked for %Ln message(s)."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Export first, or republish instead."),
    .option = "`plan --action republish`"};
inline constexpr FindingType expiryNotCounted{
    .code = "expiry-not-counted",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP(
        "Finding",
        "Messages older than the destination's retention period are lost on arrival. They were not all counted."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Export first, or republish instead."),
    .option = "`plan --action republish`"};
inline constexpr FindingType readOnly{
    .code = "read-only",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "The redrive cannot be started on this connection."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Use a connection that may write, or unlock this one."),
    .option = "--unlock NAME"};

inline constexpr std::array all{&liveQueue,
                                &irreversible,
                                &sideEffects,
                                &otherMessages,
                                &sideEffectsUnchecked,
                                &removalDeferred,
                                &liveMessage,
                                &presenceUnchecked,
                                &overtakes,
                                &orderAfterRedrive,
                                &orderUnchecked,
                                &unordered,
                                &mayOvertake,
                                &newQueue,
                                &destinationIsOtherDlq,
                                &sourceNotKept,
                                &allGroups,
                                &defaultDestination,
                                &destinationUnchecked,
                                &accountUnchecked,
                                &serverRedriveUnchecked,
                                &violatesSchema,
                                &stillInvalid,
                                &schemaUnchecked,
                                &fillsOneValue,
                                &unknownFields,
                                &numbersMayBeRounded,
                                &mappingFindsNothing,
                                &unmappedFailure,
                                &keyRestored,
                                &keyLost,
                                &taskExpired,
                                &secondRecord,
                                &base64Guessed,
                                &keepsRetryState,
                                &replaysRetryState,
                                &resetsRetryState,
                                &unwrapped,
                                &stripsHeaders,
                                &plainText,
                                &sentDecrypted,
                                &mixedEncryption,
                                &movesEnvelope,
                                &alreadyConsumed,
                                &failedAgain,
                                &causeFailedAgain,
                                &redriveLoop,
                                &changedTwice,
                                &mayChangeTwice,
                                &repeatFailure,
                                &deleteUndone,
                                &noDeadLetterQueue,
                                &canaryUnverifiable,
                                &canaryDuration,
                                &pacingLimited,
                                &resendLimit,
                                &repeatedCopy,
                                &newerRecord,
                                &olderRecord,
                                &newerUnchecked,
                                &newerUnread,
                                &idempotencyKey,
                                &compacted,
                                &originalAndCopy,
                                &looksValid,
                                &identicalSent,
                                &changesNothing,
                                &changesEnvelope,
                                &damagedEdit,
                                &changedPaths,
                                &waiting,
                                &teamUnreachable,
                                &colleagueSending,
                                &colleagueWaiting,
                                &colleagueUnfinished,
                                &blockedPartition,
                                &conflatingGroup,
                                &groupMissing,
                                &checkFailed,
                                &groupsUnchecked,
                                &expiresOnArrival,
                                &expiryUnknown,
                                &expiryNotCounted,
                                &readOnly};

} // namespace dlo::finding
