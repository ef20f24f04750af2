// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/cellvalue.h"

#include "payload/fields/headerfield.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/jsondecimal.h"
#include "messages/list/lettercell.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

std::strong_ordering compareText(const QByteArray &a, const QByteArray &b)
{
    if (a == b)
        return std::strong_ordering::equal;
    // Most values first differ in an ASCII character, which decides without converting them.
    if (const auto [x, y] = std::ranges::mismatch(a, b); x != a.end() && y != b.end() && uchar(*x | *y) < 0x80) {
        if (const auto order = QChar::toCaseFolded(char32_t(*x)) <=> QChar::toCaseFolded(char32_t(*y));
            std::is_neq(order))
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

QByteArray payloadStart(QByteArrayView payload)
{
    const QByteArray start = cut(payload);
    const bool isText = !start.isEmpty() && start.isValidUtf8() && !start.contains('\0');
    return isText ? start.simplified() : payload.left(32).toByteArray().toHex(' ');
}

PayloadValue cellValue(FieldReader &message, const FieldPath &path)
{
    if (path.text() == previewColumnPath)
        return {PayloadValue::Kind::Text, payloadStart(message.text())};
    if (path.header().isEmpty()) {
        const FieldReader::Found found = message.find(path);
        return found.values.empty() ? PayloadValue() : valueAt(*found.json, found.values.front());
    }
    const auto value = headerValue(message.letter().headers(), path.header());
    return value ? PayloadValue{PayloadValue::Kind::Text, value->isValidUtf8() ? cut(*value) : payloadStart(*value)}
                 : PayloadValue();
}

PayloadValue sortValue(FieldReader &message, const FieldPath &path)
{
    if (path.text() != previewColumnPath || !message.isPlain() || message.stored().contains('\n'))
        return cellValue(message, path);
    const QByteArrayView start = message.stored().left(PayloadValue::longest).trimmed();
    return {PayloadValue::Kind::Text, QByteArray::fromRawData(start.data(), start.size())};
}

} // namespace dlo
