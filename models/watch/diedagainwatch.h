// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/diedagain.h"
#include "watch/followpace.h"

#include <QObject>

#include <map>
#include <memory>

class QThreadPool;

namespace dlo {

class DiedAgainFollower;
class Session;
class Workspace;

/*! Follows what this program has sent back, at the brokers of all open sessions (DiedAgainFollower), and tells what
   died again: once for each sending, over restarts and windows. What was sent more than a week ago is let go of. GUI
   thread. */
class DiedAgainWatch : public QObject
{
    Q_OBJECT
public:
    //! \a pool must outlive this; null is the global one.
    explicit DiedAgainWatch(Workspace &workspace, QThreadPool *pool = nullptr, const FollowPace &pace = {},
                            QObject *parent = nullptr);
    ~DiedAgainWatch() override;

    //! Null: the session is not open.
    [[nodiscard]] DiedAgainFollower *follower(Session *session) const;

Q_SIGNALS:
    void diedAgain(dlo::Session *session, const dlo::DiedAgain &what);
    void checked(dlo::Session *session); //!< DiedAgainFollower::checked()

private:
    void begin(Session *session);

    Workspace &m_workspace;
    QThreadPool *m_pool;
    FollowPace m_pace;
    std::map<Session *, std::unique_ptr<DiedAgainFollower>> m_followers;
};

} // namespace dlo
