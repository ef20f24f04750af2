// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searchfield.h"

#include <QString>
#include <QStringView>

#include <cstdint>

namespace dlo {

//! What is being typed at one place of a search line, for suggestions. Lines that cannot be read (yet) have one too.
struct SearchContext
{
    enum class Kind : std::uint8_t
    {
        Nothing, //!< a quoted text, a regular expression, or a value that cannot be guessed
        Term, //!< a word that may become a field's name
        Value, //!< behind "field:"
        Pointer, //!< a JSON Pointer
        Path, //!< a JSONPath
    };
    Kind kind = Kind::Nothing;
    SearchField field = SearchField::Anywhere; //!< of Value
    QString typed = {}; //!< what stands before the place, without quotes and escapes
    qsizetype from = 0; //!< where the piece begins, in UTF-16 units; with its quote
    qsizetype size = 0; //!< of the whole piece, behind the place too: what a suggestion takes the place of
    qsizetype termFrom = 0; //!< of Value: where the field's name begins

    //! \a cursor: 0 to the size of \a line. Pure.
    [[nodiscard]] static SearchContext at(QStringView line, qsizetype cursor);
    //! \a value as it must stand behind "field:" to be read as itself: with quotes where they are needed.
    [[nodiscard]] static QString written(const QString &value);

    bool operator==(const SearchContext &) const = default;
};

} // namespace dlo
