// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/messageidentity.h"
#include "journal/verdict.h"

#include <QHash>

namespace dlo {

//! The rows of a plan that count as SentNotRemoved until another message's delete removes them too.
class DeferredRemovals
{
public:
    void add(const LetterKey &letter, quint32 row) { m_rows[addressOf(letter).value_or(letter)].append(row); }
    //! Those that a cascading delete of \a letter has removed.
    [[nodiscard]] QList<quint32> takeFor(const LetterKey &letter)
    {
        return isEmpty() ? QList<quint32>() : m_rows.take(addressOf(letter).value_or(letter));
    }
    [[nodiscard]] bool isEmpty() const { return m_rows.isEmpty(); }

private:
    QHash<LetterKey, QList<quint32>> m_rows;
};

} // namespace dlo
