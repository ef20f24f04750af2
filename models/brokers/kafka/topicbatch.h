// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkavalues.h"
#include "base/core/result.h"
#include "base/core/wakeup.h"

#include <QCoroTask>
#include <QHash>
#include <QTimer>

#include <map>
#include <memory>

namespace dlo::kafka {

using TopicRanges = std::map<QString, std::vector<OffsetRange>>;

//! Turns the calls for several topics that are made in one turn of the event loop into one. GUI thread.
template <typename T>
class TopicBatch
{
public:
    using Results = QHash<QString, T>; //!< a topic that needs care, such as a retry, is left out
    using Job = std::function<QCoro::Task<Result<Results>>(TopicRanges)>;

    explicit TopicBatch(Job job)
        : m_job(std::move(job))
    {
        m_timer.setSingleShot(true);
        m_timer.callOnTimeout([this] { flush(); });
    }

    //! Nothing: the caller must ask for its topic alone.
    QCoro::Task<std::optional<Result<T>>> join(QString topic, std::vector<OffsetRange> ranges = {})
    {
        if (!m_open)
            m_open = std::make_shared<Round>();
        const auto round = m_open;
        if (round->topics.try_emplace(topic, ranges).first->second != ranges)
            co_return std::nullopt;
        const auto done = round->waiting.emplace_back(std::make_shared<Wakeup>());
        m_timer.start(0);
        co_await *done;
        if (!round->results)
            co_return Result<T>(fail(round->results.error()));
        co_return round->results->contains(topic) ? std::optional(Result<T>(round->results->value(topic)))
                                                  : std::nullopt;
    }

    //! A resumed caller may destroy this object.
    void flush()
    {
        if (m_open)
            run(m_job, std::exchange(m_open, nullptr));
    }

private:
    struct Round
    {
        TopicRanges topics;
        std::vector<std::shared_ptr<Wakeup>> waiting;
        Result<Results> results;
    };

    static QCoro::Task<> run(Job job, std::shared_ptr<Round> round)
    {
        if (round->topics.size() > 1)
            round->results = co_await job(round->topics);
        for (const auto &waiter : round->waiting)
            waiter->open();
    }

    Job m_job;
    QTimer m_timer;
    std::shared_ptr<Round> m_open;
};

} // namespace dlo::kafka
