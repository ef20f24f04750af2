// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <cstdint>
#include <optional>
#include <vector>

namespace dlo {

//! A departure from JSON that has one obvious repair.
enum class JsonDefect : std::uint8_t
{
    ByteOrderMark,
    NonFiniteNumber, //!< NaN, Infinity, Python's nan and inf, and undefined become null
    PythonLiteral, //!< single quotes and their escapes, True, False and None
    ControlCharacter, //!< in a string; it is escaped
    TrailingComma,
    Comment,
    UnquotedName,
    BadEscape, //!< a backslash that starts no escape is itself escaped, and \' becomes '
    Padding //!< NUL bytes after the document
};

//! Pure functions, any thread.
namespace jsonmend {

struct Inspection
{
    enum class Verdict : std::uint8_t
    {
        Valid,
        Mendable, //!< JSON once all \c defects are mended, in any order
        Truncated,
        Broken, //!< it begins like JSON
        OtherFormat //!< plain text, XML, binary or empty
    };
    Verdict verdict = Verdict::Valid;
    std::vector<JsonDefect> defects = {}; //!< each once, in the order of their first occurrence
    qsizetype offset = -1; //!< of the first bad byte; the length if Truncated
};

[[nodiscard]] Inspection inspect(QByteArrayView text);
//! \a text without \a defect; all other bytes stay. Nothing unless it is Mendable and has that defect.
[[nodiscard]] std::optional<QByteArray> mend(QByteArrayView text, JsonDefect defect);

} // namespace jsonmend

} // namespace dlo
