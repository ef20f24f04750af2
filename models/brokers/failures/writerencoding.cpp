// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/writerencoding.h"

#include "brokers/failures/messagefields.h"
#include "brokers/headerrules.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::failures {

namespace {

constexpr QByteArrayView javaByteArray("[B");
constexpr QByteArrayView base64Step("base64");
constexpr QByteArrayView jsonStep("json"); //!< a string, or a Node.js Buffer

std::optional<QByteArray> withoutStep(QByteArrayView stored, QByteArrayView step)
{
    if (!mayBeWriterEncoded(stored))
        return std::nullopt;
    const std::vector<Header> none;
    const auto encoding = step == base64Step ? std::optional(WrappedMessage::Encoding::Base64) : std::nullopt;
    const auto inner = MessageFields(none, stored).wrapped({.encoding = encoding});
    return inner && inner->payload != stored ? std::optional(inner->payload) : std::nullopt;
}

QByteArrayView lastRowValue(const std::vector<Header> &headers, QLatin1StringView name)
{
    for (const Header &row : headers | std::views::reverse) {
        if (row.name.size() == name.size() && row.name == name && row.value)
            return *row.value;
    }
    return {};
}

bool hasKeyFailure(const std::vector<Header> &headers)
{
    return std::ranges::any_of(headers, [](const Header &row) { return row.name.endsWith("key-exception-fqcn"_L1); });
}

/*! The bytes that Spring Kafka's deserializer failed on, if \a body is their Base64. Had it failed on \a body itself,
    its error would quote that string, or reject the producer's own type header. */
std::optional<QByteArray> undeserializableBytes(const std::vector<Header> &headers, QByteArrayView body,
                                                const Failure &failure)
{
    constexpr qsizetype quotedStart = 16;
    const QString said = failure.exceptionType + u'\n' + failure.error + u'\n' + failure.stackTrace;
    const bool hasValueFailed = std::ranges::any_of(headers, [](const Header &row) {
        return row.name.endsWith("exception-fqcn"_L1) && !row.name.endsWith("key-exception-fqcn"_L1);
    });
    if (!hasValueFailed || !said.contains("kafka.support.serializer.DeserializationException"_L1))
        return std::nullopt;
    auto bytes = withoutStep(body, base64Step);
    if (!bytes)
        return std::nullopt;
    if (lastRowValue(headers, springTypeHeader) == javaByteArray) {
        const bool isProducersType = said.contains("'[B'"_L1) && !withoutStep(*bytes, base64Step);
        return isProducersType ? std::nullopt : bytes;
    }
    // The template writes no type headers.
    const bool sawString = said.contains(QLatin1StringView(body.sliced(1).left(quotedStart)))
        || (said.contains("from String value"_L1) && !said.contains("reference chain"_L1));
    const bool isDocument = bytes->trimmed().startsWith('{') || bytes->trimmed().startsWith('[');
    return isDocument && !sawString && said.contains(".jackson."_L1) ? bytes : std::nullopt;
}

//! Replaces the header \a name with the value of the row \a sourceRow, if there is one.
void restoreTypeHeader(std::vector<Header> &rows, QLatin1StringView name, QLatin1StringView sourceRow)
{
    std::erase_if(rows, [name](const Header &row) { return row.name == name; });
    if (const auto type = std::ranges::find(rows, sourceRow, &Header::name); type != rows.end())
        *type = {name, u"bytes"_s, type->value};
}

//! False if the writer has not encoded the key.
bool restoreSourceKey(std::vector<Header> &rows)
{
    const auto key = std::ranges::find(rows, recordKeyRow, &Header::name);
    if (key == rows.end() || !key->value)
        return false;
    std::optional<QByteArray> bytes;
    if (const auto found = std::ranges::find(rows, sourceKeyRow, &Header::name); found != rows.end())
        bytes = found->value;
    else if (lastRowValue(rows, springKeyTypeHeader) == javaByteArray && hasKeyFailure(rows))
        bytes = withoutStep(*key->value, base64Step);
    if (!bytes)
        return false;
    key->value = std::move(bytes);
    std::erase_if(rows, [](const Header &row) { return row.name == sourceKeyRow; });
    restoreTypeHeader(rows, springKeyTypeHeader, sourceKeyTypeRow);
    return true;
}

std::optional<QByteArray> withoutSteps(QByteArrayView body, const QByteArrayList &steps)
{
    std::optional<QByteArray> bytes = body.toByteArray();
    for (const QByteArray &step : steps)
        bytes = bytes ? withoutStep(*bytes, step) : std::nullopt;
    return bytes;
}

} // namespace

bool mayBeWriterEncoded(QByteArrayView body)
{
    return body.size() > 1 && ((body.startsWith('"') && body.endsWith('"')) || body.startsWith(R"({"type":"Buffer")"));
}

QByteArray addedEncodings(const QByteArray &stored, QByteArrayView source)
{
    constexpr qsizetype mostSteps = 8; // each retry topic adds one
    for (const QByteArrayView step : {base64Step, jsonStep}) {
        QByteArrayList steps;
        for (std::optional bytes = stored; bytes && steps.size() <= mostSteps; bytes = withoutStep(*bytes, step)) {
            if (*bytes == source)
                return steps.join(',');
            steps += step.toByteArray();
        }
    }
    return {};
}

bool mayHaveWriterEncoding(const std::vector<Header> &headers, QByteArrayView body)
{
    return (!headers.empty() && mayBeWriterEncoded(body)) || lastRowValue(headers, springKeyTypeHeader) == javaByteArray
        || !lastRowValue(headers, sourceKeyRow).isNull();
}

bool mayHaveLostType(const std::vector<Header> &headers)
{
    return lastRowValue(headers, springTypeHeader) == javaByteArray
        && lastRowValue(headers, addedEncodingsRow).isNull();
}

std::optional<WrappedMessage> withoutWriterEncoding(const std::vector<Header> &headers, QByteArrayView body,
                                                    const Failure &failure)
{
    if (!mayHaveWriterEncoding(headers, body))
        return std::nullopt;
    const QByteArrayView found = lastRowValue(headers, addedEncodingsRow);
    const QByteArrayList steps = found.isEmpty() ? QByteArrayList() : found.toByteArray().split(',');
    const auto value = steps.isEmpty() ? undeserializableBytes(headers, body, failure) : withoutSteps(body, steps);
    std::vector<Header> rows = headers;
    const bool hasSourceKey = restoreSourceKey(rows);
    if (!hasSourceKey && !value)
        return std::nullopt;

    QByteArrayList undecided = lastRowValue(headers, sourceMissingRow).toByteArray().split(',');
    undecided.removeIf([&](const QByteArray &part) { return part == "key" ? hasSourceKey : value || part.isEmpty(); });
    std::erase_if(rows,
                  [](const Header &row) { return row.name == addedEncodingsRow || row.name == sourceMissingRow; });
    if (!undecided.isEmpty())
        rows.push_back({sourceMissingRow, u"origin"_s, undecided.join(',')});
    if (value && (!steps.isEmpty() || mayHaveLostType(headers)))
        restoreTypeHeader(rows, springTypeHeader, sourceTypeRow);
    const QByteArrayView key = lastRowValue(rows, recordKeyRow);
    using enum WrappedMessage::Encoding;
    return WrappedMessage{.encoding = !value                             ? Json
                              : steps.startsWith(jsonStep.toByteArray()) ? String
                                                                         : Base64,
                          .redrive = WrappedMessage::Redrive::Original,
                          .payload = value.value_or(body.toByteArray()),
                          .headers = rows,
                          .hasKey = true,
                          .key = key.isNull() ? std::nullopt : std::optional(key.toByteArray())};
}

} // namespace dlo::failures
