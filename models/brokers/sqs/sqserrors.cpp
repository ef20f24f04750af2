// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqserrors.h"

#include "brokers/jsonread.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr qsizetype longestComplaint = qsizetype(64) * 1024;

bool isMissing(const Complaint &complaint)
{
    return complaint.isOneOf({u"QueueDoesNotExist", u"AWS.SimpleQueueService.NonExistentQueue", u"QueueDeletedRecently",
                              u"ResourceNotFoundException", u"NonExistentQueue"});
}

bool isUnknownCall(const Complaint &complaint)
{
    return complaint.isOneOf({u"UnknownOperationException", u"UnsupportedOperation", u"InvalidAction",
                              u"NotImplemented", u"AWS.SimpleQueueService.UnsupportedOperation"});
}

bool isAuth(const Complaint &complaint)
{
    return complaint.isOneOf(
        {u"UnrecognizedClientException", u"InvalidClientTokenId", u"SignatureDoesNotMatch",
         u"InvalidSignatureException", u"MissingAuthenticationToken", u"MissingAuthenticationTokenException",
         u"IncompleteSignature", u"IncompleteSignatureException", u"AuthFailure", u"InvalidSecurity",
         u"InvalidAccessKeyId", u"RequestTimeTooSkewed", u"RequestExpired", u"RequestInTheFuture"});
}

bool isForbidden(const Complaint &complaint)
{
    return complaint.isOneOf({u"AccessDeniedException", u"AccessDenied", u"KmsAccessDenied",
                              u"KMS.AccessDeniedException", u"OptInRequired"});
}

ErrorKind kindOf(const Complaint &complaint, int status)
{
    if (isThrottling(complaint) || complaint.is(u"PurgeQueueInProgress") || status == 429)
        return ErrorKind::RateLimited;
    if (isMissing(complaint))
        return ErrorKind::NotFound;
    if (isUnknownCall(complaint))
        return ErrorKind::RouteMissing;
    if (isExpiry(complaint) || isAuth(complaint) || status == 401)
        return ErrorKind::Auth;
    if (isForbidden(complaint))
        return ErrorKind::Forbidden;
    if (complaint.is(u"OverLimit"))
        return ErrorKind::Conflict;
    if (status >= 500)
        return ErrorKind::Unavailable;
    if (status < 400)
        return ErrorKind::Malformed;
    if (!complaint.type.isEmpty())
        return ErrorKind::Rejected;
    return status == 403 ? ErrorKind::Forbidden : ErrorKind::Rejected;
}

//! A request that was refused with a type was not carried out; one that failed inside, or on the way, may have been.
bool mayHaveBeenDone(int status, const Complaint &complaint)
{
    if (status < 400 || status == 408 || status == 499)
        return true;
    return status >= 500 && !isThrottling(complaint) && !isUnknownCall(complaint) && status != 501;
}

QString wordsOf(const Complaint &complaint, const HttpResponse &response)
{
    const auto id = QString::fromLatin1(response.header("x-amzn-requestid").left(128)).trimmed();
    auto words = complaint.message.left(Error::maxServerText - id.size() - 1);
    if (!id.isEmpty())
        words += (words.isEmpty() ? u""_s : u"\n"_s) + id;
    return words;
}

} // namespace

bool Complaint::is(QStringView name) const
{
    if (type == name || queryCode == name)
        return true;
    constexpr auto older = "AWS.SimpleQueueService."_L1;
    return queryCode.startsWith(older) && QStringView(queryCode).sliced(older.size()) == name;
}

bool Complaint::isOneOf(std::initializer_list<QStringView> names) const
{
    return std::ranges::any_of(names, [this](QStringView name) { return is(name); });
}

Complaint readComplaint(const HttpResponse &response)
{
    Complaint complaint;
    const auto query = QString::fromLatin1(response.header("x-amzn-query-error"));
    complaint.queryCode = query.section(u';', 0, 0).trimmed();
    if (response.body.size() > longestComplaint)
        return complaint;
    const auto answer = jsonread::JsonAnswer::read(response.body);
    if (!answer || !answer->root().isObject())
        return complaint;
    jsonread::JsonMembers members(answer->root());
    complaint.isJson = true;
    complaint.type = members.text("__type").value_or(QString());
    if (complaint.type.isEmpty()) // some of AWS's own gateways
        complaint.type = QString::fromLatin1(response.header("x-amzn-errortype")).section(u':', 0, 0);
    complaint.type = complaint.type.section(u'#', -1).left(200);
    complaint.message = members.text("message").value_or(members.text("Message").value_or(QString()));
    return complaint;
}

bool isThrottling(const Complaint &complaint)
{
    return complaint.isOneOf({u"RequestThrottled", u"RequestThrottledException", u"Throttling", u"ThrottlingException",
                              u"ThrottledException", u"TooManyRequestsException", u"RequestLimitExceeded",
                              u"BandwidthLimitExceeded", u"SlowDown", u"PriorRequestNotComplete", u"KmsThrottled",
                              u"KMS.ThrottlingException"});
}

bool isExpiry(const Complaint &complaint)
{
    return complaint.isOneOf({u"ExpiredToken", u"ExpiredTokenException", u"TokenRefreshRequired"});
}

bool mayBeSkew(const Complaint &complaint)
{
    return complaint.isOneOf({u"RequestTimeTooSkewed", u"RequestExpired", u"RequestInTheFuture",
                              u"InvalidSignatureException", u"SignatureDoesNotMatch", u"AuthFailure",
                              u"AccessDeniedException"});
}

Error errorOf(const HttpResponse &response, Intent intent)
{
    const auto complaint = readComplaint(response);
    Error error{.kind = kindOf(complaint, response.status), .httpStatus = response.status, .code = complaint.type};
    if (error.code.isEmpty())
        error.code = complaint.queryCode;
    error.serverText = wordsOf(complaint, response);
    error.retryAfter = response.retryAfter();
    constexpr std::chrono::seconds purgeRule{60};
    if (complaint.is(u"PurgeQueueInProgress"))
        error.retryAfter = purgeRule;
    if (error.code.isEmpty()) {
        // Nothing that SQS says. Who is behind a 5xx or a 401, 403, 407 is known by its number all the same.
        error.code = jsonread::isWebPage(response.body) ? codeName(ErrorCode::Html) : u"not-sqs"_s;
        if (error.kind == ErrorKind::Rejected)
            error.kind = ErrorKind::Malformed;
    }
    error.mayHaveHappened = intent == Intent::Change && mayHaveBeenDone(response.status, complaint);
    return error;
}

std::optional<qint64> clockAhead(const HttpResponse &response, qint64 here)
{
    return response.date().transform([here](qint64 time) { return time - here; });
}

Error clockSkew(Error error, qint64 serverAheadMs)
{
    error.kind = ErrorKind::Auth;
    error.code = u"clock-skew"_s;
    error.serverText = (QString::number(-serverAheadMs / 1000) + u'\n' + error.serverText).left(Error::maxServerText);
    return error;
}

} // namespace dlo::sqs
