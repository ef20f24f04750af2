// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QItemSelection>
#include <QObject>

#include <vector>

class QAbstractItemView;

namespace dlo {

class LetterTableModel;

/*! Carries a selection of many letters over a change of their order. QItemSelectionModel would make a persistent index
 * for each row, which takes seconds for a million; so the selection is taken from it before, unnoticed, and handed back
 * after. GUI thread. */
class WideSelection final : public QObject
{
    Q_OBJECT
public:
    //! Rows that are left to Qt, and ranges that it can paint without delay.
    static constexpr int most = 5'000;

    //! To be made before \a letters is set on \a view, its parent: it must hear of a change before the selection model.
    WideSelection(const LetterTableModel &letters, QAbstractItemView &view);

Q_SIGNALS:
    void dropped(); //!< it fell into more than \c most ranges: nothing is selected now

private:
    void take();
    void handBack();
    [[nodiscard]] QItemSelection ranges(const std::vector<char> &selected) const;

    const LetterTableModel &m_letters;
    QAbstractItemView &m_view;
    std::vector<char> m_selected; //!< by row of the store, while the order changes
};

} // namespace dlo
