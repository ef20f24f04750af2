// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/processedsampler.h"

#include <memory>

namespace dlo::kafka {

class KafkaConnection;

//! Reads the source partitions around the failed offsets, as far as the consumer has passed them.
class SourceSampler final : public ProcessedSampler
{
public:
    explicit SourceSampler(std::shared_ptr<KafkaConnection> kafka)
        : m_kafka(std::move(kafka))
    { }

    QCoro::Task<std::vector<DeadLetter>> sample(std::vector<DeadLetter> failed) override;

private:
    std::shared_ptr<KafkaConnection> m_kafka;
};

} // namespace dlo::kafka
