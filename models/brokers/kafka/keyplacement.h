// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkaconnection.h"

namespace dlo::kafka {

//! Where the producers of a topic put their keys, from a sample of its newest records.
class KeyPlacement
{
public:
    //! Empty after an error. GUI thread.
    static QCoro::Task<KeyPlacement> read(std::shared_ptr<KafkaConnection> kafka, QString topic);

    void add(const Record &record);
    //! Whether the keys are where \a partitioner puts them. Empty: there are none.
    [[nodiscard]] std::optional<bool> follows(Partitioner partitioner, int partitions) const;

private:
    std::vector<std::pair<QByteArray, int>> m_keys; //!< with their partitions
};

} // namespace dlo::kafka
