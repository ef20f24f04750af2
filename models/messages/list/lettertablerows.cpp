// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The half of LetterTableModel that changes rows under the eyes of views: persistent indexes, and with them selection
// and current row, go where their letter goes.

#include "messages/list/lettertablemodel.h"

#include "messages/list/letterdifference.h"
#include "messages/list/lettersorter.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace dlo {

namespace {

//! For each row of the store whether it is one of \a rows. Not vector<bool>: this is all that the GUI thread does for a
//! filter.
std::vector<char> marked(const auto &rows, qsizetype size)
{
    std::vector<char> result(static_cast<size_t>(size));
    for (const auto row : rows) {
        result[size_t(row)] = 1;
    }
    return result;
}

} // namespace

std::vector<quint32> LetterTableModel::storeRows(QItemSelection selection) const
{
    std::ranges::sort(selection, {}, &QItemSelectionRange::top);
    std::vector<quint32> rows;
    for (const QItemSelectionRange &range : std::as_const(selection)) {
        if (range.isValid() && range.left() == 0)
            rows.insert(rows.end(), m_order.begin() + range.top(), m_order.begin() + range.bottom() + 1);
    }
    return rows;
}

void LetterTableModel::setOrder(std::vector<quint32> next)
{
    leaveOut(marked(next, m_store.size()));
    if (next.size() == m_order.size()) {
        permute(std::move(next));
    } else {
        insertMissing(std::move(next));
    }
}

//! \a stays: for each row of the store.
void LetterTableModel::leaveOut(const std::vector<char> &stays)
{
    const auto isGone = [&](quint32 row) { return stays[row] == 0; };
    const auto count = int(std::ranges::count_if(m_order, isGone));
    if (count == 0) {
        return;
    }
    auto first = int(std::ranges::find_if(m_order, isGone) - m_order.begin());
    if (!std::ranges::all_of(m_order.begin() + first, m_order.begin() + first + count, isGone)) {
        // Scattered: to the end with them, so that they go in one piece.
        first = rowCount() - count;
        moveToEnd(stays, count);
    }
    beginRemoveRows({}, first, first + count - 1);
    m_order.erase(m_order.begin() + first, m_order.begin() + first + count);
    endRemoveRows();
}

//! Moves the \a count rows that do not stay behind the others, in one pass and in place.
void LetterTableModel::moveToEnd(const std::vector<char> &stays, int count)
{
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const auto from = persistentIndexList();
    std::map<int, int> newRows;
    for (const auto &old : from) {
        newRows[old.row()] = 0;
    }
    std::vector<quint32> gone;
    gone.reserve(size_t(count));
    auto kept = m_order.begin();
    auto next = m_order.begin();
    const auto advanceTo = [&](int row) {
        for (const auto end = m_order.begin() + row; next != end; ++next) {
            if (stays[*next] != 0) {
                *kept++ = *next;
            } else {
                gone.push_back(*next);
            }
        }
    };
    for (auto &[oldRow, newRow] : newRows) {
        advanceTo(oldRow);
        newRow = stays[*next] != 0 ? int(kept - m_order.begin()) : rowCount() - count + int(gone.size());
    }
    advanceTo(rowCount());
    std::ranges::copy(gone, kept);
    QModelIndexList to;
    to.reserve(from.size());
    for (const auto &old : from) {
        to.append(createIndex(newRows[old.row()], old.column()));
    }
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

//! Where they belong when they are of one piece; else at the end, from where they are moved.
void LetterTableModel::insertMissing(std::vector<quint32> next)
{
    const auto here = marked(m_order, m_store.size());
    const auto isNew = [&](quint32 row) { return here[row] == 0; };
    const auto count = int(next.size() - m_order.size());
    const auto firstNew = std::ranges::find_if(next, isNew);
    const int first = std::all_of(firstNew, firstNew + count, isNew) ? int(firstNew - next.begin()) : rowCount();
    beginInsertRows({}, first, first + count - 1);
    std::copy_if(firstNew, next.end(), m_order.insert(m_order.begin() + first, size_t(count), 0), isNew);
    endInsertRows();
    permute(std::move(next));
}

void LetterTableModel::permute(std::vector<quint32> next)
{
    if (next == m_order) {
        return;
    }
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const auto from = persistentIndexList();
    std::vector<char> isHeld(size_t(m_store.size()));
    for (const auto &old : from) {
        isHeld[m_order[size_t(old.row())]] = 1;
    }
    QHash<quint32, int> position;
    for (size_t i = 0; i < next.size(); ++i) {
        if (isHeld[next[i]] != 0) {
            position.insert(next[i], int(i));
        }
    }
    QModelIndexList to;
    to.reserve(from.size());
    for (const auto &old : from) {
        to.append(createIndex(position[m_order[size_t(old.row())]], old.column()));
    }
    m_order = std::move(next);
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

//! Removes rows of the store, in any order; -1 is none.
void LetterTableModel::dropRows(std::vector<qsizetype> gone)
{
    std::erase(gone, -1);
    if (gone.empty()) {
        return;
    }
    std::ranges::sort(gone);
    gone.erase(std::ranges::unique(gone).begin(), gone.end());
    std::vector<char> stays(size_t(m_store.size()), 1);
    for (const auto row : gone) {
        stays[size_t(row)] = 0;
    }
    leaveOut(stays);
    outdateJob();
    m_store.removeRows(gone);
    // Only rows between the first and the last that went need a table.
    const auto first = quint32(gone.front());
    const auto last = quint32(gone.back());
    std::vector<quint32> newRow(last - first + 1);
    std::exclusive_scan(stays.begin() + first, stays.begin() + last + 1, newRow.begin(), first);
    for (quint32 &row : m_order) {
        if (row > last) {
            row -= quint32(gone.size());
        } else if (row > first) {
            row = newRow[row - first];
        }
    }
}

std::vector<qsizetype> LetterTableModel::takeOver(LetterDifference &difference)
{
    std::vector<qsizetype> rows;
    const auto here = m_store.rowsOf(difference.changed);
    for (size_t i = 0; i < here.size(); ++i) {
        auto &[before, after] = difference.letters[i];
        // Gone meanwhile, or something newer is there.
        if (here[i] >= 0 && m_store.entry(here[i]) == before) {
            m_store.replaceAt(here[i], after);
            rows.push_back(here[i]);
        }
    }
    const auto moved = m_store.rowsOf(difference.moved);
    for (size_t i = 0; i < moved.size(); ++i) {
        if (moved[i] >= 0) {
            m_store.setListPosition(moved[i], difference.positions[i]);
        }
    }
    return rows;
}

void LetterTableModel::emitColumnsChanged(int first, int last, const QList<int> &roles)
{
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, first), index(rowCount() - 1, last), roles);
}

void LetterTableModel::emitRowsChanged(const std::vector<qsizetype> &storeRows)
{
    const auto isChanged = marked(storeRows, m_store.size());
    std::vector<int> shown;
    for (size_t i = 0; i < m_order.size() && shown.size() < storeRows.size(); ++i) {
        if (isChanged[m_order[i]] != 0) {
            shown.push_back(int(i));
        }
    }
    if (shown.empty()) {
        return;
    }
    // A view takes one signal for many rows better than many signals.
    constexpr size_t mostSignals = 50;
    if (shown.size() > mostSignals) {
        Q_EMIT dataChanged(index(shown.front(), 0), index(shown.back(), columnCount() - 1));
        return;
    }
    for (const int row : shown) {
        Q_EMIT dataChanged(index(row, 0), index(row, columnCount() - 1));
    }
}

} // namespace dlo
