// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QHash>

// Qt's restoreState() functions trust their input: a damaged state can overwrite memory or allocate without end.
namespace dlo {

//! Whether \a state has the structure that QMainWindow::saveState() writes for ungrouped docks.
[[nodiscard]] bool isValidDockState(const QByteArray &state);
//! The widths in a state of QMainWindow.
struct DockWidths
{
    int centre = 0;
    QHash<QString, int> sides = {}; //!< by object name, for the docks that are open in the left or right area
};
[[nodiscard]] DockWidths dockWidths(const QByteArray &state); //!< empty if \a state is not valid
//! Like isValidDockState(), for QHeaderView::saveState() of a horizontal header.
[[nodiscard]] bool isValidHeaderState(const QByteArray &state);

//! With its label. Does nothing if \a field is in no form of its parent.
void setFormRowVisible(QWidget *field, bool visible);

} // namespace dlo
