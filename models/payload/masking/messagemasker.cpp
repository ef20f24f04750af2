// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/messagemasker.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/maskmarker.h"
#include "payload/masking/privatedata.h"
#include "payload/masking/redaction.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

using Reach = MaskedValues::Reach;

QSet<QString> foldedWordsOf(const QString &text)
{
    static const QRegularExpression word(u"[\\p{L}\\p{N}]+"_s);
    QSet<QString> words;
    for (const auto &match : word.globalMatch(text))
        words.insert(match.captured().toCaseFolded());
    return words;
}

MessageMasker::MessageMasker(const MaskScan &scan, MaskedValues others, Markers markers)
    : m_scan(scan)
    , m_others(std::move(others))
    , m_markers(markers)
    , m_lastNumber(scan.payload().stack.bytes().count(maskmarker::bytes))
    , m_hiddenWords(foldedWordsOf(scan.hiddenText().value_or(QString())))
    , m_binary(scan.isHidden() && !scan.rules().masksPayloads() ? OmittedPayload(scan.payload()) : OmittedPayload())
{ }

QString MessageMasker::text(const QString &text, Reach reach) const
{
    const QString own = redact(text, [&](const QString &reading) {
        std::vector<QStringView> parts = m_scan.values().find(reading, reach);
        for (const auto &[value, rule] : MaskScan::find(m_scan.rules(), reading))
            parts.push_back(value);
        return parts;
    });
    return m_others.removedFrom(own);
}

//! As from a header that holds JSON. Only ASCII words are compared, because other characters may be escaped there.
bool MessageMasker::wasReadFromMaskedValue(const QString &text) const
{
    static const QRegularExpression separator(u"[^A-Za-z0-9]+"_s);
    const auto contains = [&text](const QString &value) {
        if (text.isEmpty() || value.size() <= text.size())
            return false;
        qsizetype at = 0;
        return std::ranges::all_of(text.split(separator, Qt::SkipEmptyParts),
                                   [&](const QString &word) { return (at = value.indexOf(word, at)) >= 0; });
    };
    return std::ranges::any_of(m_scan.hits(), [&](const auto &hit) {
        return !hit.first.isPattern() && std::ranges::any_of(hit.second, contains);
    });
}

QString MessageMasker::failure(const QString &text) const
{
    const bool mayQuoteHidden = m_scan.isHidden() && m_scan.rules().masksPayloads() && !text.isEmpty();
    if (wasReadFromMaskedValue(text) || (mayQuoteHidden && !m_scan.hiddenText()))
        return maskmarker::text;
    const QString masked = this->text(text, Reach::Failure);
    if (!mayQuoteHidden)
        return m_binary.removedFrom(masked);
    return redact(masked, [this](const QString &reading) {
        MaskedValues quoted;
        for (const QString &word : foldedWordsOf(reading) & m_hiddenWords)
            quoted.add(word);
        return quoted.find(reading, Reach::Failure);
    });
}

QByteArray MessageMasker::nextMarker()
{
    return maskmarker::numbered(m_markers == Markers::Numbered ? ++m_lastNumber : 1);
}

//! The content of the string that takes the place of \a token. Nothing: it stays.
std::optional<QByteArray> MessageMasker::replacement(const MessagePart &part, JsonIndex::Token token)
{
    const JsonIndex &json = *part.json;
    const MaskScan::Selection &selection = m_scan.selectionOf(part);
    if (selection.values.contains(token))
        return nextMarker();
    if (const MessagePart *inner = part.at(token)) {
        const QByteArray masked = bytes(*inner, Reach::Message);
        if (masked == inner->stack.payload())
            return std::nullopt;
        // In any other field, an encoding would hide the marker from the check before sending.
        return token == selection.body || masked.contains(maskmarker::bytes) ? masked : nextMarker();
    }
    if (MaskScan::isByteList(json, token)) {
        const QString list = QString::fromLatin1(json.value(token));
        return text(list) == list ? std::nullopt : std::optional(nextMarker());
    }
    const QString value = MaskScan::scalarText(json, token);
    // A name stays unless it is data itself, such as an address.
    const auto isOfName = [](QChar c) { return c.isLetter() || c == u'_'; };
    if (value.isEmpty() || (json.isName(token) && std::ranges::all_of(value, isOfName)))
        return std::nullopt;
    const bool isFailure = m_scan.isHidden() && !json.isName(token) && json.isString(token)
        && (value == m_scan.letter().error
            || privatedata::isFailureText(privatedata::normalised(json.pointerOf(token))));
    const QString masked = isFailure ? failure(value) : text(value);
    if (masked == value)
        return std::nullopt;
    if (json.isName(token))
        return maskmarker::numbered(++m_maskedNames);
    return masked == maskmarker::text ? nextMarker() : masked.toUtf8();
}

QByteArray MessageMasker::bytes(const MessagePart &part, Reach reach)
{
    if (m_scan.selectionOf(part).isWhole)
        return maskmarker::numbered(1);
    const QByteArray &content = part.stack.bytes();
    if (!part.json) {
        const auto readable = MaskScan::textOf(content);
        const QString before = readable.value_or(QString::fromUtf8(content));
        const QString after = text(before, readable ? reach : Reach::Message);
        if (after != before)
            return readable ? part.encode(content.isValidUtf8() ? after.toUtf8() : after.toLatin1())
                            : maskmarker::numbered(1);
        // It may be a token that only looks encoded.
        const QString stored = part.stack.hasBase64() ? QString::fromUtf8(part.stack.payload()) : QString();
        return text(stored) == stored ? part.stack.payload() : maskmarker::numbered(1);
    }
    const JsonIndex &json = *part.json;
    const QByteArrayView original = json.text();
    QByteArray masked;
    qsizetype copied = 0;
    for (JsonIndex::Token token = 0; token < json.count(); ++token) {
        if (const auto value = replacement(part, token)) {
            masked.append(original.sliced(copied, json.begin(token) - copied)).append(exactstring::quoted(*value));
            token = json.last(token);
            copied = json.end(token);
        }
    }
    return part.encode(masked.append(original.sliced(copied)));
}

QByteArray MessageMasker::header(const Header &header, const MessagePart &part)
{
    const QByteArray &value = part.stack.payload();
    if (m_scan.isHidden() && !m_scan.selectionOf(part).isWhole) {
        const QString own = QString::fromUtf8(value);
        const QString &error = m_scan.letter().error;
        const bool repeatsPayload = value.size() >= MaskedValues::shortestDistinct && isTextPayload(value)
            && m_scan.payload().stack.bytes().contains(value);
        if (repeatsPayload || privatedata::isFailureText(privatedata::normalised(header.name))
            || (!error.isEmpty() && own.contains(error))) {
            if (const QString masked = failure(own); masked != own)
                return value.isValidUtf8() ? masked.toUtf8() : maskmarker::numbered(1);
        }
    }
    const QByteArray masked = bytes(part, Reach::Failure);
    return masked == value || masked.contains(maskmarker::bytes) ? masked : maskmarker::numbered(1);
}

DeadLetter MessageMasker::letter()
{
    DeadLetter copy = m_scan.letter();
    if (copy.payload.isPresent())
        copy.payload = Slice::of(bytes(m_scan.payload(), Reach::Message));
    for (size_t at = 0; at < copy.headers.size(); ++at) {
        if (Header &each = copy.headers[at]; each.value)
            each.value = header(each, m_scan.headers()[at]);
    }
    copy.error = failure(copy.error);
    for (QString *derived : {&copy.traceId, &copy.producer, &copy.exceptionType})
        *derived = wasReadFromMaskedValue(*derived) ? QString() : text(*derived);
    for (QString *each : {&copy.messageId, &copy.transactionId, &copy.address.partitionId, &copy.handling.reason})
        *each = text(*each);
    if (auto &partition = copy.address.partition)
        partition = text(*partition);
    return copy;
}

} // namespace dlo
