// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>
#include <QObject>

class QTableView;

namespace dlo {

/*! Divides a table's width among its visible columns, so that rows which arrive late move nothing. A column that the
    user resizes keeps its new share. Belongs to the table. */
class ColumnShares final : public QObject
{
    Q_OBJECT
public:
    //! \a table already has its model, with a column for each of \a shares.
    ColumnShares(QTableView *table, QList<double> shares);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void apply();

    QTableView *m_table;
    QList<double> m_shares;
    bool m_isApplying = false;
};

} // namespace dlo
