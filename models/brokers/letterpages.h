// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QSet>

#include <array>

namespace dlo {

//! Keeps 128 bits of each key, since a key takes as much memory as a payload.
class KeySet
{
public:
    bool insert(const LetterKey &key); //!< false if it was there
    [[nodiscard]] bool contains(const LetterKey &key) const;
    [[nodiscard]] size_t size() const { return m_size; }

private:
    std::array<QSet<std::pair<size_t, size_t>>, 256> m_parts; //!< rehashing a million at once would stall the window
    size_t m_size = 0;
};

/*! What has come of a list that is read page by page: each letter once, only those that were asked for, and an end.
   Plain C++. */
class LetterPages
{
public:
    explicit LetterPages(LetterQuery query)
        : m_query(std::move(query))
    { }

    //! Leaves in \a page the letters that are new. False: the broker goes on and on without any ("endless-pages").
    [[nodiscard]] bool take(LetterPage &page);
    void count(qint64 letters) { m_read += letters; } //!< that need no take()
    [[nodiscard]] qint64 read() const { return m_read; } //!< letters
    [[nodiscard]] qint64 unreadable() const { return m_unreadable.size(); } //!< rows that cannot be read

private:
    LetterQuery m_query;
    KeySet m_seen;
    qint64 m_read = 0;
    QSet<LetterKey> m_unreadable;
    int m_withoutNews = 0; //!< pages in a row
};

} // namespace dlo
