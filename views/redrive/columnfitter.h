// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QSet>
#include <QTimer>

class QTableView;

namespace dlo {

/*! Sizes a table's columns to their content, and gives the remaining width to one column of long text. It measures a
    limited number of rows, and leaves alone the columns that the user has resized. Belongs to the table. */
class ColumnFitter final : public QObject
{
    Q_OBJECT
public:
    //! \a table already has its model.
    ColumnFitter(QTableView *table, int longColumn);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void fitSoon();
    void fit();

    QTableView *m_table;
    int m_longColumn;
    QSet<int> m_resizedByUser;
    QTimer m_soon;
    bool m_isFitting = false;
};

} // namespace dlo
