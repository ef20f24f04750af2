// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sourcehistory.h"

#include <memory>

namespace dlo::kafka {

class KafkaConnection;

//! Reads a topic from the failed offsets on, keeps the records with their keys, and looks those up in the DLQ.
class TopicHistory final : public SourceHistory
{
public:
    explicit TopicHistory(std::shared_ptr<KafkaConnection> kafka)
        : m_kafka(std::move(kafka))
    { }

    QCoro::Task<Outcome> read(Request request) override;

private:
    std::shared_ptr<KafkaConnection> m_kafka;
};

} // namespace dlo::kafka
