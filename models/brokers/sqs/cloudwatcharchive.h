// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/deptharchive.h"

#include <QCoreApplication>
#include <QUrl>

#include <memory>

namespace dlo::sqs {

class SqsLink;

//! Reads past depths from CloudWatch with the keys and the proxy of an SQS connection. Never retries. GUI thread.
class CloudWatchArchive final : public DepthArchive
{
    Q_DECLARE_TR_FUNCTIONS(CloudWatchArchive)
public:
    explicit CloudWatchArchive(std::shared_ptr<SqsLink> link);

    //! Follows the rules of the AWS SDKs, except that a connection to a compatible server never reaches AWS.
    [[nodiscard]] QUrl endpoint() const;
    QCoro::Task<Result<PastDepths>> pastDepths(QStringList queues, EpochMs from, EpochMs to) override;
    [[nodiscard]] QString explain(const Error &error) const override;

private:
    std::shared_ptr<SqsLink> m_link;
};

} // namespace dlo::sqs
