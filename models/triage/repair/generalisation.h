// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/diagnosis.h"
#include "triage/repair/readings.h"

namespace dlo {

//! The repairs that an edit may stand for.
struct Generalisation
{
    Readings readings = {}; //!< empty if typed steps cannot express the edit
    QStringList individualFields = {}; //!< it entered values there that belong to this message alone
};

//! \a faults are those of \a before; \a profile may be null. Pure; for a worker.
[[nodiscard]] Generalisation generalise(const JsonIndex &before, const JsonIndex &after,
                                        const std::vector<PayloadFault> &faults, const PayloadProfile *profile);

} // namespace dlo
