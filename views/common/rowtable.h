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
    table->horizontalHeader()->setHighlightSections(false);
}

//! The main table of a page: no frame and taller rows. WindowStyle draws the hairlines and the muted header.
inline void setUpPageTable(QTableView *table)
{
    setUpRowTable(table);
    table->setFrameShape(QFrame::NoFrame);
    table->verticalHeader()->setDefaultSectionSize(style::pageRowHeight(table->font()));
    table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
}

} // namespace dlo
