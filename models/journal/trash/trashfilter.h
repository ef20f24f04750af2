// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/trashquery.h"
#include "messages/search/lettersearch.h"

namespace dlo {

/*! A LetterSearch for the trash, where a plain word also finds the reason, user, connection, destination and the IDs
    of the copy. Immutable; for workers. */
class TrashFilter
{
public:
    //! A \a text that is no valid filter is read as asWords(), if that is valid, unless it has "signature:".
    [[nodiscard]] static std::expected<TrashFilter, SearchError> parse(const QString &text, const QDateTime &now);
    //! The filter that requires each word and each quoted phrase of \a text literally.
    [[nodiscard]] static QString asWords(const QString &text);
    //! Whether \a search is probably ordinary text, such as `user not found` or `/api/orders`.
    [[nodiscard]] static bool isProse(const LetterSearch &search);

    //! \a trashed has its payload, if that was kept.
    [[nodiscard]] Observed test(const TrashedLetter &trashed, const MessageDecoder &decoder) const;

private:
    LetterSearch m_search;
};

} // namespace dlo
