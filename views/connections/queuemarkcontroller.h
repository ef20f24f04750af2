// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queuemarking.h"

#include <QObject>
#include <QPointer>

class QAction;

namespace dlo {

class ConnectionTreePane;
class QueueDialog;
class Session;
class WindowActions;
class Workspace;

//! Marks, unmarks, adds and removes queues of the connection that is selected in the tree, and sets their retry times.
class QueueMarkController final : public QObject
{
    Q_OBJECT
public:
    QueueMarkController(Workspace &workspace, const WindowActions &actions, ConnectionTreePane &tree, QWidget *window);

    //! For the live-queue warning. Marks the queue of the message list, which may not be in the tree.
    [[nodiscard]] QAction *markListedAction() const { return m_markListed; }

Q_SIGNALS:
    void failed(const dlo::Error &error);

private:
    [[nodiscard]] Session *selectedSession() const; //!< null unless it is connected
    void watch(Session *session);
    void reflect();
    void openMarkDialog(Session *session, const QString &queue);
    void open(QueueDialog *dialog, const Session &session);
    void selectSavedQueue();
    void changeSelected(void (*edit)(queuemarking::Options &, const Broker &, const QString &));

    Workspace &m_workspace;
    const WindowActions &m_actions;
    ConnectionTreePane &m_tree;
    QWidget *m_window;
    QAction *m_markListed;
    QPointer<QueueDialog> m_dialog;
    QString m_savedProfile;
    QString m_savedQueue; //!< selected as soon as the tree has it
};

} // namespace dlo
