// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterstore.h"
#include "messages/list/cellvalue.h"
#include "messages/list/queuetail.h"
#include "messages/search/lettersearch.h"

#include <atomic>
#include <optional>
#include <utility>
#include <vector>

namespace dlo {

/*! Which letters are shown and in which order: a filter and a sort, as a value. Part of LetterTableModel, which has the
   columns. Any thread. */
class LetterSorter
{
public:
    using Letters = EntryList;
    using Rows = std::vector<quint32>;
    //! From and to, both included.
    using FailedBetween = std::optional<std::pair<EpochMs, EpochMs>>;
    //! One of LetterTableModel::Column, or a place in payloads.
    struct Column
    {
        int column = 0;
        std::optional<FieldPath> path = std::nullopt;
        Qt::SortOrder order = Qt::AscendingOrder;
    };

    LetterSorter(LetterSearch search, const FailedBetween &failedBetween, Column column, bool usesSendTime = false,
                 std::optional<QueueTail> tail = std::nullopt);

    [[nodiscard]] bool hasFilter() const { return !m_search.isEmpty() || m_failedBetween || m_tail; }
    [[nodiscard]] bool sortsByPayload() const;
    [[nodiscard]] bool readsPayloads() const { return !m_search.isEmpty() || sortsByPayload(); }
    [[nodiscard]] Observed test(const LetterEntry &letter) const;
    //! The rows from \a from to \a to that match. Adds those that cannot be tested to \a untested.
    [[nodiscard]] Rows filter(const Letters &letters, size_t from, size_t to, const std::atomic_bool &cancelled,
                              qsizetype &untested) const;
    //! Strictly before; letters that compare equal stay in the order of arrival. Not known of a payload is last in
    //! either order, of anything else it is the least.
    [[nodiscard]] bool isBefore(const LetterEntry &a, const LetterEntry &b) const;
    //! Puts \a rows of \a letters, which ascend, in order. Stops somewhere when \a cancelled becomes true.
    void sort(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled) const;

private:
    template <typename Key, typename KeyOf, typename Before>
    void sortBy(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled, const KeyOf &keyOf,
                const Before &before) const;
    [[nodiscard]] PayloadValue fieldValue(const LetterEntry &letter) const;
    void sortByField(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled) const;
    void sortByText(Rows &rows, const Letters &letters, const std::atomic_bool &cancelled) const;

    LetterSearch m_search;
    FailedBetween m_failedBetween;
    Column m_column;
    bool m_usesSendTime;
    std::optional<QueueTail> m_tail;
};

} // namespace dlo
