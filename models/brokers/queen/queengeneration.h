// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"

#include <QString>

#include <cstdint>

namespace dlo::queen {

inline constexpr int mostPushItems = 128; //!< that this program puts into one request

//! Replays and deletes at once on 2.x, as in Queen's own tools: each decodes all dead letters of the tenant.
inline constexpr int mostRaftRemovals = 4;

//! Behaviours of Queen that a client must tell apart (queen-http.md section 0); one build of the broker is one of them.
enum class Generation : std::uint8_t
{
    Cpp015, //!< C++ broker on PostgreSQL rows
    Rust14, //!< Rust broker 1.0 to 1.5: replay is push, then delete
    Rust16, //!< Rust broker from 1.6: replay is one atomic move
    Raft, //!< Rust broker from 2.0, with its own replicated log
};

//! For BrokerInfo::generation. \a version: as the broker reports it; may be empty.
[[nodiscard]] QString generationName(Generation generation, const QString &version = {});

//! What the generation can do when the credential may do everything.
[[nodiscard]] Capabilities capabilitiesOf(Generation generation);

//! From 2.7, lists have the stored bytes, dead letters expire, and queues and groups may have filters.
[[nodiscard]] bool isAtLeast27(const BrokerInfo &info);
//! From 2.9 until 3.0, the dead letters of a filtered group are counted and listed under a hidden queue.
[[nodiscard]] bool hasHiddenQueues(const BrokerInfo &info);
//! From 2.12, a failure is accepted without a dead letter when there is no room for one.
[[nodiscard]] bool mayLeaveUnfiled(const BrokerInfo &info);

//! True where path segments are percent-decoded by the broker.
[[nodiscard]] constexpr bool decodesPaths(Generation generation)
{
    return generation != Generation::Cpp015;
}

//! Largest request body, 0 for no limit known (queen-http.md section 4).
[[nodiscard]] constexpr qsizetype largestBody(Generation generation)
{
    return generation == Generation::Cpp015 ? 0 : qsizetype(64) * 1024 * 1024;
}

//! Deepest nesting of a payload that is sent: PostgreSQL refuses 20,000 and the broker then buffers for ever (observed,
//! F2 and W).
inline constexpr int deepestPayload = 10'000;

} // namespace dlo::queen
