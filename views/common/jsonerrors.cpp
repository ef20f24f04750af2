// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/sentences.h"

#include "views/common/sentencescontext.h"

namespace dlo::sentences {

namespace {

QString help(JsonError::Code code)
{
    using Code = JsonError::Code;
    switch (code) {
    case Code::Empty:
        return Tr::tr("empty input is not valid JSON. For an empty value, use null, \"\" or {}.");
    case Code::UnexpectedCharacter:
        return Tr::tr("unexpected character.");
    case Code::UnexpectedEnd:
        return Tr::tr("unexpected end of input. A bracket or value is missing.");
    case Code::BadNumber:
        return Tr::tr("invalid number (no leading zeros or +; digits must follow the decimal point).");
    case Code::BadLiteral:
        return Tr::tr("only true, false and null are allowed without quotes.");
    case Code::BadEscape:
        return Tr::tr("invalid escape sequence. Use \\\\ for a backslash.");
    case Code::ControlInString:
        return Tr::tr("control character (such as a tab or line break) in a string. Use \\t or \\n.");
    case Code::InvalidUtf8:
        return Tr::tr("invalid UTF-8.");
    case Code::TrailingText:
        return Tr::tr("unexpected text after the value.");
    case Code::MissingComma:
        return Tr::tr("missing comma.");
    case Code::MissingColon:
        return Tr::tr("missing colon after the key.");
    case Code::MissingValue:
        return Tr::tr("missing value.");
    case Code::TrailingComma:
        return Tr::tr("trailing comma before the closing bracket.");
    case Code::UnclosedString:
        return Tr::tr("missing closing quote.");
    case Code::WrongBracket:
        return Tr::tr("mismatched bracket.");
    case Code::KeyNotString:
        return Tr::tr("keys must be in double quotes.");
    case Code::TooDeep:
        return Tr::tr("nested too deeply.");
    case Code::ByteOrderMark:
        return Tr::tr("JSON must not start with a byte order mark.");
    }
    return {};
}
} // namespace

QString jsonError(const JsonError &error)
{
    return Tr::tr("Line %1, column %2: %3").arg(error.line).arg(error.column).arg(help(error.code));
}

} // namespace dlo::sentences
