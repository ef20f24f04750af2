// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFrame>
#include <QPointer>

class QLineEdit;
class QMainWindow;
class QMenu;
class QTreeWidget;

namespace dlo {

class PlainLabel;

/*! A popup that searches the actions of a window's menus and runs one on Enter, after it has returned the focus. It
    deletes itself when it closes. objectName "commandPalette", with "paletteSearch", "paletteList" and
    "paletteDetail". */
class CommandPalette final : public QFrame
{
    Q_OBJECT
public:
    explicit CommandPalette(QMainWindow &window);

    void popup();

Q_SIGNALS:
    void linkEntered(const QString &text);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Command
    {
        QPointer<QAction> action;
        QString name;
        QString menu;
    };

    void collect(const QMenu &menu, const QString &top, const QString &prefix);
    void filter();
    void explain();
    void runCurrent();
    [[nodiscard]] QAction *currentAction() const;

    QList<Command> m_commands;
    QPointer<QWidget> m_previousFocus;
    QLineEdit *m_search;
    QTreeWidget *m_list;
    PlainLabel *m_detail;
};

} // namespace dlo
