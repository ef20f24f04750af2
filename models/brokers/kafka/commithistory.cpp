// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/commithistory.h"

#include "brokers/kafka/kafkagroups.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

CommitSample commitSampleOf(const GroupInfo &group, const QString &topic, int partition)
{
    for (const GroupOffset &offset : group.offsets) {
        if (offset.partition == partition && offset.topic == topic)
            return {offset.committed, offset.hasLeaderEpoch, isStopped(group)};
    }
    return {.isStopped = isStopped(group)};
}

CommitProgress &CommitHistory::Group::in(int partition)
{
    if (!partitions.contains(partition))
        partitions.insert(partition, CommitProgress(CommitSample{.isStopped = wasStopped}));
    return partitions[partition];
}

CommitHistory CommitHistory::beforeSending(const std::vector<GroupInfo> &all, const QString &topic, EpochMs now)
{
    CommitHistory history = afterSending(all, topic, now);
    for (const GroupInfo &info : all) {
        if (!readsTopic(info, topic))
            continue;
        Group &group = history.groups[info.name];
        group.wasStopped = isStopped(info);
        for (const int partition : committedOffsets(info, topic).keys())
            group.partitions.insert(partition, CommitProgress(commitSampleOf(info, topic, partition)));
    }
    return history;
}

CommitHistory CommitHistory::afterSending(const std::vector<GroupInfo> &all, const QString &topic, EpochMs now)
{
    CommitHistory history{.beganAt = now};
    for (const GroupInfo &info : all) {
        const bool hasUnknownTopics = info.error || (info.offsets.empty() && !isStopped(info));
        if (hasUnknownTopics || readsTopic(info, topic))
            history.groups.insert(info.name, {.isNew = false, .wasStopped = false});
    }
    return history;
}

QJsonObject CommitHistory::toJson() const
{
    QJsonObject byName;
    for (const auto &[name, group] : groups.asKeyValueRange()) {
        QJsonObject partitions;
        for (const auto &[partition, progress] : group.partitions.asKeyValueRange())
            partitions[QString::number(partition)] = progress.toJson();
        byName[name]
            = QJsonObject{{u"new"_s, group.isNew}, {u"stopped"_s, group.wasStopped}, {u"partitions"_s, partitions}};
    }
    QJsonObject last;
    for (const auto &[partition, offset] : lastRecords.asKeyValueRange())
        last[QString::number(partition)] = offset;
    QJsonObject json{{u"beganAt"_s, beganAt}, {u"groups"_s, byName}, {u"lastRecords"_s, last}};
    if (otherFailedGroups)
        json["otherFailedGroups"_L1] = QJsonArray::fromStringList(*otherFailedGroups);
    return json;
}

CommitHistory CommitHistory::fromJson(const QJsonObject &json)
{
    CommitHistory history{.beganAt = json["beganAt"_L1].toInteger()};
    const QJsonObject byName = json["groups"_L1].toObject();
    for (const QString &name : byName.keys()) {
        const QJsonObject stored = byName[name].toObject();
        Group group{.isNew = stored["new"_L1].toBool(), .wasStopped = stored["stopped"_L1].toBool()};
        const QJsonObject partitions = stored["partitions"_L1].toObject();
        for (const QString &partition : partitions.keys())
            group.partitions.insert(partition.toInt(), CommitProgress::fromJson(partitions[partition].toObject()));
        history.groups.insert(name, group);
    }
    const QJsonObject last = json["lastRecords"_L1].toObject();
    for (const QString &partition : last.keys())
        history.lastRecords.insert(partition.toInt(), last[partition].toInteger());
    if (const QJsonValue others = json["otherFailedGroups"_L1]; others.isArray())
        history.otherFailedGroups = others.toVariant().toStringList();
    return history;
}

} // namespace dlo::kafka
