// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkaconnection.h"

namespace dlo::kafka {

//! Which records the destination of a redrive has at one check. GUI thread; keep it alive during a call.
class DestinationLog
{
public:
    using Offsets = QMap<int, QList<qint64>>; //!< by partition

    DestinationLog(std::shared_ptr<KafkaConnection> kafka, QString topic);

    //! Call it first.
    QCoro::Task<Result<void>> open();

    [[nodiscard]] qint64 firstOffset(int partition) const;
    //! The last record of each partition that ever had one. Consumers need not commit the markers after it.
    QCoro::Task<Result<QMap<int, qint64>>> lastRecords();
    //! By partition, the highest of \a offsets that was deleted, truncated or compacted away. Compaction is only
    //! checked for the first few hundred.
    QCoro::Task<Result<QMap<int, qint64>>> lastRemoved(Offsets offsets);
    //! Whether a record follows closely, not just transaction markers.
    QCoro::Task<Result<bool>> hasRecordsFrom(int partition, qint64 offset);

private:
    [[nodiscard]] qint64 writtenEnd(int partition) const;
    //! An offset that this user cannot read, or not yet, counts as a record.
    QCoro::Task<Result<Offsets>> recordsIn(std::vector<OffsetRange> ranges);

    std::shared_ptr<KafkaConnection> m_kafka;
    QString m_topic;
    std::vector<OffsetRange> m_stable;
    std::vector<qint64> m_written;
    bool m_isCompacted = false;
};

} // namespace dlo::kafka
