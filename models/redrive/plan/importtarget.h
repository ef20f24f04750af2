// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/endpointoptions.h"
#include "brokers/failures/failurerules.h"
#include "redrive/plan/lettersimport.h"

namespace dlo {

class Broker;

//! The connection that an import publishes to. A value; any thread.
struct ImportTarget
{
    Capabilities can = {};
    FailureRules rules = {};
    DeadLetterMarks marks = {};
    bool dropsHeaders = false; //!< the user's choice

    [[nodiscard]] static ImportTarget of(const Broker &broker, bool dropsHeaders);

    struct Fitted
    {
        SavedPlan plan = {};
        //! Messages that would go nowhere, or back into their DLQ, unless the user names a destination.
        qint64 withoutSource = 0;
        qint64 withHeaders = 0; //!< before they were dropped
    };
    //! Gives another broker's headers this one's types, and finds the sources. Call it on a worker.
    [[nodiscard]] Fitted fit(const ImportedLetters &imported) const;
};

} // namespace dlo
