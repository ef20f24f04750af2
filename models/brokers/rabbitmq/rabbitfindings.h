// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"

#include <array>

//! What only RabbitMQ's preview reports.
namespace dlo::rabbitmq::findings {

// Routing
inline constexpr FindingType routingKeyChanged{
    .code = "routing-key-changed",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::IgnoresRoutingKey,
    .text = QT_TRANSLATE_N_NOOP("Finding", "Replaces the routing key “%1” with “%2” in %Ln message(s)."),
    .remedy
    = QT_TRANSLATE_NOOP("Finding", "If the consumer depends on the key, choose the exchange and routing key yourself."),
    .option = "--to-exchange and --routing-key"};
inline constexpr FindingType routeInferred{
    .code = "route-inferred",
    .level = FindingLevel::Harm,
    .mayBeNote = true,
    .question = Question::IgnoresRoutingKey,
    .text = QT_TRANSLATE_NOOP(
        "Finding", "A retry or delay queue may have replaced the routing key, so the original one is uncertain."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "If the consumer depends on it, enter it."),
    .option = "--routing-key KEY"};
inline constexpr FindingType otherQueues{
    .code = "other-queues",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding", "These queues also get a copy: %1."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Leave the exchange and routing key empty to reach only the destination.")};
inline constexpr FindingType routingKeyDenied{
    .code = "routing-key-denied",
    .level = FindingLevel::Harm,
    .question = Question::IgnoresRoutingKey,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "This user may not write to “%1” with some of the routing keys. Those messages get "
                              "another exchange and key, or are refused."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Ask for the topic permission to write with these keys.")};
inline constexpr FindingType exchangeChanged{
    .code = "exchange-changed",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "Publishes %Ln message(s) through “%1” with routing keys such as “%2”.")};
inline constexpr FindingType otherExchange{
    .code = "other-exchange",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP(
        "Finding",
        "This user may not write to amq.default. Publishes through “%1”, with a key that routes only to “%2”.")};
inline constexpr FindingType originalRoute{
    .code = "original-route",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Publishes with the original exchange and routing key.")};
inline constexpr FindingType defaultExchange{
    .code = "default-exchange",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP(
        "Finding",
        "Publishes through the default exchange: only the destination gets a copy, with its name as the routing key.")};
inline constexpr FindingType addsBcc{.code = "adds-bcc",
                                     .level = FindingLevel::Note,
                                     .text
                                     = QT_TRANSLATE_NOOP("Finding",
                                                         "Adds the original routing key as BCC and x-dlo-routing-key, "
                                                         "so that a message that fails again returns to the DLQ.")};
inline constexpr FindingType recordsRoute{
    .code = "records-route",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Sets the headers x-dlo-original-exchange and x-dlo-original-routing-key.")};
inline constexpr FindingType routeUnchecked{
    .code = "route-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked: which queues the chosen exchange and routing key reach.")};

// Repeat failures
inline constexpr FindingType secondDeathLost{
    .code = "second-death-lost",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln message(s) will be lost if they fail again in “%1”."),
    .remedy
    = QT_TRANSLATE_NOOP("Finding", "Give the queue a dead-letter exchange that routes these messages to a DLQ.")};
inline constexpr FindingType secondDeathDiffers{
    .code = "second-death-differs",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "If they fail again in “%1”, %Ln message(s) take another path than the first time."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding", "Choose the original exchange and routing key, or set a dead-letter routing key on the queue."),
    .option = "--to-exchange and --routing-key"};
inline constexpr FindingType secondDeathUnchecked{
    .code = "second-death-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked: whether a message that fails again in “%1” returns to a DLQ.")};

// Destination
inline constexpr FindingType resourceAlarm{
    .code = "resource-alarm",
    .level = FindingLevel::Note,
    .text
    = QT_TRANSLATE_NOOP("Finding", "The broker has a memory or disk alarm. Nothing can be published until it clears."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Wait until it has cleared.")};
inline constexpr FindingType destinationFull{
    .code = "destination-full",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "“%1” has room for %2 of %Ln message(s). Publishing stops when it is full."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Limit the rate to what its consumers process, or raise its length limit."),
    .option = "--rate N"};
inline constexpr FindingType lengthLimit{
    .code = "length-limit",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "“%1” has a length limit. Publishing stops if it becomes full.")};
inline constexpr FindingType alarmUnchecked{
    .code = "alarm-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding", "Not checked: whether the broker has a memory or disk alarm.")};
inline constexpr FindingType roomUnchecked{
    .code = "room-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP(
        "Finding", "Not checked: whether “%1” has a length limit. A full queue may drop its oldest messages.")};
inline constexpr FindingType sizeUnchecked{
    .code = "size-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "Not checked: whether the server accepts %Ln message(s) over its default limit of 16 MiB.")};

// Copies
inline constexpr FindingType userIdMoved{
    .code = "user-id-moved",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding",
        "Moves the user_id of %Ln message(s) to the header x-dlo-user-id, because RabbitMQ refuses another user's ID."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "If the consumer checks it, connect as that user.")};
inline constexpr FindingType expires{
    .code = "expires",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "%Ln message(s) will expire if not consumed in time: the expiration property is set."),
    .remedy
    = QT_TRANSLATE_NOOP("Finding", "Make sure that the consumer is running, or remove the property in the editor.")};
inline constexpr FindingType taskExpired{
    .code = "task-expired",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "Workers will discard %Ln task(s): the expires header or max_age option has run out."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Change it in the editor, or leave them out.")};
inline constexpr FindingType amqp10{
    .code = "amqp-1-0",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "AMQP 1.0 is in use. The copy of a message that was published with it loses fields such "
                              "as subject, to and group-sequence, and other fields change their type."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "If the consumer needs them, move the messages with an AMQP 1.0 client.")};
inline constexpr FindingType amqp10Unchecked{
    .code = "amqp-1-0-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text
    = QT_TRANSLATE_NOOP("Finding",
                        "Not checked: whether AMQP 1.0 is in use. The copy of an AMQP 1.0 message loses fields. To see "
                        "its clients, the user needs the tag “monitoring”, and the server its statistics.")};
inline constexpr FindingType ccMoved{
    .code = "cc-moved",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding",
        "Renames CC or BCC in %Ln message(s) to x-dlo-cc or x-dlo-bcc, so that no other queue gets a copy.")};
inline constexpr FindingType removesDeaths{
    .code = "removes-deaths",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Removes x-death and the broker's other dead-letter headers.")};
inline constexpr FindingType removesOrigin{
    .code = "removes-origin",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "Removes x-original-exchange and x-original-routingKey.")};
inline constexpr FindingType expirationNotRestored{
    .code = "expiration-not-restored",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "Does not restore the original expiration of %Ln message(s).")};

// Passes over the DLQ
inline constexpr FindingType severalPasses{
    .code = "several-passes",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP(
        "Finding", "The rate limit or canary makes this about %Ln pass(es) over “%1”. Each pause adds one."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding",
        "That uses up the delivery limit of its other messages. Raise the rate, or the DLQ's delivery limit."),
    .option = "--rate N"};
inline constexpr FindingType costsDeliveries{
    .code = "costs-deliveries",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "Each pass over “%1” can cost its other messages one delivery (limit: %2). A message on "
                              "its last delivery is replaced by a copy.")};
inline constexpr FindingType holdsMessages{
    .code = "holds-messages",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "Other messages in “%1” are held meanwhile, then requeued and marked as redelivered.")};
inline constexpr FindingType deliveryLimitUnchecked{
    .code = "delivery-limit-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "Not checked: the delivery limit of “%1”. On a quorum queue, each pass can cost the "
                              "other messages one delivery.")};

inline constexpr std::array all{&routingKeyChanged,
                                &routeInferred,
                                &otherQueues,
                                &routingKeyDenied,
                                &exchangeChanged,
                                &otherExchange,
                                &originalRoute,
                                &defaultExchange,
                                &addsBcc,
                                &recordsRoute,
                                &routeUnchecked,
                                &secondDeathLost,
                                &secondDeathDiffers,
                                &secondDeathUnchecked,
                                &resourceAlarm,
                                &destinationFull,
                                &lengthLimit,
                                &alarmUnchecked,
                                &roomUnchecked,
                                &sizeUnchecked,
                                &userIdMoved,
                                &expires,
                                &taskExpired,
                                &amqp10,
                                &amqp10Unchecked,
                                &ccMoved,
                                &removesDeaths,
                                &removesOrigin,
                                &expirationNotRestored,
                                &severalPasses,
                                &costsDeliveries,
                                &holdsMessages,
                                &deliveryLimitUnchecked};

} // namespace dlo::rabbitmq::findings
