// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/copylog.h"
#include "brokers/kafka/kafkaconnection.h"

#include <chrono>

namespace dlo::kafka {

using CopyLogs = QHash<QString, std::shared_ptr<CopyLog>>; //!< by topic

//! Reads destinations backwards from their ends, so that its limits cut off the oldest records.
class KafkaRedriveSearch final : public RedriveSearch
{
public:
    //! Of each topic. An action on many messages may read more, since a colleague's copies of them take up that room.
    static constexpr qint64 mostRecords = 100'000;
    static constexpr std::chrono::seconds longestRead{3}; //!< of all topics together
    //! With more records than this in the time range, a few messages are looked for only in their own partitions.
    static constexpr qint64 quickToRead = 10'000;

    //! The searches of one connection share \a logs.
    KafkaRedriveSearch(std::shared_ptr<KafkaConnection> kafka, std::shared_ptr<CopyLogs> logs, qsizetype messages);

    QCoro::Task<bool> read(QString queue, Scope scope) override;
    [[nodiscard]] std::optional<Error> failure(const QString &queue) const override { return m_failures.value(queue); }
    [[nodiscard]] std::vector<Copy> candidates(const PushItem &item) const override;

private:
    struct Searched
    {
        std::optional<Scope> scope = std::nullopt;
        std::shared_ptr<CopyLog> log = nullptr;
        bool isComplete = false;
    };
    //! The committed records from a given time on.
    struct Stretch
    {
        std::vector<OffsetRange> ranges = {}; //!< none is empty
        bool isWhole = true; //!< retention has removed nothing of it, and no transaction hides its end
        bool isCompacted = false;
        QString topicId = {};
    };
    void noteError(const QString &topic, const Error &error);
    QCoro::Task<bool> search(QString topic, Searched *searched);
    QCoro::Task<Result<Stretch>> stretchSince(QString topic, EpochMs since);
    QCoro::Task<bool> readBackwards(QString topic, std::vector<OffsetRange> ranges, std::shared_ptr<CopyLog> log);

    std::shared_ptr<KafkaConnection> m_kafka;
    std::shared_ptr<CopyLogs> m_logs;
    qsizetype m_messages;
    std::chrono::nanoseconds m_timeLeft;
    std::map<QString, Searched> m_searched;
    QHash<QString, std::optional<Error>> m_failures;
};

} // namespace dlo::kafka
