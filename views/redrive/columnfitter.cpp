// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/columnfitter.h"

#include "views/common/dialogparts.h"

#include <QEvent>
#include <QHeaderView>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QTableView>

#include <algorithm>

namespace dlo {

ColumnFitter::ColumnFitter(QTableView *table, int longColumn)
    : QObject(table)
    , m_table(table)
    , m_longColumn(longColumn)
{
    constexpr int measuredRows = 50;
    QHeaderView *header = table->horizontalHeader();
    header->setStretchLastSection(false);
    header->setResizeContentsPrecision(measuredRows);
    table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    table->viewport()->installEventFilter(this);
    setUpDelay(m_soon, std::chrono::milliseconds(100), this, &ColumnFitter::fit);
    const QAbstractItemModel *model = table->model();
    connect(model, &QAbstractItemModel::modelReset, this, &ColumnFitter::fitSoon);
    connect(model, &QAbstractItemModel::rowsInserted, this, &ColumnFitter::fitSoon);
    connect(model, &QAbstractItemModel::dataChanged, this, &ColumnFitter::fitSoon);
    connect(model, &QAbstractItemModel::headerDataChanged, this, &ColumnFitter::fitSoon);
    connect(table->verticalScrollBar(), &QScrollBar::valueChanged, this, &ColumnFitter::fitSoon);
    connect(header, &QHeaderView::sectionResized, this, [this](int column, int before, int after) {
        if (!m_isFitting && before > 0 && after > 0) // 0: hidden
            m_resizedByUser.insert(column);
    });
}

bool ColumnFitter::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Show)
        fit();
    else if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        fitSoon();
    return QObject::eventFilter(watched, event);
}

void ColumnFitter::fitSoon()
{
    if (m_table->isVisible() && !m_soon.isActive())
        m_soon.start();
}

void ColumnFitter::fit()
{
    constexpr int widestCharacters = 52; // a UUID with a prefix
    constexpr int leastLongCharacters = 36;
    const QScopedValueRollback fitting(m_isFitting, true);
    const int character = m_table->fontMetrics().averageCharWidth();
    const QAbstractItemView *view = m_table; // QTableView hides sizeHintForColumn()
    QHeaderView *header = m_table->horizontalHeader();
    const auto needed = [&](int column) {
        return std::max(view->sizeHintForColumn(column) + character, header->sectionSizeHint(column));
    };
    int others = 0;
    for (int column = 0; column < header->count(); ++column) {
        if (column == m_longColumn || header->isSectionHidden(column))
            continue;
        if (!m_resizedByUser.contains(column))
            header->resizeSection(column, std::min(needed(column), widestCharacters * character));
        others += header->sectionSize(column);
    }
    if (!m_resizedByUser.contains(m_longColumn)) {
        const int least = std::min(needed(m_longColumn), leastLongCharacters * character);
        header->resizeSection(m_longColumn, std::max(least, m_table->viewport()->width() - others));
    }
}

} // namespace dlo
