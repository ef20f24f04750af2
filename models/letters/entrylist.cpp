// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/entrylist.h"

#include <atomic>
#include <utility>
#include <algorithm>

namespace dlo {

EntryList::EntryList(std::vector<LetterEntry> entries)
{
    for (auto &entry : entries)
        push_back(std::move(entry));
}

//! A piece that is to be changed: no copy of the list changes with it.
EntryList::Piece &EntryList::own(size_t number)
{
    auto &shared = m_pieces[number];
    if (shared.use_count() > 1) {
        auto mine = std::make_shared<Piece>();
        mine->reserve(piece); // a plain copy would be copied once more by the next letter
        mine->insert(mine->end(), shared->begin(), shared->end());
        shared = std::move(mine);
    }
    // What a worker that let go of its copy just now had read of it comes before what is written to it here.
    std::atomic_thread_fence(std::memory_order_acquire);
    return *shared;
}

void EntryList::push_back(LetterEntry entry)
{
    if (m_size % piece == 0) {
        m_pieces.push_back(std::make_shared<Piece>());
        m_pieces.back()->reserve(m_size == 0 ? 0 : piece); // most lists are short
    }
    own(m_size / piece).push_back(std::move(entry));
    ++m_size;
}

void EntryList::set(size_t at, LetterEntry entry)
{
    own(at / piece)[at % piece] = std::move(entry);
}

void EntryList::erase(const std::vector<qsizetype> &gone)
{
    for (size_t i = 0; i < gone.size(); ++i) {
        const size_t end = i + 1 < gone.size() ? size_t(gone[i + 1]) : m_size;
        for (size_t from = size_t(gone[i]) + 1; from < end;) {
            const size_t to = from - i - 1;
            const size_t count = std::min({end - from, piece - from % piece, piece - to % piece});
            LetterEntry *first = &own(from / piece)[from % piece];
            std::move(first, first + count, &own(to / piece)[to % piece]);
            from += count;
        }
    }
    shorten(m_size - gone.size());
}

void EntryList::shorten(size_t size)
{
    m_size = size;
    m_pieces.resize((size + piece - 1) / piece);
    if (size % piece != 0 && m_pieces.back()->size() > size % piece)
        own(m_pieces.size() - 1).resize(size % piece);
}

} // namespace dlo
