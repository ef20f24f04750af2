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
    return {ahead < 0
                ? Tr::tr("The clock of this computer is %1 minutes behind that of the broker, which refuses requests "
                         "for that.")
                      .arg(minutes)
                : Tr::tr("The clock of this computer is %1 minutes ahead of that of the broker, which refuses "
                         "requests for that.")
                      .arg(minutes),
            Tr::tr("Set the clock, then connect again.")};
}

std::optional<Message> ofCredentials(const Error &error)
{
    const auto said = visible(error.serverText);
    if (error.code == "no-credentials"_L1)
        return Message{Tr::tr("No credentials for AWS were found on this computer."),
                       Tr::tr("Log in with the AWS tools, choose a profile that has some, or enter an access key.")};
    if (error.code == "no-such-profile"_L1)
        return Message{Tr::tr("The files of the AWS tools have no profile %1.").arg(said),
                       Tr::tr("Correct the name in the connection.")};
    if (error.code == "profile-incomplete"_L1 || error.code == "profile-loop"_L1
        || error.code == "unsupported-source"_L1)
        return Message{Tr::tr("The profile %1 cannot be used: something is missing in it, it refers to itself, or its "
                              "credentials come from a program, which is not started from here.")
                           .arg(said),
                       Tr::tr("Mend the profile, choose another one, or enter an access key.")};
    if (error.code == "credentials-file"_L1)
        return Message{Tr::tr("A file of the AWS tools cannot be read: %1").arg(said), Tr::tr("Check its rights.")};
    if (error.code == "credentials-file-syntax"_L1)
        return Message{Tr::tr("An AWS file has an invalid line, or repeats a section or key: %1").arg(said),
                       Tr::tr("Correct that line, then connect again.")};
    if (error.code == "environment-incomplete"_L1)
        return Message{Tr::tr("AWS_ACCESS_KEY_ID is set, but AWS_SECRET_ACCESS_KEY is not."),
                       Tr::tr("Set both variables or neither.")};
    if (error.code == "sso-login-needed"_L1)
        return Message{Tr::tr("The login of the AWS tools (SSO) has ended."),
                       Tr::tr("Log in again with “aws sso login”, then connect again.")};
    if (error.code == "role-refused"_L1)
        return Message{Tr::tr("The role that the profile names was refused. %1").arg(said).trimmed(),
                       Tr::tr("Ask for the right to take that role.")};
    if (error.code == "clock-skew"_L1)
        return ofSkew(error.serverText.section(u'\n', 0, 0).toDouble());
    if (error.code == "no-region"_L1)
        return Message{Tr::tr("It is not known in which region the queues are."),
                       Tr::tr("Enter the region in the connection.")};
    return std::nullopt;
}

std::optional<Message> ofAccount(const Error &error)
{
    const auto bound = visible(error.serverText.section(u'\n', 0, 0));
    if (error.code == "other-account"_L1)
        return Message{Tr::tr("This connection is bound to AWS account %1, but the credentials belong to account %2.")
                           .arg(bound, visible(error.serverText.section(u'\n', 1))),
                       Tr::tr("Switch back to credentials for that account, or edit the connection and rebind it.")};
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
    const auto readAnyway = Tr::tr("Use --read-anyway to read it regardless."); // only commands get these two codes
    if (error.code == "live-queue"_L1)
        return Message{whyNot(Reason::LiveQueue) + u' ' + readAnyway, {}};
    if (error.code == "queue-role-unknown"_L1)
        return Message{Tr::tr("It could not be determined whether this is a dead-letter queue: its messages may be "
                              "waiting for a consumer.")
                           + u' ' + readAnyway,
                       {}};
    if (error.code == "queue-url-other-server"_L1)
        return Message{Tr::tr("The queue URL points to %1, which is not part of this connection.").arg(said),
                       Tr::tr("Use the queue's name, or choose the connection that it belongs to.")};
    if (error.code == "queue-url-other-account"_L1)
        return Message{Tr::tr("The queue URL belongs to AWS account %1, not to this connection's account. To use a "
                              "queue in another account, give its ARN.")
                           .arg(said),
                       {}};
    if (error.code == "cannot-be-addressed"_L1 || error.code == "empty-name"_L1)
        return Message{Tr::tr("This name or ID is not valid for this kind of broker, so the request was not sent."),
                       Tr::tr("Check the spelling.")};
    if (error.code == "partition-invalid"_L1 || error.code == "transaction-id-invalid"_L1)
        return Message{Tr::tr("The message was not sent: group and deduplication IDs must be 1 to 128 ASCII letters, "
                              "digits or punctuation marks."),
                       {}};
    if (error.code == "no-queue-counts"_L1)
        return Message{Tr::tr("Queue depths are not available, because this server does not list its queues."), {}};
    if (error.code == "no-queue-list"_L1)
        return Message{Tr::tr("The server at this address has no route for listing queues."),
                       Tr::tr("Check the URL, or edit the connection and enter the queue IDs.")};
    return std::nullopt;
}

std::optional<Message> ofReceiving(const Error &error)
{
    const auto later = Tr::tr("Try again later.");
    if (error.code == "held-by-another"_L1)
        return Message{Tr::tr("It could not be got hold of: another consumer has received messages of this queue and "
                              "may have this one. Nothing was deleted."),
                       later};
    if (error.code == "not-seen"_L1)
        return Message{
            Tr::tr(
                "Not all dead letters of the queue could be seen, so it is not known whether this one is among them."),
            later};
    if (error.code == "behind-its-group"_L1)
        return Message{Tr::tr("It could not be got hold of: others of its FIFO group come first. Nothing was deleted."),
                       later};
    if (error.code == "not-reached"_L1)
        return Message{
            Tr::tr("It could not be got hold of: others in its queue or FIFO group come first. Nothing was deleted."),
            Tr::tr("Deal with the older ones first.")};
    if (error.code == "delayed"_L1 || error.code == "not-received"_L1 || error.code == "not-found-in-time"_L1)
        return Message{Tr::tr("It could not be got hold of: the broker did not hand it out. Nothing was deleted."),
                       later};
    if (error.code == "reading-moves-letters"_L1)
        return Message{Tr::tr("This queue has a redrive policy of its own: reading it may move messages on to another "
                              "queue."),
                       Tr::tr("In the window it can be read all the same.")};
    if (error.code == "other-region"_L1)
        return Message{Tr::tr("That queue is in another region or account, which this connection does not reach."),
                       Tr::tr("Make a connection to that region.")};
    if (error.code == "digest-mismatch"_L1 && !error.mayHaveHappened)
        return Message{Tr::tr("The check sum of a message does not fit what came: it was changed on the way."), later};
    return std::nullopt;
}

std::optional<Message> ofSending(const Error &error)
{
    if (error.code == "fifo-needs-group"_L1)
        return Message{Tr::tr("A FIFO queue takes a message only with a group."), Tr::tr("Name a FIFO group.")};
    if (error.code == "too-large"_L1 && error.kind == ErrorKind::Rejected)
        return Message{Tr::tr("Payload and attributes together are larger than this queue takes."),
                       Tr::tr("Make it smaller, or choose another queue.")};
    if (error.kind == ErrorKind::Forbidden && (error.code == "html"_L1 || error.code == "not-sqs"_L1))
        return Message{Tr::tr("The request was refused, and the answer is not the broker's: perhaps a proxy's."),
                       Tr::tr("Check the address and the proxy.")};
    return std::nullopt;
}

std::optional<Message> ofQueen(const Error &error)
{
    const auto checkName = Tr::tr("Check the destination.");
    if (error.code == "body-not-kept"_L1)
        return Message{Tr::tr("The broker did not keep the body of this dead letter and cannot replay it."),
                       Tr::tr("Republish it while the original message still exists.")};
    if (error.code == "cluster_version"_L1)
        return Message{Tr::tr("The cluster refuses headers until all its nodes are upgraded. Nothing was sent."),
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
        return Message{Tr::tr("A queue cannot be its own dead-letter queue."), {}};
    if (error.code == "queue-type-mismatch"_L1 || error.code == "queue_type_mismatch"_L1)
        return Message{Tr::tr("A queue and its dead-letter queue have to be of one type, standard or FIFO."), {}};
    if (error.code == "receive-count"_L1)
        return Message{Tr::tr("The number of deliveries has to be from 1 to 1,000."), {}};
    if (error.code == "unknown-queue"_L1)
        return Message{Tr::tr("There is no such queue any more."), Tr::tr("Refresh.")};
    if (error.code == "bad-option"_L1)
        return Message{Tr::tr("A path or name in the settings of this connection cannot be used: %1")
                           .arg(visible(error.serverText)),
                       Tr::tr("Correct it in the connection.")};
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
