// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/confirmationdialog.h"

#include "views/review/send/readingtime.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QShortcut>

using namespace Qt::StringLiterals;

namespace dlo {

ConfirmationDialog::ConfirmationDialog(QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
}

QDialogButtonBox *ConfirmationDialog::buttonRow(const QString &name, QPushButton *confirm, bool focusesCancel)
{
    auto *buttons = new QDialogButtonBox(this);
    auto *cancel = buttons->addButton(QDialogButtonBox::Cancel);
    cancel->setObjectName(name + u"Cancel"_s);
    confirm->setObjectName(name + u"Confirm"_s);
    buttons->addButton(confirm, QDialogButtonBox::ActionRole);
    m_confirm = confirm;
    m_readingTime = new ReadingTime(this, confirm);
    confirm->setAutoDefault(false);
    cancel->setDefault(true);
    // Enter presses the focused button, so Cancel must not look like the default while another one has the focus.
    setAttribute(Qt::WA_KeyboardFocusChange);
    connect(qApp, &QApplication::focusChanged, cancel, [cancel](QWidget *, QWidget *now) {
        if (now && now->window() == cancel->window())
            cancel->setDefault(now == cancel || !qobject_cast<QPushButton *>(now));
    });
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(confirm, &QPushButton::clicked, this, &ConfirmationDialog::confirmOnce);
    for (const auto key : {Qt::Key_Return, Qt::Key_Enter}) {
        auto *shortcut = new QShortcut(QKeySequence(Qt::ControlModifier | key), this);
        shortcut->setAutoRepeat(false);
        connect(shortcut, &QShortcut::activated, this, &ConfirmationDialog::confirmByKey);
    }
    if (focusesCancel)
        cancel->setFocus();
    return buttons;
}

void ConfirmationDialog::embedIn(QWidget *parent)
{
    m_done = true;
    m_confirm->parentWidget()->hide();
    qDeleteAll(findChildren<QShortcut *>(Qt::FindDirectChildrenOnly));
    setParent(parent, Qt::Widget);
    move(0, 0); // otherwise QDialog centres itself when it is shown
}

void ConfirmationDialog::leaveForExport()
{
    reject();
    Q_EMIT exportRequested();
}

void ConfirmationDialog::keyPressEvent(QKeyEvent *event)
{
    if (!isWindow())
        return event->ignore();
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!enter) {
        QDialog::keyPressEvent(event);
        return;
    }
    event->accept();
    if (event->isAutoRepeat())
        return;
    if (auto *button = qobject_cast<QPushButton *>(focusWidget()))
        button->click(); // of the confirming one only what ReadingTime has let through comes here
    else if (qobject_cast<QLineEdit *>(focusWidget()) || qobject_cast<QComboBox *>(focusWidget())
             || qobject_cast<QAbstractSpinBox *>(focusWidget()))
        focusNextChild();
    else
        reject();
}

void ConfirmationDialog::confirmByKey()
{
    if (m_readingTime->letsThrough())
        m_confirm->click(); // does nothing while disabled
}

void ConfirmationDialog::confirmOnce()
{
    if (m_done || (m_finalCheck && !m_finalCheck()))
        return;
    m_done = true;
    m_confirm->setEnabled(false);
    Q_EMIT confirmed();
    accept();
}

} // namespace dlo
