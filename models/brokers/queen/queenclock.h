// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"

#include <QCoroTask>
#include <QDeadlineTimer>

namespace dlo::queen {

class QueenLink;

/*! Measures the clock that dates Queen's messages. Before 2.0 that is PostgreSQL's, whose local time Queen prints as
    if it were UTC (queen-http.md, "Times"). GUI thread; it must not outlive its link. */
class QueenClock
{
public:
    QueenClock(QueenLink *link, BrokerClock clock);

    //! Call it after a probe. A failure changes nothing.
    QCoro::Task<> measure();
    //! Repeats the measurement now and then, because daylight saving time moves the clock.
    QCoro::Task<> refresh();
    //! From a Date header, which counts only where there is no database.
    void observeServer(const ClockSample &sample);

private:
    QueenLink *m_link;
    BrokerClock m_clock;
    std::optional<ClockSample> m_server;
    QDeadlineTimer m_due{QDeadlineTimer::Forever};
};

} // namespace dlo::queen
