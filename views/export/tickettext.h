// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/entries/causeactions.h"
#include "letters/entrylist.h"
#include "masking/maskrules.h"

namespace dlo {

//! What a ticket is made from. Not yet masked.
struct Ticket
{
    QString connection = {}; //!< its name
    EpochMs at = 0;
    DeadLetter sample = {}; //!< names the queue and the failure cause
    bool includesDecrypted = false; //!< otherwise the payload and headers of a decrypted sample are omitted
    MaskRules rules = {};
    std::shared_ptr<const EntryList> loaded = std::make_shared<const EntryList>();
    bool isListComplete = true;
    std::optional<CauseActions> actions = std::nullopt; //!< nothing: the journal could not be read

    [[nodiscard]] bool hasDecryptedSample() const;
};

//! Markdown with the failure cause, counts, a masked sample and the actions taken. Times are in UTC, because the reader
//! may be anywhere. Reads every loaded message, so call it on a worker.
[[nodiscard]] QString ticketText(const Ticket &ticket);

} // namespace dlo
