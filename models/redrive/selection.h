// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plannedletters.h"

#include <QHash>
#include <QSet>

namespace dlo {

//! Which dead letters a plan acts on, as hashes. Immutable; any thread. Making it goes through all letters.
class Selection
{
public:
    explicit Selection(const PlannedLetters &letters);

    [[nodiscard]] bool contains(const LetterKey &row) const { return m_rows.contains(qHash(row, m_seed)); }
    //! A reading of the queue has to keep \a row whole: the removal of a selected letter would take it along, or the
    //! plan lacks a part of it.
    [[nodiscard]] bool needs(const DeadLetter &row) const;

private:
    Selection() = default;
    [[nodiscard]] static Selection of(const PlannedLetters &letters);

    size_t m_seed = 0; //!< random, so that no message can be made to collide
    QSet<size_t> m_rows;
    QSet<size_t> m_withoutPayload;
    QSet<size_t> m_withHeaders;
    QHash<size_t, bool> m_addresses; //!< true: several selected letters have it
};

} // namespace dlo
