// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/names/namevalue.h"

#include "payload/fields/maskmarker.h"
#include "payload/fields/namefields.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Many dead letters are truncated or almost JSON. Only complete members before the first nested value are trusted.
PayloadValue leadingMember(QByteArrayView text, const QByteArray &name)
{
    static const QRegularExpression member(
        uR"re(\G(?:\A\s*\{)?\s*(["'])([^"'\\]+)\1\s*:\s*(?|"([^"\\]*)"|'([^'\\]*)'|(\d+)|[\w.+-]+)\s*[,}])re"_s);
    const QString start = QString::fromUtf8(text.left(PayloadValue::longest)).remove(QChar::ByteOrderMark);
    for (const auto &match : member.globalMatch(start)) {
        if (match.capturedView(2).toUtf8() == name)
            return {PayloadValue::Kind::Text, match.capturedView(3).toUtf8()};
    }
    return {};
}

} // namespace

FieldPath savedNameField(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const auto fields = NameFields::of(decoder);
    return fields ? fields->field({letter.queue(), letter.sourceQueue()}).value_or(FieldPath()) : FieldPath();
}

PayloadValue nameValue(FieldReader &message, const FieldPath &field)
{
    if (field.text().isEmpty())
        return {};
    PayloadValue value = cellValue(message, field);
    if (value.kind == PayloadValue::Kind::Missing && field.segments().size() == 1 && !message.isJson())
        value = leadingMember(message.text(), field.segments().front());
    // The change event for a deleted database row has only the earlier state.
    if (value.kind == PayloadValue::Kind::Missing && field.text().contains("/after/"_L1)) {
        if (const auto before = FieldPath::parse(QString(field.text()).replace("/after/"_L1, "/before/"_L1)))
            value = cellValue(message, *before);
    }
    if (value.kind == PayloadValue::Kind::Other || QByteArrayView(value.bytes).trimmed().isEmpty()
        || value.bytes.contains(maskmarker::bytes))
        return {};
    return value;
}

QString nameText(FieldReader &message, FieldReader &masked, const FieldPath &field)
{
    const PayloadValue value = nameValue(message, field);
    return &masked == &message || nameValue(masked, field) == value ? value.shown() : QString();
}

} // namespace dlo
