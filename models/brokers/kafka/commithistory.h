// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/commitprogress.h"
#include "brokers/kafka/kafkavalues.h"

namespace dlo::kafka {

[[nodiscard]] CommitSample commitSampleOf(const GroupInfo &group, const QString &topic, int partition);

//! What the checks of one redrive have seen of the groups of one topic. Pure, any thread.
struct CommitHistory
{
    struct Group
    {
        // At the first sample. The defaults describe a group that did not exist.
        bool isNew = true;
        bool wasStopped = true;
        QMap<int, CommitProgress> partitions = {};

        //! Adds the partition, if the group had no offset there.
        CommitProgress &in(int partition);
    };

    EpochMs beganAt = 0; //!< 0: there was no sample
    QMap<QString, Group> groups = {};
    QMap<int, qint64> lastRecords = {}; //!< by partition; they stand in for copies whose offsets are unknown
    std::optional<QStringList> otherFailedGroups = std::nullopt; //!< once they have been looked up

    [[nodiscard]] static CommitHistory beforeSending(const std::vector<GroupInfo> &all, const QString &topic,
                                                     EpochMs now);
    //! For a first check without a baseline.
    [[nodiscard]] static CommitHistory afterSending(const std::vector<GroupInfo> &all, const QString &topic,
                                                    EpochMs now);

    [[nodiscard]] QJsonObject toJson() const;
    [[nodiscard]] static CommitHistory fromJson(const QJsonObject &json);
};

} // namespace dlo::kafka
