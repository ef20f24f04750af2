// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"
#include "brokers/kafka/kafkaconnection.h"

#include <QSet>

namespace dlo::kafka {

//! Compares the keyed records of a redrive with what their destination topic has received since. GUI thread.
class KeyHistory
{
public:
    //! Where a dead letter was in the topic, as far as it says.
    struct Original
    {
        int partition = -1;
        qint64 offset = -1; //!< known only with the partition
        std::optional<EpochMs> time = std::nullopt; //!< its timestamp, or else that of its failure
    };

    void addCopy(quint32 row, QByteArrayView key, QByteArrayView uneditedValue, const Original &original);
    [[nodiscard]] bool isEmpty() const { return m_copies.empty(); }

    //! Reads the newest records of \a topic, for a few seconds at most. False: some that matter were not read.
    QCoro::Task<bool> read(std::shared_ptr<KafkaConnection> kafka, QString topic);
    //! Takes the records of each partition in order. read() calls it.
    void addRecord(const Record &record);
    //! A record that failed and was not redriven has not been processed, so a copy cannot undo it.
    void addFailed(const DeadLetter &letter, const QString &topic);

    //! The copies whose key has a newer record than their original.
    [[nodiscard]] Finding::Rows superseded() const;
    //! Whether the keys that were read are where \a partitioner puts them. Empty: none was read.
    [[nodiscard]] std::optional<bool> follows(Partitioner partitioner, int partitions) const;

private:
    struct Copy
    {
        quint32 row = 0;
        size_t key = 0; //!< a hash
        size_t content = 0; //!< a hash of key and value
        Original original = {};
    };

    struct Other
    {
        size_t key = 0;
        size_t content = 0;
        Original place = {};
    };

    QCoro::Task<Result<std::vector<OffsetRange>>> rangesSinceOriginals(std::shared_ptr<KafkaConnection> kafka,
                                                                       QString topic) const;

    std::vector<Copy> m_copies;
    QSet<size_t> m_keys; //!< of the copies
    QSet<std::pair<int, qint64>> m_positions; //!< of the originals and of other failed records
    QHash<size_t, Original> m_unplaced; //!< the originals without an offset, by content; read() looks for them
    QSet<std::pair<int, qint64>> m_redriven; //!< the positions of the copies from earlier redrives
    std::vector<Other> m_others; //!< the records with those keys that are no originals
    QHash<size_t, int> m_failedContents; //!< how many dead letters without an offset have each content
    std::vector<std::pair<QByteArray, int>> m_placedKeys; //!< a sample, with their partitions
};

} // namespace dlo::kafka
