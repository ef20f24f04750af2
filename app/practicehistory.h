// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

namespace dlo {

class DepthKeeper;
class Session;

namespace practice {
class PracticeBroker;
}

/*! Gives a session of the practice broker a day of simulated DLQ depths, worked backwards from the first poll with
   the failure times of the dead letters. The keeper holds it in memory for the charts. The sampler gets the last hours
   for sparklines and forecasts; alert rules see only real polls. GUI thread. */
class PracticeHistory final : public QObject
{
    Q_OBJECT
public:
    //! A child of \a session, to be made before its first poll. \a keeper outlives the session, and \a broker the
    //! keeper.
    PracticeHistory(Session &session, DepthKeeper &keeper, const practice::PracticeBroker &broker);

private:
    void onSampled();

    Session &m_session;
    DepthKeeper &m_keeper;
    const practice::PracticeBroker &m_broker;
};

} // namespace dlo
