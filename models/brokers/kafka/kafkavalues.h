// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/error.h"

#include <QMap>

// What the transport exchanges with the rest of the client. Plain values; any thread.
namespace dlo::kafka {

struct RecordHeader
{
    QByteArray name = {};
    std::optional<QByteArray> value = std::nullopt;

    bool operator==(const RecordHeader &) const = default;
};

enum class Compression : std::uint8_t
{
    None,
    Gzip,
    Zstd,
};
inline constexpr int compressionLevel = 9;

//! Null and empty are different, for keys, values and header values.
struct Record
{
    int partition = -1; //!< to produce: -1 chooses by the key, as the Java client does
    qint64 offset = -1;
    std::optional<EpochMs> timestamp = std::nullopt; //!< to produce: empty is now
    std::optional<QByteArray> key = std::nullopt;
    std::optional<QByteArray> value = std::nullopt;
    std::vector<RecordHeader> headers = {};
    Compression compression = Compression::None; //!< to produce
    std::stop_token withdrawal = {}; //!< to produce: see PushItem

    bool operator==(const Record &) const = default;
};

//! The offsets from \c begin up to, but not including, \c end.
struct OffsetRange
{
    int partition = 0;
    qint64 begin = 0;
    qint64 end = 0;

    bool operator==(const OffsetRange &) const = default;
};

//! A topic that is deleted and created again has the same name and another ID.
struct TopicRef
{
    QString name = {};
    QString id = {}; //!< base64url without padding, as Kafka's tools print it; empty if the broker has none

    bool operator==(const TopicRef &) const = default;
};

struct TopicInfo
{
    TopicRef topic = {};
    int partitions = 0;
    bool isInternal = false;
    std::optional<Error> error = std::nullopt; //!< then only the name is known
    std::optional<bool> mayWrite = std::nullopt; //!< by the ACLs; empty: not reported
    bool lacksLeader = false; //!< a partition does; set only by Transport::describe()
};

using TopicConfig = QMap<QString, QString>;

struct ClusterInfo
{
    QString clusterId = {};
    QStringList brokers = {}; //!< advertised host:port
};

struct GroupOffset
{
    QString topic = {};
    int partition = 0;
    std::optional<qint64> committed = std::nullopt; //!< empty: assigned, but nothing committed yet
    bool hasLeaderEpoch = false; //!< most consumers commit one, but an offset reset does not
    std::optional<int> member = std::nullopt; //!< the index of the member that it is assigned to
};

struct GroupInfo
{
    QString name = {};
    QString state = {}; //!< Kafka's word
    std::optional<int> members = std::nullopt;
    std::vector<GroupOffset> offsets = {};
    std::optional<Error> error = std::nullopt;
    bool isSkipped = false; //!< only its name and state were read
};

struct Produced
{
    int partition = 0;
    qint64 offset = -1;
};

} // namespace dlo::kafka
