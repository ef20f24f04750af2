// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/latestjob.h"
#include "sharing/deeplink.h"
#include "views/common/sessioncontroller.h"

#include <QTimer>

class QAction;
class QLineEdit;

namespace dlo {

class ConnectionTreePane;
class LettersPane;
class Workspace;

/*! Copies dlo:// links and shows what they name. Opening one does only what a click in the tree would: it uses a saved
   connection, and a broker that asks before it is read still asks. */
class LinkController final : public SessionController
{
    Q_OBJECT
public:
    //! \a letters is called when a link needs the list, which may be built only then.
    LinkController(QAction *copyAction, Workspace &workspace, ConnectionTreePane &tree,
                   std::function<LettersPane &()> letters, QWidget *window);

    //! \a field opens a link that is pasted or entered, instead of searching for it.
    void acceptLinksIn(QLineEdit *field);
    void openText(const QString &text);
    //! Calls \a chosen with the ID of the link's connection, after asking the user if that is not clear.
    void chooseConnection(const DeepLink &link, const std::function<void(const QString &)> &chosen);
    void open(const DeepLink &link, const QString &profileId);

Q_SIGNALS:
    void connectRequested(const QString &profileId);
    void listRequested();
    void copied(const QString &sentence);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Pending
    {
        DeepLink link = {};
        QString profileId = {};
        EpochMs openedAt = 0;
        std::optional<LetterQuery> list = std::nullopt; //!< once it is selected
        std::optional<LetterKey> message = std::nullopt; //!< once it is found
    };

    void updateUi() override;
    void copy();
    void watch(Session *session);
    void proceed();
    [[nodiscard]] bool selectList(Session &session);
    void findMessage(Session &session);
    void includeHandled(LetterLoader &loader);
    void giveUp(const sentences::Message &message);

    Workspace &m_workspace;
    ConnectionTreePane &m_tree;
    std::function<LettersPane &()> m_letters;
    QWidget *m_window;
    QAction *m_copy;
    std::optional<Pending> m_pending;
    QTimer m_soon;
    LatestJob<std::optional<LetterKey>> m_search;
};

} // namespace dlo
