// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QString>

#include <cstdint>
#include <optional>

namespace dlo {

//! A move of many dead letters that the broker carries out by itself: EZGH's redrive, the move task of SQS
//! (brokers-http.md 1.5 and 2.7). It takes all there are, picks none and edits none.
struct MoveRequest
{
    QString queue = {}; //!< the dead-letter queue
    //! Empty: each back to the queue it came from.
    std::optional<QString> destination = std::nullopt;
    //! Messages a second at most, where the broker can hold a pace; 0: its own.
    int mostPerSecond = 0;
};

enum class MoveState : std::uint8_t
{
    Running,
    Cancelling,
    Done,
    Cancelled, //!< what was moved stays moved
    Failed, //!< part way: what was moved stays moved
    Lost, //!< the broker no longer knows it, or its queue: how it ended is not known
    Unknown, //!< a word this program does not know: it is asked again until there is an end
};

//! Such a move as the broker tells of it. An empty optional is unknown, never zero.
struct MoveTask
{
    QString id = {}; //!< the broker's; empty where it names only a running one
    QString queue = {};
    std::optional<QString> destination = std::nullopt;
    MoveState state = MoveState::Unknown;
    std::optional<qint64> moved = std::nullopt;
    std::optional<qint64> toMove = std::nullopt; //!< in all; an estimate
    //! Left behind: in flight just then, or their queue is gone (EZGH, 1.5).
    std::optional<qint64> skipped = std::nullopt;
    std::optional<EpochMs> startedAt = std::nullopt;
    std::optional<EpochMs> finishedAt = std::nullopt;
    QString failure = {}; //!< the broker's words, as data
    //! It was under way already when we asked for one: the broker has one at a time, and this is it.
    bool joined = false;
    //! The DLQ's depth after it was Done, counted by this program. Approximate counts may lag by a minute.
    std::optional<qint64> remaining = std::nullopt;

    [[nodiscard]] bool hasEnded() const
    {
        return state == MoveState::Done || state == MoveState::Cancelled || state == MoveState::Failed
            || state == MoveState::Lost || finishedAt;
    }
};

} // namespace dlo
