// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/countreader.h"
#include "brokers/sqs/sqscatalogue.h"

namespace dlo::sqs {

//! A check costs one ListQueues, and one GetQueueAttributes for each destination and each of its retry queues.
class SqsProgress final : public CountReader
{
public:
    SqsProgress(std::shared_ptr<SqsCatalogue> catalogue, const Broker &broker);

private:
    QCoro::Task<Result<Samples>> readSamples(QStringList destinations) override;
    QCoro::Task<Result<std::vector<Queue>>> readRetryQueues(failurequeues::Listing named, QString destination);
    [[nodiscard]] EpochMs delayOf(const QString &queue) const;

    std::shared_ptr<SqsCatalogue> m_catalogue;
    QStringList m_markedLive;
    EpochMs m_lagMs;
};

} // namespace dlo::sqs
