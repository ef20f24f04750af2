// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/messagedecoder.h"
#include "alerts/knownerrors.h"
#include "depth/depthpoint.h"
#include "letters/letterstore.h"
#include "masking/displaymask.h"

#include <map>
#include <optional>
#include <vector>

namespace dlo {

//! What a list of dead letters tells of one queue, or one group of it.
struct LetterSummary
{
    std::vector<SeenError> errors = {}; //!< the latest first
    std::optional<EpochMs> oldest = std::nullopt; //!< LetterEntry::ageFrom(); empty if a letter has none
    MaskedCauses maskedCauses = {}; //!< only of a whole queue
};

//! Of each queue in \a letters and each of its groups. Any thread; a million letters take about a second.
[[nodiscard]] std::map<DepthKey, LetterSummary> summarise(const EntryList &letters, const MessageDecoder &decoder = {},
                                                          const MaskRules &masks = {});

} // namespace dlo
