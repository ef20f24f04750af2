// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/wakeup.h"
#include "journal/verdictcode.h"

#include <QPointer>

#include <chrono>
#include <map>

namespace dlo {

/*! Finds out with Broker::copyFinder() whether a push of unknown outcome arrived. Searches in one queue share their
    scans. Made by std::make_shared. GUI thread. */
class CopySearch : public std::enable_shared_from_this<CopySearch>
{
public:
    using Clock = std::chrono::steady_clock;
    struct Push
    {
        Destination to = {};
        QString transactionId = {};
        std::vector<Header> headers = {};
        EpochMs sentAt = 0; //!< it began then or later
        bool isRepeat = false; //!< an earlier action sent the same id, which explains an older copy
        Clock::time_point endedBy = Clock::now(); //!< its sender had given up or died by then
        Clock::time_point askedAt = Clock::now(); //!< an older scan is not used
        std::function<bool()> isStopped = {};
    };
    struct Finding
    {
        VerdictCode code = VerdictCode::None; //!< AlreadyThere, NotStored, CopyHidden, CopyUnprovable or ScanFailed
        QString messageId = {};
        std::optional<Error> error = std::nullopt;
    };

    //! \a onWait is told how long a search is going to wait.
    explicit CopySearch(std::function<void(std::chrono::milliseconds)> onWait)
        : m_onWait(std::move(onWait))
    { }
    void setSettleLimit(std::chrono::milliseconds limit) { m_settleLimit = limit; } //!< for tests
    [[nodiscard]] std::chrono::milliseconds settleLimit() const { return m_settleLimit; }

    //! Before it says NotStored, it waits until the push can no longer take effect, and scans again.
    QCoro::Task<Finding> find(QPointer<Broker> broker, Push push);

private:
    struct Scan
    {
        QPointer<Broker> broker = nullptr;
        EpochMs since = 0;
        Clock::time_point begun = Clock::now();
        std::optional<Result<CopyScan>> result = std::nullopt;
        std::chrono::milliseconds settleTime{0};
        std::vector<std::shared_ptr<Wakeup>> waiting = {};
    };
    QCoro::Task<std::shared_ptr<const Scan>> scan(QPointer<Broker> broker, QString queue, EpochMs since,
                                                  Clock::time_point notBefore);

    std::function<void(std::chrono::milliseconds)> m_onWait;
    std::chrono::milliseconds m_settleLimit = std::chrono::milliseconds::max();
    QHash<QString, std::shared_ptr<Scan>> m_latest; //!< by queue
    //! By queue: when each successful scan began, and when it ended.
    QHash<QString, std::map<Clock::time_point, Clock::time_point>> m_answered;
};

} // namespace dlo
