// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqslink.h"

#include "brokers/sqs/sqsnames.h"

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

bool isAboutTime(const Complaint &complaint)
{
    return complaint.is(u"RequestTimeTooSkewed") || complaint.is(u"RequestExpired")
        || complaint.is(u"RequestInTheFuture");
}

} // namespace

SqsLink::SqsLink(const BrokerEndpoint &endpoint, AwsEnvironment environment, AwsClock::Source clock)
    : m_clock(std::make_shared<AwsClock>(std::move(clock)))
    , m_credentials(std::make_shared<AwsCredentials>(&m_http, m_clock, endpoint.credential,
                                                     endpoint.options.value(u"profile"_s), std::move(environment)))
    , m_endpoint(endpoint.url)
{
    const auto ofHost = regionOfHost(m_endpoint.host());
    m_isAws = !ofHost.isEmpty();
    m_region = m_isAws ? ofHost : m_credentials->region(endpoint.options.value(u"region"_s));
    if (m_region.isEmpty() && !m_endpoint.host().endsWith(".amazonaws.com"_L1))
        m_region = "us-east-1";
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
                        .idempotent = call.intent == Intent::Read};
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
    return request;
}

//! True when the request can be sent again because what made it be refused was put right.
bool SqsLink::corrects(const HttpResponse &response, const AwsKeys &keys, Tries &tries)
{
    const auto complaint = readComplaint(response);
    if (isExpiry(complaint) && !tries.renewed) {
        tries.renewed = true;
        return m_credentials->renew(keys);
    }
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
    const bool harmless
        = isThrottling(readComplaint(response)) || (call.intent == Intent::Read && isBrokerTrouble(response.status));
    if (!harmless || tries.repeated >= m_patience.retries)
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
    const auto error = errorOf(response, call.intent);
    const auto complaint = readComplaint(response);
    const auto ahead = clockAhead(response, m_clock->here());
    const bool skewed = ahead && std::abs(*ahead - m_clock->offset()) > toleratedMs;
    return mayBeSkew(complaint) && ahead && (isAboutTime(complaint) || skewed) ? clockSkew(error, *ahead) : error;
}

QCoro::Task<Result<QByteArray>> SqsLink::send(Call call)
{
    const auto self = shared_from_this();
    if (m_region.isEmpty())
        co_return fail({.kind = ErrorKind::Rejected, .code = u"no-region"_s});
    Tries tries;
    for (;;) {
        const auto keys = co_await m_credentials->keys();
        if (!keys)
            co_return fail(keys.error());
        if (isClosed())
            co_return fail(closedError());
        auto response = co_await m_http.send(signedRequest(call, *keys));
        if (!response)
            co_return fail(response.error());
        if (response->status == 200)
            co_return std::move(response->body);
        if (corrects(*response, *keys, tries))
            continue;
        const auto delay = delayBefore(*response, call, tries);
        if (!delay)
            co_return fail(refusalOf(*response, call));
        if (!co_await m_http.wait(*delay))
            co_return fail(closedError());
    }
}

} // namespace dlo::sqs
