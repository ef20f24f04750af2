// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QKeySequence>
#include <QObject>
#include <QPointer>

class QAction;
class QWidget;

namespace dlo {

/*! Undo, Redo, Cut, Copy, Paste and Select all for the Edit menu. Each does what its keys would do in the widget that
    has the focus, or had it before a menu or the command palette took it. The actions only display their keys, so the
    widgets keep handling them. */
class EditCommands final : public QObject
{
    Q_OBJECT
public:
    explicit EditCommands(QWidget *window);

    [[nodiscard]] QList<QAction *> historyActions() const { return m_actions.first(2); }
    [[nodiscard]] QList<QAction *> selectionActions() const { return m_actions.sliced(2); }
    //! Enables what the widget can do now. Call it before the actions are displayed.
    void update();
    //! Opens the widget's own find bar. False if it has none.
    bool findInWidget();

private:
    void add(const char *name, const char *icon, const QString &text, QKeySequence::StandardKey key, const QString &tip,
             const QString &whyNot);
    void follow(QWidget *focused);
    void run(QKeySequence::StandardKey key);

    QWidget *m_window;
    QPointer<QWidget> m_target;
    QList<QAction *> m_actions;
};

} // namespace dlo
