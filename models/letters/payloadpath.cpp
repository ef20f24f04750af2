// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/payloadpath.h"

#include "change/exactstring.h"
#include "change/jsondecimal.h"
#include "change/jsonpath/parser.h"
#include "letters/lettercell.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

std::strong_ordering compareText(const QByteArray &a, const QByteArray &b)
{
    // Most values first differ in an ASCII character, which decides without converting them.
    if (const auto [x, y] = std::ranges::mismatch(a, b); x != a.end() && y != b.end() && uchar(*x | *y) < 0x80) {
        if (const auto order = QChar::toCaseFolded(char32_t(*x)) <=> QChar::toCaseFolded(char32_t(*y)); order != 0)
            return order;
    }
    const int folded = QString::fromUtf8(a).compare(QString::fromUtf8(b), Qt::CaseInsensitive);
    return folded != 0 ? folded <=> 0 : a.compare(b) <=> 0;
}

//! Without half a character at its end.
QByteArray cut(QByteArrayView bytes)
{
    qsizetype size = std::min(bytes.size(), PayloadValue::longest);
    while (size > 0 && size < bytes.size() && (static_cast<unsigned char>(bytes[size]) & 0xC0) == 0x80)
        --size;
    return bytes.first(size).toByteArray();
}

PayloadValue valueAt(const JsonIndex &document, JsonIndex::Token at)
{
    using Kind = PayloadValue::Kind;
    if (document.isString(at))
        return {Kind::Text, cut(exactstring::unescape(document.token(at)))};
    if (document.kind(at) == JsonTokenKind::Number)
        return {Kind::Number, document.token(at).toByteArray()};
    return {Kind::Other, cut(document.value(at))};
}

} // namespace

std::strong_ordering PayloadValue::compare(const PayloadValue &a, const PayloadValue &b)
{
    if (a.kind != b.kind)
        return a.kind <=> b.kind;
    return a.kind == Kind::Number ? jsondecimal::compare(a.bytes, b.bytes) : compareText(a.bytes, b.bytes);
}

QString PayloadValue::text() const
{
    return exactstring::shown(bytes);
}

QString PayloadValue::shown() const
{
    return lettercell::firstLine(text());
}

PayloadPath::PayloadPath(QString text, JsonPlace place)
    : m_text(std::move(text))
    , m_test(std::make_shared<const JsonTest>(std::move(place), SearchSign::None, QByteArrayList(), std::nullopt))
{ }

std::optional<PayloadPath> PayloadPath::read(const QString &text)
{
    const QString trimmed = text.trimmed();
    if (trimmed.size() > longest)
        return std::nullopt;
    if (trimmed == u"payload" || !headerNameIn(trimmed).isEmpty())
        return PayloadPath(trimmed);
    if (trimmed.startsWith(u'/')) {
        auto way = pointerpath::parse(trimmed.toUtf8());
        return way ? std::optional(PayloadPath(trimmed, *std::move(way))) : std::nullopt;
    }
    if (!trimmed.startsWith(u'$'))
        return std::nullopt;
    auto query = jsonpath::parse(trimmed.toUtf8());
    return query ? std::optional(PayloadPath(trimmed, *std::move(query))) : std::nullopt;
}

PayloadValue PayloadPath::in(const JsonIndex &document) const
{
    PayloadValue value;
    jsonplace::anyAt(document, m_test->place(), [&](JsonIndex::Token at) {
        value = valueAt(document, at);
        return true;
    });
    return value;
}

QByteArray PayloadPath::preview(QByteArrayView payload)
{
    const QByteArray start = cut(payload);
    const bool isText = !start.isEmpty() && start.isValidUtf8() && !start.contains('\0');
    return isText ? start.simplified() : payload.left(32).toByteArray().toHex(' ');
}

PayloadValue PayloadPath::in(QByteArrayView payload, const std::vector<Header> &headers) const
{
    if (!m_test) {
        const QString name = headerNameIn(m_text);
        const auto value = name.isEmpty() ? std::optional(preview(payload)) : headerValue(headers, name);
        return value ? PayloadValue{PayloadValue::Kind::Text, value->isValidUtf8() ? cut(*value) : preview(*value)}
                     : PayloadValue();
    }
    if (!m_test->mayHold(payload))
        return {};
    const auto document = JsonIndex::of(QByteArray::fromRawData(payload.data(), payload.size()));
    return document ? in(*document) : PayloadValue();
}

std::vector<PayloadValue> PayloadPath::allIn(QByteArrayView payload, const std::vector<PayloadPath> &paths,
                                             const std::vector<Header> &headers)
{
    const bool needsIndex = std::ranges::any_of(
        paths, [payload](const PayloadPath &path) { return path.m_test && path.m_test->mayHold(payload); });
    const auto document = JsonIndex::ofView(needsIndex ? payload : QByteArrayView());
    std::vector<PayloadValue> values(paths.size());
    std::ranges::transform(paths, values.begin(), [&](const PayloadPath &path) {
        return !path.m_test ? path.in(payload, headers) : document ? path.in(*document) : PayloadValue();
    });
    return values;
}

} // namespace dlo
