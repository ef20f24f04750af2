// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/maskscan.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/pointerpath.h"
#include "payload/masking/privatedata.h"
#include "payload/masking/redaction.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The value at \a pointer, or else the string in which a known envelope holds its message.
std::optional<JsonIndex::Token> bodyOfEnvelope(const JsonIndex &json, const QString &pointer)
{
    if (const auto path = pointerpath::parse(pointer.toUtf8()); path && !path->empty())
        return pointerpath::find(json, *path);
    std::optional<JsonIndex::Token> found;
    if (const auto body = decoder::decode(DecoderId::WrappedBody, json.text())) {
        json.forEach(0, [&](JsonIndex::Token, JsonIndex::Token value) {
            if (json.isString(value) && exactstring::means(json.token(value), body->bytes))
                found = value;
            return true;
        });
    }
    return found;
}

//! A member that only gives a type, as in the attributes of SNS and SQS, DynamoDB's items and Avro's unions.
bool isValueWrapper(const QString &name)
{
    return name.endsWith("value"_L1, Qt::CaseInsensitive) || name == u"S" || name == u"N" || name == u"string";
}

//! The name in {"name": "password", "value": …}, or empty.
QString labelOf(const JsonIndex &json, JsonIndex::Token container)
{
    QString label;
    if (!json.token(container).startsWith('{'))
        return label;
    json.forEach(container, [&](JsonIndex::Token name, JsonIndex::Token value) {
        for (const QByteArrayView known : {R"("name")", R"("key")", R"("field")"}) {
            if (json.token(name).compare(known, Qt::CaseInsensitive) == 0)
                label = MaskScan::scalarText(json, value);
        }
        return label.isEmpty();
    });
    return label;
}

} // namespace

MaskScan::MaskScan(MaskRules rules, const DeadLetter &letter, const MessageDecoder &decoder)
    : m_rules(std::move(rules))
    , m_letter(decoder.portable(letter))
    , m_payload(MessagePart::of(m_letter.payload.bytes()))
{
    const auto original = decoder.originalOf(m_letter);
    m_originalPointer = original ? original->pointer : QString();
    scanPart(m_payload);
    if (m_rules.masksPayloads() && (m_letter.protection == Protection::Envelope || !m_letter.payload.isPresent())) {
        m_state = m_letter.payload.isPresent() ? MaskState::Encrypted : MaskState::Missing;
        m_selections[&m_payload].isWhole = true;
    } else if (!m_rules.isEmpty() && m_letter.payload.size() > 0) {
        m_state = MaskState::Masked;
        scanMessage(m_payload, m_originalPointer);
    }

    m_headers.reserve(m_letter.headers.size()); // their addresses are keys
    for (const Header &header : m_letter.headers)
        scanHeader(header, m_headers.emplace_back(MessagePart::of(header.value.value_or(QByteArray()))));
    for (const Header &header : original && original->headers ? *original->headers : std::vector<Header>()) {
        if (const auto rule = m_rules.ruleForHeader(header.name); rule && header.value)
            note(QString::fromUtf8(*header.value), *rule);
    }
    for (const QString &text : {m_letter.error, m_letter.messageId, m_letter.transactionId, m_letter.producer,
                                m_letter.address.partition.value_or(QString())})
        scanText(text);
}

std::optional<QString> MaskScan::textOf(const QByteArray &bytes)
{
    // Serialised PHP has zero bytes in the names of private members.
    const bool isPhp = bytes.startsWith("O:") || bytes.startsWith("a:");
    if (!isPhp && std::ranges::any_of(bytes, [](char c) { return uchar(c) < '\t' || (c > '\r' && c < '\x1b'); }))
        return std::nullopt;
    return bytes.isValidUtf8() ? exactstring::shown(bytes) : QString::fromLatin1(bytes);
}

QString MaskScan::scalarText(const JsonIndex &json, JsonIndex::Token token)
{
    if (json.isString(token))
        return exactstring::shown(exactstring::unescape(json.token(token)));
    return json.kind(token) == JsonTokenKind::Number ? QString::fromLatin1(json.token(token)) : QString();
}

bool MaskScan::isByteList(const JsonIndex &json, JsonIndex::Token token)
{
    if (!json.token(token).startsWith('['))
        return false;
    bool hasOnlyBytes = true;
    json.forEach(token, [&](JsonIndex::Token, JsonIndex::Token value) {
        hasOnlyBytes = json.kind(value) == JsonTokenKind::Number && json.token(value).size() <= 3;
        return hasOnlyBytes;
    });
    return hasOnlyBytes;
}

std::vector<std::pair<QStringView, MaskRule>> MaskScan::find(const MaskRules &rules, const QString &text)
{
    std::vector<std::pair<QStringView, MaskRule>> found;
    for (const MaskRule &rule : rules.list()) {
        for (const QStringView value : privatedata::find(rule.kind, text))
            found.emplace_back(value, rule);
    }
    for (const auto &[name, value] : privatedata::namedValues(text)) {
        if (const auto rule = rules.ruleForName(name, value))
            found.emplace_back(value, *rule);
    }
    return found;
}

//! Paths need JSON, and patterns need text.
bool MaskScan::hidesUnreadable(const MessagePart &part)
{
    const auto text = textOf(part.stack.bytes());
    if (part.stack.bytes().isEmpty() || (!m_rules.masksPayloads() && (text || !m_rules.hasPatterns())))
        return false;
    m_state = MaskState::NotJson;
    m_hiddenText = part.stack.bytes().isValidUtf8() ? text : std::nullopt;
    return true;
}

//! Follows the envelopes to the message, and hides that whole if the rules cannot be applied to it.
void MaskScan::scanMessage(const MessagePart &part, const QString &bodyPointer)
{
    Selection &selection = m_selections[&part];
    if (!part.json) {
        selection.isWhole = hidesUnreadable(part);
        return;
    }
    const JsonIndex &json = *part.json;
    const auto body = selection.body = bodyOfEnvelope(json, bodyPointer);
    if (const MessagePart *inner = body ? part.at(*body) : nullptr)
        scanMessage(*inner);
    else if (body && json.isContainer(*body))
        applyPaths(part, JsonIndex::ofView(json.value(*body)).value(), *body);
    else if (body && json.isString(*body) && hidesUnreadable(MessagePart::of(exactstring::unescape(json.token(*body)))))
        selection.values.insert(*body);
    if (selection.isWhole) {
        m_state = MaskState::NotEvaluated;
        m_hiddenText = textOf(json.text());
    }
}

void MaskScan::scanHeader(const Header &header, const MessagePart &part)
{
    scanPart(part);
    const QString value = QString::fromUtf8(part.stack.payload());
    auto rule = m_rules.ruleForHeader(header.name).or_else([&] { return m_rules.ruleForName(header.name, value); });
    if (!rule)
        return;
    if (!m_rules.list().contains(*rule))
        rule = MaskRule{MaskRule::Kind::Header, header.name};
    m_selections[&part].isWhole = true;
    note(value, *rule);
}

void MaskScan::scanPart(const MessagePart &part)
{
    m_selections[&part].isWhole = !part.isComplete && !m_rules.isEmpty();
    if (!part.json) {
        if (!part.stack.layers().empty())
            scanText(QString::fromUtf8(part.stack.payload()));
        return scanText(textOf(part.stack.bytes()).value_or(QString::fromUtf8(part.stack.bytes())));
    }
    const JsonIndex &json = *part.json;
    applyPaths(part, json, 0);
    QStringList names{QString()}; // of the member that each open container is in
    QHash<qsizetype, QString> labels; // by index in names
    for (JsonIndex::Token token = 0; token < json.count(); ++token) {
        if (json.isName(token)) {
            names.last() = scalarText(json, token);
            scanText(names.constLast());
        } else if (json.isContainer(token)) {
            if (const QString label = labelOf(json, token); !label.isEmpty())
                labels.insert(names.size(), label);
            if (isByteList(json, token))
                scanText(QString::fromLatin1(json.value(token)));
            names.append(names.constLast());
        } else if (closesContainer(json.kind(token))) {
            names.removeLast();
            labels.remove(names.size());
        } else if (json.beginsValue(token)) {
            scanValue(part, token, names.constLast());
            for (auto at = names.size() - 1; at > 0 && isValueWrapper(names.at(at)) && !part.at(token); --at) {
                scanValue(part, token, names.at(at - 1));
                if (labels.contains(at))
                    scanValue(part, token, labels.value(at));
            }
        }
    }
}

void MaskScan::scanValue(const MessagePart &part, JsonIndex::Token value, const QString &name)
{
    const QString text = scalarText(*part.json, value);
    const MessagePart *inner = part.at(value);
    if (const auto rule = m_rules.ruleForName(name, inner ? u"{}"_s : text)) {
        m_selections[&part].values.insert(value);
        collect(part, value, *rule);
    }
    if (inner)
        scanPart(*inner);
    else
        scanText(text);
}

void MaskScan::scanText(const QString &text)
{
    std::ignore = redact(text, [this](const QString &reading) {
        for (const auto &[value, rule] : find(m_rules, reading))
            note(value.toString(), rule);
        return std::vector<QStringView>();
    });
}

//! \a json is the value at \a offset of \a part.
void MaskScan::applyPaths(const MessagePart &part, const JsonIndex &json, JsonIndex::Token offset)
{
    Selection &selection = m_selections[&part];
    auto selected = m_rules.select(json);
    selection.isWhole = selection.isWhole || !selected;
    if (!selected)
        return;
    std::ranges::sort(*selected);
    JsonIndex::Token collected = 0; // nested selections are read once
    for (const auto &[value, rule] : *selected) {
        if (value < collected || maskmarker::isMarker(scalarText(json, value)))
            continue;
        selection.values.insert(offset + value);
        collect(part, offset + value, rule);
        collected = json.last(value) + 1;
    }
}

void MaskScan::collect(const MessagePart &part, JsonIndex::Token value, const MaskRule &rule)
{
    for (auto token = value; token <= part.json->last(value); ++token) {
        if (const MessagePart *inner = part.at(token))
            collect(*inner, 0, rule);
        else if (!part.json->isName(token))
            note(scalarText(*part.json, token), rule);
    }
}

void MaskScan::note(const QString &value, const MaskRule &rule)
{
    if (privatedata::isPlaceholder(value.trimmed()) || maskmarker::isMarker(value))
        return;
    m_hits[rule].insert(value);
    if (rule.kind == MaskRule::Kind::Secret && privatedata::isDefaultPassword(value))
        return;
    if (!rule.isPattern() || rule.kind == MaskRule::Kind::Personal || value.size() >= MaskedValues::shortestDistinct)
        m_values.add(value);
    // A number may be repeated without its spaces.
    if (const QString digits = privatedata::normalised(value); digits.size() >= 10 && digits.toULongLong() > 0)
        m_values.add(digits);
    // An error quotes a token without its scheme, and one cookie of several.
    static const QRegularExpression credential(uR"(\A\w+ \K(?![a-z]{1,9}\z)\S{6,}\z|=\K[^\s;,]{8,})"_s);
    if (rule.kind == MaskRule::Kind::Header || rule.kind == MaskRule::Kind::Secret) {
        for (const auto &match : credential.globalMatch(value))
            m_values.add(match.capturedView());
    }
}

} // namespace dlo
