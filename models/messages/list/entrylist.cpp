// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/entrylist.h"

#include <atomic>
#include <iterator>
#include <utility>
#include <utility>
#include <algorithm>

namespace dlo {

EntryList::EntryList(std::vector<LetterEntry> entries)
{
    for (auto &entry : entries)
        push_back(std::move(entry));
}

//! A piece that is to be changed: no copy of the list changes with it.
std::vector<LetterEntry> &EntryList::own(Piece &piece)
{
    auto &shared = piece.entries;
    if (shared.use_count() > 1) {
        auto mine = std::make_shared<std::vector<LetterEntry>>();
        mine->reserve(pieceSize); // a plain copy would be copied once more by the next letter
        mine->insert(mine->end(), shared->begin(), shared->end());
        shared = std::move(mine);
    }
    // What a worker that let go of its copy just now had read of it comes before what is written to it here.
    std::atomic_thread_fence(std::memory_order_acquire);
    return *shared;
}

void EntryList::push_back(LetterEntry entry)
{
    if (m_pieces.empty() || m_pieces.back().entries->size() == pieceSize) {
        m_pieces.push_back({.entries = std::make_shared<std::vector<LetterEntry>>(), .begin = m_size});
        m_pieces.back().entries->reserve(m_size == 0 ? 0 : pieceSize); // most lists are short
    }
    if (m_size % pieceSize == 0)
        m_firstPiece.push_back(m_pieces.size() - 1);
    own(m_pieces.back()).push_back(std::move(entry));
    m_pieces.back().end = ++m_size;
}

void EntryList::set(size_t at, LetterEntry entry)
{
    Piece &piece = m_pieces[pieceOf(at)];
    own(piece)[at - piece.begin] = std::move(entry);
}

void EntryList::erase(const std::vector<qsizetype> &gone)
{
    auto next = gone.begin();
    m_size = 0;
    m_firstPiece.clear();
    for (Piece &piece : std::exchange(m_pieces, {})) {
        if (next != gone.end() && size_t(*next) < piece.end) {
            auto &entries = own(piece);
            for (; next != gone.end() && size_t(*next) < piece.end; ++next)
                entries[size_t(*next) - piece.begin] = {};
            std::erase_if(entries, [](const LetterEntry &entry) { return !entry; });
        }
        const size_t size = piece.entries->size();
        // Short neighbours are joined, so that pieceOf() takes few steps.
        if (!m_pieces.empty() && m_pieces.back().entries->size() + size <= pieceSize) {
            std::ranges::copy(*piece.entries, std::back_inserter(own(m_pieces.back())));
        } else {
            piece.begin = m_size;
            m_pieces.push_back(std::move(piece));
        }
        m_pieces.back().end = m_size += size;
        if (m_firstPiece.size() * pieceSize < m_size)
            m_firstPiece.push_back(m_pieces.size() - 1);
    }
}

} // namespace dlo
