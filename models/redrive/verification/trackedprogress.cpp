// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/trackedprogress.h"

using namespace Qt::StringLiterals;

namespace dlo {

ConsumerProgress TrackedProgress::update(const ConsumerProgress &answer, EpochMs now)
{
    using enum ConsumerProgress::Status;
    const bool lacksEvidence = answer.status >= NoConsumptionCounts;
    if (hasPassed && lacksEvidence)
        return {.isEstimated = isEstimated};
    const bool hadPassed = std::exchange(hasPassed, answer.status == Passed);
    if (!hasPassed && answer.status != NotConsumed && answer.status != MayBeLost
        && answer.status != NoConsumptionCounts)
        leftAt.reset();
    else if (!leftAt || hasPassed != hadPassed)
        leftAt = now;
    isEstimated = hasPassed && answer.isEstimated;
    isFinal = hasPassed && !isEstimated;
    return answer;
}

QJsonObject TrackedProgress::toJson() const
{
    QJsonObject json{{u"estimated"_s, isEstimated}};
    if (leftAt)
        json[hasPassed ? "passedAt"_L1 : "leftAt"_L1] = *leftAt;
    if (!isFinal)
        json["samples"_L1] = history.samples;
    return json;
}

TrackedProgress TrackedProgress::fromJson(const QJsonObject &json)
{
    const bool passed = json.contains("passedAt"_L1);
    const QJsonValue left = json[passed ? "passedAt"_L1 : "leftAt"_L1];
    return {.history = {.samples = json["samples"_L1].toObject()},
            .leftAt = left.isDouble() ? std::optional(left.toInteger()) : std::nullopt,
            .hasPassed = passed,
            .isEstimated = json["estimated"_L1].toBool(),
            .isFinal = passed && !json.contains("samples"_L1)};
}

} // namespace dlo
