// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include "brokers/descriptor.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

//! Refusals by this program, which must not read as the broker's.
std::optional<Message> ofSharedCode(const Error &error)
{
    const auto said = visible(error.serverText);
    // Only commands get these two codes.
    const auto readAnyway
        = Tr::tr("Use --read-anyway to read it once. If it is a DLQ, run `dead-letter-office mark QUEUE` "
                 "for a saved connection, or add `--option deadLetterQueues=QUEUE` to --url or --kind.");
    const auto later = Tr::tr("Try again later.");
    if (error.code == ErrorCode::TooLarge && error.kind == ErrorKind::Rejected)
        return Message{Tr::tr("The payload and attributes exceed this queue's maximum message size."),
                       Tr::tr("Reduce the size or choose another queue.")};
    if (error.kind == ErrorKind::Forbidden && error.code == ErrorCode::Html)
        return Message{Tr::tr("The request was rejected by something other than the broker, possibly a proxy."),
                       Tr::tr("Check the address and the proxy.")};
    switch (error.code == "queue_type_mismatch"_L1 ? ErrorCode::QueueTypeMismatch : error.code.value()) {
    case ErrorCode::LiveQueue: {
        const QString itsDlq = said.isEmpty()
            ? QString()
            : QString(Tr::tr("The dead letters of this queue are in “%1”. Use that name instead.").arg(said) + u' ');
        return Message{itsDlq + whyNot(Reason::LiveQueue) + u' ' + readAnyway, {}};
    }
    case ErrorCode::QueueRoleUnknown:
        return Message{
            Tr::tr("Could not determine whether this queue is a DLQ. Its messages may be waiting for a consumer.")
                + u' ' + readAnyway,
            {}};
    case ErrorCode::QueueUrlOtherServer:
        return Message{Tr::tr("The queue URL points to %1, which is not part of this connection.").arg(said),
                       Tr::tr("Use the queue name, or choose the connection that the queue belongs to.")};
    case ErrorCode::CannotBeAddressed:
    case ErrorCode::EmptyName:
        return Message{Tr::tr("The name or ID is not valid for this broker type. The request was not sent."),
                       Tr::tr("Check the spelling.")};
    case ErrorCode::HeldByAnother:
        return Message{
            Tr::tr("The message could not be received: another consumer or an interrupted run may hold it. Nothing was "
                   "deleted. Try again when the message has been released."),
            {}};
    case ErrorCode::LeaseLost:
        return Message{Tr::tr("The broker took back the reserved message. It is still in the DLQ."), later};
    case ErrorCode::NotSeen:
        return Message{Tr::tr("Not all messages in the DLQ were visible, so it is unknown whether this one is there."),
                       later};
    case ErrorCode::NotAttributed:
        return Message{Tr::tr("“%1” has new dead letters that may be the redriven messages.").arg(said), {}};
    case ErrorCode::InRetryQueue:
        return Message{Tr::tr("The redriven messages may be waiting for a retry in “%1”.").arg(said), {}};
    case ErrorCode::NotConsumed:
        return Message{
            Tr::tr("The redriven messages may still be in “%1”: waiting, delayed or unacknowledged.").arg(said), {}};
    case ErrorCode::NoDeadLetterQueue:
        return Message{Tr::tr("No DLQ of “%1” is known to keep a message that fails.").arg(said),
                       Tr::tr("Check that it has a DLQ, that the DLQ is not full, and that neither it nor a shared "
                              "error queue has a consumer.")};
    case ErrorCode::Delayed:
    case ErrorCode::NotReceived:
        return Message{Tr::tr("The message could not be received: the broker did not deliver it. Nothing was deleted."),
                       later};
    case ErrorCode::InFlightLimit:
        return Message{Tr::tr("The queue has reached its limit of in-flight messages, so no more can be received. "
                              "Nothing was deleted."),
                       Tr::tr("Redrive or delete the messages that are listed, or use a server-side redrive.")};
    case ErrorCode::ReceiveResponseLost:
        return Message{Tr::tr("The response to a receive request was lost. The message may be hidden until its "
                              "visibility timeout expires. Nothing was deleted."),
                       later};
    case ErrorCode::ReadingMovesLetters:
        if (error.deliveriesLeft)
            return Message{
                Tr::tr("The queue was not read, because a message has %Ln receive(s) left before the queue's own "
                       "redrive policy moves it to another queue.",
                       nullptr, *error.deliveriesLeft),
                Tr::tr("To continue, raise the maximum receive count in this queue's redrive policy, or remove the "
                       "policy.")};
        return Message{Tr::tr("This queue has its own redrive policy. Reading it may move messages to another queue."),
                       Tr::tr("You can still choose to read it in the window.")};
    case ErrorCode::NoQueue:
    case ErrorCode::BlankPartition:
        return Message{Tr::tr("The queue or partition name is blank."), Tr::tr("Check the destination.")};
    case ErrorCode::FifoNeedsGroup:
        return Message{Tr::tr("A FIFO queue requires a message group ID."), Tr::tr("Specify a message group ID.")};
    case ErrorCode::OwnDeadLetterQueue:
        return Message{Tr::tr("A queue cannot be its own DLQ."), {}};
    case ErrorCode::QueueTypeMismatch:
        return Message{Tr::tr("A queue and its DLQ must be of the same type, standard or FIFO."), {}};
    case ErrorCode::ReceiveCount:
        return Message{Tr::tr("The maximum receive count must be between 1 and 1,000."), {}};
    case ErrorCode::UnknownQueue:
        return Message{Tr::tr("The broker has no such queue."), Tr::tr("Check the name, or refresh.")};
    case ErrorCode::OtherCluster: {
        const QString actual = visible(error.serverText.section(u'\n', 1));
        return Message{Tr::tr("This connection is bound to cluster %1, but its address leads to another one (%2).")
                           .arg(visible(error.serverText.section(u'\n', 0, 0)),
                                actual.isEmpty() ? Tr::tr("without queues or a name") : actual),
                       Tr::tr("Check your tunnel. If the cluster was rebuilt or renamed, rebind the connection.")};
    }
    case ErrorCode::SignInRequired: {
        const QString what
            = Tr::tr("A gateway asks for a sign-in at %1. The sign-in is missing or has expired.").arg(said);
        return Message{error.mayHaveHappened ? Tr::tr("%1 It is unknown whether the request took effect.").arg(what)
                                             : what,
                       Tr::tr("Sign in again, and renew the connection's token or secret header.")};
    }
    case ErrorCode::SecretCommand:
        return Message{said,
                       Tr::tr("Run the command in a terminal. It may need you to sign in first. Here it has no shell, "
                              "so no ~, variables or pipes.")};
    case ErrorCode::BadToken:
        return Message{said, {}};
    case ErrorCode::BadOption:
        return Message{Tr::tr("A path or name in the connection settings is invalid: %1").arg(said),
                       Tr::tr("Edit the connection to correct it.")};
    default:
        return std::nullopt;
    }
}

} // namespace

std::optional<Message> ofBroker(const Error &error)
{
    for (const BrokerDescriptor *broker : brokerDescriptors()) {
        if (const auto known = broker->explain(error, visible))
            return Message{known->what, known->next};
    }
    return ofSharedCode(error);
}

QString ofUnseen(UnseenReason reason)
{
    switch (reason) {
    case UnseenReason::Hidden:
        break;
    case UnseenReason::NotDelivered:
        return Tr::tr("The broker counts them but did not deliver them. Its count may be out of date, or messages are "
                      "still arriving. Read again in a minute.");
    case UnseenReason::InFlightLimit:
        return Tr::tr(
            "The queue reached its limit of in-flight messages. Redrive or delete the listed messages, or use a "
            "server-side redrive.");
    case UnseenReason::LostResponse:
        return Tr::tr("The response to a receive request was lost. Its messages stay hidden until their visibility "
                      "timeout expires. Read again later.");
    case UnseenReason::VisibilityExpired:
        return Tr::tr(
            "The visibility timeout of the messages already read could not be extended, so the broker delivered "
            "those again. Check the permission to change message visibility.");
    case UnseenReason::HeldByOthers:
        return Tr::tr("Another client has received them and not acknowledged them yet. Read again later.");
    case UnseenReason::HeldByRun:
        return Tr::tr("A running redrive or deletion holds them. Read again when it has finished.");
    case UnseenReason::SizeLimit:
        return Tr::tr(
            "The queue is too large to read at once. Redrive or delete the listed messages, then read again.");
    case UnseenReason::TimeLimit:
        return Tr::tr("Reading stopped at half of the consumer timeout. Redrive or delete the listed messages, then "
                      "read again.");
    case UnseenReason::OpenTransaction:
        return Tr::tr("They are behind an open transaction. Read again when it is committed or aborted.");
    case UnseenReason::DeliveryLimit:
        return Tr::tr(
            "Reading stopped at a message that is near its delivery limit and could not be replaced with a fresh "
            "copy. Raise the queue's delivery limit.");
    }
    return Tr::tr("Messages are hidden while in flight with another consumer or queued behind another in their message "
                  "group. Read again later.");
}

} // namespace dlo::sentences
