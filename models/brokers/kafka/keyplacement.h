// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkapartitioner.h"
#include "brokers/kafka/kafkatransport.h"

namespace dlo::kafka {

//! Where the producers of a topic put their keys, from a sample of its newest records.
class KeyPlacement
{
public:
    struct Fit
    {
        Partitioner partitioner = Partitioner::Murmur2;
        std::optional<bool> matchesProducers = std::nullopt; //!< empty: none of their keys could be read
    };

    //! bestFit() for \a topic. Fails only with a link error. GUI thread.
    static QCoro::Task<Result<Fit>> read(std::shared_ptr<Transport> transport, QString topic, Partitioner preferred);

    void add(const Record &record);
    //! The partitioner that explains the most keys, or \a preferred in a tie or if none explains enough.
    [[nodiscard]] Fit bestFit(Partitioner preferred, int partitions) const;

private:
    using Keys = std::vector<std::pair<QByteArray, int>>; //!< with their partitions
    Keys m_produced;
    //! A long run pushes the producers' records out of the sample, and must go on as it began.
    Keys m_redriven;
};

} // namespace dlo::kafka
