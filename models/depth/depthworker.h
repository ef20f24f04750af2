// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthhistory.h"
#include "storage/serialworker.h"

#include <QFuture>
#include <QMutex>

#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

namespace dlo {

/*! The one thread that works on the history's file, because a database connection belongs to the thread that opened
   it. Readings that come while it is busy are written together. Any thread may call; answers come through the future.
 */
class DepthWorker
{
public:
    explicit DepthWorker(const QString &file, const DepthHistory::Limits &limits);
    ~DepthWorker(); //!< waits for what is being written, and writes what waits
    DepthWorker(const DepthWorker &) = delete;
    DepthWorker &operator=(const DepthWorker &) = delete;

    template <typename Answer>
    struct Told
    {
        Answer answer;
        std::optional<DepthTrouble> trouble;
    };

    //! \a call (DepthHistory &), after what was asked for before it.
    template <typename Call>
    auto run(Call call)
    {
        using Answer = std::invoke_result_t<Call, DepthHistory &>;
        return m_thread.run([this, todo = std::move(call)]() mutable {
            Answer answer = todo(m_history);
            return Told<Answer>{std::move(answer), m_history.trouble()};
        });
    }
    //! Like run(), for a call without a result.
    template <typename Call>
    void post(Call call)
    {
        m_thread.post([this, todo = std::move(call)] { todo(m_history); });
    }
    //! Writes \a reading, and what else waits.
    QFuture<Told<Result<void>>> keep(DepthReadingOf reading);

private:
    [[nodiscard]] std::vector<DepthReadingOf> takeWaiting();

    DepthHistory m_history; //!< of m_thread
    QMutex m_mutex;
    std::vector<DepthReadingOf> m_waiting; //!< guarded by m_mutex
    SerialWorker m_thread{QStringLiteral("depth-history")};
};

} // namespace dlo
