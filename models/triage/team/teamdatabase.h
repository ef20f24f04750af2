// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"
#include "triage/team/teamaddress.h"

#include <QCoroTask>
#include <QJsonObject>

namespace dlo {

/*! The connection to a team's PostgreSQL database (schema.sql), on a thread of its own. It connects when needed.
    Errors are those of Component::TeamDatabase. Made by std::make_shared; one call at a time, on the GUI thread. */
class TeamDatabase : public std::enable_shared_from_this<TeamDatabase>
{
    Q_DECLARE_TR_FUNCTIONS(TeamDatabase)
public:
    static constexpr int schemaVersion = 1;

    TeamDatabase(TeamAddress address, Secret password);
    ~TeamDatabase();
    Q_DISABLE_COPY_MOVE(TeamDatabase)

    //! Creates the tables unless they exist. Rejected "team-newer" if they are of a later version.
    QCoro::Task<Result<void>> install();
    //! Calls dlo.exchange(), which may have taken effect even if this fails. Repeating a request does no harm.
    QCoro::Task<Result<QJsonObject>> exchange(QJsonObject request);

private:
    class Link;

    QCoro::Task<Result<QJsonObject>> call(std::function<Result<QJsonObject>(Link &)> work);
    void retire(std::chrono::milliseconds patience);

    TeamAddress m_address;
    Secret m_password;
    std::unique_ptr<Link> m_link;
};

} // namespace dlo
