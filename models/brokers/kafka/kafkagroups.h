// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkaconnection.h"

namespace dlo::kafka {

[[nodiscard]] QMap<int, qint64> committedOffsets(const GroupInfo &group, const QString &topic);
//! It has no members. Consumers that assign partitions to themselves are not members, but can commit.
[[nodiscard]] bool isStopped(const GroupInfo &group);
[[nodiscard]] bool readsTopic(const GroupInfo &group, const QString &topic);

//! If the broker cannot list groups at all, there are none, and Ability::ListGroups says why.
QCoro::Task<Result<std::vector<GroupInfo>>> visibleGroups(std::shared_ptr<KafkaConnection> kafka);

/*! Broker::groups(): a row for each topic that a group has offsets or an assignment for. A group that cannot be
    described is left out. */
QCoro::Task<Result<std::vector<ConsumerGroup>>> listGroups(std::shared_ptr<KafkaConnection> kafka);

} // namespace dlo::kafka
