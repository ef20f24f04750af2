// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/valueform.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/plainwords.h"
#include "base/json/jsontext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::valueform {

Violation::Type typeOf(QByteArrayView json)
{
    using enum Violation::Type;
    if (json.isEmpty())
        return Any;
    switch (json.front()) {
    case '"':
        return String;
    case '{':
        return Object;
    case '[':
        return Array;
    case 'n':
        return Null;
    case 't':
    case 'f':
        return Boolean;
    default:
        return json.contains('.') || json.contains('e') || json.contains('E') ? Number : Integer;
    }
}

bool isNumeric(Violation::Type type)
{
    return type == Violation::Type::Integer || type == Violation::Type::Number;
}

bool isNumber(QByteArrayView text)
{
    return isNumeric(typeOf(text)) && jsontext::validate(text);
}

bool hasType(QByteArrayView json, Violation::Type type)
{
    return type == Violation::Type::Any || typeOf(json) == type
        || (type == Violation::Type::Number && isNumeric(typeOf(json)));
}

Violation::Format formatOf(QByteArrayView json)
{
    using enum Violation::Format;
    if (isNumeric(typeOf(json))) {
        const auto isRecent = [](double seconds) { return seconds >= 1.4e9 && seconds < 2.3e9; }; // 2014 to 2042
        if (isRecent(json.toDouble()))
            return EpochSeconds;
        return isRecent(json.toDouble() / 1000) ? EpochMilliseconds : Any;
    }
    constexpr qsizetype longest = 4096;
    if (!json.startsWith('"') || json.size() > longest)
        return Any;
    constexpr std::array byGroup{Any, Date, LocalDateTime, DateTime, Time, Uuid, Email, Uri};
    static const QRegularExpression formats(
        uR"(\A(?:(\d{4}-\d\d-\d\d)(?:(T\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?|(\d\d:\d\d:\d\d(?:\.\d+)?))"
        uR"(|([[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12})|([^\s@/<,;]++@[\p{L}\d-]++(?:\.[\p{L}\d-]++)++))"
        uR"(|([a-z][a-z\d+]*+://\S++))\z)"_s);
    return byGroup.at(size_t(std::max(formats.match(textOfValue(json)).lastCapturedIndex(), 0)));
}

std::optional<QByteArray> quotedContainer(QByteArrayView json)
{
    if (!json.trimmed().startsWith('"'))
        return std::nullopt;
    for (QByteArray text = json.trimmed().toByteArray(); jsontext::validate(text);
         text = exactstring::unescape(text).trimmed()) {
        if (!text.startsWith('"'))
            return text.startsWith('{') || text.startsWith('[') ? std::optional(text) : std::nullopt;
    }
    return std::nullopt;
}

bool isPlaceholder(QByteArrayView json)
{
    static const QRegularExpression placeholder(
        uR"(\A(?:[-0.?\s]*+|-1|\[\s*\]|\{\s*\}|null|nil|none|nan|n/?a|tbd|unknown|undefined|unset|missing|default|invalid date)"
        uR"(|(?:0000-00-00|0001-01-01|1970-01-01).*)\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return textOfValue(json).contains(placeholder);
}

} // namespace dlo::valueform
