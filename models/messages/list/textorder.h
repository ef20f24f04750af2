// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <atomic>
#include <functional>
#include <span>
#include <vector>

namespace dlo {

/*! Puts a million rows into the order of their texts. The beginnings of all texts are folded once, into bytes that lie
   side by side; they are sorted eight at a time as one number, and whole texts are asked for only where these do not
   decide. Upper and lower case count only between texts that are else the same. Used once; any thread, and for many
   rows another one beside it. */
class TextOrder
{
public:
    //! Called on both threads.
    using TextOf = std::function<QString(quint32 row)>;

    TextOrder(TextOf textOf, Qt::SortOrder order, const std::atomic_bool &cancelled)
        : m_textOf(std::move(textOf))
        , m_ascending(order == Qt::AscendingOrder)
        , m_cancelled(cancelled)
    { }

    //! Rows with the same text stay in the order they are in. Stops somewhere when it is cancelled.
    void sort(std::span<quint32> rows);
    //! What decides: negative when \a a is before \a b, ascending.
    [[nodiscard]] static int compare(const QString &a, const QString &b);

    static constexpr qsizetype keyLength = 129; //!< characters
    using Comparison = std::function<int(quint32, quint32)>;
    //! For long texts. \a comparison orders two rows as compare() does; of their texts, the first keyLength are enough.
    void setComparison(Comparison comparison) { m_compare = std::move(comparison); }

private:
    //! A row, and where its folded beginning lies.
    struct Item
    {
        quint32 row = 0;
        quint32 text = 0;
    };
    using Items = std::span<Item>;

    [[nodiscard]] std::vector<Item> folded(std::span<const quint32> rows, std::vector<char> &bytes) const;
    void sortFrom(Items items, const std::vector<char> &bytes, size_t from) const;
    void sortWhole(Items items) const;
    [[nodiscard]] bool isBefore(const Item &a, const std::vector<char> &aBytes, const Item &b,
                                const std::vector<char> &bBytes) const;

    TextOf m_textOf;
    bool m_ascending;
    const std::atomic_bool &m_cancelled;
    Comparison m_compare;
};

} // namespace dlo
