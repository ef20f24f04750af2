// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/redriveresult.h"

#include <vector>

namespace dlo {

//! A row for each letter of a run. Room is made when a row is first changed: to make a million at once stops the
//! window.
class RedriveRows
{
public:
    explicit RedriveRows(size_t size)
        : m_pieces(size / piece + 1)
    { }

    //! As it is now: not to be kept.
    [[nodiscard]] const RedriveRow &operator[](size_t at) const
    {
        const auto &rows = m_pieces[at / piece];
        return rows.empty() ? m_notStarted : rows[at % piece];
    }
    [[nodiscard]] RedriveRow &operator[](size_t at)
    {
        auto &rows = m_pieces[at / piece];
        rows.resize(piece);
        return rows[at % piece];
    }

private:
    static constexpr size_t piece = 256;
    std::vector<std::vector<RedriveRow>> m_pieces;
    RedriveRow m_notStarted;
};

} // namespace dlo
