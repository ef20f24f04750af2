// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/abilities.h"
#include "brokers/sqs/sqsconnection.h"

namespace dlo::sqs {

//! Message move tasks (brokers-http.md section 2.6). Made by std::make_shared, so that a pending call keeps it alive.
class SqsMover final : public QueueMover, public std::enable_shared_from_this<SqsMover>
{
public:
    explicit SqsMover(std::shared_ptr<SqsConnection> connection)
        : m_sqs(std::move(connection))
    { }

    QCoro::Task<Result<MoveTask>> startMove(MoveRequest request) override;
    QCoro::Task<Result<MoveTask>> move(MoveTask task) override;
    QCoro::Task<Result<std::vector<MoveTask>>> moves(QString queue) override;
    QCoro::Task<Result<MoveTask>> cancelMove(MoveTask task) override;
    [[nodiscard]] int highestRate() const override { return 500; }

private:
    //! Returns \a error, and corrects Broker::info() if it says that the server has no move tasks.
    [[nodiscard]] std::unexpected<Error> learnFrom(const Error &error);

    std::shared_ptr<SqsConnection> m_sqs;
};

} // namespace dlo::sqs
