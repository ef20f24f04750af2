// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/editorpane.h"

#include "views/editor/text/cursorplace.h"
#include "views/editor/text/editoractions.h"
#include "views/editor/text/findbar.h"
#include "views/editor/text/folding.h"
#include "views/editor/text/jsontyping.h"
#include "views/editor/text/lineedits.h"
#include "views/editor/text/multiselection.h"
#include "views/editor/text/pointerline.h"
#include "views/editor/text/problems.h"
#include "views/editor/text/selectionexpander.h"
#include "views/editor/text/texteditor.h"

#include <QLayout>
#include <QMenu>
#include <QMouseEvent>

using namespace Qt::StringLiterals;

namespace dlo {

EditorPane::EditorPane(TextEditor *editor, QWidget *parent)
    : SearchablePane(new Finder(editor), parent)
    , m_editor(editor)
    , m_pointer(new PointerLine(editor, this))
{
    setObjectName("editorPane"_L1);
    layout()->addWidget(m_pointer);
    followReadOnly();
    editor->viewport()->installEventFilter(this);
    const auto on = [this](QAction *action, auto &&act) { connect(action, &QAction::triggered, this, act); };
    on(m_actions->format, [typing = new JsonTyping(editor)] { typing->format(); });
    on(m_actions->complete, [this] {
        m_editor->setFocus();
        Q_EMIT m_editor->completionRequested();
    });
    on(m_actions->moveUp, [editor] { lineedits::move(*editor, lineedits::Direction::Up); });
    on(m_actions->moveDown, [editor] { lineedits::move(*editor, lineedits::Direction::Down); });
    on(m_actions->copyUp, [editor] { lineedits::copy(*editor, lineedits::Direction::Up); });
    on(m_actions->copyDown, [editor] { lineedits::copy(*editor, lineedits::Direction::Down); });
    on(m_actions->deleteLines, [this] {
        if (focusWidget() == m_editor) // the find bar passes on the keys that it does not know
            lineedits::remove(*m_editor);
    });
    on(m_actions->addNextMatch, [matches = new MultiSelection(editor)] { matches->addNextMatch(); });
    auto *expander = new SelectionExpander(editor);
    on(m_actions->expand, [expander] { expander->expand(); });
    on(m_actions->shrink, [expander] { expander->shrink(); });
    on(m_actions->bracket, [this] { m_editor->place()->jumpToBracket(); });
    on(m_actions->copyPointer, [this] { m_pointer->copy(); });
    on(m_actions->nextProblem, [this] { m_editor->problems()->goToNext(); });
    on(m_actions->previousProblem, [this] { m_editor->problems()->goToPrevious(); });
    on(m_actions->fold, [this] { m_editor->folding()->foldAtCursor(); });
    on(m_actions->unfold, [this] { m_editor->folding()->unfoldAtCursor(); });
    on(m_actions->foldAll, [this] { m_editor->folding()->foldAll(); });
    on(m_actions->unfoldAll, [this] { m_editor->folding()->unfoldAll(); });
    on(m_actions->wrap, [this](bool wrapped) { m_editor->setWrapped(wrapped); });
    on(m_actions->hidden, [this](bool shown) { m_editor->setHiddenShown(shown); });
    on(m_actions->larger, [this] { m_editor->zoomBy(1); });
    on(m_actions->smaller, [this] { m_editor->zoomBy(-1); });
    on(m_actions->normal, [this] { m_editor->resetZoom(); });
}

bool EditorPane::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonPress && watched == m_editor->viewport()) {
        // The context menu's actions for a field apply to the one that was clicked.
        const auto *press = static_cast<QMouseEvent *>(event);
        if (press->button() == Qt::RightButton && !m_editor->textCursor().hasSelection())
            m_editor->setTextCursor(m_editor->cursorForPosition(press->position().toPoint()));
    }
    if (watched == m_editor && event->type() == QEvent::ReadOnlyChange)
        followReadOnly();
    return SearchablePane::eventFilter(watched, event);
}

void EditorPane::followReadOnly()
{
    m_findBar->setReadOnly(m_editor->isReadOnly());
    for (QAction *action : {m_actions->replace, m_actions->complete, m_actions->format, m_actions->moveUp,
                            m_actions->moveDown, m_actions->copyUp, m_actions->copyDown, m_actions->deleteLines})
        action->setEnabled(!m_editor->isReadOnly());
}

QString EditorPane::selectedText() const
{
    return m_editor->textCursor().selectedText().replace(QChar::ParagraphSeparator, u'\n');
}

void EditorPane::showMenu(const QPoint &point)
{
    m_actions->copyPointer->setEnabled(m_pointer->canCopy());
    const bool problems = !m_editor->problems()->isEmpty();
    auto *menu = m_editor->createStandardContextMenu();
    menu->setObjectName("payloadMenu"_L1);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    m_actions->addTo(menu);
    for (auto *action : {m_actions->nextProblem, m_actions->previousProblem})
        action->setVisible(problems);
    Q_EMIT menuAboutToShow(menu);
    menu->popup(m_editor->mapToGlobal(point));
}

} // namespace dlo
