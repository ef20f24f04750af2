// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plantotals.h"
#include "redrive/redriveplan.h"

#include <QStringList>

#include <optional>

//! What is said of the letters of a plan. Plain text, translated; GUI thread.
namespace dlo::plantexts {

[[nodiscard]] QString number(qsizetype count);
struct Route
{
    QStringList from = {}; //!< the queues that hold the messages; empty: not known yet
    bool areDlqs = true; //!< otherwise each of them has a DLQ without a name of its own
    std::optional<QStringList> to = std::nullopt; //!< nothing: not known yet
};
//! "Redrive 30 messages: orders.dlq → orders", or "Fix and redrive 28 of 30 messages: …" if 2 are \a leftOut.
[[nodiscard]] QString headline(RedriveAction action, qsizetype messages, const Route &route, Settlement settlement,
                               qsizetype leftOut = 0, bool isEdited = false);
//! When the messages failed, and that the set is fixed.
[[nodiscard]] QString period(const PlanTotals &totals);
[[nodiscard]] QString partitions(const PlanTotals &totals);
//! In its place with Capabilities::deadLetterQueues: where they came from, and where they go unless a queue is named.
[[nodiscard]] QString sources(const PlanTotals &totals, RedriveAction action, bool hasDefaultDestination = false);
//! Several copies of one message, and what taking one only would mean.
[[nodiscard]] QString sameMessage(qsizetype letters);
//! A short phrase for each setting of \a pace that differs from \a defaults.
[[nodiscard]] QStringList differences(const RunOptions &pace, const RunOptions &defaults);

} // namespace dlo::plantexts
