// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "payload/masking/maskrules.h"

namespace dlo {

//! What a dead letter's own headers and ID say about the redrives before its failure, whoever made them.
struct StatedRedrive
{
    int count = 1; //!< at least
    bool isByBroker = false; //!< its own replay
    // Of the latest:
    std::optional<EpochMs> at = std::nullopt; //!< by its sender's clock
    QString from = {}; //!< the dead letter: "<queue>@<message ID>"
    QString id = {};

    //! Nothing if the message states none. Masked headers are left out. Any thread.
    [[nodiscard]] static std::optional<StatedRedrive> of(const DeadLetter &letter, const MaskRules &masks = {});
};

} // namespace dlo
