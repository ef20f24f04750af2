// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/columnshares.h"

#include <QEvent>
#include <QHeaderView>
#include <QScopedValueRollback>
#include <QTableView>

namespace dlo {

ColumnShares::ColumnShares(QTableView *table, QList<double> shares)
    : QObject(table)
    , m_table(table)
    , m_shares(std::move(shares))
{
    table->viewport()->installEventFilter(this);
    connect(table->horizontalHeader(), &QHeaderView::sectionResized, this, [this](int column, int before, int after) {
        if (before == 0 || after == 0) // It was shown or hidden.
            QMetaObject::invokeMethod(this, &ColumnShares::apply, Qt::QueuedConnection);
        else if (!m_isApplying)
            m_shares[column] *= double(after) / before;
    });
}

bool ColumnShares::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        apply();
    return QObject::eventFilter(watched, event);
}

void ColumnShares::apply()
{
    const QScopedValueRollback applying(m_isApplying, true);
    double total = 0;
    for (int column = 0; column < m_shares.size(); ++column)
        total += m_table->isColumnHidden(column) ? 0 : m_shares.at(column);
    for (int column = 0; column < m_shares.size(); ++column) {
        if (!m_table->isColumnHidden(column))
            m_table->setColumnWidth(column, int(m_table->viewport()->width() * m_shares.at(column) / total));
    }
}

} // namespace dlo
