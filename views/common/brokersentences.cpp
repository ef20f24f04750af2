// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/brokersentences.h"

#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

#include <QLocale>

#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

//! \a ahead: seconds by which our clock is ahead of the broker's.
Message ofSkew(double ahead)
{
    const auto minutes = QLocale().toString(std::abs(ahead) / 60, 'f', 1);
    return {
        ahead < 0
            ? Tr::tr("The broker rejects requests because this computer's clock is %1 minutes behind the broker's.")
                  .arg(minutes)
            : Tr::tr("The broker rejects requests because this computer's clock is %1 minutes ahead of the broker's.")
                  .arg(minutes),
        Tr::tr("Correct the clock, then reconnect.")};
}

std::optional<Message> ofCredentials(const Error &error)
{
    const auto said = visible(error.serverText);
    if (error.code == "no-credentials"_L1)
        return Message{Tr::tr("No AWS credentials were found on this computer."),
                       Tr::tr("Sign in with the AWS CLI, choose a profile with credentials, or enter an access key.")};
    if (error.code == "no-such-profile"_L1)
        return Message{Tr::tr("AWS profile %1 was not found.").arg(said),
                       Tr::tr("Correct the profile name in the connection settings.")};
    if (error.code == "profile-incomplete"_L1 || error.code == "profile-loop"_L1
        || error.code == "unsupported-source"_L1)
        return Message{Tr::tr("AWS profile %1 cannot be used: it is incomplete, refers to itself, or gets its "
                              "credentials from an external process, which is not supported.")
                           .arg(said),
                       Tr::tr("Correct the profile, choose another one, or enter an access key.")};
    if (error.code == "credentials-file"_L1)
        return Message{Tr::tr("An AWS configuration file cannot be read: %1").arg(said),
                       Tr::tr("Check its permissions.")};
    if (error.code == "credentials-file-syntax"_L1)
        return Message{
            Tr::tr("An AWS configuration file has an invalid line or a duplicate section or key: %1").arg(said),
            Tr::tr("Correct that line, then reconnect.")};
    if (error.code == "environment-incomplete"_L1)
        return Message{Tr::tr("AWS_ACCESS_KEY_ID is set, but AWS_SECRET_ACCESS_KEY is not."),
                       Tr::tr("Set both variables or neither.")};
    if (error.code == "sso-login-needed"_L1)
        return Message{Tr::tr("The AWS SSO session has expired."), Tr::tr("Run “aws sso login”, then reconnect.")};
    if (error.code == "role-refused"_L1)
        return Message{Tr::tr("The profile's role could not be assumed. %1").arg(said).trimmed(),
                       Tr::tr("Request permission to assume the role.")};
    if (error.code == "clock-skew"_L1)
        return ofSkew(error.serverText.section(u'\n', 0, 0).toDouble());
    if (error.code == "no-region"_L1)
        return Message{Tr::tr("No region is set."), Tr::tr("Enter the region in the connection settings.")};
    return std::nullopt;
}

std::optional<Message> ofAccount(const Error &error)
{
    const auto bound = visible(error.serverText.section(u'\n', 0, 0));
    if (error.code == "other-account"_L1)
        return Message{Tr::tr("This connection is bound to AWS account %1, but the credentials belong to account %2.")
                           .arg(bound, visible(error.serverText.section(u'\n', 1))),
                       Tr::tr("Use credentials for the bound account, or edit the connection and rebind it.")};
    if (error.code == "account-unknown"_L1)
        return Message{Tr::tr("This connection is bound to AWS account %1, and the account of the credentials could "
                              "not be determined.")
                           .arg(bound),
                       Tr::tr("Allow ListQueues or make STS reachable, or edit the connection and rebind it.")};
    return std::nullopt;
}

//! Refusals by this program, which must not read as the broker's.
std::optional<Message> ofQueueName(const Error &error)
{
    const auto said = visible(error.serverText);
    const auto readAnyway = Tr::tr("Use --read-anyway to read it."); // only commands get these two codes
    if (error.code == "live-queue"_L1)
        return Message{whyNot(Reason::LiveQueue) + u' ' + readAnyway, {}};
    if (error.code == "queue-role-unknown"_L1)
        return Message{
            Tr::tr("Could not determine whether this queue is a DLQ. Its messages may be waiting for a consumer.")
                + u' ' + readAnyway,
            {}};
    if (error.code == "queue-url-other-server"_L1)
        return Message{Tr::tr("The queue URL points to %1, which is not part of this connection.").arg(said),
                       Tr::tr("Use the queue name, or choose the connection that the queue belongs to.")};
    if (error.code == "queue-url-other-account"_L1)
        return Message{Tr::tr("The queue URL belongs to AWS account %1, not to this connection's account. To use a "
                              "queue in another account, give its ARN.")
                           .arg(said),
                       {}};
    if (error.code == "cannot-be-addressed"_L1 || error.code == "empty-name"_L1)
        return Message{Tr::tr("The name or ID is not valid for this broker type. The request was not sent."),
                       Tr::tr("Check the spelling.")};
    if (error.code == "partition-invalid"_L1 || error.code == "transaction-id-invalid"_L1)
        return Message{Tr::tr("The message was not sent: message group and deduplication IDs must be 1 to 128 ASCII "
                              "letters, digits or punctuation marks."),
                       {}};
    if (error.code == "no-queue-counts"_L1)
        return Message{Tr::tr("Queue depths are unavailable because this server does not list its queues."), {}};
    if (error.code == "no-queue-list"_L1)
        return Message{Tr::tr("The server at this address has no endpoint for listing queues."),
                       Tr::tr("Check the URL, or edit the connection and enter the queue IDs.")};
    return std::nullopt;
}

std::optional<Message> ofReceiving(const Error &error)
{
    const auto later = Tr::tr("Try again later.");
    if (error.code == "held-by-another"_L1)
        return Message{Tr::tr("The message could not be received: another consumer has received messages from this "
                              "queue and may hold it. Nothing was deleted."),
                       later};
    if (error.code == "not-seen"_L1)
        return Message{Tr::tr("Not all messages in the DLQ were visible, so it is unknown whether this one is there."),
                       later};
    if (error.code == "behind-its-group"_L1)
        return Message{Tr::tr("The message could not be received: others in its FIFO message group are ahead of it. "
                              "Nothing was deleted."),
                       later};
    if (error.code == "not-reached"_L1)
        return Message{Tr::tr("The message could not be received: others in its queue or FIFO message group are ahead "
                              "of it. Nothing was deleted."),
                       Tr::tr("Handle the older messages first.")};
    if (error.code == "delayed"_L1 || error.code == "not-received"_L1 || error.code == "not-found-in-time"_L1)
        return Message{Tr::tr("The message could not be received: the broker did not deliver it. Nothing was deleted."),
                       later};
    if (error.code == "reading-moves-letters"_L1)
        return Message{Tr::tr("This queue has its own redrive policy. Reading it may move messages to another queue."),
                       Tr::tr("You can still choose to read it in the window.")};
    if (error.code == "other-region"_L1)
        return Message{Tr::tr("The queue is in a region or account that this connection cannot access."),
                       Tr::tr("Add a connection for that region.")};
    if (error.code == "digest-mismatch"_L1 && !error.mayHaveHappened)
        return Message{Tr::tr("Checksum mismatch: a message was altered in transit."), later};
    return std::nullopt;
}

std::optional<Message> ofSending(const Error &error)
{
    if (error.code == "fifo-needs-group"_L1)
        return Message{Tr::tr("A FIFO queue requires a message group ID."), Tr::tr("Specify a message group ID.")};
    if (error.code == "too-large"_L1 && error.kind == ErrorKind::Rejected)
        return Message{Tr::tr("The payload and attributes exceed this queue's maximum message size."),
                       Tr::tr("Reduce the size or choose another queue.")};
    if (error.kind == ErrorKind::Forbidden && (error.code == "html"_L1 || error.code == "not-sqs"_L1))
        return Message{Tr::tr("The request was rejected by something other than the broker, possibly a proxy."),
                       Tr::tr("Check the address and the proxy.")};
    return std::nullopt;
}

std::optional<Message> ofQueen(const Error &error)
{
    const auto checkName = Tr::tr("Check the destination.");
    if (error.code == "body-not-kept"_L1)
        return Message{Tr::tr("The broker did not store this dead letter's payload and cannot replay it."),
                       Tr::tr("Republish it while the original message still exists.")};
    if (error.code == "cluster_version"_L1)
        return Message{Tr::tr("The cluster rejects headers until all its nodes are upgraded. Nothing was sent."),
                       Tr::tr("Try again after the upgrade.")};
    if (error.code == "no-queue"_L1 || error.code == "blank-partition"_L1)
        return Message{Tr::tr("The queue or partition name is blank."), checkName};
    if (error.code == "invalid-destination-name"_L1)
        return Message{Tr::tr("The queue or partition name contains control characters or invalid text."), checkName};
    if (error.code == "name_too_long"_L1)
        return Message{Tr::tr("The queue and partition names are too long for this broker."), checkName};
    return std::nullopt;
}

std::optional<Message> ofPolicy(const Error &error)
{
    if (error.code == "own-dead-letter-queue"_L1)
        return Message{Tr::tr("A queue cannot be its own DLQ."), {}};
    if (error.code == "queue-type-mismatch"_L1 || error.code == "queue_type_mismatch"_L1)
        return Message{Tr::tr("A queue and its DLQ must be of the same type, standard or FIFO."), {}};
    if (error.code == "receive-count"_L1)
        return Message{Tr::tr("The maximum receive count must be between 1 and 1,000."), {}};
    if (error.code == "unknown-queue"_L1)
        return Message{Tr::tr("The queue no longer exists."), Tr::tr("Refresh.")};
    if (error.code == "bad-option"_L1)
        return Message{
            Tr::tr("A path or name in the connection settings is invalid: %1").arg(visible(error.serverText)),
            Tr::tr("Edit the connection to correct it.")};
    return std::nullopt;
}

} // namespace

std::optional<Message> ofBroker(const Error &error)
{
    if (auto known = ofCredentials(error))
        return known;
    if (auto known = ofAccount(error))
        return known;
    if (auto known = ofQueueName(error))
        return known;
    if (auto known = ofReceiving(error))
        return known;
    if (auto known = ofSending(error))
        return known;
    if (auto known = ofQueen(error))
        return known;
    return ofPolicy(error);
}

} // namespace dlo::sentences
