// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QTextCursor>

namespace dlo {

class TextEditor;

//! Closes brackets as they are typed into a TextEditor, and formats its JSON.
class JsonTyping final : public QObject
{
public:
    explicit JsonTyping(TextEditor *editor);

    void format(); //!< changes white space only; goes to the error if the text is not JSON

private:
    bool eventFilter(QObject *watched, QEvent *event) override;

    TextEditor *m_editor;
    QList<QTextCursor> m_closers; //!< each selects a bracket that was added, the innermost last
};

} // namespace dlo
