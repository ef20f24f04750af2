// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/style.h"

#include <QHeaderView>
#include <QTableView>

namespace dlo {

//! The look and keys of every table that is a list of rows.
inline void setUpRowTable(QTableView *table)
{
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setTabKeyNavigation(false);
    table->setWordWrap(false);
    table->setShowGrid(false);
    table->verticalHeader()->hide();
    table->verticalHeader()->setDefaultSectionSize(style::rowHeight(table->font()));
    table->setAlternatingRowColors(true);
    table->horizontalHeader()->setHighlightSections(false);
}

} // namespace dlo
