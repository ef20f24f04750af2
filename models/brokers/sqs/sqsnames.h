// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QByteArray>
#include <QString>
#include <QUrl>

#include <optional>

// Names and addresses of queues (brokers-http.md section 2.2, "ARN ↔ URL"). Pure; any thread.
namespace dlo::sqs {

//! arn:<partition>:sqs:<region>:<account>:<name>
struct Arn
{
    QString partition = {};
    QString region = {};
    QString account = {};
    QString name = {};

    //! Empty: \a text is no address of an SQS queue.
    [[nodiscard]] static std::optional<Arn> parse(const QString &text);
    [[nodiscard]] QString toString() const;
    //! The same account and region: such a queue is called by its bare name, any other by its ARN.
    [[nodiscard]] bool isBeside(const Arn &other) const;
    bool operator==(const Arn &) const = default;
};

//! How a person reads \a arn in the account and region of \a here: the name, or the ARN of a queue elsewhere.
[[nodiscard]] QString shownName(const QString &arn, const std::optional<Arn> &here);

//! 1 to 80 of A-Z, a-z, 0-9, '-', '_'; those of FIFO queues end in ".fifo", which counts.
[[nodiscard]] bool isQueueName(const QString &name);
[[nodiscard]] bool isFifoName(const QString &name);
//! Looks like the name of a dead-letter queue. Only a hint at what to ask for.
[[nodiscard]] bool looksLikeDeadLetters(const QString &name);
//! Last piece of the path of a queue's address.
[[nodiscard]] QString nameOfUrl(const QString &url);
//! Twelve digits.
[[nodiscard]] bool isAccountId(const QString &text);
//! The account id before the name in a queue's URL; empty if there is none.
[[nodiscard]] QString accountOfUrl(const QString &url);

//! Which queues a connection calls its own.
struct QueueScope
{
    QUrl endpoint = {};
    QString region = {};
    QString account = {}; //!< empty: not known
    //! A queue URL that the server returned. Compatible servers may use another host in them than the endpoint's.
    QUrl sampleUrl = {};
};

/*! The bare name of a queue in \a scope that is given by name, URL or ARN. A queue that may belong to another account
   is named by its ARN. Error Rejected, serverText naming what differs: "other-region", "queue-url-other-server",
   "queue-url-other-account"; "cannot-be-addressed" for anything that is no name, URL or ARN of a queue. */
[[nodiscard]] Result<QString> canonicalQueueName(const QString &queue, const QueueScope &scope);

//! The region that a host of AWS itself stands for ("sqs.eu-west-1.amazonaws.com", "eu-west-1.queue.amazonaws.com");
//! empty for any other host.
[[nodiscard]] QByteArray regionOfHost(const QString &host);
/*! Where a call about the queue at \a queueUrl goes: to \a endpoint, so that a FIPS, dual-stack or VPC endpoint is
   kept. Only a queue in another AWS region is called at its own host. Other hosts in a response are never followed,
   because the request is signed. */
[[nodiscard]] QUrl callUrl(const QUrl &endpoint, const QString &queueUrl);

} // namespace dlo::sqs
