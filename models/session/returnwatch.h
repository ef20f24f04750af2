// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoroTask>
#include <QObject>
#include <QSet>

#include <optional>

namespace dlo {

class Session;

/*! Looks for ReturnedOriginals when a broker is reached again, and after the user has read a DLQ. It deletes nothing:
    what it finds becomes unfinished actions. Belongs to the session. */
class ReturnWatch final : public QObject
{
public:
    explicit ReturnWatch(Session &session);

private:
    void followLink();
    void followList();
    QCoro::Task<> search(std::optional<QSet<QString>> queues);

    Session &m_session;
    bool m_wasReachable = false;
    bool m_wasListed = false;
    bool m_isSearching = false;
};

} // namespace dlo
