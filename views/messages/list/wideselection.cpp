// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/wideselection.h"

#include "messages/list/lettertablemodel.h"

#include <QAbstractItemView>

#include <algorithm>
#include <utility>

namespace dlo {

WideSelection::WideSelection(const LetterTableModel &letters, QAbstractItemView &view)
    : QObject(&view)
    , m_letters(letters)
    , m_view(view)
{
    connect(&letters, &QAbstractItemModel::layoutAboutToBeChanged, this, &WideSelection::take);
    connect(&letters, &QAbstractItemModel::layoutChanged, this, &WideSelection::handBack);
}

void WideSelection::take()
{
    const auto rows = m_letters.storeRows(m_view.selectionModel()->selection());
    if (std::ssize(rows) <= most)
        return;
    m_selected.resize(size_t(m_letters.total()));
    for (const quint32 row : rows)
        m_selected[row] = 1;
    const QSignalBlocker unnoticed(m_view.selectionModel());
    m_view.selectionModel()->clearSelection();
}

void WideSelection::handBack()
{
    if (m_selected.empty())
        return;
    const QItemSelection selection = ranges(std::exchange(m_selected, {}));
    if (selection.size() > most)
        return Q_EMIT dropped();
    const QSignalBlocker unnoticed(m_view.selectionModel());
    m_view.selectionModel()->select(selection, QItemSelectionModel::Select);
}

//! Gives up at one more than \c most.
QItemSelection WideSelection::ranges(const std::vector<char> &selected) const
{
    const auto &rows = m_letters.storeRows();
    const auto isSelected = [&selected](quint32 row) { return selected[row] != 0; };
    QItemSelection selection;
    for (auto first = std::ranges::find_if(rows, isSelected); first != rows.end() && selection.size() <= most;) {
        const auto end = std::find_if_not(first, rows.end(), isSelected);
        selection.select(m_letters.index(int(first - rows.begin()), 0),
                         m_letters.index(int(end - rows.begin()) - 1, m_letters.columnCount() - 1));
        first = std::find_if(end, rows.end(), isSelected);
    }
    return selection;
}

} // namespace dlo
