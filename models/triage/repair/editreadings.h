// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/diagnosis.h"
#include "triage/repair/derivedfix.h"

namespace dlo {

struct EditRejection
{
    NoFix reason = NoFix::Unchanged;
    QStringList individualFields = {};
};

/*! The fixes that \a edit may stand for, the most cautious first; see docs/reference/payloads.md. An edit that typed
    steps cannot express becomes a guardedDiff(). \a faults are those of the original. Pure; for a worker. */
[[nodiscard]] std::expected<std::vector<Change>, EditRejection> readEdit(const PayloadEdit &edit,
                                                                         const std::vector<PayloadFault> &faults = {},
                                                                         const Expectations &expected = {});

} // namespace dlo
