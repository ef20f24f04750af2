// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "masking/maskedmessage.h"

#include "change/exactstring.h"
#include "json/jsonwrite.h"
#include "masking/maskmarker.h"
#include "payload/decode/decoderstack.h"
#include "payload/decode/recordenvelope.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using PayloadState = MaskedPayload::State;

//! Shorter values, such as 1 or "DE", match too much by chance: only whole words count, and no other fields.
constexpr qsizetype shortestDistinctValue = 4;
//! Characters compared for one text. Beyond that, the text is hidden whole.
constexpr qint64 mostComparisons = 20'000'000;

QByteArray markerBytes()
{
    return QByteArrayView(maskmarker::text).toByteArray();
}

bool opensContainer(QByteArrayView bytes)
{
    const auto text = bytes.trimmed();
    return text.startsWith('{') || text.startsWith('[');
}

//! Leaves the innermost layer that could be decoded on \a stack.
std::optional<JsonIndex> decodeToContainer(DecoderStack &stack)
{
    for (;;) {
        if (opensContainer(stack.bytes())) {
            if (auto document = JsonIndex::of(stack.bytes()))
                return *std::move(document);
        }
        const auto likely = decoder::suggest(stack.bytes());
        // Protobuf and JWT come out under names that the rules were not written for.
        if (likely.empty() || likely.front() == DecoderId::Protobuf || likely.front() == DecoderId::Jwt
            || !stack.push(likely.front()))
            return std::nullopt;
    }
}

//! Empty for anything but a string or a number.
QString scalarText(const JsonIndex &document, JsonIndex::Token token)
{
    if (document.isString(token))
        return exactstring::shown(exactstring::unescape(document.token(token)));
    return document.kind(token) == JsonTokenKind::Number ? QString::fromLatin1(document.token(token)) : QString();
}

//! An error or header may quote \a text inside a URL, or as JSON that is limited to ASCII.
void addEncodedForms(const QString &text, QSet<QString> &values)
{
    if (text.size() < shortestDistinctValue
        || std::ranges::all_of(text, [](QChar c) { return c.unicode() < 0x80 && c.isLetterOrNumber(); }))
        return;
    for (const QByteArray &kept : {QByteArray(), "@:/,+"_ba}) {
        QString encoded = QString::fromLatin1(QUrl::toPercentEncoding(text, kept));
        values.insert(encoded);
        values.insert(encoded.replace("%20"_L1, "+"_L1));
    }
    QString ascii;
    for (const QChar &c : text)
        ascii += c.unicode() < 0x80 ? QString(c) : QString::fromLatin1(jsonwrite::unicodeEscapes({&c, 1}));
    values.insert(ascii);
}

void collectValues(const JsonIndex &document, JsonIndex::Token value, QSet<QString> &values)
{
    for (auto token = value; token <= document.last(value); ++token) {
        const QString text = document.isName(token) ? QString() : scalarText(document, token).trimmed();
        if (text.isEmpty())
            continue;
        values.insert(text);
        addEncodedForms(text, values);
        if (const auto spelled = document.token(token); spelled.contains('\\')) // an error may quote the raw JSON
            values.insert(QString::fromUtf8(spelled.sliced(1, spelled.size() - 2)));
    }
}

MaskedPayload maskStack(const MaskRules &rules, DecoderStack &stack, const QSet<QString> &known)
{
    if (!rules.masksPayloads() || stack.payload().isEmpty())
        return {.bytes = stack.payload(), .values = known};
    auto document = decodeToContainer(stack);
    auto selected = document ? rules.select(*document) : std::nullopt;
    if (selected && selected->empty() && RecordEnvelope::of(stack.bytes()) && stack.push(DecoderId::WrappedBody)) {
        document = stack.push(DecoderId::Base64) ? decodeToContainer(stack) : std::nullopt;
        selected = document ? rules.select(*document) : std::nullopt;
    }
    if (!document || !selected)
        return {.state = document ? PayloadState::NotEvaluated : PayloadState::NotJson,
                .bytes = markerBytes(),
                .values = known};

    MaskedPayload masked{.state = PayloadState::Masked, .values = known};
    for (const auto &layer : stack.layers())
        masked.decoders.push_back(layer.id);
    std::ranges::sort(*selected);
    JsonIndex::Token collected = 0; // nested selections are read once
    for (const auto value : *selected) {
        if (value >= collected) {
            collectValues(*document, value, masked.values);
            collected = document->last(value) + 1;
        }
    }
    const auto repeatsValue = [&](JsonIndex::Token token) {
        const QString text
            = masked.values.isEmpty() || document->isName(token) ? QString() : scalarText(*document, token);
        return text.size() >= shortestDistinctValue && masked.values.contains(text.trimmed());
    };
    const QByteArrayView text = document->text();
    const QByteArray replacement = '"' + markerBytes() + '"';
    qsizetype copied = 0;
    for (JsonIndex::Token token = 0; token < document->count(); ++token) {
        if (!std::ranges::binary_search(*selected, token) && !repeatsValue(token))
            continue;
        masked.bytes.append(text.sliced(copied, document->begin(token) - copied)).append(replacement);
        token = document->last(token);
        copied = document->end(token);
    }
    masked.bytes.append(text.sliced(copied));
    return masked;
}

//! The parts of \a text that have the ASCII words of \a value with any kind of escape between them.
QStringList escapedOccurrences(const QString &text, const QString &value)
{
    static const QRegularExpression separator(u"[^A-Za-z0-9]+"_s);
    constexpr qsizetype longestValue = 200;
    const QStringList words = value.size() > longestValue ? QStringList() : value.split(separator, Qt::SkipEmptyParts);
    if (words.size() < 2 || words.join(QString()).size() < shortestDistinctValue
        || !std::ranges::all_of(words, [&](const QString &word) { return text.contains(word, Qt::CaseInsensitive); }))
        return {};
    const QRegularExpression escaped(
        words.join(uR"((?:%(?:25)?[[:xdigit:]]{2}|[ux][[:xdigit:]]{2,4}|&#?\w{2,8};|[^a-z0-9]){1,16})"_s),
        QRegularExpression::CaseInsensitiveOption);
    QStringList found;
    for (const auto &match : escaped.globalMatch(text))
        found.append(match.captured());
    return found;
}

//! Overlapping and adjacent occurrences become one marker.
QString redact(const QString &text, const QSet<QString> &values)
{
    if (values.isEmpty() || text.isEmpty())
        return text;
    if (qint64(values.size()) * text.size() > mostComparisons)
        return maskmarker::text;
    const auto isInWord = [&](qsizetype at) { return at >= 0 && at < text.size() && text[at].isLetterOrNumber(); };
    std::vector<bool> hidden(size_t(text.size()));
    QSet<QString> spellings = values;
    if (text.contains(u'%') || text.contains(u'\\') || text.contains(u'&')) {
        for (const QString &value : values) {
            const QStringList escaped = escapedOccurrences(text, value);
            spellings.unite({escaped.begin(), escaped.end()});
        }
    }
    for (const QString &value : std::as_const(spellings)) {
        for (qsizetype at = 0; (at = text.indexOf(value, at, Qt::CaseInsensitive)) >= 0;) {
            const bool counts
                = value.size() >= shortestDistinctValue || (!isInWord(at - 1) && !isInWord(at + value.size()));
            if (counts)
                std::fill_n(hidden.begin() + at, value.size(), true);
            at += counts ? value.size() : 1;
        }
    }
    QString result;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (!hidden[size_t(at)])
            result += text[at];
        else if (at == 0 || !hidden[size_t(at) - 1])
            result += maskmarker::text;
    }
    return result;
}

QSet<QString> wordsOf(const QString &text)
{
    static const QRegularExpression word(u"[\\p{L}\\p{N}]+"_s);
    QSet<QString> words;
    for (const auto &match : word.globalMatch(text))
        words.insert(match.captured().toCaseFolded());
    return words;
}

//! For a payload whose fields are unknown: a parser's error often quotes it. Nothing if that cannot be checked.
std::optional<QSet<QString>> wordsInBoth(const QString &error, const QByteArray &payload)
{
    auto words = wordsOf(error);
    if (qint64(words.size()) * payload.size() > mostComparisons || !payload.isValidUtf8())
        return std::nullopt;
    const QString text = QString::fromUtf8(payload);
    return words.intersect(wordsOf(text));
}

//! Whether \a error was read out of a masked value, such as a header that holds JSON. Only ASCII words are compared,
//! because other characters may be escaped there.
bool isPartOfMaskedValue(const QString &error, const QSet<QString> &values)
{
    static const QRegularExpression separator(u"[^A-Za-z0-9]+"_s);
    return !error.isEmpty() && std::ranges::any_of(values, [&](const QString &value) {
        if (value.size() <= error.size())
            return false;
        const QStringList words = error.split(separator, Qt::SkipEmptyParts);
        if (qint64(words.size()) * value.size() > mostComparisons)
            return true;
        qsizetype at = 0;
        return std::ranges::all_of(words, [&](const QString &word) { return (at = value.indexOf(word, at)) >= 0; });
    });
}

} // namespace

QString MaskedPayload::text(qsizetype longest) const
{
    const QByteArray indented = jsontext::indent(bytes).value_or(bytes);
    QString all = QString::fromUtf8(indented.left(4 * (longest + 1)));
    if (all.size() <= longest)
        return all;
    return all.left(longest - (all[longest].isLowSurrogate() ? 1 : 0)) + u'…';
}

MaskedPayload maskPayload(const MaskRules &rules, const QByteArray &payload, const QSet<QString> &known)
{
    DecoderStack stack(payload);
    return maskStack(rules, stack, known);
}

MaskedMessage maskMessage(const MaskRules &rules, const DeadLetter &letter)
{
    QSet<QString> values;
    for (const Header &header : letter.headers) {
        if (header.value && rules.masksHeader(header.name))
            values.insert(QString::fromUtf8(*header.value).trimmed());
    }
    values.remove(QString());

    MaskedMessage masked{.headers = letter.headers};
    DecoderStack stack(letter.payload.bytes());
    const bool isEncrypted = letter.protection == Protection::Envelope;
    if (rules.masksPayloads() && (isEncrypted || !letter.payload.isPresent()))
        masked.payload
            = {.state = isEncrypted ? PayloadState::Encrypted : PayloadState::Missing, .bytes = markerBytes()};
    else
        masked.payload = maskStack(rules, stack, values);
    values.unite(masked.payload.values);

    for (Header &header : masked.headers) {
        if (!header.value)
            continue;
        const QString text = QString::fromUtf8(*header.value);
        const QString shown = rules.masksHeader(header.name) ? QString(maskmarker::text) : redact(text, values);
        if (shown != text)
            header.value = shown.toUtf8();
    }

    if (isPartOfMaskedValue(letter.error, values)) {
        masked.error = maskmarker::text;
        return masked;
    }
    if (!masked.payload.isHidden() || letter.error.isEmpty()) {
        masked.error = redact(letter.error, values);
        return masked;
    }
    const bool isReadable = letter.payload.isPresent() && !isEncrypted;
    const auto quoted = isReadable ? wordsInBoth(letter.error, stack.bytes()) : std::nullopt;
    masked.error = quoted ? redact(letter.error, values + *quoted) : QString(maskmarker::text);
    return masked;
}

QString maskInId(const QString &id, const MaskedPayload &payload)
{
    QSet<QString> distinct = payload.values;
    distinct.removeIf([](const QString &value) { return value.size() < shortestDistinctValue; });
    return redact(id, distinct);
}

DeadLetter maskedCopy(const MaskRules &rules, DeadLetter letter)
{
    if (rules.isEmpty())
        return letter;
    auto masked = maskMessage(rules, letter);
    const bool isUsable = letter.payload.isPresent() && !masked.payload.isHidden() && masked.payload.decoders.empty();
    letter.payload = isUsable ? Slice::of(masked.payload.bytes) : Slice();
    letter.headers = std::move(masked.headers);
    letter.error = masked.error;
    letter.exceptionType.clear(); // it may come from a masked header or field
    return letter;
}

bool isQuickToMask(QByteArrayView payload)
{
    constexpr qsizetype largest = qsizetype(16) * 1024;
    return payload.isEmpty() || (payload.size() <= largest && opensContainer(payload) && !RecordEnvelope::of(payload));
}

QString quickMaskedError(const MaskRules &rules, const DeadLetter &letter)
{
    if (rules.isEmpty() || letter.error.isEmpty())
        return letter.error;
    return !rules.masksPayloads() || isQuickToMask(letter.payload.view()) ? maskMessage(rules, letter).error
                                                                          : QString(maskmarker::text);
}

bool repeatsMaskedWord(const QString &derived, const QString &error, const QString &maskedError)
{
    return error != maskedError && wordsOf(derived).intersects(wordsOf(error).subtract(wordsOf(maskedError)));
}

} // namespace dlo
