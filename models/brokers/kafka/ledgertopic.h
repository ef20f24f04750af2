// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"
#include "brokers/kafka/logwitness.h"

#include <QDeadlineTimer>

namespace dlo::kafka {

//! The compacted topic of a shared ledger. It is never created here. Its owner keeps it alive during calls. GUI thread.
class LedgerTopic
{
public:
    //! Receives what read() finds.
    class Sink
    {
    public:
        Sink() = default;
        Q_DISABLE_COPY_MOVE(Sink)
        virtual ~Sink() = default;
        virtual void forgetShared() = 0; //!< the topic is read again from its start
        virtual void applyShared(const LogMark &mark) = 0;
    };

    //! The topic's ID and cleanup policy are checked again after \a maxAge.
    LedgerTopic(std::shared_ptr<Transport> transport, std::shared_ptr<LogWitness> witness, QString name,
                QString cluster, std::chrono::milliseconds maxAge);

    //! Reads what was written since the last call. One call at a time.
    QCoro::Task<Result<void>> read(Sink *sink);
    //! Returns once the broker has all of them. Only after a successful read().
    QCoro::Task<Result<void>> write(const std::vector<LogMark> &marks);
    //! Writes a tombstone that changes nothing.
    QCoro::Task<Result<void>> checkWritable();
    //! The last write succeeded.
    [[nodiscard]] bool isWritable() const { return m_isWritable; }

private:
    [[nodiscard]] TopicRef topic() const { return {m_name, m_id.value_or(QString())}; }
    QCoro::Task<Result<void>> checkTopic();
    QCoro::Task<Result<void>> readRanges(std::vector<OffsetRange> ranges, Sink *sink);
    QCoro::Task<Result<void>> produce(std::vector<Record> records);
    [[nodiscard]] std::unexpected<Error> failure(ErrorKind kind, const QString &code, const QString &detail = {}) const;
    [[nodiscard]] std::unexpected<Error> failure(const Error &cause) const;

    std::shared_ptr<Transport> m_transport;
    std::shared_ptr<LogWitness> m_witness;
    LogWitness::Era m_era; //!< of what was read
    QString m_name;
    QString m_cluster;
    std::chrono::milliseconds m_maxAge;
    QDeadlineTimer m_checkedUntil;
    std::optional<QString> m_id;
    bool m_isPolicyKnown = false; //!< if not, the topic serves until it deletes a record
    qint64 m_tombstoneLifeMs = 0;
    EpochMs m_readAt = 0; //!< when the last complete read began
    QMap<int, qint64> m_next; //!< by partition: the first offset not read yet
    QMap<int, qint64> m_written; //!< by partition: the offset after our last record
    QMap<QByteArray, Error> m_unreadable; //!< by key, until a later record replaces it
    bool m_isWritable = false;
};

} // namespace dlo::kafka
