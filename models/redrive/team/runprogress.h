// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"

#include <QMap>

namespace dlo {

//! A run that has messages left: ours, or a colleague's. It holds no payloads. A value; any thread.
struct RunProgress
{
    enum class State : std::uint8_t
    {
        Running,
        Paused,
        Scheduled,
        Waiting, //!< for its consumer to recover
    };
    using Place = std::pair<QString, QString>; //!< a queue and a causeOf()

    QString who = {}; //!< empty for a run of this process, like the next
    QString computer = {};
    qint64 run = 0; //!< RunRecord::id on that computer
    QString broker = {}; //!< JournalEntry::broker
    RedriveAction action = RedriveAction::Replay;
    State state = State::Running;
    qint64 done = 0;
    qint64 total = 0;
    std::optional<EpochMs> nextTry = std::nullopt; //!< or the scheduled start
    QMap<Place, qint64> messages = {}; //!< that it still covers. A colleague's causes may have masked words.

    //! How many messages of this cause it covers.
    [[nodiscard]] qint64 countOf(const QString &queue, const QString &cause) const;

    bool operator==(const RunProgress &) const = default;
};

} // namespace dlo
