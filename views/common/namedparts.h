// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QAction>
#include <QDialog>
#include <QDialogButtonBox>
#include <QToolButton>

namespace dlo {

// Standard parts of a form or pane, with their objectName. dialogparts.h has those with a behaviour of their own.

template <typename Widget>
[[nodiscard]] Widget *namedWidget(QAnyStringView name, QWidget *parent)
{
    auto *widget = new Widget(parent);
    widget->setObjectName(name);
    return widget;
}

template <typename Widget>
[[nodiscard]] Widget *namedWidget(QAnyStringView name, const QString &accessibleName, QWidget *parent)
{
    auto *widget = namedWidget<Widget>(name, parent);
    widget->setAccessibleName(accessibleName);
    return widget;
}

[[nodiscard]] inline QAction *namedAction(QAnyStringView name, const QString &text, QObject *parent)
{
    auto *action = new QAction(text, parent);
    action->setObjectName(name);
    return action;
}

[[nodiscard]] inline QAction *namedAction(QAnyStringView name, const QString &text, const QString &toolTip,
                                          QObject *parent)
{
    QAction *action = namedAction(name, text, parent);
    action->setToolTip(toolTip);
    return action;
}

[[nodiscard]] inline QAction *iconAction(QAnyStringView name, const QIcon &icon, const QString &text,
                                         const QKeySequence &keys, QObject *parent)
{
    QAction *action = namedAction(name, text, parent);
    action->setIcon(icon);
    action->setShortcut(keys);
    return action;
}

//! Shows the text of \a action without its icon, and is named after it: "<name>Button".
[[nodiscard]] inline QToolButton *textButtonFor(QAction *action, QWidget *parent)
{
    auto *button = namedWidget<QToolButton>(action->objectName().append(u"Button"), parent);
    button->setDefaultAction(action);
    button->setToolButtonStyle(Qt::ToolButtonTextOnly);
    button->setAccessibleName(action->iconText().remove(u'…'));
    return button;
}

//! \a dialog then deletes itself when it is closed.
inline void setUpDialog(QDialog *dialog, QAnyStringView name, const QString &title)
{
    dialog->setObjectName(name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
}

//! A rejecting button closes \a dialog, and an accepting one calls \a accept.
template <typename Dialog, typename Slot>
[[nodiscard]] QDialogButtonBox *dialogButtons(Dialog *dialog, QDialogButtonBox::StandardButtons which, Slot accept)
{
    auto *buttons = new QDialogButtonBox(which, dialog);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    return buttons;
}

} // namespace dlo
