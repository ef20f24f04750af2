// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QSet>

#include <array>

namespace dlo {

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
    //! Of a key: for a million letters the keys themselves would take as much as a payload each. That two keys have the
    //! same 128 bits does not happen.
    struct Digest
    {
        quint64 first = 0;
        quint64 second = 0;

        bool operator==(const Digest &) const = default;
        friend size_t qHash(const Digest &digest, size_t seed) noexcept { return size_t(digest.first ^ seed); }
    };
    [[nodiscard]] static Digest digestOf(const LetterKey &key);

    LetterQuery m_query;
    std::array<QSet<Digest>, 256> m_seen; //!< in parts: one set of a million stops the window when it grows
    qint64 m_read = 0;
    QSet<LetterKey> m_unreadable;
    int m_withoutNews = 0; //!< pages in a row
};

} // namespace dlo
