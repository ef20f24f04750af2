// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failurerules.h"

#include "brokers/failures/deathhistory.h"
#include "brokers/failures/failuremapping.h"
#include "brokers/failures/messagefields.h"
#include "brokers/failures/writerencoding.h"
#include "base/json/jsonstring.h"
#include "base/json/jsontext.h"

#include <QCryptographicHash>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using failures::Format;
using failures::MessageFields;

constexpr qsizetype longestStatedError = 4000;
constexpr qsizetype longestStatedName = 500;
constexpr qsizetype longestStatedTrace = 100'000;

bool statesReason(const Failure &failure)
{
    return !failure.error.isEmpty() || !failure.exceptionType.isEmpty();
}

void readRoute(Failure &failure, const Format &format, MessageFields &fields)
{
    OriginRoute route{.exchange = fields.text(format.exchange, longestStatedName),
                      .routingKey = fields.text(format.routingKey, longestStatedName)};
    if (route == OriginRoute())
        return;
    if (route.exchange.isEmpty() && failure.sourceQueue.isEmpty())
        failure.sourceQueue = route.routingKey; // the default exchange routes by queue name
    if (failure.origin.isEmpty()) {
        const bool hasBoth = !route.exchange.isEmpty() && !route.routingKey.isEmpty();
        failure.origin = route.exchange + (hasBoth ? u" / "_s : QString()) + route.routingKey;
    }
    failure.route = std::move(route);
}

std::optional<OriginPosition> readPosition(const Format &format, MessageFields &fields)
{
    if (format.topic.empty() && format.partition.empty() && format.group.empty())
        return std::nullopt;
    OriginPosition position{.topic
                            = fields.text(format.topic.empty() ? format.sourceQueue : format.topic, longestStatedName),
                            .group = fields.text(format.group, longestStatedName)};
    if (const auto number = fields.number(format.partition); number && *number <= std::numeric_limits<int>::max())
        position.partition = int(*number);
    position.offset = fields.number(format.offset);
    position.timestamp = fields.number(format.timestamp);
    position.isTimestampCopied = format.copiesTimestamp;
    const bool isStated
        = format.topic.empty() ? position.partition || !position.group.isEmpty() : !position.topic.isEmpty();
    return isStated ? std::optional(std::move(position)) : std::nullopt;
}

//! "orders [2] @ 17 (billing)"
QString positionText(const OriginPosition &position)
{
    QString text = position.topic;
    if (position.partition)
        text += u" [%1]"_s.arg(*position.partition);
    if (position.offset)
        text += u" @ %1"_s.arg(*position.offset);
    if (!position.group.isEmpty())
        text += u" (%1)"_s.arg(position.group);
    return text;
}

//! An ordinary payload may have a member with the name of the wrapped message, and must not be cut down to it.
void readWrapper(Failure &failure, const Format &format, const failures::Wrapping &wrapping, MessageFields &fields)
{
    const auto isInBody = [&fields](const failures::Source &source) {
        return source.header.isEmpty() && !fields.bytes(source).isNull();
    };
    if (!format.error.empty() && !statesReason(failure) && failure.sourceQueue.isEmpty() && !failure.route
        && !failure.position) {
        const QByteArrayView body = fields.bytes({});
        const auto isNamed = [body](const failures::Source &source) {
            return source.header.isEmpty()
                && body.contains(source.pointer.section(u'/', 1, 1).toUtf8().prepend('"').append('"'));
        };
        // With an empty reason, or cut short, it may be either.
        failure.lacksOriginal = wrapping.isMapped
            && (isInBody({.pointer = wrapping.pointer})
                    ? std::ranges::any_of(format.error, isInBody)
                    : std::ranges::any_of(format.error, isNamed) && !jsontext::validate(body));
        return;
    }
    failure.wrapped = fields.wrapped(wrapping);
    failure.lacksOriginal = !failure.wrapped && wrapping.redrive == WrappedMessage::Redrive::Original
        && (isInBody({.pointer = wrapping.pointer}) || std::ranges::any_of(format.error, isInBody)
            || std::ranges::any_of(format.sourceQueue, isInBody));
}

Failure readFormat(const Format &format, MessageFields &fields)
{
    Failure failure{.error = fields.text(format.error, longestStatedError),
                    .exceptionType = fields.text(format.type, longestStatedName),
                    .stackTrace = fields.text(format.stackTrace, longestStatedTrace).replace(u"\r\n"_s, u"\n"_s),
                    .failedAt = fields.time(format.time),
                    .attempts = fields.count(format.attempts),
                    .origin = fields.text(format.origin, longestStatedName),
                    .sourceQueue = fields.text(format.sourceQueue, longestStatedName),
                    .task = fields.text(format.task, longestStatedName),
                    .notBefore = fields.time(format.notBefore),
                    .discardedAfter = fields.time(format.discardedAfter)};
    if (const QString id = fields.text(format.taskId, longestStatedName); !id.isEmpty())
        failure.task += u'[' + id + u']';
    if (const auto age = fields.number(format.maxAgeMs); age && *age < std::numeric_limits<EpochMs>::max() / 2)
        failure.discardedAfter = fields.time(format.sentAt).transform([&age](EpochMs at) { return at + *age; });
    readRoute(failure, format, fields);
    if (auto position = readPosition(format, fields)) {
        failure.origin = positionText(*position);
        failure.position = std::move(position);
    }
    if (format.wrapping)
        readWrapper(failure, format, *format.wrapping, fields);
    if (failure != Failure()) {
        failure.format = format.name;
        failure.possibleSources = format.guessSources ? format.guessSources(fields.headers()) : QStringList();
    }
    return failure;
}

void fillGaps(Failure &failure, Failure other)
{
    if (!statesReason(failure) && statesReason(other))
        failure.format = other.format;
    for (const auto text : {&Failure::format, &Failure::error, &Failure::exceptionType, &Failure::stackTrace,
                            &Failure::origin, &Failure::sourceQueue, &Failure::task}) {
        if ((failure.*text).isEmpty())
            failure.*text = other.*text;
    }
    for (const auto time : {&Failure::failedAt, &Failure::notBefore, &Failure::discardedAfter}) {
        if (!(failure.*time))
            failure.*time = other.*time;
    }
    if (!failure.route)
        failure.route = std::move(other.route);
    if (!failure.position)
        failure.position = std::move(other.position);
    if (!failure.attempts)
        failure.attempts = other.attempts;
    if (!failure.wrapped)
        failure.wrapped = std::move(other.wrapped);
    failure.possibleSources += other.possibleSources;
    failure.lacksOriginal = !failure.wrapped && (failure.lacksOriginal || other.lacksOriginal);
}

//! Only the headers of a log record have an order. Other formats are compared by the times that they state.
bool isLaterFailure(const Format &one, const Format &other, MessageFields &fields, const QString &dlq)
{
    if (one.error.empty() || other.error.empty() || one.strip.isEmpty() || other.strip.isEmpty())
        return false;
    if (const auto time = fields.time(other.time); time && fields.time(one.time))
        return fields.time(one.time) > time;
    const auto matchWithDlq = [&](const Format &format) {
        const QString source = fields.text(format.topic.empty() ? format.sourceQueue : format.topic, longestStatedName);
        return dlq.contains(source) ? source.size() : 0;
    };
    const bool hasOrder = !one.partition.empty() && !other.partition.empty();
    if ((!hasOrder || one.prependsHeaders || other.prependsHeaders) && matchWithDlq(one) != matchWithDlq(other))
        return matchWithDlq(one) > matchWithDlq(other);
    return (!one.topic.empty() || !other.topic.empty()) && fields.lastIndexOf(one) > fields.lastIndexOf(other);
}

//! That of the latest failure comes first.
std::vector<const Format *> matchingFormats(MessageFields &fields, const QString &dlq)
{
    std::vector<const Format *> formats;
    for (const Format &format : failures::builtInFormats()) {
        if (!fields.matches(format))
            continue;
        const auto isEarlier = [&](const Format *other) { return isLaterFailure(format, *other, fields, dlq); };
        formats.insert(std::ranges::find_if(formats, isEarlier), &format);
    }
    return formats;
}

//! The mapped headers of a log record were inherited from the failure of another record.
bool failedLaterElsewhere(const Format &builtIn, const Format &custom, MessageFields &fields)
{
    const QString topic = fields.text(builtIn.topic, longestStatedName);
    const qsizetype mappedAt = fields.lastIndexOf({.oneOf = custom.error});
    const QString source = fields.text(custom.sourceQueue, longestStatedName);
    const auto differs = [&](failures::Sources Format::*field) {
        const auto mapped = fields.number(custom.*field);
        return mapped && fields.number(builtIn.*field).value_or(*mapped) != *mapped;
    };
    const bool isOtherRecord = source.isEmpty() || source == topic
        ? differs(&Format::partition) || differs(&Format::offset)
        : !topic.startsWith(source);
    return !topic.isEmpty() && isOtherRecord && mappedAt >= 0 && fields.lastIndexOf(builtIn) > mappedAt;
}

bool matchesStripPattern(const QString &name, const QString &pattern)
{
    return pattern.endsWith(u'*') ? name.startsWith(QStringView(pattern).chopped(1)) : name == pattern;
}

/*! A redrive removes the headers of the built-in formats, so those of a copy are new. What the mapping reads may have
    been there before, unless it includes an error that the redrive would have removed too. */
bool predatesRedrive(const Format &custom, const std::vector<const Format *> &formats,
                     const std::vector<Header> &headers, MessageFields &fields)
{
    const auto indexOf = [&fields](const QString &name) { return fields.lastIndexOf({.oneOf = {{.header = name}}}); };
    const qsizetype redrivenAt = indexOf(u"x-dlo-redrive-id"_s);
    if (redrivenAt < 0)
        return false;
    const auto latest = std::ranges::find_if(
        formats, [](const Format *each) { return !each->error.empty() && !each->strip.isEmpty(); });
    if (latest == formats.end() && std::ranges::none_of(failures::deathHistory(headers), &DeadLettering::isFailure))
        return false;
    const bool hasOrder = latest != formats.end() && !(*latest)->partition.empty();
    const auto isNew = [&](const failures::Source &source) {
        return !source.header.isEmpty() && !fields.bytes(source).isNull()
            && (hasOrder ? indexOf(source.header) > redrivenAt
                         : std::ranges::any_of(custom.strip, std::bind_front(matchesStripPattern, source.header)));
    };
    return std::ranges::none_of(custom.error, isNew) && std::ranges::none_of(custom.type, isNew);
}

bool lacksErrorHeader(const Failure &mapped, const Format &custom)
{
    const auto isHeader = [](const failures::Source &source) { return !source.header.isEmpty(); };
    return !statesReason(mapped)
        && (std::ranges::any_of(custom.error, isHeader) || std::ranges::any_of(custom.type, isHeader));
}

//! \a mapped is not the latest failure of the message.
bool isStale(const Failure &mapped, const Format &custom, const std::vector<const Format *> &formats,
             const std::vector<Header> &headers, MessageFields &fields)
{
    const bool lacksOrigin = mapped.sourceQueue.isEmpty() && !mapped.route && !mapped.position
        && (!custom.sourceQueue.empty() || !custom.routingKey.empty() || !custom.partition.empty());
    if (mapped.wrapped || mapped.lacksOriginal) // the copy's own payload may resemble a wrapper
        return (lacksErrorHeader(mapped, custom) || lacksOrigin) && predatesRedrive(custom, formats, headers, fields);
    return (!formats.empty() && failedLaterElsewhere(*formats.front(), custom, fields))
        || predatesRedrive(custom, formats, headers, fields);
}

//! Only one built-in format supplies the reason, so that two failures are never mixed.
Failure readLayer(const Format *custom, const std::vector<Header> &headers, QByteArrayView payload, const QString &dlq)
{
    MessageFields fields(headers, payload);
    for (const auto &packing : failures::builtInPackings())
        fields.unpack(packing);
    const auto isThere = [&fields](const failures::Source &source) { return !fields.bytes(source).isNull(); };
    Failure failure
        = custom && std::ranges::all_of(custom->required, isThere) ? readFormat(*custom, fields) : Failure();
    const auto formats = matchingFormats(fields, dlq);
    if (custom && isStale(failure, *custom, formats, headers, fields))
        failure = {};
    if (custom && !statesReason(failure)
        && !(custom->error.empty() && custom->type.empty())) { // a redrive removes the error, but leaves these
        failure.failedAt.reset();
        failure.origin = failure.position ? positionText(*failure.position) : QString();
    }
    bool hasReason = false;
    for (const Format *format : formats) {
        if (hasReason && !format->error.empty())
            continue;
        Failure found = readFormat(*format, fields);
        if (format->rejects && statesReason(found)) {
            const auto history = failures::deathHistory(headers);
            if (const DeadLettering *death = failures::failedIn(history)) {
                found.failedAt = death->time;
                found.sourceQueue = found.origin = death->queue;
            }
        }
        hasReason = hasReason || statesReason(found);
        fillGaps(failure, std::move(found));
    }
    return failure;
}

//! A JSON object in Base64 or in a JSON string, as transports send it to brokers that take only text or only JSON.
bool isObjectInText(QByteArrayView body)
{
    return body.startsWith("eyJ") || body.startsWith("\"eyJ") || body.startsWith("\"{");
}

//! Adds the task that \a body describes inside such an encoding, or inside the wrapper that \a failure has found.
void addInnerTask(Failure &failure, QByteArrayView body, const QString &dlq)
{
    if (!failure.task.isEmpty() || (!failure.wrapped && !isObjectInText(body)))
        return;
    QByteArray text = failure.wrapped ? failure.wrapped->payload : body.toByteArray();
    if (isObjectInText(text) && text.startsWith('"') && text.endsWith('"'))
        text = jsonstring::unescape(text, jsonstring::LoneSurrogate::Replace);
    if (text.startsWith("eyJ"))
        text = QByteArray::fromBase64(text);
    Failure inner = readLayer(nullptr, {}, text, dlq);
    if (inner.task.isEmpty())
        return;
    if (statesReason(failure))
        inner.error = inner.exceptionType = inner.stackTrace = QString();
    inner.wrapped.reset();
    inner.lacksOriginal = false;
    fillGaps(failure, std::move(inner));
}

//! Annotations reach the journal and exports, so nothing may be taken from a decrypted payload.
QByteArrayView annotatablePayload(const DeadLetter &letter)
{
    return letter.protection == Protection::Plain ? letter.payload.view() : QByteArrayView();
}

} // namespace

struct FailureRules::Mapping
{
    std::optional<Format> custom = std::nullopt;
    bool keepsFailureData = false;
    QString digest = {};
    QString text = {};
};

FailureRules FailureRules::fromOptions(const QMap<QString, QString> &options)
{
    Mapping mapping{.keepsFailureData = options.value(keepFailureDataOption) == u"yes"};
    if (const QString text = options.value(failureMappingOption); !text.trimmed().isEmpty()) {
        auto parsed = failures::parseMapping(text);
        mapping.custom = parsed.format;
        mapping.text = text;
        std::ranges::stable_sort(parsed.lines, {}, [](const QString &line) { return line.section(u'=', 0, 0); });
        mapping.digest = QString::fromLatin1(
            QCryptographicHash::hash(parsed.lines.join(u'\n').toUtf8(), QCryptographicHash::Sha256).first(8).toHex());
    }
    FailureRules rules;
    rules.m_mapping = std::make_shared<const Mapping>(std::move(mapping));
    return rules;
}

QString FailureRules::mappingDigest() const
{
    return m_mapping ? m_mapping->digest : QString();
}

QString FailureRules::mappingText() const
{
    return m_mapping ? m_mapping->text : QString();
}

const Format *FailureRules::mapping() const
{
    return m_mapping && m_mapping->custom ? &*m_mapping->custom : nullptr;
}

std::optional<QByteArray> FailureRules::originalKey(const std::vector<Header> &headers) const
{
    MessageFields fields(headers, {});
    const auto keyIn = [&fields](const Format &format) -> std::optional<QByteArray> {
        for (const failures::Source &source : format.key) {
            if (const QByteArrayView key = fields.bytes(source); !key.isNull() && fields.mayMatch(format))
                return source.pointer.isEmpty() ? key.toByteArray()
                                                : fields.text({source}, longestStatedError).toUtf8();
        }
        return std::nullopt;
    };
    auto key = mapping() ? keyIn(*mapping()) : std::nullopt;
    for (auto format = failures::builtInFormats().begin(); !key && format != failures::builtInFormats().end(); ++format)
        key = keyIn(*format);
    return key;
}

QString FailureRules::mappingProblem(const QString &mapping)
{
    return failures::parseMapping(mapping).problem;
}

Failure FailureRules::read(const std::vector<Header> &headers, QByteArrayView payload, const QString &dlq) const
{
    Failure failure = readLayer(mapping(), headers, payload, dlq);
    if (!statesReason(failure) && failure.wrapped && failure.wrapped->redrive == WrappedMessage::Redrive::Wrapper) {
        // A failure record that was delivered through a topic.
        if (Failure inner = readLayer(mapping(), {}, failure.wrapped->payload, dlq); statesReason(inner)) {
            inner.wrapped = std::move(failure.wrapped);
            failure = std::move(inner);
        }
    }
    if (!failure.wrapped && !failure.lacksOriginal)
        failure.wrapped = failures::withoutWriterEncoding(headers, payload, failure);
    addInnerTask(failure, payload, dlq);
    failures::addDeathHistory(failure, headers);
    if (failure.error.isEmpty())
        failure.error = failure.exceptionType;
    if (failure.wrapped && keepsFailureData())
        failure.wrapped->redrive = WrappedMessage::Redrive::Wrapper;
    failure.strippedHeaders = strippedHeaders(headers);
    return failure;
}

Failure FailureRules::summary(const DeadLetter &letter) const
{
    MessageFields fields(letter.headers, {});
    const auto formats = matchingFormats(fields, letter.address.queue);
    if (!mapping() && !formats.empty() && !formats.front()->topic.empty()) {
        const Format &format = *formats.front();
        Failure failure{.error = fields.text(format.error, longestStatedError),
                        .exceptionType = fields.text(format.type, longestStatedName),
                        .attempts = fields.count(format.attempts),
                        .position = readPosition(format, fields)};
        if (failure.error.isEmpty())
            failure.error = failure.exceptionType;
        if (statesReason(failure)) // otherwise another format may have it
            return failure;
    }
    return mayAnnotate(letter) ? read(letter.headers, annotatablePayload(letter), letter.address.queue) : Failure();
}

MessageOrigin FailureRules::originOf(const DeadLetter &letter) const
{
    MessageOrigin origin = letter.origin();
    origin.route = failures::originalRoute(letter, read(letter.headers, letter.payload.view(), letter.address.queue));
    return origin;
}

bool FailureRules::mayBeWrapped(const DeadLetter &letter) const
{
    const MessageFields fields(letter.headers, letter.payload.view());
    return (mapping() && mapping()->wrapping) || failures::mayHaveWriterEncoding(letter.headers, letter.payload.view())
        || std::ranges::any_of(failures::builtInFormats(),
                               [&fields](const Format &format) { return format.wrapping && fields.mayMatch(format); });
}

QStringList FailureRules::strippedHeaders(const std::vector<Header> &headers) const
{
    if (headers.empty() || keepsFailureData())
        return {};
    MessageFields fields(headers, {});
    QStringList patterns;
    if (const Format *custom = mapping(); custom && fields.mayMatch(*custom))
        patterns = custom->strip;
    for (const Format &format : failures::builtInFormats()) {
        if (fields.matches(format))
            patterns += format.strip;
    }
    QStringList names;
    for (const Header &header : headers) {
        if (std::ranges::any_of(patterns, [&](const QString &each) { return matchesStripPattern(header.name, each); }))
            names.append(header.name);
    }
    names.removeDuplicates();
    return names;
}

QStringList FailureRules::mappedState(const std::vector<Header> &headers, QByteArrayView payload) const
{
    if (!mapping())
        return {};
    MessageFields fields(headers, payload);
    QStringList names;
    const Format &custom = *mapping();
    const Format state{.error = custom.error,
                       .type = custom.type,
                       .stackTrace = custom.stackTrace,
                       .time = custom.time,
                       .attempts = custom.attempts};
    for (const failures::Source &source : failures::mappedSources(state)) {
        if (const QByteArrayView value = fields.bytes(source); !value.isNull() && value != "0" && value != R"("0")")
            names += source.header.isEmpty() ? source.pointer : source.header;
    }
    return names;
}

bool FailureRules::keepsFailureData() const
{
    return m_mapping && m_mapping->keepsFailureData;
}

bool FailureRules::mayAnnotate(const DeadLetter &letter) const
{
    if (!needsAnnotation(letter))
        return false;
    if (mapping() || std::ranges::contains(letter.headers, failures::deathHeader, &Header::name))
        return true;
    const MessageFields fields(letter.headers, annotatablePayload(letter));
    const auto mayMatch = [&fields](const auto &row) { return fields.mayMatch(row); };
    return isObjectInText(annotatablePayload(letter)) || std::ranges::any_of(failures::builtInFormats(), mayMatch)
        || std::ranges::any_of(failures::builtInPackings(), mayMatch);
}

QString FailureRules::annotate(DeadLetter &letter) const
{
    if (!mayAnnotate(letter))
        return {};
    const Failure failure = read(letter.headers, annotatablePayload(letter), letter.address.queue);
    fillIn(letter, failure);
    return failure.sourceQueue;
}

void FailureRules::fillIn(DeadLetter &letter, const Failure &failure)
{
    if (letter.error.isEmpty()) {
        letter.error = failure.error;
        letter.exceptionType = failure.exceptionType;
    }
    if (failure.position)
        letter.statedGroup = failure.position->group;
    if (!letter.failureTime())
        letter.statedFailedAt = failure.failedAt;
    if (!letter.retries && failure.attempts)
        letter.retries = std::max(*failure.attempts - 1, 0);
}

} // namespace dlo
