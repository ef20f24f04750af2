// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>

class QAction;
class QMainWindow;
class QToolBar;

namespace dlo {

class EditCommands;
class LetterActions;
class WindowActions;

//! The actions that other classes contribute to the menus.
struct MenuParts
{
    EditCommands &edit;
    QList<QAction *> docks; //!< show or hide one
    QList<QAction *> goTo;
    QList<QAction *> fixes;
    QList<QAction *> sharing; //!< copy a link or a summary
    QAction *openFile;
    QAction *saveIncident;
    QList<QAction *> masking;
    QAction *range;
};

//! The menus File, Edit, Message, Redrive, View and Help of \a window.
void buildMenus(QMainWindow &window, const WindowActions &actions, const LetterActions &letter, const MenuParts &parts);
//! The main actions as a toolbar, objectName "mainToolBar".
QToolBar *buildToolBar(QMainWindow &window, const WindowActions &actions, const LetterActions &letter);

} // namespace dlo
