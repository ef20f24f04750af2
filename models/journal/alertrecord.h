// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QString>

#include <cstdint>
#include <optional>

namespace dlo {

//! What an alert is about.
enum class AlertKind : std::uint8_t
{
    Depth, //!< more dead letters than
    Arrivals, //!< more a minute than
    NewSignature, //!< an error that was not seen before
    Oldest, //!< a letter older than, in seconds
    DiedAgain, //!< a letter that this program had sent back
    Unreachable, //!< a monitored broker, for so many seconds; has no queue and no rule
    Blocked, //!< a consumer group, for so many seconds; the detail is the partition
};

//! One alert, as the journal keeps it.
struct AlertRecord
{
    qint64 id = 0;
    EpochMs at = 0; //!< begun
    QString broker = {}; //!< as JournalEntry::broker
    QString connection = {};
    QString connectionName = {};
    QString queue = {};
    QString group = {}; //!< empty: the whole queue
    QString rule = {}; //!< its id; the rule may be gone or changed
    QString ruleName = {};
    AlertKind kind = AlertKind::Depth;
    qint64 value = 0; //!< that raised it, in the unit of its kind
    qint64 limit = 0; //!< of the rule, in the same unit
    QString detail = {}; //!< the error's signature, or the id of the letter; text from outside
    std::optional<EpochMs> endedAt = std::nullopt; //!< the rule no longer holds
    std::optional<EpochMs> acknowledgedAt = std::nullopt;
    QString acknowledgedBy = {}; //!< name of the user of the operating system; filled in by the journal
    QString note = {}; //!< of whoever acknowledged it
    bool mayHaveSignature = false; //!< an earlier release raised it, and may have named its cause by a signature
};

} // namespace dlo
