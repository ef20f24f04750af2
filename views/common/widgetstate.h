// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

// Qt's restoreState() functions trust their input: a damaged state can overwrite memory or allocate without end.
namespace dlo {

//! Whether \a state has the structure that QMainWindow::saveState() writes for ungrouped docks.
[[nodiscard]] bool isValidDockState(const QByteArray &state);
//! The same for QHeaderView::saveState() of a horizontal header.
[[nodiscard]] bool isValidHeaderState(const QByteArray &state);

//! With its label. Does nothing if \a field is in no form of its parent.
void setFormRowVisible(QWidget *field, bool visible);

} // namespace dlo
