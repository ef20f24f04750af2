// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/verification/verificationstore.h"

namespace dlo {

//! A redrive that a Verifier follows.
struct TrackedRedrive
{
    verificationstore::Record record = {};
    Verification latest = {}; //!< of this check alone, without an earlier doubt
    Verification progress = {};
    std::optional<Verification> route = std::nullopt; //!< whether a failure would reach a DLQ, once looked up
    std::map<QString, DestinationCopies> destinations = {};
    QList<qint64> entries = {};
    qsizetype failures = 0; //!< that this verifier has found
    bool losesFailures = false; //!< a destination does for certain
    bool wasHeld = false; //!< at an earlier check. A repeat failure changes that, and so does a withdrawn estimate.
    bool isChecked = true; //!< it is in the verifier's scope
    bool needsProgress = false; //!< another reading of the consumers' progress may soon change the result

    //! When the copies were known to have left all destinations, consumed or not.
    [[nodiscard]] std::optional<EpochMs> leftAt() const;
    //! Whether a check asks the broker about the consumers of \a destination, or of any destination.
    [[nodiscard]] bool asksAbout(const QString &destination) const;
    [[nodiscard]] bool asksAboutAny() const;
    void updateNeedsProgress(EpochMs now);
    //! A DLQ's count lags, so the last search may have missed messages that another client had just taken.
    [[nodiscard]] bool hasJustLeft(EpochMs now) const;
};

using TrackedRedrives = std::map<RedriveId, TrackedRedrive>;

} // namespace dlo
