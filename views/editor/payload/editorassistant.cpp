// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/editorassistant.h"

#include "views/common/plainlabel.h"
#include "views/editor/payload/advicetexts.h"
#include "views/editor/payload/completionlist.h"
#include "views/editor/text/lineedits.h"
#include "views/editor/text/problems.h"
#include "views/editor/text/texteditor.h"

#include <QHelpEvent>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolTip>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

EditorAssistant::EditorAssistant(TextEditor &editor)
    : m_editor(editor)
    , m_list(new CompletionList(&editor))
{
    editor.installEventFilter(this);
    editor.viewport()->installEventFilter(this);
    connect(&editor, &TextEditor::completionRequested, this, [this] { complete(Trigger::User); });
    connect(m_list, &QAbstractItemView::clicked, this, &EditorAssistant::accept);
    connect(editor.verticalScrollBar(), &QScrollBar::actionTriggered, this, &EditorAssistant::close);
    const auto follow = [this] {
        if (m_list->isHidden() && !m_completing.isRunning())
            return;
        if (m_editor.typedText() != m_text && !m_editor.isReadOnly())
            complete(Trigger::Typing);
        else if (m_editor.textCursor().position() != m_position || m_editor.isReadOnly())
            close();
    };
    connect(&editor, &QPlainTextEdit::textChanged, this, follow);
    connect(&editor, &QPlainTextEdit::cursorPositionChanged, this, follow);
}

bool EditorAssistant::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ToolTip && watched != &m_editor) {
        describe(static_cast<QHelpEvent *>(event)->pos());
        return true;
    }
    if (event->type() == QEvent::FocusOut || event->type() == QEvent::Hide)
        close();
    if (event->type() == QEvent::Resize && !m_list->isHidden()) // once the editor has laid out its text
        QMetaObject::invokeMethod(this, &EditorAssistant::placeList, Qt::QueuedConnection);
    if (m_list->isHidden() || (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride))
        return false;
    const auto *key = static_cast<QKeyEvent *>(event);
    if (event->type() == QEvent::KeyPress)
        return handleKey(*key);
    if (key->key() == Qt::Key_Escape)
        event->accept();
    return key->key() == Qt::Key_Escape;
}

bool EditorAssistant::handleKey(const QKeyEvent &key)
{
    if ((key.modifiers() & ~Qt::KeypadModifier) != Qt::NoModifier)
        return false;
    if (key.key() == Qt::Key_Escape) {
        close();
        return true;
    }
    if (m_list->currentJson().isEmpty())
        return false;
    switch (key.key()) {
    case Qt::Key_Up:
    case Qt::Key_Down:
        m_list->step(key.key() == Qt::Key_Up ? -1 : 1);
        return true;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Tab:
        accept();
        return true;
    default:
        return false;
    }
}

void EditorAssistant::complete(Trigger trigger)
{
    m_text = m_editor.typedText();
    m_position = m_editor.textCursor().position();
    m_isAccepted = false;
    const auto find = [advisor = m_advisor, text = m_text, position = m_position, trigger] {
        Offer offer{.place = EditPlace::at(text, position)};
        offer.completions = advisor.completionsAt(offer.place);
        const auto others = std::ranges::stable_partition(offer.completions, [&offer](const Completion &each) {
            return each.json.contains(offer.place.typed, Qt::CaseInsensitive);
        });
        if (trigger == Trigger::Typing)
            offer.completions.erase(others.begin(), others.end());
        return offer;
    };
    m_completing.start(this, find, [this, trigger](const Offer &offer) {
        if (offer.completions.empty() && trigger == Trigger::Typing)
            return close();
        m_place = offer.place;
        const QRect cursor = m_editor.cursorRect(m_editor.cursorOver(m_place.token.from, m_place.token.from));
        m_list->open(
            offer.completions,
            (offer.completions.empty() ? m_editor.cursorRect() : cursor).translated(m_editor.viewport()->pos()));
        if (m_isAccepted)
            accept();
    });
}

void EditorAssistant::placeList()
{
    m_editor.ensureCursorVisible();
    m_list->place(m_editor.cursorRect().translated(m_editor.viewport()->pos()));
}

void EditorAssistant::close()
{
    m_completing.cancel();
    m_list->hide();
}

//! One undo step. A new member gets no value, so that the payload cannot be sent with an invented one.
void EditorAssistant::accept()
{
    m_isAccepted = m_completing.isRunning();
    if (m_isAccepted)
        return;
    const QString json = m_list->currentJson();
    const EditPlace place = m_place;
    close();
    if (json.isEmpty() || m_editor.typedText() != m_text)
        return;
    const bool addsMember = place.kind == EditPlace::Kind::Name && !place.hasColon;
    QTextCursor cursor = m_editor.cursorOver(place.token.from, place.token.to);
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    if (place.missingComma)
        m_editor.cursorOver(*place.missingComma, *place.missingComma).insertText(u","_s);
    const auto startLine = [this, &cursor] {
        m_editor.setTextCursor(cursor);
        lineedits::breakLine(m_editor);
    };
    const bool hasLines = addsMember && m_editor.blockCount() > 1;
    while (hasLines && m_editor.document()->characterAt(cursor.position()) == u' ')
        cursor.movePosition(QTextCursor::Right);
    if (hasLines && !cursor.block().text().left(cursor.positionInBlock()).trimmed().isEmpty()) {
        startLine();
        cursor = m_editor.textCursor();
    }
    cursor.insertText(addsMember ? QString(json + u": "_s) : json);
    const int end = cursor.position();
    if (place.needsCommaAfter)
        cursor.insertText(u","_s);
    if (hasLines && place.needsCommaAfter
        && !cursor.block().text().sliced(cursor.positionInBlock()).trimmed().isEmpty())
        startLine();
    cursor.endEditBlock();
    m_editor.select(end, 0);
    if (addsMember)
        complete(Trigger::Typing);
}

void EditorAssistant::describe(const QPoint &point)
{
    const QTextCursor cursor = m_editor.cursorForPosition(point);
    const int reach = m_editor.fontMetrics().horizontalAdvance(u'W');
    const bool isOnText = m_editor.cursorRect(cursor).adjusted(-reach, 0, reach, 0).contains(point);
    const auto find = [advisor = m_advisor, text = isOnText ? m_editor.snapshot().value_or(QString()) : QString(),
                       position = cursor.position()] {
        const EditPlace place = EditPlace::at(text, position);
        if (place.kind != EditPlace::Kind::Value || place.token.from == place.token.to)
            return QStringList();
        return advicetexts::about(advisor, place.field,
                                  text.sliced(place.token.from, place.token.to - place.token.from).toUtf8());
    };
    m_describing.start(this, find, [this, point, position = cursor.position()](QStringList lines) {
        lines.prepend(m_editor.problems()->messageAt(position));
        const QString text = lines.join(u'\n').trimmed();
        QToolTip::showText(m_editor.viewport()->mapToGlobal(point),
                           text.isEmpty() ? text : PlainLabel::literalToolTip(text), m_editor.viewport());
    });
}

} // namespace dlo
