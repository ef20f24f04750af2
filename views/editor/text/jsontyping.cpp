// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/jsontyping.h"

#include "base/core/job.h"
#include "base/json/jsontext.h"
#include "views/editor/text/problems.h"
#include "views/editor/text/texteditor.h"

#include <QKeyEvent>
#include <QTextBlock>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool endsInString(const QString &line)
{
    bool inString = false;
    for (qsizetype at = 0; at < line.size(); at += line[at] == u'\\' ? 2 : 1)
        inString = inString != (line[at] == u'"');
    return inString;
}

} // namespace

JsonTyping::JsonTyping(TextEditor *editor)
    : QObject(editor)
    , m_editor(editor)
{
    editor->installEventFilter(this);
}

void JsonTyping::format()
{
    const QString text = m_editor->typedText();
    onWorker([text] {
        return QString::fromUtf8(jsontext::indent(text.toUtf8()).value_or(QByteArray()));
    }).then(this, [this, text](const QString &formatted) {
        if (m_editor->isReadOnly() || formatted == text || m_editor->typedText() != text)
            return;
        if (formatted.isEmpty()) {
            m_editor->problems()->goToNext();
            return;
        }
        QTextCursor cursor = m_editor->textCursor();
        const int position = cursor.position();
        cursor.select(QTextCursor::Document);
        cursor.insertText(formatted);
        m_editor->select(position, 0);
    });
}

bool JsonTyping::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || m_editor->isReadOnly() || !m_editor->looksLikeJson())
        return false;
    const auto *key = static_cast<QKeyEvent *>(event);
    QTextCursor cursor = m_editor->textCursor();
    if (cursor.hasSelection() || endsInString(cursor.block().text().left(cursor.positionInBlock())))
        return false;
    const int at = cursor.position();
    const QChar next = m_editor->document()->characterAt(at);
    m_closers.removeIf(
        [at](const QTextCursor &closer) { return !closer.hasSelection() || closer.selectionStart() < at; });
    if (!m_closers.isEmpty() && m_closers.constLast().selectionStart() == at) {
        const bool isEmptyPair = m_editor->document()->characterAt(at - 1) == (next == u'}' ? u'{' : u'[');
        if (key->text() == next || (key->key() == Qt::Key_Backspace && isEmptyPair)) {
            m_closers.removeLast();
            cursor.deleteChar();
            return false;
        }
    }
    if ((key->text() != u'{' && key->text() != u'[') || !(next.isSpace() || u",]}"_s.contains(next)))
        return false;
    cursor.insertText(key->text() == u'{' ? u"{}"_s : u"[]"_s);
    cursor.setPosition(at + 1, QTextCursor::KeepAnchor);
    m_closers.append(cursor);
    m_editor->select(at + 1, 0);
    return true;
}

} // namespace dlo
