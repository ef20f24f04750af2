// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/sqsconnection.h"

namespace dlo::sqs {

//! Reserves a letter by receiving it, and settles it by deleting it. Errors include those of SqsSearch::find().
class SqsLease final : public Lease
{
public:
    explicit SqsLease(std::shared_ptr<SqsConnection> connection);
    ~SqsLease() override;

    [[nodiscard]] static bool isAddressable(const DeadLetter &letter);

    QCoro::Task<Result<Reservation>> reserve(DeadLetter letter) override;
    void release(const DeadLetter &letter) override;
    QCoro::Task<Result<RemoveReceipt>> settle(DeadLetter letter) override;

private:
    [[nodiscard]] QCoro::Task<SqsSearch::Found> receive(DeadLetter letter);

    std::shared_ptr<SqsConnection> m_sqs;
    QSet<std::pair<QString, QString>> m_reserved; //!< queue and row id
};

} // namespace dlo::sqs
