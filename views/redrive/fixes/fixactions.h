// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

class QAction;
class QObject;

namespace dlo {

//! What can be done with a fix, in the menu and on the card.
struct FixActions
{
    explicit FixActions(QObject *owner);

    QAction *review;
    QAction *applyHere;
    QAction *choose;
    QAction *lookUp;
    QAction *dismiss;
};

} // namespace dlo
