// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/json/jsontext.h"

#include <QCoreApplication>

namespace dlo {

namespace {

struct JsonErrorText
{
    Q_DECLARE_TR_FUNCTIONS(JsonErrorText)
};

} // namespace

QString JsonError::clause() const
{
    switch (code) {
    case Code::Empty:
        return JsonErrorText::tr("empty input is not valid JSON. For an empty value, use null, \"\" or {}.");
    case Code::UnexpectedCharacter:
        return JsonErrorText::tr("unexpected character.");
    case Code::UnexpectedEnd:
        return JsonErrorText::tr("unexpected end of input. A bracket or value is missing.");
    case Code::BadNumber:
        return JsonErrorText::tr("invalid number (no leading zeros or +; digits must follow the decimal point).");
    case Code::BadLiteral:
        return JsonErrorText::tr("only true, false and null are allowed without quotes.");
    case Code::BadEscape:
        return JsonErrorText::tr("invalid escape sequence. Use \\\\ for a backslash.");
    case Code::ControlInString:
        return JsonErrorText::tr("control character (such as a tab or line break) in a string. Use \\t or \\n.");
    case Code::InvalidUtf8:
        return JsonErrorText::tr("invalid UTF-8.");
    case Code::TrailingText:
        return JsonErrorText::tr("unexpected text after the value.");
    case Code::MissingComma:
        return JsonErrorText::tr("missing comma.");
    case Code::MissingColon:
        return JsonErrorText::tr("missing colon after the key.");
    case Code::MissingValue:
        return JsonErrorText::tr("missing value.");
    case Code::TrailingComma:
        return JsonErrorText::tr("trailing comma before the closing bracket.");
    case Code::UnclosedString:
        return JsonErrorText::tr("missing closing quote.");
    case Code::WrongBracket:
        return JsonErrorText::tr("mismatched bracket.");
    case Code::KeyNotString:
        return JsonErrorText::tr("keys must be in double quotes.");
    case Code::TooDeep:
        return JsonErrorText::tr("nested too deeply.");
    case Code::ByteOrderMark:
        return JsonErrorText::tr("JSON must not start with a byte order mark.");
    }
    return {};
}

QString JsonError::reason() const
{
    const QString text = clause();
    return text.left(1).toUpper() + text.mid(1);
}

} // namespace dlo
