// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

//! Error::code of Ledger, each with its ErrorKind. It also returns the errors of Journal and Transport.
namespace dlo::kafka::ledgererror {

inline constexpr QLatin1StringView noJournal("ledger-no-journal"); //!< Rejected: BrokerEndpoint::marks is not set

// serverText: the dead-letter topic.
inline constexpr QLatin1StringView notARecord("not-a-record"); //!< Rejected: the row ID is no partition and offset
inline constexpr QLatin1StringView recordGone("record-gone"); //!< NotFound: expired, or its topic was deleted

// serverText: the topic of the shared ledger, then possibly a line with details.
inline constexpr QLatin1StringView missing("ledger-missing"); //!< Rejected
//! Rejected. Details: its cleanup.policy, unless the broker does not report one.
inline constexpr QLatin1StringView notCompacted("ledger-not-compacted");
inline constexpr QLatin1StringView denied("ledger-denied"); //!< Forbidden
inline constexpr QLatin1StringView unreachable("ledger-unreachable"); //!< the kind of its cause
//! Unavailable: an open transaction or a deletion hides some of its records.
inline constexpr QLatin1StringView incomplete("ledger-incomplete");
inline constexpr QLatin1StringView replaced("ledger-replaced"); //!< Rejected: recreated or truncated while connected
//! Malformed. Details: "<partition>:<offset> <key>" of the record.
inline constexpr QLatin1StringView unreadable("ledger-unreadable");
inline constexpr QLatin1StringView newer("ledger-newer"); //!< Malformed: of a newer version; the same details

} // namespace dlo::kafka::ledgererror
