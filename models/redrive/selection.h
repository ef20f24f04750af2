// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plannedletters.h"
#include "messages/list/serialindex.h"

namespace dlo {

//! Finds the dead letters of a plan by key. Immutable; any thread. The first one made of many letters needs a worker.
class Selection
{
public:
    explicit Selection(PlannedLetters letters);

    [[nodiscard]] std::optional<size_t> rowOf(const LetterKey &key) const; //!< the first with that key
    [[nodiscard]] bool contains(const LetterKey &key) const
    {
        return rowOf(key) || m_letters.sentEarlier().contains(key);
    }
    [[nodiscard]] std::optional<size_t> rowOf(const LetterEntry &entry) const;
    [[nodiscard]] bool contains(const LetterEntry &entry) const
    {
        return rowOf(entry) || (!m_letters.sentEarlier().isEmpty() && m_letters.sentEarlier().contains(entry.key()));
    }
    //! The message of \a row is selected in another partition, as filtered groups have partitions of their own.
    [[nodiscard]] bool hasMessageElsewhere(const DeadLetter &row) const;
    //! Rows with the key of an earlier one, in ascending order.
    [[nodiscard]] const std::vector<quint32> &repeated() const { return m_index->repeated; }
    //! A reading of the queue has to keep \a row whole: the removal of a selected letter would take it along, or the
    //! plan lacks a part of it.
    [[nodiscard]] bool needs(const DeadLetter &row) const;

private:
    struct Index
    {
        explicit Index(const PlannedLetters &letters);

        SerialIndex byKey;
        SerialIndex byAddress; //!< at most two rows of each address
        SerialIndex byMessageId; //!< only of consumer groups
        std::vector<quint32> repeated;
    };

    PlannedLetters m_letters;
    std::shared_ptr<const Index> m_index;
};

} // namespace dlo
