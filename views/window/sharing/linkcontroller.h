// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "base/core/job.h"
#include "triage/sharing/deeplink.h"
#include "views/common/sessioncontroller.h"

#include <QCoroTask>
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
    //! Shows a search result. The user has already agreed to reading its queue.
    void openFound(const QString &profileId, const LetterKey &key, bool isHandled);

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
        LetterEntry message = {}; //!< once it is found
        std::optional<LetterKey> searchResult = std::nullopt;
        bool isHandled = false; //!< of the search result
    };

    void updateUi() override;
    void copy();
    void watch(Session *session);
    void proceed();
    [[nodiscard]] bool selectList(Session &session);
    void findMessage(Session &session);
    void start(const Pending &pending);
    QCoro::Task<> reportMissing(Session *session);
    void includeHandled(LetterLoader &loader);
    void giveUp(const sentences::Message &message);

    quint64 m_linkNumber = 0;
    Workspace &m_workspace;
    ConnectionTreePane &m_tree;
    std::function<LettersPane &()> m_letters;
    QWidget *m_window;
    QAction *m_copy;
    std::optional<Pending> m_pending;
    QTimer m_soon;
    LatestJob<LetterEntry> m_search;
};

} // namespace dlo
