// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"
#include "payload/decode/decoder.h"

#include <QObject>
#include <QPointer>

#include <vector>

class QAction;

namespace dlo {

class ConnectionTreePane;
class LetterPane;
class QueueDialog;
class QueueSection;
class SchemaStore;
class Session;
class WindowActions;
class Workspace;

//! Opens the settings of a queue, and adds and removes queues of the connection that is selected in the tree.
class QueueSettingsController final : public QObject
{
    Q_OBJECT
public:
    QueueSettingsController(Workspace &workspace, const WindowActions &actions, ConnectionTreePane &tree,
                            QWidget *window);

    //! For the live-queue warning. Marks the queue of the message list, which may not be in the tree.
    [[nodiscard]] QAction *markListedAction() const { return m_markListed; }
    void setLetterPane(LetterPane &pane);
    //! Opens the settings at the decoders, and offers \a shown if the queue has none.
    void openDecoders(Session *session, const QString &queue, const std::vector<DecoderId> &shown);

Q_SIGNALS:
    void failed(const dlo::Error &error);

private:
    enum class Start : std::uint8_t
    {
        FirstTab,
        MarkAsDlq,
        Decoders
    };

    [[nodiscard]] Session *selectedSession() const; //!< null unless it is connected
    [[nodiscard]] QString selectedQueue() const;
    void watch(Session *session);
    void updateActions();
    void openSettings(Session *session, const QString &queue, Start start, const std::vector<DecoderId> &shown = {});
    void open(const QString &title, const QString &subject, Session &session, const QList<QueueSection *> &sections,
              QueueSection *first);
    void selectSavedQueue();
    void removeQueue();

    Workspace &m_workspace;
    const WindowActions &m_actions;
    ConnectionTreePane &m_tree;
    QWidget *m_window;
    QAction *m_markListed;
    SchemaStore *m_schemas;
    QPointer<LetterPane> m_letterPane;
    QPointer<QueueDialog> m_dialog;
    QString m_savedProfile;
    QString m_savedQueue; //!< selected as soon as the tree has it
};

} // namespace dlo
