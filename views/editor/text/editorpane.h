// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/editor/text/finder.h"
#include "views/editor/text/searchablepane.h"

class QMenu;

namespace dlo {

class PointerLine;

//! A TextEditor with its bars, the JSON Pointer of the cursor and the context menu.
class EditorPane : public SearchablePane
{
    Q_OBJECT
public:
    explicit EditorPane(TextEditor *editor, QWidget *parent = nullptr);

    [[nodiscard]] TextEditor *editor() const { return m_editor; }
    [[nodiscard]] Finder *finder() const { return qobject_cast<Finder *>(m_finder); }
    [[nodiscard]] PointerLine *pointerLine() const { return m_pointer; } //!< may be moved into a status line

Q_SIGNALS:
    void menuAboutToShow(QMenu *menu); //!< the context menu

private:
    void followReadOnly();
    bool eventFilter(QObject *watched, QEvent *event) override;
    [[nodiscard]] QString selectedText() const override;
    void showMenu(const QPoint &point) override;

    TextEditor *m_editor;
    PointerLine *m_pointer;
};

} // namespace dlo
