// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/expiry.h"
#include "brokers/finding.h"

namespace dlo {

class Journal;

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
};

struct MoveLoss
{
    ExpiryCount count = {};
    bool isWhole = false; //!< every message was counted
};

//! The rules of a server-side redrive that the dialog and the command share. Redriver::moveAll() adds its own.
namespace moverules {

//! See countRepeats(). It has the code of the refusal that a run gives such a message.
inline constexpr FindingType repeatsSent{
    .code = "sent-before",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln message(s) in this DLQ would be sent a second time."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Delete what you have already sent, or republish instead.")};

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
/*! The messages of \a dlq that were sent and not removed, which the broker would send again. It asks only the journal,
    because a read may count as a delivery. \a broker: JournalEntry::broker. */
QCoro::Task<Result<qint64>> countRepeats(Journal *journal, const QString &broker, const Queue &dlq);

} // namespace moverules

} // namespace dlo
