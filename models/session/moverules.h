// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/expiry.h"

namespace dlo {

//! Why a server-side redrive cannot start.
enum class MoveObstacle : std::uint8_t
{
    None,
    NoSuchQueue,
    LiveQueue, //!< not known to be a DLQ
    OnlyMarked, //!< no redrive policy points to it, which the brokers require
    NoSource, //!< to move back to
    NoSuchDestination,
    OwnDestination,
    TypeMismatch, //!< standard against FIFO
    AlreadyRunning,
};

//! What a server-side redrive would do.
struct MovePreview
{
    MoveObstacle obstacle = MoveObstacle::None;
    Queue source = {};
    bool destinationChecked = true;
    bool runningChecked = true;
};

struct MoveLoss
{
    ExpiryCount count = {};
    bool isWhole = false; //!< every message was counted
};

//! The rules of a server-side redrive that the dialog and the command share. Redriver::moveAll() adds its own.
namespace moverules {

//! By what \a queues say. A queue that is not among them is no obstacle.
[[nodiscard]] MoveObstacle obstacle(const std::vector<Queue> &queues, const MoveRequest &request);
//! Moved messages keep their send time, so the destination drops the old ones.
[[nodiscard]] bool mayExpire(const Capabilities &can);
//! With mayExpire(): the user has to accept a loss.
[[nodiscard]] bool mayLose(const ExpiryCount &count, bool isWhole);

//! Looks up what a Session would know. \a request has canonical names, and \a broker has a mover().
QCoro::Task<Result<MovePreview>> preview(Broker *broker, MoveRequest request);
//! Reads the DLQ, unless that would receive its messages. What cannot be read leaves the count incomplete.
QCoro::Task<MoveLoss> countLoss(Broker *broker, MoveRequest request);

} // namespace moverules

} // namespace dlo
