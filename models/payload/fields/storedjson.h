// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"

#include <QHash>

#include <map>

namespace dlo {

/*! A JSON payload in two forms: the bytes that a broker has stored, and its listing, in which keys are sorted,
    duplicate keys and white space are dropped, and numbers may be rounded. Carries an edit of the listing over to the
    stored bytes. Any thread. */
class StoredJson
{
public:
    //! Empty unless \a listed can be a listing of \a stored.
    [[nodiscard]] static std::optional<StoredJson> of(const QByteArray &listed, const QByteArray &stored);

    [[nodiscard]] bool listsNumbersVerbatim() const { return m_listsNumbersVerbatim; }
    //! The listing, with the stored text of each number that it has rounded.
    [[nodiscard]] QByteArray listedExactly() const;
    /*! The stored bytes, changed as \a edited changes the listing. New members go last, and a number that was moved
        gets its stored text. Empty if \a edited is not JSON, or may move one of several numbers that are listed alike.
     */
    [[nodiscard]] std::optional<QByteArray> withEdit(const QByteArray &edited) const;

private:
    using Token = JsonIndex::Token;
    //! All numbers that are listed with one text.
    struct Numbers
    {
        Token stored = 0; //!< the first
        int count = 0;
        bool differ = false;
    };
    class Writer;

    StoredJson(JsonIndex listed, JsonIndex stored);
    [[nodiscard]] bool match(Token listed, Token stored);

    JsonIndex m_listed;
    JsonIndex m_stored;
    QHash<QByteArray, Numbers> m_numbers;
    std::map<Token, Token> m_rounded; //!< from listed to stored
    bool m_listsNumbersVerbatim = true;
};

} // namespace dlo
