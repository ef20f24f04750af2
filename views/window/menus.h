// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>

class QAction;
class QMainWindow;
class QWidget;

namespace dlo {

class EditCommands;
struct FindActions;
struct FixActions;
class LetterActions;
class WindowActions;

//! The actions that other classes contribute to the menus.
struct MenuParts
{
    EditCommands &edit;
    QList<QAction *> panes; //!< show or hide one
    QList<QAction *> docks; //!< likewise
    QList<QAction *> goTo;
    const FixActions &fixes;
    const FindActions &find;
    QAction *openFile;
    QList<QAction *> masking;
};

//! The menus File, Edit, Message, Redrive, View and Help of \a window. Commands that only navigate, or that have a
//! button where they apply, become the window's own actions instead, which the palette lists too.
void buildMenus(QMainWindow &window, const WindowActions &actions, const LetterActions &letter, const MenuParts &parts);

inline constexpr int maxMenuCommands = 66;
//! In a menu or menu bar and its submenus, including those that the current broker hides.
[[nodiscard]] int countCommands(const QWidget &menu);

//! Puts \a replacement in the place of \a entry, with the same text and keys. Does nothing if no menu has \a entry.
void replaceMenuEntry(QMainWindow &window, QAction *entry, QAction *replacement);

} // namespace dlo
