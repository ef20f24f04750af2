// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"
#include "views/consumers/deadletteractions.h"

#include <QObject>
#include <QPointer>

#include <optional>

namespace dlo {

class ConnectionTreePane;
class ConsumerGroupsPane;
class ExportFlow;
class ManyFlow;
class PurgeFlow;
class Session;
class Workspace;

/*! Connects the "Consumer groups" pane and the tree's context menu to the actions on all dead letters of a queue or
   consumer group. An action selects its target in the tree, waits until the list is freshly and completely loaded, and
   then takes every message, whatever the filter shows. If the list cannot be completed, it refuses. */
class ConsumerGroupsFlow final : public QObject
{
    Q_OBJECT
public:
    ConsumerGroupsFlow(Workspace &workspace, ConnectionTreePane &tree, ManyFlow &many, ExportFlow &exports,
                       PurgeFlow &purge, QWidget *window);

    [[nodiscard]] QWidget *pane() const; //!< a child of the window, for the caller to place

Q_SIGNALS:
    void messagesRequested(); //!< show the message list, without a filter
    void told(dlo::Banner::Kind kind, const dlo::sentences::Message &message); //!< why an action was not started

private:
    using Kind = DeadLetterActions::Kind;
    struct Request
    {
        Kind kind = Kind::ShowMessages;
        LetterQuery query = {};
    };

    void setSession(Session *session);
    void followTree();
    void reflect();
    [[nodiscard]] QString whyNot(Kind kind, const QString &queue, const QString &group) const;
    void request(Kind kind, const QString &queue, const QString &group);
    void continueRequest();
    void carryOut(const Request &request);
    void dropRequest();
    void refuse(const QString &reason);

    ConnectionTreePane &m_tree;
    ManyFlow &m_many;
    ExportFlow &m_exports;
    PurgeFlow &m_purge;
    ConsumerGroupsPane *m_pane;
    DeadLetterActions *m_treeActions;
    QPointer<Session> m_session;
    std::optional<Request> m_waiting; //!< for its list
};

} // namespace dlo
