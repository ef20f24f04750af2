// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkatransport.h"

#include <chrono>
#include <map>

namespace dlo::kafka {

//! How many offsets lie between the \a stable ends of a topic and its high watermarks \a written.
[[nodiscard]] qint64 offsetsBehind(const std::vector<OffsetRange> &stable, const std::vector<qint64> &written);

/*! Waits for the transactions that hide records. A busy topic nearly always has one open, so the wait is for a fixed
    end, not for a moment without any. GUI thread; keep it alive during a call. */
class TransactionWait
{
public:
    explicit TransactionWait(std::shared_ptr<Transport> transport);

    std::chrono::milliseconds listLimit{5'000};
    //! By default, a transaction times out after 60 s, and the broker looks for those every 10 s.
    std::chrono::milliseconds verificationLimit{75'000};

    /*! The offsets of \a topic once its stable ends have reached \a written, or after \a limit. Time counts from when
        a transaction was first seen, so one that hangs does not delay every call. */
    QCoro::Task<Result<std::vector<OffsetRange>>> until(QString topic, std::vector<qint64> written,
                                                        std::chrono::milliseconds limit);

private:
    using Clock = std::chrono::steady_clock;
    struct Open
    {
        qint64 offset = -1;
        Clock::time_point seenAt = {};
    };

    Clock::time_point firstSeen(const QString &topic, const OffsetRange &stable);

    std::shared_ptr<Transport> m_transport;
    std::map<std::pair<QString, int>, Open> m_open; //!< by topic and partition
};

} // namespace dlo::kafka
