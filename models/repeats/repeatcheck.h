// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <QHash>

namespace dlo {

//! A run, or a single redrive outside any run.
struct RedriveId
{
    qint64 run = 0; //!< RunRecord::id, or 0
    qint64 entry = 0; //!< JournalEntry::id, if there is no run

    auto operator<=>(const RedriveId &) const = default;
};

//! Whether a redrive can be checked for repeat failures now.
enum class CheckState : std::uint8_t
{
    Possible,
    Offline,
    Unsupported, //!< reading the DLQ has side effects on this broker, so it is never read unasked
    Forbidden,
    Failed, //!< the last attempt
    Incomplete, //!< the last check could not read or attribute all recent dead letters
    Untraceable, //!< the broker reported no ID for a message that was sent
};

//! Why the DLQs of a destination prove nothing about the copies that were sent there.
struct CheckObstacle
{
    enum class Kind : std::uint8_t
    {
        HoldsCopies, //!< they may be in \c queue
        MayDropFailures,
        LosesFailures, //!< for certain, so repairing the route later proves nothing
    };
    Kind kind = Kind::HoldsCopies;
    QString queue = {};

    [[nodiscard]] QString text() const; //!< a translated sentence
};
using CheckObstacles = QHash<QString, CheckObstacle>; //!< by destination

//! One reading of a DLQ, from the newest dead letter backwards.
struct DlqReading
{
    QString queue = {};
    EpochMs beganAt = 0;
    //! Every message that was sent at or after this time and had failed again was seen. Nothing: rows were unreadable.
    std::optional<EpochMs> coversFrom = std::nullopt;
    bool isComplete = false; //!< it went back as far as the previous reading left necessary
};

//! Every message of a redrive was looked for in a reading that began at \c at or later.
struct RepeatCheck
{
    static constexpr EpochMs withdrawn = 0; //!< the DLQ has hidden messages; a later check replaces this
    static constexpr EpochMs inDoubt = -1; //!< a copy may have failed unseen; no later check replaces this

    RedriveId redrive = {};
    EpochMs at = withdrawn;
    std::optional<EpochMs> unlessCheckedSince = std::nullopt; //!< a stored check of this time or later stays

    bool operator==(const RepeatCheck &) const = default;
};

} // namespace dlo
