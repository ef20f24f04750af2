// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/entrylist.h"
#include "messages/list/serialindex.h"

#include <QHash>

#include <memory>
#include <vector>

namespace dlo {

//! Before appending to a list that may grow to millions. Reserved address space costs no memory, whereas doubling
//! copies megabytes while the window waits.
template <typename T>
void reserveForLongList(std::vector<T> &list)
{
    if (list.size() > 30'000)
        list.reserve(4'000'000);
}

/*! The dead letters at hand, in the order of arrival, each once (by LetterKey). Plain C++, GUI thread; values that
   leave it are cheap copies. */
class LetterStore
{
public:
    //! A letter never changes once it is here (replacing one puts another in its place), so that workers may read it.
    using Entry = LetterEntry;

    //! Appends those not yet here; returns how many. One without a list position gets the next.
    qsizetype append(const std::vector<Entry> &letters);
    qsizetype append(std::vector<DeadLetter> letters) { return append(Entry::ofAll(std::move(letters))); }
    void removeRows(const std::vector<qsizetype> &gone); //!< ascending, each once
    void replaceAt(qsizetype row, const Entry &letter); //!< same key; the list position stays
    void setListPosition(qsizetype row, quint32 position);
    //! For each of \a serials, which ascend, its row, or -1 when it is gone.
    [[nodiscard]] std::vector<qsizetype> rowsOf(const std::vector<quint64> &serials) const;
    [[nodiscard]] const Entry &entry(qsizetype row) const { return m_letters[size_t(row)]; }
    void clear();

    [[nodiscard]] qsizetype size() const { return qsizetype(m_letters.size()); }
    [[nodiscard]] DeadLetter at(qsizetype row) const { return entry(row).letter(); }
    //! -1 when not here.
    [[nodiscard]] qsizetype find(const LetterKey &key) const;
    //! Other letters at the same message (same queue, partition id and transaction id, another group): those that go
    //! too.
    [[nodiscard]] std::vector<Entry> siblings(const LetterKey &letter) const;

    [[nodiscard]] const EntryList &entries() const { return m_letters; }
    //! All letters as they are now, for a worker; costs nearly nothing.
    using Snapshot = std::shared_ptr<const EntryList>;
    [[nodiscard]] Snapshot snapshot() const { return std::make_shared<const EntryList>(m_letters); }
    //! One number for each row, growing with it; a letter keeps its number while rows before it go.
    [[nodiscard]] const std::vector<quint64> &serials() const { return m_serials; }
    //! Letters by queue and consumer group; none is 0.
    using Counts = QHash<std::pair<QString, QString>, qint64>;
    [[nodiscard]] const Counts &counts() const { return m_counts; }

private:
    [[nodiscard]] qsizetype rowOf(quint64 serial) const;
    [[nodiscard]] qsizetype find(const LetterKey &key, quint32 hash) const;
    void number(size_t row);
    void forget(size_t row);
    void numberAnew();

    EntryList m_letters;
    Counts m_counts;
    std::vector<quint64> m_serials;
    quint64 m_nextSerial = 0;
    quint32 m_lastListPosition = 0;
    quint64 m_firstIndexed = 0; //!< what the indexes call 0
    SerialIndex m_byKey;
    SerialIndex m_byMessage;
};

} // namespace dlo
