// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"

namespace dlo {

//! The answers that a broker has given so far about one destination of one redrive.
struct TrackedProgress
{
    ProgressHistory history = {};
    //! Since when the copies are known to have left the queue, consumed or not. Only a later DLQ search is complete.
    std::optional<EpochMs> leftAt = std::nullopt;
    bool hasPassed = false;
    bool isEstimated = false;
    bool isFinal = false; //!< the broker is not asked again

    [[nodiscard]] bool canBeWithdrawn() const { return hasPassed && !isFinal; }
    //! Returns what holds after \a answer.
    ConsumerProgress update(const ConsumerProgress &answer, EpochMs now);

    //! Without the baseline, which is stored on its own.
    [[nodiscard]] QJsonObject toJson() const;
    [[nodiscard]] static TrackedProgress fromJson(const QJsonObject &json);
};

} // namespace dlo
