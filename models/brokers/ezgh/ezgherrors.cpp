// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezgherrors.h"

#include "brokers/jsonread.h"
#include "base/core/httpstatus.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

using namespace jsonread;

namespace {

constexpr qsizetype longestComplaint = qsizetype(1024) * 1024;
constexpr qsizetype longestCode = 100;

//! Why something was not done.
struct Complaint
{
    QString code = {};
    QString message = {};
    bool isJson = false;
};

Complaint readComplaint(const QByteArray &body)
{
    Complaint complaint;
    if (body.size() > longestComplaint || isWebPage(body))
        return complaint;
    const auto answer = JsonAnswer::read(body);
    if (!answer || !answer->root().isObject())
        return complaint;
    complaint.isJson = true;
    const JsonMembers outer(answer->root());
    const JsonMembers error(outer.value("error"));
    complaint.code = textIn(error, "code").left(longestCode);
    // A gateway in front of the API has its own format.
    for (const QString &message : {textIn(error, "message"), textIn(outer, "error"), textIn(outer, "message")}) {
        if (complaint.message.isEmpty())
            complaint.message = message;
    }
    return complaint;
}

/*! 4xx are refusals; but 408 and 499 a proxy says of a broker that did not answer it in time, and of 5xx nothing is
   written down. 303 says that it was done (RFC 9110, section 15.4.4). */
bool mayHaveBeenDone(int status)
{
    return status >= 500 || status == 303 || status == 408 || status == 499;
}

} // namespace

Error errorOf(const HttpResponse &response, Intent intent)
{
    const auto complaint = readComplaint(response.body);
    Error error;
    error.httpStatus = response.status;
    error.kind = restErrorKind(response.status, response.status == 404 && !complaint.code.isEmpty());
    error.code = complaint.code.isEmpty() ? defaultErrorCode(error.kind, response.status) : complaint.code;
    if (error.code == u"quota_exceeded") // waiting does not help, whatever the status
        error.kind = ErrorKind::Rejected;
    if (complaint.isJson)
        error.serverText = complaint.message.left(Error::maxServerText);
    else if (!isWebPage(response.body))
        error.serverText = QString::fromUtf8(response.body.left(Error::maxServerText)).trimmed();
    error.retryAfter = response.retryAfter();
    error.mayHaveHappened = intent == Intent::Change
        && (mayHaveBeenDone(response.status) || complaint.code == u"idempotency_in_progress");
    return error;
}

Result<HttpResponse> accepted(Result<HttpResponse> response, Intent intent)
{
    if (!response)
        return response;
    if (response->status < 200 || response->status >= 300)
        return fail(errorOf(*response, intent));
    // Somebody between answered, after the request went on or instead of it.
    if (isWebPage(response->body)) {
        Error error = malformed(ErrorCode::Html);
        error.httpStatus = response->status;
        error.mayHaveHappened = intent == Intent::Change;
        return fail(error);
    }
    return response;
}

} // namespace dlo::ezgh
