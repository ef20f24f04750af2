// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqslink.h"

#include "base/core/writeconnections.h"
#include "brokers/endpointoptions.h"
#include "brokers/sqs/sqspermissions.h"
#include "brokers/sqs/sqsqueues.h"
#include "base/core/errorcode.h"
#include "base/core/requestthrottle.h"

#include <QPointer>
#include <QRandomGenerator>
#include <QTimeZone>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr std::chrono::milliseconds longestDelay{20'000};
//! AWS takes a signature that is less than some minutes off; a difference below this is no reason to be refused.
constexpr qint64 toleratedMs = qint64(4) * 60 * 1000;
//! Ten messages of a mebibyte, each character of which may be written as an escape of six.
constexpr qint64 longestAnswer = qint64(128) * 1024 * 1024;

bool isBrokerTrouble(int status)
{
    return status == 500 || status == 502 || status == 503 || status == 504;
}

//! STS and CloudWatch name the error in XML.
bool isThrottlingResponse(const HttpResponse &response)
{
    return RequestThrottle::isTooManyRequests(response) || isThrottling(readComplaint(response))
        || response.body.contains("<Code>Throttling");
}

//! If it waits for too long, the messages that this program holds become visible again.
bool changesVisibility(const HttpRequest &request)
{
    return std::ranges::any_of(request.headers, [](const auto &header) {
        return header.second.startsWith("AmazonSQS.ChangeMessageVisibility");
    });
}

bool isAboutTime(const Complaint &complaint)
{
    return complaint.isOneOf({u"RequestTimeTooSkewed", u"RequestExpired", u"RequestInTheFuture"});
}

//! Refused by SQS itself, not by something in front of it.
bool isDeniedBySqs(const Error &error)
{
    return error.kind == ErrorKind::Forbidden && error.code != ErrorCode::Html && error.code != u"not-sqs";
}

} // namespace

SqsLink::SqsLink(const BrokerEndpoint &endpoint, AwsEnvironment environment, AwsClock::Source clock)
    : m_clock(std::make_shared<AwsClock>(std::move(clock)))
    , m_credentials(std::make_shared<AwsCredentials>(&m_http, m_clock, endpoint.credential,
                                                     endpoint.options.value(u"profile"_s), std::move(environment)))
    , m_endpoint(endpoint.url)
    , m_enteredQueues(enteredQueues(endpoint.options))
{
    m_http.throttle().enable(isThrottlingResponse);
    m_http.throttle().setUrgent(changesVisibility);
    const auto ofHost = regionOfHost(m_endpoint.host());
    m_isAws = !ofHost.isEmpty();
    m_region = m_isAws ? ofHost : m_credentials->region(endpoint.options.value(u"region"_s));
    if (m_region.isEmpty() && awsSubdomain(m_endpoint.host()).isEmpty())
        m_region = "us-east-1";
    m_scope = {.endpoint = m_endpoint,
               .region = QString::fromLatin1(m_region),
               .account = endpoint.options.value(accountOption)};
}

void SqsLink::close()
{
    m_http.close();
    m_credentials->close();
}

QUrl SqsLink::urlFor(const QString &queueUrl) const
{
    return callUrl(m_endpoint, queueUrl);
}

HttpRequest SqsLink::signedRequest(const Call &call, const AwsKeys &keys)
{
    const auto url = urlFor(call.queueUrl);
    const auto date = SigV4::amzDate(QDateTime::fromMSecsSinceEpoch(m_clock->now(), QTimeZone::UTC));
    HttpRequest request{.verb = "POST",
                        .url = url,
                        .headers = {{"Content-Type", "application/x-amz-json-1.0"},
                                    {"X-Amz-Target", "AmazonSQS." + call.operation},
                                    {"X-Amz-Date", date}},
                        .body = call.body,
                        .timeout = m_patience.timeout + call.wait,
                        .maxBody = longestAnswer,
                        .idempotent = call.intent == Intent::Read,
                        .withdrawal = call.withdrawal};
    request.connections = 32;
    if (!m_credentials->isAnonymous()) {
        SignedParts parts{.path = url.path(QUrl::FullyEncoded).toLatin1(),
                          .query = url.query(QUrl::FullyEncoded).toLatin1(),
                          .headers = request.headers,
                          .body = request.body};
        parts.headers.emplace_back("host", SigV4::hostOf(url));
        if (!keys.sessionToken.isEmpty()) {
            parts.headers.emplace_back("x-amz-security-token", keys.sessionToken.reveal().toByteArray());
            request.secretHeaders.emplace_back("X-Amz-Security-Token", keys.sessionToken);
        }
        const auto ofHost = regionOfHost(url.host());
        auto &signer = m_signers[ofHost.isEmpty() ? m_region : ofHost];
        if (!signer)
            signer = std::make_shared<SigV4>(ofHost.isEmpty() ? m_region : ofHost, "sqs");
        request.secretHeaders.emplace_back("Authorization", Secret(signer->authorization(parts, keys, date)));
    }
    // Asks for the code of the older protocol beside the newer type (brokers-http.md section 2.1).
    request.headers.emplace_back("x-amzn-query-mode", "true");
    return call.operation.startsWith(operation::deleteMessage) ? repeatable(std::move(request)) : request;
}

std::unexpected<Error> SqsLink::redacted(const Error &error) const
{
    return fail(m_credentials->hidden()->redacted(error));
}

//! True once, when the keys were refused and others may be found. Refused keys are never kept for the next call.
bool SqsLink::renews(const AwsKeys &keys, const Error &error, Tries &tries)
{
    const bool refused = tries.expired || (error.kind == ErrorKind::Auth && error.code != "clock-skew"_L1);
    return refused && m_credentials->renew(keys) && !std::exchange(tries.renewed, true);
}

//! True when the request can be sent again because the time it is signed with was corrected.
bool SqsLink::correctsClock(const HttpResponse &response, Tries &tries)
{
    const auto complaint = readComplaint(response);
    const auto ahead = clockAhead(response, m_clock->here());
    if (!mayBeSkew(complaint) || !ahead || tries.corrected || std::abs(*ahead - m_clock->offset()) <= toleratedMs)
        return false;
    tries.corrected = true;
    m_clock->correct(*ahead);
    return true;
}

std::optional<std::chrono::milliseconds> SqsLink::delayBefore(const HttpResponse &response, const Call &call,
                                                              Tries &tries) const
{
    if (call.intent != Intent::Read || !isBrokerTrouble(response.status) || tries.repeated >= m_patience.retries)
        return std::nullopt;
    const auto asked = response.retryAfter();
    if (asked && *asked > longestDelay)
        return std::nullopt; // the caller is told how long
    const auto most = std::min(longestDelay, m_patience.firstDelay * (1 << tries.repeated++));
    const std::chrono::milliseconds random(
        most.count() > 0 ? QRandomGenerator::global()->bounded(qint64(most.count()) + 1) : 0);
    return std::max(random, asked.value_or(std::chrono::milliseconds(0)));
}

Error SqsLink::refusalOf(const HttpResponse &response, const Call &call) const
{
    const auto error = namePermission(errorOf(response, call.intent), call.operation, call.queueUrl, call.body);
    const auto complaint = readComplaint(response);
    const auto ahead = clockAhead(response, m_clock->here());
    const bool skewed = ahead && std::abs(*ahead - m_clock->offset()) > toleratedMs;
    return mayBeSkew(complaint) && ahead && (isAboutTime(complaint) || skewed) ? clockSkew(error, *ahead) : error;
}

QCoro::Task<Result<AwsKeys>> SqsLink::currentKeys()
{
    if (m_region.isEmpty())
        co_return fail({.kind = ErrorKind::Rejected, .code = u"no-region"_s});
    co_return co_await m_credentials->keys();
}

QCoro::Task<Result<QByteArray>> SqsLink::exchange(Call call, AwsKeys keys, Tries *tries)
{
    for (;;) {
        if (isClosed())
            co_return fail(closedError());
        auto response = co_await m_http.send(signedRequest(call, keys));
        tries->expired = response && response->status != 200 && isExpiry(readComplaint(*response));
        if (!response)
            co_return fail(response.error());
        if (response->status == 200)
            co_return std::move(response->body);
        if (correctsClock(*response, *tries))
            continue;
        const auto delay = delayBefore(*response, call, *tries);
        if (!delay)
            co_return fail(refusalOf(*response, call));
        if (!co_await m_http.wait(*delay))
            co_return fail(closedError());
    }
}

//! For a credential that lists no queue. Empty: not found out.
QCoro::Task<QString> SqsLink::askForAccount(AwsKeys keys, Tries *tries)
{
    if (!m_credentials->isAnonymous()) {
        // Keys for a compatible server never go to AWS. Those that have STS serve it at the same address.
        const auto url = m_isAws ? m_credentials->stsUrl(m_region) : urlFor({});
        const auto response
            = co_await m_http.send(m_credentials->stsRequest(url, tokens::getCallerIdentity, keys, m_region));
        if (auto account = response ? tokens::readCallerAccount(*response) : QString(); !account.isEmpty())
            co_return account;
    }
    // Without an owner, GetQueueUrl looks in the caller's account.
    for (const auto &name : std::as_const(m_enteredQueues)) {
        if (!isQueueName(name))
            continue;
        const auto answer
            = co_await exchange({.operation = operation::getQueueUrl, .body = writeGetQueueUrl(name, {})}, keys, tries);
        if (const auto url = answer.and_then(readQueueUrl))
            co_return accountOfUrl(*url);
    }
    co_return QString();
}

//! ListQueues returns only the caller's own queues, and their URLs contain the account.
QCoro::Task<Result<SqsLink::Identity>> SqsLink::identify(AwsKeys keys, Tries *tries)
{
    const auto answer
        = co_await exchange({.operation = operation::listQueues, .body = writeListQueues(1, QString())}, keys, tries);
    const auto listed = answer.and_then(readUrls);
    if (!listed && !isDeniedBySqs(listed.error()))
        co_return fail(listed.error());
    const QString url = listed ? listed->urls.value(0) : QString();
    QString account = accountOfUrl(url);
    if (account.isEmpty() && m_checkedKey == keys.accessKeyId)
        account = m_scope.account;
    if (account.isEmpty())
        account = co_await askForAccount(keys, tries);
    if (isClosed())
        co_return fail(closedError());
    if (const QString bound = m_scope.account; !bound.isEmpty() && account != bound) {
        std::ignore = m_credentials->renew(keys); // the next call reads the files again, which may be corrected by then
        co_return fail(account.isEmpty() ? unknownAccountError(bound) : otherAccountError(bound, account));
    }
    m_scope.account = account;
    if (!url.isEmpty())
        m_scope.sampleUrl = QUrl(url);
    m_checkedKey = keys.accessKeyId;
    co_return Identity{.account = account, .mayListQueues = listed.has_value()};
}

QCoro::Task<Result<void>> SqsLink::checkAccount(AwsKeys keys, Tries *tries)
{
    Result<void> checked;
    if (m_scope.account.isEmpty() || m_checkedKey == keys.accessKeyId)
        co_return checked;
    co_await Turns::enter(m_accountChecks); // concurrent calls share one check
    if (m_checkedKey != keys.accessKeyId) {
        if (const auto identity = co_await identify(keys, tries); !identity) {
            checked = fail(identity.error());
            checked.error().mayHaveHappened = false;
        }
    }
    Turns::leave(m_accountChecks);
    co_return checked;
}

QCoro::Task<Result<SqsLink::Identity>> SqsLink::identify()
{
    const auto self = shared_from_this();
    for (Tries tries;;) {
        const auto keys = co_await currentKeys();
        if (!keys)
            co_return redacted(keys.error());
        auto identity = co_await identify(*keys, &tries);
        if (identity)
            co_return identity;
        if (!renews(*keys, identity.error(), tries))
            co_return redacted(identity.error());
    }
}

QCoro::Task<Result<AwsKeys>> SqsLink::checkedKeys()
{
    const auto self = shared_from_this();
    auto keys = co_await currentKeys();
    if (!keys)
        co_return redacted(keys.error());
    Tries tries;
    if (const auto checked = co_await checkAccount(*keys, &tries); !checked)
        co_return redacted(checked.error());
    co_return keys;
}

QCoro::Task<Result<QByteArray>> SqsLink::send(Call call)
{
    const auto self = shared_from_this();
    for (Tries tries;;) {
        const auto keys = co_await currentKeys();
        if (!keys)
            co_return redacted(keys.error());
        Result<QByteArray> answer;
        if (const auto checked = co_await checkAccount(*keys, &tries); checked)
            answer = co_await exchange(call, *keys, &tries);
        else
            answer = fail(checked.error());
        if (answer)
            co_return answer;
        if (!renews(*keys, answer.error(), tries))
            co_return redacted(answer.error());
    }
}

} // namespace dlo::sqs
