// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/messagefields.h"

#include "brokers/failures/stacktrace.h"
#include "base/json/jsonindex.h"
#include "base/json/jsonpointer.h"

#include <QRegularExpression>
#include <QtEndian>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::failures {

namespace {

using jsonread::JsonMembers;
using jsonread::JsonValue;

std::optional<JsonValue> descend(JsonValue value, const QString &pointer)
{
    const auto steps = jsonpointer::parse(pointer);
    if (!steps)
        return std::nullopt;
    for (const QString &step : *steps) {
        if (value.isObject()) {
            const JsonMembers members(value);
            const JsonValue *member = members.find(step.toUtf8());
            if (!member)
                return std::nullopt;
            value = *member;
            continue;
        }
        const auto elements = value.elements();
        bool isIndex = true;
        const qint64 index = step == u"-" ? std::ssize(elements) - 1 : step.toLongLong(&isIndex);
        if (!isIndex || index < 0 || index >= std::ssize(elements))
            return std::nullopt;
        value = elements[size_t(index)];
    }
    return value;
}

//! In an AMQP table, a number such as {"$int32":3} is tagged with its type.
JsonValue withoutIntegerTag(const JsonValue &value)
{
    const bool isTagged = value.raw().startsWith(R"({"$int)") || value.raw().startsWith(R"({"$uint)");
    return isTagged ? JsonMembers(value).inOrder().front().second : value;
}

QString plainText(const JsonValue &value)
{
    return value.isNull() ? QString() : value.toText().value_or(QString::fromUtf8(value.raw()));
}

QString readableText(const JsonValue &value)
{
    if (!value.isArray())
        return plainText(value);
    QString lines;
    for (const JsonValue &element : value.elements()) {
        lines += plainText(element);
        if (!lines.endsWith(u'\n'))
            lines += u'\n';
    }
    return lines;
}

//! Type and message of the first exception that is not a mere container of others.
std::pair<QString, QString> parseDump(const QString &dump)
{
    constexpr qsizetype searched = 20'000;
    static const QRegularExpression thrown(uR"((?<![\w.+`])([\w.+`]{1,200}(?:Exception|Error)): ([^\r\n]*))"_s);
    const QString start = dump.left(searched);
    for (auto match = thrown.match(start); match.hasMatch(); match = thrown.match(start, match.capturedEnd(1))) {
        const QStringView type = match.capturedView(1);
        if (!type.endsWith(u"AggregateException") && !type.endsWith(u"ListenerExecutionFailedException"))
            return {match.captured(1), match.captured(2).section(u" ---> "_s, 0, 0)};
    }
    return {{}, start.section(u'\n', 0, 0)};
}

//! Spring Kafka appends the cause to each wrapper after "; ", or in version 2 after "; nested exception is Type: ".
QString listenerCause(const QString &message)
{
    static const QRegularExpression wrappers(
        uR"(^(?:(?:Listener method '.{1,4000}?' threw exception|Listener failed|Exception thrown at [^\s;]+)"
        uR"(|Listener method could not be invoked with the incoming message))"
        uR"((?:\nEndpoint handler details:\nMethod \[.*\]\nBean \[.*?\])?)"
        uR"((?:; (?:nested exception is (?:[\w.$]+: )?)?|$)){1,8})"_s);
    const auto match = wrappers.match(message);
    return match.hasMatch() ? message.sliced(match.capturedEnd()).section(u"; nested exception is "_s, 0, 0) : message;
}

//! The first line of the first cause that is no wrapper, or its type if it has no message.
QString tracedListenerCause(const QString &trace)
{
    static const QRegularExpression cause(
        uR"(\nCaused by: (?![\w.]*\.(?:ListenerExecutionFailed|Timestamped)Exception\b)(?:[\w.$]+: )?([^\r\n]*))"_s);
    const bool isWrapper = trace.startsWith(u"org.springframework.kafka.listener.ListenerExecutionFailedException");
    return isWrapper ? cause.match(trace).captured(1) : QString();
}

WrappedMessage::Encoding encodingOf(const JsonValue &value, std::optional<WrappedMessage::Encoding> stated)
{
    return stated.value_or(value.isString() ? WrappedMessage::Encoding::String : WrappedMessage::Encoding::Json);
}

//! As Node.js writes bytes: {"type":"Buffer","data":[104,105]}.
std::optional<QByteArray> bytesOfBuffer(const JsonValue &value)
{
    if (!value.isObject() || !value.raw().contains(R"("Buffer")"))
        return std::nullopt;
    JsonMembers members(value);
    if (members.text("type") != u"Buffer" || !members.value("data").isArray() || members.inOrder().size() != 2)
        return std::nullopt;
    QByteArray bytes("");
    for (const JsonValue &element : members.value("data").elements()) {
        const qint64 byte = element.toInteger().value_or(-1);
        if (byte < 0 || byte > 255)
            return std::nullopt;
        bytes += char(byte);
    }
    return bytes;
}

//! False if \a value does not have that encoding. \a bytes stays empty for null, unless the encoding is Json.
bool unwrapValue(const JsonValue &value, std::optional<WrappedMessage::Encoding> stated,
                 std::optional<QByteArray> &bytes)
{
    using enum WrappedMessage::Encoding;
    if (value.isNull() && stated != Json)
        return true;
    bytes = stated ? std::nullopt : bytesOfBuffer(value);
    if (bytes)
        return true;
    bytes = encodingOf(value, stated) == Json ? std::optional(value.raw().toByteArray()) : value.toBytes();
    if (!bytes || !bytes->isValidUtf8())
        return false;
    if (stated != Base64)
        return true;
    bytes->removeIf([](char c) { return c == '\n' || c == '\r'; });
    const auto alphabet
        = bytes->contains('-') || bytes->contains('_') ? QByteArray::Base64UrlEncoding : QByteArray::Base64Encoding;
    auto decoded = QByteArray::fromBase64Encoding(*bytes, alphabet | QByteArray::AbortOnBase64DecodingErrors);
    bytes = *decoded;
    return bool(decoded);
}

//! From an object, or an array of [name, value] or of {"key" or "name", "value"}. Empty: it has another form.
std::optional<std::vector<Header>> unwrapHeaders(const JsonValue &list,
                                                 std::optional<WrappedMessage::Encoding> encoding)
{
    if (!list.isObject() && !list.isArray() && !list.isNull())
        return std::nullopt;
    auto pairs = JsonMembers(list).inOrder();
    for (const JsonValue &element : list.elements()) {
        JsonMembers members(element);
        const auto pair = element.elements();
        const auto first = [&members](std::initializer_list<QByteArrayView> names) {
            const auto *found = std::ranges::find_if(names, std::bind_front(&JsonMembers::has, &members));
            return found == names.end() ? *names.begin() : *found;
        };
        const auto name = pair.size() == 2 ? pair[0].toText() : members.text(first({"key", "name", "Key", "Name"}));
        const JsonValue *value = pair.size() == 2 ? &pair[1] : members.find(first({"value", "Value"}));
        if (!name)
            return std::nullopt;
        pairs.emplace_back(*name, value ? *value : JsonValue("null"));
    }
    std::vector<Header> headers;
    for (const auto &[name, value] : pairs) {
        if (!unwrapValue(value, encoding, headers.emplace_back(Header{.name = name}).value))
            return std::nullopt;
    }
    return headers;
}

QString decodedText(const QString &text, Source::Decode decode)
{
    bool isNumber = false;
    switch (decode) {
    case Source::Decode::NotNumber:
        text.toLongLong(&isNumber);
        return isNumber ? QString() : text;
    case Source::Decode::NotSuccess:
        return text == u"Success" ? QString() : text;
    case Source::Decode::Retries: {
        const qint64 retries = text.toInt(&isNumber);
        return isNumber && retries >= 0 ? QString::number(retries + 1) : QString();
    }
    case Source::Decode::LastSegment:
        return text.section(u'?', 0, 0).section(u'/', -1, -1, QString::SectionSkipEmpty);
    case Source::Decode::DumpType:
        return parseDump(text).first;
    case Source::Decode::DumpMessage:
        return parseDump(text).second.trimmed();
    case Source::Decode::ListenerCause:
        return listenerCause(text);
    case Source::Decode::TracedListenerCause:
        return tracedListenerCause(text);
    case Source::Decode::TracebackType:
        return stacktrace::pythonException(text).first;
    case Source::Decode::TracebackMessage:
        return stacktrace::pythonException(text).second;
    case Source::Decode::BeforeColon:
        return text.left(text.indexOf(u':'));
    case Source::Decode::Text:
        break;
    }
    return text;
}

std::optional<EpochMs> statedTime(const QString &text)
{
    constexpr double firstInMilliseconds = 1e11; // 1973 in milliseconds, the year 5138 in seconds
    constexpr EpochMs year3000 = 32'503'680'000'000;
    constexpr qsizetype fractionAt = 19;
    std::optional<EpochMs> time;
    bool isNumber = false;
    if (const double number = text.toDouble(&isNumber); isNumber) {
        if (number > 0 && number < double(year3000))
            time = qRound64(number < firstInMilliseconds ? number * 1000 : number);
    } else {
        QByteArray iso = text.toLatin1();
        if (iso.size() > fractionAt && iso.at(fractionAt) == ':') // NServiceBus: "2026-01-02 03:04:05:123456 Z"
            iso[fractionAt] = '.';
        time = jsonread::parseTime(iso.replace(" Z", "Z"));
    }
    return time && *time > 0 && *time < year3000 ? time : std::nullopt;
}

} // namespace

bool MessageFields::mayMatch(const Format &format) const
{
    const auto mayBeThere = [this](const Source &source) { return source.header.isEmpty() || header(source.header); };
    return std::ranges::all_of(format.required, mayBeThere)
        && (format.oneOf.empty() || std::ranges::any_of(format.oneOf, mayBeThere)) && format.marker.isIn(m_body);
}

bool MessageFields::mayMatch(const Packing &packing) const
{
    return (packing.header.isEmpty() || header(packing.header)) && packing.marker.isIn(m_body);
}

bool MessageFields::matches(const Format &format)
{
    // A plain header only has to exist, which keeps strippedHeaders() from decoding anything.
    return mayMatch(format) && std::ranges::all_of(format.required, [this](const Source &source) {
               return source.pointer.isEmpty() || !value(source).isEmpty();
           });
}

void MessageFields::unpack(const Packing &packing)
{
    if (mayMatch(packing)) {
        std::ranges::move(packing.unpack ? packing.unpack(m_body) : members(packing.object, packing.valuePointer),
                          std::back_inserter(m_unpacked));
    }
}

QString MessageFields::text(const Sources &sources, qsizetype longest)
{
    for (const Source &source : sources) {
        QString found = value(source);
        if (found.size() > longest)
            return found.left(longest - (found.at(longest).isLowSurrogate() ? 1 : 0)) + u'…';
        if (!found.isEmpty())
            return found;
    }
    return {};
}

std::optional<EpochMs> MessageFields::time(const Sources &sources)
{
    for (const Source &source : sources) {
        if (const auto found = statedTime(value(source)))
            return found;
    }
    return std::nullopt;
}

std::optional<int> MessageFields::count(const Sources &sources)
{
    for (const Source &source : sources) {
        bool isNumber = false;
        if (const int found = value(source).toInt(&isNumber); isNumber && found >= 0)
            return found;
    }
    return std::nullopt;
}

std::optional<qint64> MessageFields::number(const Sources &sources)
{
    for (const Source &source : sources) {
        const QByteArrayView text = bytes(source);
        bool isNumber = false;
        qint64 parsed = text.startsWith('"') ? value(source).toLongLong(&isNumber) : text.toLongLong(&isNumber);
        if (text.startsWith('\0') && (text.size() == 4 || text.size() == 8)) {
            parsed = text.size() == 4 ? qFromBigEndian<qint32>(text.data()) : qFromBigEndian<qint64>(text.data());
            isNumber = true;
        }
        if (isNumber && parsed >= 0)
            return parsed;
    }
    return std::nullopt;
}

std::optional<WrappedMessage> MessageFields::wrapped(const Wrapping &wrapping)
{
    const auto inner = json({.pointer = wrapping.pointer});
    std::optional<QByteArray> payload;
    if (!inner || !unwrapValue(*inner, wrapping.encoding, payload) || (!payload && !wrapping.isMapped))
        return std::nullopt;
    WrappedMessage message{.pointer = wrapping.pointer,
                           .encoding = encodingOf(*inner, wrapping.encoding),
                           .redrive = wrapping.redrive,
                           .payload = payload.value_or(QByteArray("")),
                           .isNull = !payload,
                           .isMapped = wrapping.isMapped,
                           .hasKey = !wrapping.key.isEmpty()};
    // Many writers leave out a member that is null.
    const auto member
        = [this](const QString &pointer) { return json({.pointer = pointer}).value_or(JsonValue("null")); };
    if (message.hasKey && !unwrapValue(member(wrapping.key), wrapping.keyEncoding, message.key))
        return std::nullopt;
    if (const auto body = wrapping.unpackHeaders ? json({}) : std::nullopt) {
        message.headers = wrapping.unpackHeaders(*body);
        if (!message.headers)
            return std::nullopt;
    } else if (!wrapping.headers.isEmpty()) {
        message.headers = wrapping.isMapped ? unwrapHeaders(member(wrapping.headers), wrapping.headerEncoding)
                                            : members({.pointer = wrapping.headers}, {});
        if (!message.headers)
            return std::nullopt;
    }
    return message;
}

QByteArrayView MessageFields::container(const Source &source) const
{
    if (source.header.isEmpty())
        return m_body;
    const Header *found = header(source.header, source.pick);
    return found && found->value ? QByteArrayView(*found->value) : QByteArrayView();
}

QByteArrayView MessageFields::bytes(const Source &source)
{
    const QByteArrayView whole = container(source);
    if (source.pointer.isEmpty())
        return whole;
    const auto found = json(source);
    const auto root = json({.header = source.header, .pick = source.pick});
    if (!found || !root)
        return {};
    // The values refer to a copy of the text.
    return whole.sliced(whole.indexOf(root->raw().front()) + (found->raw().data() - root->raw().data()),
                        found->raw().size());
}

qsizetype MessageFields::lastIndexOf(const Format &format) const
{
    const auto last = std::find_if(m_headers.rbegin(), m_headers.rend(), [&format](const Header &each) {
        return std::ranges::contains(format.required, each.name, &Source::header)
            || std::ranges::contains(format.oneOf, each.name, &Source::header);
    });
    return m_headers.rend() - last - 1;
}

const Header *MessageFields::header(const QString &name, Source::Pick pick) const
{
    for (const auto *headers : {&m_headers, &m_unpacked}) {
        const Header *found = nullptr;
        for (const Header &each : *headers) {
            if (each.name.size() == name.size() && each.name == name && each.value
                && (!found || pick == Source::Pick::Last))
                found = &each;
        }
        if (found)
            return found;
    }
    return nullptr;
}

std::optional<JsonValue> MessageFields::json(const Source &source)
{
    const QByteArrayView text = container(source);
    if (text.isEmpty() || text.size() > JsonIndex::maxText)
        return std::nullopt;
    const std::pair key(text.data(), text.size());
    auto parsed = m_parsed.find(key);
    if (parsed == m_parsed.end())
        parsed = m_parsed.emplace(key, jsonread::JsonAnswer::read(text.toByteArray())).first;
    const auto found = parsed->second ? descend(parsed->second->root(), source.pointer) : std::nullopt;
    return source.header.isEmpty() ? found : found.transform(withoutIntegerTag);
}

QString MessageFields::value(const Source &source)
{
    QString text;
    if (!source.pointer.isEmpty()) {
        if (const auto found = json(source))
            text = readableText(*found);
    } else if (const Header *found = header(source.header, source.pick); found && found->value) {
        text = QString::fromUtf8(*found->value);
    } else {
        return {};
    }
    return decodedText(std::move(text).trimmed(), source.decode);
}

std::vector<Header> MessageFields::members(const Source &object, const QString &valuePointer)
{
    const auto found = json(object);
    if (!found || !found->isObject())
        return {};
    std::vector<Header> headers;
    for (const auto &[name, member] : JsonMembers(*found).inOrder()) {
        if (const auto inner = descend(member, valuePointer); inner && !inner->isNull())
            headers.push_back({.name = name, .type = u"String"_s, .value = plainText(*inner).toUtf8()});
    }
    return headers;
}

} // namespace dlo::failures
