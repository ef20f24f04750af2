// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

//! One word of an error, with what surrounds it. The views refer to that error.
struct ErrorWord
{
    QStringView text = {};
    QStringView before = {}; //!< all of the error up to it
    QStringView after = {};
    QStringView previous = {}; //!< the word before it
    QStringView beforePrevious = {};

    //! A number, an ID or a part of a date, but no status code, vendor code or technical term.
    [[nodiscard]] bool varies() const;
    //! What says the kind of an ID: "cus_" of "cus_9f3K".
    [[nodiscard]] QStringView stablePrefix() const;
};

//! Whether \a word is one of \a list, which has a space before and after each word. Case does not matter.
[[nodiscard]] bool isListedWord(QStringView word, QLatin1StringView list);

} // namespace dlo
