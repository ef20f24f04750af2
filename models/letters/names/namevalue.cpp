// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/names/namevalue.h"

#include "content/maskmarker.h"
#include "content/namefields.h"

using namespace Qt::StringLiterals;

namespace dlo {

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
