// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QTextCursor>

#include <functional>

class QKeyEvent;

namespace dlo {

class TextEditor;

//! Selects several occurrences of a text in a TextEditor, and types into all of them until the cursor goes elsewhere.
class MultiSelection final : public QObject
{
public:
    explicit MultiSelection(TextEditor *editor);

    void addNextMatch(); //!< without a selection, selects the word at the cursor

private:
    bool eventFilter(QObject *watched, QEvent *event) override;
    //! What \a key does at each cursor; null if it is only for the editor's own.
    [[nodiscard]] std::function<void(QTextCursor &)> effectOf(const QKeyEvent &key) const;
    void setCursors(const QList<QTextCursor> &cursors); //!< the last becomes the editor's own

    TextEditor *m_editor;
    bool m_isChanging = false;
    bool m_matchesWords = false; //!< it has selected the first one itself
};

} // namespace dlo
