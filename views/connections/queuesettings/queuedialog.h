// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoroTask>
#include <QDialog>
#include <QPointer>

class QPushButton;
class QTabWidget;

namespace dlo {

class PlainLabel;
class QueueSection;
class Session;

/*! Has a tab for each section, and saves those that were changed. It stays open at the first one that fails. Deletes
    itself when closed. objectName "queueDialog". */
class QueueDialog final : public QDialog
{
    Q_OBJECT
public:
    QueueDialog(const QString &title, const QString &subject, Session &session, QWidget *parent);

    void addSection(QueueSection *section); //!< takes ownership
    void showSection(QueueSection *section);

private:
    QCoro::Task<void> save();
    void setSaving(bool isSaving);
    void updateDefaultButton();
    void report(const QString &text);

    QPointer<Session> m_session;
    QList<QueueSection *> m_sections;
    QTabWidget *m_tabs;
    PlainLabel *m_status;
    QPushButton *m_save;
    QPushButton *m_cancel;
};

} // namespace dlo
