// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghconnection.h"

namespace dlo::ezgh {

//! Redrives (brokers-http.md 1.5). Made by std::make_shared, so that a pending call keeps it alive.
class EzghMover final : public QueueMover, public std::enable_shared_from_this<EzghMover>
{
public:
    explicit EzghMover(std::shared_ptr<EzghConnection> connection)
        : m_ezgh(std::move(connection))
    { }

    QCoro::Task<Result<MoveTask>> startMove(MoveRequest request) override;
    QCoro::Task<Result<MoveTask>> move(MoveTask task) override;
    QCoro::Task<Result<std::vector<MoveTask>>> moves(QString queue) override;
    //! The API has no such call.
    QCoro::Task<Result<MoveTask>> cancelMove(MoveTask task) override;

private:
    QCoro::Task<Result<std::vector<MoveTask>>> listMoves(QString queueId);
    QCoro::Task<Result<MoveTask>> joinRunning(QString queueId, Error refusal);

    std::shared_ptr<EzghConnection> m_ezgh;
};

} // namespace dlo::ezgh
