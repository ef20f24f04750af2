// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/visit.h"

namespace dlo {

namespace {
bool hasAnyQueueGrown(const DepthSnapshot &before, const DepthSnapshot &after)
{
    for (const auto &[queue, depth] : after.depths.asKeyValueRange()) {
        if (depth > before.depths.value(queue))
            return true;
    }
    return false;
}
} // namespace

void Visit::advance(const DepthSnapshot &sample, bool isRestart)
{
    if (!seen)
        return;
    const bool isLong = sample.at - seen->at >= longAbsence;
    const auto continues = [&] {
        if (!baseline)
            return !hasAnyQueueGrown(*seen, sample);
        return hasAnyQueueGrown(*baseline, *seen) && (followsLongAbsence || !hasAnyQueueGrown(*seen, sample));
    };
    if (isLong || (isRestart && !continues())) {
        baseline = seen;
        followsLongAbsence = isLong;
    }
    if (baseline && baseline->at > sample.at) // The clock was set back.
        baseline.reset();
}

} // namespace dlo
