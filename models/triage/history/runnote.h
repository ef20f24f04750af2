// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

#include <cstdint>
#include <optional>

namespace dlo {

struct SavedPlan;

//! What the journal keeps of a run's plan after the plan file is gone.
struct RunNote
{
    //! Of the change's only step; otherwise None or Steps.
    enum class Kind : std::uint8_t
    {
        None,
        Payload,
        JsonPatch,
        MergePatch,
        Replace,
        Lookup,
        Convert,
        Steps
    };
    static constexpr qsizetype mostQueues = 5;
    //! Characters. Longer values may be personal data and are left out. Emptying the trash erases the patch.
    static constexpr qsizetype longestValue = 8;
    static constexpr qsizetype longestPatch = 300;

    QStringList queues = {}; //!< the destinations, or the queues deleted from
    bool mayHaveMoreQueues = false;
    //! Nothing: not recorded, as for runs of the command line.
    std::optional<Kind> change = std::nullopt;
    QString patch = {}; //!< "/version: 7 → 3". Empty if any message is encrypted.

    //! Goes through all messages and parses the patch: call it on a worker.
    [[nodiscard]] static RunNote of(const SavedPlan &plan);
    void addQueue(const QString &queue);
};

} // namespace dlo
