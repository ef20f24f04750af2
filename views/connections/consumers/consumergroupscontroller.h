// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/decode/decoder.h"
#include "views/connections/consumers/deadletteractions.h"
#include "views/common/sessioncontroller.h"

#include <optional>

namespace dlo {

class ConnectionTreePane;
class ConsumerGroupsPane;
class ExportController;
class BulkRedriveController;
class PurgeController;
class Workspace;
struct Blockage;

/*! Connects the "Consumer groups" pane and the tree's context menu to the actions on all dead letters of a queue or
   consumer group. An action selects its target in the tree, waits until the list is freshly and completely loaded, and
   then takes every message, whatever the filter shows. If the list cannot be completed, it refuses, but a purge takes
   what was loaded. */
class ConsumerGroupsController final : public SessionController
{
    Q_OBJECT
public:
    ConsumerGroupsController(Workspace &workspace, ConnectionTreePane &tree, BulkRedriveController &many,
                             ExportController &exports, PurgeController &purge, QWidget *window);

    [[nodiscard]] QWidget *pane(); //!< built at the first call as a child of the window, for the caller to place
    void showBlockingMessage(Session &session, const Blockage &blockage); //!< in a read-only dialog

Q_SIGNALS:
    void messagesRequested(); //!< show the message list, without a filter
    void decodersRequested(dlo::Session *session, const QString &queue, const std::vector<dlo::DecoderId> &shown);

private:
    void sessionChanged() override;
    using Kind = DeadLetterActions::Kind;
    struct Request
    {
        Kind kind = Kind::ShowMessages;
        LetterQuery query = {};
    };

    void followTree();
    void updateUi() override;
    [[nodiscard]] QString whyNot(Kind kind, const QString &queue, const QString &group) const;
    //! \a wasAsked: the purge dialog has been answered.
    void request(Kind kind, const QString &queue, const QString &group, bool wasAsked = false);
    void continueRequest();
    void carryOut(const Request &request);
    void dropRequest();
    void refuse(const QString &reason);

    ConnectionTreePane &m_tree;
    BulkRedriveController &m_many;
    ExportController &m_exports;
    PurgeController &m_purge;
    QWidget *m_window;
    ConsumerGroupsPane *m_pane = nullptr;
    DeadLetterActions *m_treeActions;
    std::optional<Request> m_waiting; //!< for its list
};

} // namespace dlo
