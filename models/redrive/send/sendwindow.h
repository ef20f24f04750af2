// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriveplan.h"
#include "redrive/redriveclock.h"
#include "redrive/send/concurrencylimit.h"

#include <functional>
#include <memory>

namespace dlo {

class RequestThrottle;

//! Flow control: the concurrency, the rate limit, and how many messages are journalled ahead of their requests.
class SendWindow
{
public:
    using Time = RedriveClock::Time;
    enum class Flow : std::uint8_t
    {
        Open,
        Held, //!< messages wait
        Closed, //!< unsent messages are cancelled
    };
    SendWindow() = default; //!< of a single action
    SendWindow(const RunOptions &pace, const RedriveClock &clock, std::function<Flow()> flow);

    //! An atomic replay can be repeated and proved after a crash, so many are journalled in one commit.
    [[nodiscard]] static bool replaysAhead(const Capabilities &can, RedriveAction action);

    void setBroker(const Capabilities &can, RedriveAction action);
    void setThrottle(RequestThrottle *throttle); //!< may be null
    //! While it is set, no request waits long for the broker's rate limit.
    void setStopping(bool isStopping);
    void setRate(std::optional<double> perSecond, const RedriveClock &clock);
    //! Of a request that changes the broker's state. \a error: why it failed.
    void noteResponse(Time duration, const std::optional<Error> &error);
    //! For good. The clock and the flow function may then be destroyed.
    void close();

    [[nodiscard]] EpochMs wallClock() const { return m_clock ? m_clock->wallClock() : 0; }
    [[nodiscard]] Flow flow() const { return m_flow ? m_flow() : Flow::Open; }
    [[nodiscard]] bool isAutomatic() const { return m_limit.isAutomatic(); }
    [[nodiscard]] int concurrency() const;
    //! Nothing: the deletes of originals count towards concurrency().
    [[nodiscard]] std::optional<int> deleteConcurrency() const { return m_limit.deletes(); }
    [[nodiscard]] int batchSize() const;
    [[nodiscard]] bool isJournalledAhead() const { return m_windowsAhead > 1; }
    //! The broker keeps no order among requests, so a lane has only one in flight.
    [[nodiscard]] bool sendsLanesInTurn() const { return m_sendsLanesInTurn; }
    [[nodiscard]] bool isResolvedManually() const { return m_isResolvedManually; }
    //! Null unless isResolvedManually(). A crash during a wait in the broker's client would leave a message in doubt
    //! for good, so such messages wait for this throttle before they are journalled.
    [[nodiscard]] std::shared_ptr<RequestThrottle> throttleToAwait() const;
    //! How many more messages may be journalled for sending, besides \a journalled unsent ones.
    [[nodiscard]] int room(int journalled, int inFlight) const;
    //! Whether the rate limit lets a message go soon after \a journalled others.
    [[nodiscard]] bool isDueSoon(int journalled);
    //! Counts one message against the rate limit if it may go now.
    [[nodiscard]] bool tryTake();

    //! When the rate limit ends for the messages that it has refused since clearDue().
    [[nodiscard]] std::optional<Time> nextDue() const { return m_due; }
    void clearDue() { m_due.reset(); }

private:
    [[nodiscard]] bool isDue(int others, Time lead);

    const RedriveClock *m_clock = nullptr; //!< null for a single action, and after close()
    std::function<Flow()> m_flow;
    double m_interval = 0; //!< microseconds between two messages; 0 without a rate limit
    double m_next = 0; //!< when the next one may go
    ConcurrencyLimit m_limit{1, false};
    std::weak_ptr<RequestThrottle> m_throttle;
    std::shared_ptr<void> m_hurry;
    //! After a crash, each message that was journalled ahead has an unknown outcome. If only a person can resolve that,
    //! none is journalled ahead. The more cheaply the broker can prove it, the more are.
    bool m_isResolvedManually = false;
    int m_windowsAhead = 1;
    bool m_sendsLanesInTurn = false;
    std::optional<Time> m_due;
};

} // namespace dlo
