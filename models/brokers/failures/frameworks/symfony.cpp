// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/frameworks/frameworks.h"

#include "brokers/failures/deathhistory.h"
#include "brokers/failures/frameworks/phpserialized.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

// Symfony Messenger keeps its state in stamps. The default serializer writes them into the body, and the JSON
// serializer into headers, which the SQS transport packs into one attribute. A worker discards a message that fails
// with a SentToFailureTransportStamp.
namespace dlo::failures {

namespace {

constexpr QByteArrayView stampNamespace(R"(Symfony\Component\Messenger\Stamp\)");
constexpr std::array failureStamps{"ErrorDetailsStamp", "RedeliveryStamp", "SentToFailureTransportStamp"};
//! The serializer uses Base64 if its output is not UTF-8.
constexpr QByteArrayView base64Envelope("TzozNjoiU3ltZm9ueVxc");

//! Empty if \a body is not from the default serializer.
QByteArray serializedEnvelope(QByteArrayView body)
{
    if (body.startsWith(base64Envelope.first(5)))
        return php::withoutSlashes(QByteArray::fromBase64(body.toByteArray()));
    return body.startsWith("O:") ? php::withoutSlashes(body) : QByteArray();
}

//! Named "Class::property".
std::vector<Header> symfonyProperties(QByteArrayView body)
{
    static constexpr std::array<std::pair<const char *, const char *>, 4> wanted{{
        {"ErrorDetailsStamp", "exceptionClass"},
        {"ErrorDetailsStamp", "exceptionMessage"},
        {"FlattenException", "traceAsString"},
        {"SentToFailureTransportStamp", "originalReceiverName"},
    }};
    const QByteArray serialized = serializedEnvelope(body);
    std::vector<Header> headers;
    for (const auto &[owner, name] : wanted) {
        if (const auto value = php::property(serialized, owner, name))
            headers.push_back(
                {.name = QString::fromLatin1(QByteArray(owner) + "::" + name), .value = value->toByteArray()});
    }
    return headers;
}

QStringList removeFailureStamps(QByteArray &body, const std::vector<Header> &headers)
{
    QByteArray serialized = serializedEnvelope(body);
    const bool isSigned = std::ranges::contains(headers, u"Body-Sign"_s, &Header::name);
    if (serialized.isEmpty() || isSigned)
        return {};
    QByteArrayList keys;
    for (const char *stamp : failureStamps)
        keys += stampNamespace.toByteArray().append(stamp);
    QStringList names;
    for (const QByteArray &key : php::removeFromFirstArray(serialized, keys))
        names += QString::fromLatin1(key.sliced(stampNamespace.size()));
    if (!names.isEmpty())
        body = body.startsWith("O:") ? php::withSlashes(serialized) : php::withSlashes(serialized).toBase64();
    return names;
}

bool hasFailureTransportStamp(QByteArrayView body)
{
    return serializedEnvelope(body).contains(failureStamps.back());
}

//! A retry waits in "delay_EXCHANGE_QUEUE_MILLISECONDS_retry". Both names may have underscores.
QStringList sourcesByDelayQueue(const std::vector<Header> &headers)
{
    static const QRegularExpression delayQueue(uR"(^delay_(.*)_\d+_retry(_[\d-]{10})?$)"_s);
    QStringList sources;
    for (const DeadLettering &wait : deathHistory(headers)) {
        const QString names = delayQueue.match(wait.queue).captured(1);
        for (qsizetype at = names.indexOf(u'_'); at >= 0; at = names.indexOf(u'_', at + 1))
            sources += names.sliced(at + 1);
    }
    return sources;
}

} // namespace

std::vector<Format> symfonyMessenger()
{
    const QString name = u"Symfony Messenger"_s;
    const auto stamp = [](const char *type, const char *pointer = "") {
        return inJsonHeader("X-Message-Stamp-"_ba.append(stampNamespace).append(type).constData(), pointer);
    };
    const auto &[details, redelivery, sentToFailure] = failureStamps;
    const Source packed = inHeader("X-Symfony-Messenger");
    Format inHeaders{.name = name,
                     .oneOf = {stamp(details), stamp(sentToFailure)},
                     .error = {stamp(details, "/-/exceptionMessage")},
                     .type = {stamp(details, "/-/exceptionClass")},
                     .stackTrace = {stamp(details, "/-/flattenException/trace_as_string")},
                     .time = {stamp(redelivery, "/-/redeliveredAt")},
                     .origin = {stamp(sentToFailure, "/-/originalReceiverName")},
                     .guessSources = sourcesByDelayQueue,
                     .polls = true};
    Format onSqs{.name = name, .required = {packed}, .packings = {{.header = packed.header, .object = packed}}};
    for (const char *type : failureStamps) {
        inHeaders.strip += stamp(type).header;
        onSqs.resets.push_back({{.header = packed.header, .pointer = u'/' + stamp(type).header}, R"("[]")"});
    }
    return {inHeaders,
            onSqs,
            {.name = name,
             .required = {inHeader("ErrorDetailsStamp::exceptionClass")},
             .error = {inHeader("ErrorDetailsStamp::exceptionMessage")},
             .type = {inHeader("ErrorDetailsStamp::exceptionClass")},
             .stackTrace = {inHeader("FlattenException::traceAsString")},
             .origin = {inHeader("SentToFailureTransportStamp::originalReceiverName")},
             .resetBody = removeFailureStamps,
             .dropsSecondFailure = hasFailureTransportStamp,
             .guessSources = sourcesByDelayQueue,
             .packings = {{.marker = R"(Stamp\\ErrorDetailsStamp\0)", .unpack = symfonyProperties},
                          {.marker = base64Envelope, .unpack = symfonyProperties}},
             .polls = true}};
}

} // namespace dlo::failures
