// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/adaptererrors.h"
#include "base/core/httpmessage.h"
#include "base/core/result.h"

#include <optional>

// What an SQS endpoint says when it refuses (brokers-http.md section 2.7). Pure; any thread.
namespace dlo::sqs {

using adapter::Intent;
using adapter::rejected;
using adapter::unknownOutcome;

//! The members of an error body.
struct Complaint
{
    QString type = {}; //!< "QueueDoesNotExist": what follows the '#' in __type
    QString queryCode = {}; //!< the code of the older protocol, from x-amzn-query-error
    QString message = {};
    bool isJson = false;

    //! One of its two names is \a name.
    [[nodiscard]] bool is(QStringView name) const;
    [[nodiscard]] bool isOneOf(std::initializer_list<QStringView> names) const;
};
[[nodiscard]] Complaint readComplaint(const HttpResponse &response);

/*! The error of an answer whose status is not 200. Kind by type, not by status or words: NotFound (the queue, or what a
   move task names, is not there), Auth (the credential or its signature), Forbidden ("AccessDenied", also of another
   account's queue), RateLimited (throttling, and a purge within 60 s), Conflict (more in flight than the queue allows),
   RouteMissing (an endpoint that does not know the call), Unavailable (5xx), Malformed "html" (a page of something in
   between; "not-sqs" for other text), else Rejected.
   Error::code is the type; Error::serverText the words and, in a line of its own, the id of the request. */
[[nodiscard]] Error errorOf(const HttpResponse &response, Intent intent);

//! The server does not have the call.
[[nodiscard]] inline bool isMissingCall(const Error &error)
{
    return error.kind == ErrorKind::RouteMissing && error.httpStatus != 0;
}
//! The request was refused before anything was done, because of a rate.
[[nodiscard]] bool isThrottling(const Complaint &complaint);
//! The session of the credential has ended.
[[nodiscard]] bool isExpiry(const Complaint &complaint);
//! Refused because of the signature or the time in it. Nothing was done.
[[nodiscard]] bool mayBeSkew(const Complaint &complaint);
//! How many milliseconds the server's clock is ahead of \a here, by the Date of its answer; negative when it is behind.
[[nodiscard]] std::optional<qint64> clockAhead(const HttpResponse &response, qint64 here);
/*! The error to give when the server refuses a request because of its time: Auth "clock-skew". serverText begins with a
   line that holds nothing but a decimal number, the seconds by which this machine's clock is ahead of the server's
   (negative: behind); the server's own words follow. */
[[nodiscard]] Error clockSkew(Error error, qint64 serverAheadMs);

} // namespace dlo::sqs
