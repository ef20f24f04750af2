// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/presencecheck.h"
#include "redrive/redriveplan.h"

#include <QCoroTask>

namespace dlo {

/*! Gets the payloads that a plan does not hold in readable form, in memory only: decrypted ones that were left out of
    its file from the broker's list, missing ones from the broker's message, and envelopes through the broker or the
    person's keys. A value; GUI thread. */
struct PayloadRecovery
{
    using Recovered = QHash<LetterKey, DeadLetter>;

    std::shared_ptr<const RedrivePlan> plan = nullptr;
    QPointer<Broker> broker = nullptr;
    std::shared_ptr<PresenceCheck> presence = nullptr; //!< with the plan's Selection
    std::shared_ptr<Recovered> cache = nullptr; //!< null: nothing is kept

    //! RedrivePlan::requestFor() refused \a letter with \a code for want of a payload that may still be had.
    [[nodiscard]] static bool mayHelp(VerdictCode code, const DeadLetter &letter);
    //! A run reads this payload only so that the trash can keep it encrypted. A single action does not.
    [[nodiscard]] static bool readsForTrash(const RedrivePlan &plan, const DeadLetter &letter);
    //! The request for the plan's letter in \a row, or how it ends without one.
    static QCoro::Task<std::expected<RedriveRequest, Verdict>> request(PayloadRecovery from, std::size_t row);
};

} // namespace dlo
