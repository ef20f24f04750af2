// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searchmemory.h"

#include <QToolButton>

class QMenu;

namespace dlo {

/*! The filters that were used or saved, as a menu: to apply one, to save the present line under a name, to rename,
   replace and delete what was saved, and to forget what was used. objectName "filterMenu". */
class FilterMenu final : public QToolButton
{
    Q_OBJECT
public:
    FilterMenu(SearchMemory &memory, QWidget *parent);

    //! What is in the line now. \a readable: it can be saved.
    void setLine(const QString &line, bool readable);

Q_SIGNALS:
    void chosen(const QString &line);

private:
    void fill();
    void addNamed();
    void addChanges();
    void addHistory();
    QMenu *addInner(const QString &title, const QString &name);
    void askToSave();
    void askToRename(const QString &name);
    void askToRemove(const QString &name);

    SearchMemory &m_memory;
    QMenu *m_menu;
    QString m_line;
    bool m_readable = false;
};

} // namespace dlo
