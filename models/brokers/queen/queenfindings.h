// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"

#include <array>

//! What only Queen's preview reports.
namespace dlo::queen::findings {

// Version 2.x
inline constexpr FindingType readingQueue{
    .code = "reading-queue",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_NOOP("Finding", "“%1” reads from other queues and accepts no messages. Its sources are: %2."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding", "Choose its source as the destination. All consumers of the source then receive the copy."),
    .option = "`plan --to-queue QUEUE`"};
inline constexpr FindingType filterMayNotMatch{
    .code = "filter-may-not-match",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "“%1” receives only messages where %2. A copy that no longer matches will not reach it."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Check that the copies still match.")};
inline constexpr FindingType payloadMayBeQuoted{
    .code = "payload-may-be-quoted",
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding",
                                "%Ln payload(s) may be JSON that the broker could not parse and listed as a string. "
                                "Republishing sends the string."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "A replay keeps the original."),
    .option = "`plan --action replay`"};
inline constexpr FindingType routingUnchecked{
    .code = "routing-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP(
        "Finding", "Not checked: whether the destination reads from other queues or has filtered consumer groups.")};

inline constexpr std::array all{&readingQueue, &filterMayNotMatch, &payloadMayBeQuoted, &routingUnchecked};

} // namespace dlo::queen::findings
