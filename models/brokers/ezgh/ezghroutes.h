// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QByteArray>
#include <QMap>
#include <QString>
#include <QStringList>

#include <optional>
#include <vector>

namespace dlo::ezgh {

//! An address of the API: a verb, and a path behind the base in which "{queue}", "{redrive}" and "{receipt}" stand for
//! ids.
struct Route
{
    QByteArray verb = {};
    QByteArray path = {};

    bool operator==(const Route &) const = default;
};

/*! Everything about EZGH Cloud Queues that nobody wrote down where we could read it: brokers-http.md section 1 marks it
   "inf.", inferred. It stands here and nowhere else, so that a correction is one line, and a connection can correct it
   by options of these names (BrokerEndpoint::options):

    - routes, "VERB /path": "route.listQueues", "route.getRedrive", "route.listRedrives", "route.purge",
   "route.receive", "route.delete";
    - parameters of a query: "parameter.cursor" (of every list), "parameter.listLimit" (of ListQueues and ListRedrives);
    - members of a queue: "field.queues", "field.name", "field.type", "field.typeFifo" (the word), "field.retention" (in
   seconds), "field.counts" (a number, or an object with the next three), "field.countVisible", "field.countInFlight",
   "field.countDelayed";
    - "field.redrives" and "field.nextCursor" of those lists;
    - of a receive: "field.maxMessages", "field.visibilityTimeout" (in seconds), "field.receipt".

    What is documented is not here and cannot be overridden: peeking, sending, starting a redrive, setting a policy,
   and the members of their answers (1.2 to 1.5, 1.8). */
struct EzghRoutes
{
    Route listQueues{"GET", "/queues"};
    Route getRedrive{"GET", "/queues/{queue}/redrives/{redrive}"};
    Route listRedrives{"GET", "/queues/{queue}/redrives"};
    Route purge{"POST", "/queues/{queue}/purge"};
    Route receive{"POST", "/queues/{queue}/messages/receive"};
    Route remove{"DELETE", "/queues/{queue}/messages/{receipt}"};

    QByteArray cursorParameter = "cursor";
    QByteArray listLimitParameter = "limit";

    QByteArray queues = "queues";
    QByteArray name = "name";
    QByteArray type = "type";
    QByteArray typeFifo = "fifo";
    QByteArray retention = "retentionSeconds";
    QByteArray counts = "messageCounts";
    QByteArray countVisible = "visible";
    QByteArray countInFlight = "inFlight";
    QByteArray countDelayed = "delayed";
    QByteArray redrives = "redrives";
    QByteArray nextCursor = "nextCursor";
    QByteArray maxMessages = "maxMessages";
    QByteArray visibilityTimeout = "visibilityTimeoutSeconds";
    QByteArray receipt = "receiptHandle";

    //! "confirmed.purge" and so on with the value "yes": the person vouches for the shape of the call.
    bool purgeConfirmed = false;
    bool receiveConfirmed = false;
    bool deleteConfirmed = false;

    bool operator==(const EzghRoutes &) const = default;

    //! The table above with what \a options correct. Names of other kinds, and those that once
    //! concerned sending, are ignored. Error Rejected "bad-option"
    //! with the option's name: an unknown one that begins with "route.", "parameter.", "field." or "confirmed.", a
    //! route that is none, lacks a place of its ids, or would make a read a change.
    [[nodiscard]] static Result<EzghRoutes> from(const QMap<QString, QString> &options);
};

//! The documented calls.
namespace documented {

inline const Route peek{"GET", "/queues/{queue}/messages"}; //!< 1.4
inline const Route send{"POST", "/queues/{queue}/messages"}; //!< 1.8
inline const Route startRedrive{"POST", "/queues/{queue}/redrives"}; //!< 1.5
inline const Route updateQueue{"PATCH", "/queues/{queue}"}; //!< 1.2

} // namespace documented

} // namespace dlo::ezgh
