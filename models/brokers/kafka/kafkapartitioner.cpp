// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkapartitioner.h"

#include <librdkafka/rdkafka.h>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

QStringList partitionerNames()
{
    return {u"murmur2"_s, u"crc32"_s, u"fnv1a"_s};
}

int partitionOfKey(Partitioner partitioner, QByteArrayView key, int partitions)
{
    if (partitioner == Partitioner::Murmur2 || partitions < 1)
        return -1;
    const auto choose
        = partitioner == Partitioner::Crc32 ? rd_kafka_msg_partitioner_consistent : rd_kafka_msg_partitioner_fnv1a;
    return choose(nullptr, key.data(), std::size_t(key.size()), partitions, nullptr, nullptr);
}

int predictedPartition(Partitioner partitioner, QByteArrayView key, int partitions)
{
    if (partitioner != Partitioner::Murmur2)
        return partitionOfKey(partitioner, key, partitions);
    return rd_kafka_msg_partitioner_murmur2(nullptr, key.data(), std::size_t(key.size()), partitions, nullptr, nullptr);
}

} // namespace dlo::kafka
