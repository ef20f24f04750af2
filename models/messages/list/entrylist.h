// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "messages/list/indexiterator.h"

#include <memory>
#include <vector>

namespace dlo {

/*! A list of a million letters, of which a copy costs nearly nothing: it is kept in pieces, which copies have in common
   until one of them changes a piece. So neither growing nor a copy that a worker reads makes the window wait. A value;
   copies may be used on several threads at once, one copy by one thread. */
class EntryList
{
public:
    using Iterator = IndexIterator<EntryList, const LetterEntry &>;
    using value_type = LetterEntry;
    using const_iterator = Iterator;

    EntryList() = default;
    EntryList(std::vector<LetterEntry> entries); // NOLINT(google-explicit-constructor): a list is a list

    [[nodiscard]] size_t size() const { return m_size; }
    [[nodiscard]] bool empty() const { return m_size == 0; }
    [[nodiscard]] const LetterEntry &operator[](size_t at) const
    {
        const Piece &piece = m_pieces[pieceOf(at)];
        return (*piece.entries)[at - piece.begin];
    }
    [[nodiscard]] const LetterEntry &front() const { return (*this)[0]; }
    [[nodiscard]] const LetterEntry &back() const { return (*this)[m_size - 1]; }
    [[nodiscard]] Iterator begin() const { return {this, 0}; }
    [[nodiscard]] Iterator end() const { return {this, std::ptrdiff_t(m_size)}; }

    void push_back(LetterEntry entry);
    void set(size_t at, LetterEntry entry);
    void erase(const std::vector<qsizetype> &gone); //!< ascending, each once

private:
    static constexpr size_t pieceSize = 4096; //!< at most: erasing shortens only the pieces that it touches
    struct Piece
    {
        std::shared_ptr<std::vector<LetterEntry>> entries;
        size_t begin = 0;
        size_t end = 0;
    };
    [[nodiscard]] size_t pieceOf(size_t at) const
    {
        size_t number = m_firstPiece[at / pieceSize];
        while (at >= m_pieces[number].end)
            ++number;
        return number;
    }
    [[nodiscard]] static std::vector<LetterEntry> &own(Piece &piece);

    std::vector<Piece> m_pieces;
    std::vector<size_t> m_firstPiece; //!< the piece of every pieceSize-th letter
    size_t m_size = 0;
};

} // namespace dlo
