// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/redrivesummary.h"
#include "views/common/colours.h"
#include "views/redrive/sequencetotals.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <span>

class QPixmap;

namespace dlo {

//! How a redrive stands, ready to be shown in one line. Plain text, translated.
struct RunStatus
{
    //! Each has its own icon.
    enum class Kind : std::uint8_t
    {
        None,
        Running,
        Unchecked, //!< all were sent, and the state is Waiting or Cannot tell
        Clean,
        Incomplete, //!< some were refused, skipped or not started
        Failed,
        FailedAgain,
        Unknown,
        Halted, //!< a guard paused or prevented the run
    };

    Kind kind = Kind::None;
    QString text = {};
    QString hint = {}; //!< what to do next, or why something is not known

    //! The user must decide or resolve something.
    [[nodiscard]] bool isUrgent() const { return kind == Kind::Unknown || kind == Kind::Halted; }
    bool operator==(const RunStatus &) const = default;
};

namespace runstatus {

//! "67 republished · Held (observed) · checked 10 s ago", at the time \a now in ms since the epoch.
//! It also names the first of the \a unsettled earlier redrives, and is not green while there is one.
[[nodiscard]] RunStatus of(const RedriveSummary &summary, qint64 now, std::span<const RedriveSummary> unsettled = {});
[[nodiscard]] QString done(const SequenceTotals &totals); //!< "4 redriven, 3 deleted"
//! The status of the \a latest of several runs, after what they have done together.
[[nodiscard]] RunStatus ofSequence(const SequenceTotals &totals, RunStatus latest);
//! The first part of of(): "65 republished · 2 refused".
[[nodiscard]] QString outcome(const RedriveSummary &summary);
[[nodiscard]] QString possibleDuplicates(const RedriveSummary &summary); //!< a part of outcome(); may be empty
//! The rest: "Held (observed) · checked 10 s ago". Empty if nothing was sent.
[[nodiscard]] QString verification(const RedriveSummary &summary, qint64 now);

//! Nothing: the palette's own colours.
[[nodiscard]] std::optional<colours::State> colourOf(RunStatus::Kind kind);
//! \a side: in device-independent pixels.
[[nodiscard]] QPixmap icon(RunStatus::Kind kind, const QColor &colour, int side, qreal pixelRatio);

} // namespace runstatus

} // namespace dlo
