// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqsqueues.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <chrono>
#include <optional>
#include <span>
#include <vector>

/* Messages as bytes (brokers-http.md sections 2.2 to 2.5). Pure; any thread.

   The payload of a message is a JSON *string*, the member Body: its characters as UTF-8 are the payload. Escapes of the
   answer are taken back, nothing else is done to it. */
namespace dlo::sqs {

inline constexpr int mostPerCall = 10; //!< messages of one receive, entries of one batch

//! How messages are asked for.
struct Receive
{
    QString queueUrl = {};
    std::chrono::seconds visibility{30}; //!< for so long nobody else gets them, unless they are given back
    std::chrono::seconds wait{0}; //!< for the first to come, 0 to 20
    QString attemptId = {}; //!< only of FIFO queues; empty: none
};
[[nodiscard]] QByteArray writeReceive(const Receive &receive);

//! One message as received.
struct Received
{
    //! Of one that cannot be read only rowId and the queue are set.
    DeadLetter letter = {};
    QString handle = {}; //!< with which it is deleted or given back; good until its time is over
    //! False: no body, digests that do not match, members of another type.
    bool readable = true;
    bool isDiscarded = false; //!< see SqsHold::discardContent()
};

/*! The messages of an answer; none when there is no such member. \a queue is where they lie: its name, retention and
   ARN are needed to say where a message came from and when it is dropped. Error Malformed as for queues. */
[[nodiscard]] Result<std::vector<Received>> readReceived(QByteArray body, const QueueFacts &queue);

//! One message as the AWS CLI printed it, perhaps edited since. Its queue is unknown, and its source is an ARN.
struct Printed
{
    DeadLetter letter = {};
    bool matchesDigests = true;
};
[[nodiscard]] std::optional<Printed> readPrinted(QByteArrayView json);

//! The handle of one message; the id of an entry is its place in \a handles.
[[nodiscard]] QByteArray writeVisibility(const QString &queueUrl, std::span<const QString> handles,
                                         std::chrono::seconds visibility);

//! The outcome of one entry of a batch call.
struct BatchEntry
{
    enum class Status : std::uint8_t
    {
        Missing, //!< the response does not mention it
        Done,
        Refused, //!< the sender's fault, or throttled: nothing was done
        Failed, //!< inside SQS
    };
    Status status = Status::Missing;
    QString code = {}; //!< if Refused or Failed
    QByteArray json = {}; //!< if Done; it has the members of a single call's response

    [[nodiscard]] Error error() const;
};
//! One for each entry of the request. Malformed for what is no such answer.
[[nodiscard]] Result<std::vector<BatchEntry>> readBatch(const QByteArray &body, qsizetype entries);
//! Joins bodies from writeSend() or writeDelete() for one queue; the id of an entry is its place in \a bodies.
[[nodiscard]] QByteArray writeBatch(const QString &queueUrl, std::span<const QByteArray> bodies);
[[nodiscard]] QByteArray writeDelete(const QString &queueUrl, const QString &handle);

//! A message to send.
struct Outgoing
{
    QString queueUrl = {};
    QByteArray body = {}; //!< UTF-8
    std::vector<Header> attributes = {};
    QString group = {}; //!< empty: none
    QString deduplicationId = {}; //!< only of FIFO queues; empty: none
    QString traceHeader = {}; //!< left out unless it is an X-Ray trace header, the only kind that SQS takes
};
[[nodiscard]] QByteArray writeSend(const Outgoing &message);

//! The ID of the new message. Malformed "digest-mismatch": the broker stored something else than \a message, by its
//! own account.
[[nodiscard]] Result<QString> readSent(const QByteArray &body, const Outgoing &message);

} // namespace dlo::sqs
