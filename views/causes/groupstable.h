// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/causes/causetable.h"

namespace dlo {

class GroupRows;

//! The table on a queue's Summary. It can be sorted, and its rows keep their order under the pointer. objectName
//! "groupsTable".
class GroupsTable final : public CauseTable
{
    Q_OBJECT
public:
    //! \a rows outlives the table.
    explicit GroupsTable(GroupRows &rows, QWidget *parent = nullptr);

    void showLargest(); //!< scrolls to the largest group without highlighting it
    [[nodiscard]] QByteArrayList visibleKeys() const;

protected:
    void rowsAboutToBeRemoved(const QModelIndex &parent, int first, int last) override;

private:
    GroupRows &m_rows;
};

} // namespace dlo
