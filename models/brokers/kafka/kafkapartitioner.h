// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

#include <cstdint>

namespace dlo::kafka {

//! How a key chooses the partition of a record whose original partition is unknown.
enum class Partitioner : std::uint8_t
{
    Murmur2, //!< the Java client
    Crc32, //!< librdkafka
    Fnv1a, //!< Sarama
};

inline constexpr QLatin1StringView partitionerOption("partitioner");

//! The values of partitionerOption, in the order of Partitioner.
[[nodiscard]] QStringList partitionerNames();

//! -1 leaves the choice to the producer, which uses Murmur2 as the shared ledger requires.
[[nodiscard]] int partitionOfKey(Partitioner partitioner, QByteArrayView key, int partitions);
//! The same, with what the producer will choose in place of -1. There is at least one partition.
[[nodiscard]] int predictedPartition(Partitioner partitioner, QByteArrayView key, int partitions);

} // namespace dlo::kafka
