// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <cstdint>
#include <optional>

namespace dlo {

enum class PhraseOffer : std::uint8_t
{
    IfDoubtful, //!< nothing for a line that is obvious (LetterSearch::isObvious())
    Always,
};

/*! The filter that searches for \a line as one phrase, for pasted text: `user not found` gives `"user not found"`.
    A leading `error:` and leading terms such as `queue:orders` are kept. Works for lines with syntax errors too.
    Nothing if the phrase would be the same search. */
[[nodiscard]] std::optional<QString> phraseSearch(const QString &line, PhraseOffer offer = PhraseOffer::IfDoubtful);

} // namespace dlo
