// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/repair/suggestion.h"

namespace dlo {

struct Culprit
{
    QByteArray text = {}; //!< the decoded payload
    Diagnosis diagnosis = {};
};

/*! suggestFix() for an error that lists several faults, which may be in different messages of a batch. Their fixes
    become one as far as each of \a culprits still gets just its own; the first have priority. Pure; for a worker. */
[[nodiscard]] std::optional<Suggestion> suggestFixForAll(const std::vector<Culprit> &culprits,
                                                         const Expectations &expected);

} // namespace dlo
