// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/editcommands.h"

#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDockWidget>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPlainTextEdit>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using StandardKey = QKeySequence::StandardKey;
constexpr auto whyNotProperty = "whyNot";

//! Whether \a widget accepted the event.
bool sendStandardKey(QWidget &widget, QEvent::Type type, StandardKey key)
{
    const QKeyCombination keys = QKeySequence(key)[0];
    QKeyEvent event(type, keys.key(), keys.keyboardModifiers());
    event.setAccepted(type != QEvent::ShortcutOverride);
    QCoreApplication::sendEvent(&widget, &event);
    return event.isAccepted();
}

QAction *ownActionFor(const QWidget &widget, StandardKey key)
{
    for (QAction *action : widget.actions()) {
        if (action->shortcuts().contains(QKeySequence(key)))
            return action;
    }
    return nullptr;
}

struct EditAbilities
{
    bool undo = false;
    bool redo = false;
    bool copy = false;
    bool write = false;
    bool selectAll = false;

    [[nodiscard]] bool allows(StandardKey key) const
    {
        switch (key) {
        case QKeySequence::Undo:
            return undo;
        case QKeySequence::Redo:
            return redo;
        case QKeySequence::Cut:
            return copy && write;
        case QKeySequence::Copy:
            return copy;
        case QKeySequence::Paste:
            return write;
        default:
            return selectAll;
        }
    }
};

bool widgetCan(QWidget &widget, StandardKey key)
{
    if (const QAction *own = ownActionFor(widget, key))
        return own->isEnabled();
    if (const auto *line = qobject_cast<QLineEdit *>(&widget)) {
        return EditAbilities{line->isUndoAvailable(), line->isRedoAvailable(), line->hasSelectedText(),
                             !line->isReadOnly(), !line->text().isEmpty()}
            .allows(key);
    }
    if (const auto *editor = qobject_cast<QPlainTextEdit *>(&widget)) {
        const QTextDocument *text = editor->document();
        const bool write = !editor->isReadOnly();
        return EditAbilities{write && text->isUndoAvailable(), write && text->isRedoAvailable(),
                             editor->textCursor().hasSelection(), write, !text->isEmpty()}
            .allows(key);
    }
    if (const auto *view = qobject_cast<QAbstractItemView *>(&widget)) {
        const bool editable = view->editTriggers() != QAbstractItemView::NoEditTriggers
            && view->currentIndex().siblingAtColumn(1).flags().testFlag(Qt::ItemIsEditable);
        return EditAbilities{editable, editable, view->currentIndex().isValid(), false,
                             view->selectionMode() > QAbstractItemView::SingleSelection}
            .allows(key);
    }
    if (const auto *label = qobject_cast<QLabel *>(&widget))
        return EditAbilities{.copy = label->hasSelectedText(), .selectAll = true}.allows(key);
    return sendStandardKey(widget, QEvent::ShortcutOverride, key); // our hex and large-text views claim their keys
}

} // namespace

EditCommands::EditCommands(QWidget *window)
    : QObject(window)
    , m_window(window)
{
    add("actionUndo", "revert", tr("&Undo"), QKeySequence::Undo, tr("Undo the last edit"),
        tr("There is nothing to undo here."));
    add("actionRedo", "redo", tr("&Redo"), QKeySequence::Redo, tr("Redo the last undone edit"),
        tr("There is nothing to redo here."));
    add("actionCut", "cut", tr("Cu&t"), QKeySequence::Cut, tr("Move the selection to the clipboard"),
        tr("No editable text is selected."));
    add("actionCopy", "copy", tr("&Copy"), QKeySequence::Copy, tr("Copy the selection to the clipboard"),
        tr("Nothing is selected."));
    add("actionPaste", "paste", tr("&Paste"), QKeySequence::Paste, tr("Insert the text from the clipboard"),
        tr("The focus is not in editable text."));
    add("actionSelectAll", "select-all", tr("Select &all"), QKeySequence::SelectAll, tr("Select all text or all rows"),
        tr("There is nothing to select here."));
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) { follow(now); });
}

void EditCommands::add(const char *name, const char *icon, const QString &text, StandardKey key, const QString &tip,
                       const QString &whyNot)
{
    QAction *action = iconAction(name, lineIcon(QString::fromLatin1(icon)), text, key, this);
    action->setShortcutContext(Qt::WidgetShortcut);
    action->setData(int(key));
    action->setProperty(whyNotProperty, whyNot);
    WindowActions::describe(action, tip);
    connect(action, &QAction::triggered, this, [this, key] { run(key); });
    m_actions.append(action);
}

void EditCommands::follow(QWidget *focused)
{
    if (!focused || qobject_cast<QMenuBar *>(focused))
        return;
    const QWidget *top = focused->window();
    if (top == m_window || (qobject_cast<const QDockWidget *>(top) && top->parentWidget() == m_window))
        m_target = focused;
}

void EditCommands::update()
{
    for (QAction *action : std::as_const(m_actions)) {
        const bool possible
            = m_target && m_target->isVisible() && widgetCan(*m_target, StandardKey(action->data().toInt()));
        WindowActions::permit(action, possible ? QString() : action->property(whyNotProperty).toString());
    }
}

void EditCommands::run(StandardKey key)
{
    if (!m_target || !m_target->isVisible())
        return;
    if (QAction *own = ownActionFor(*m_target, key))
        own->trigger();
    else
        sendStandardKey(*m_target, QEvent::KeyPress, key);
}

bool EditCommands::findInWidget()
{
    if (!m_target || !m_target->isVisible()
        || !sendStandardKey(*m_target, QEvent::ShortcutOverride, QKeySequence::Find))
        return false;
    sendStandardKey(*m_target, QEvent::KeyPress, QKeySequence::Find);
    return true;
}

} // namespace dlo
