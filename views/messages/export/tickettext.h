// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "journal/entries/causeactions.h"
#include "messages/list/entrylist.h"
#include "payload/masking/maskrules.h"
#include "triage/notes/causenote.h"
#include "triage/sharing/deeplink.h"

namespace dlo {

//! What a ticket is made from. Not yet masked.
struct Ticket
{
    QString connection = {}; //!< its name
    EpochMs at = 0;
    DeadLetter sample = {}; //!< names the queue and the failure cause
    bool includesDecrypted = false; //!< otherwise the payload and headers of a decrypted sample are omitted
    MaskRules rules = {};
    MessageDecoder decoder = {};
    std::shared_ptr<const EntryList> loaded = std::make_shared<const EntryList>();
    bool isListComplete = true;
    std::optional<CauseActions> actions = std::nullopt; //!< nothing: the journal could not be read
    DeepLink link = {}; //!< to the list; none if its kind is empty
    CauseNote note = {};

    [[nodiscard]] bool hasDecryptedSample() const;
};

//! Markdown with the failure cause, counts, a masked sample and the actions taken. Times are in UTC, because the reader
//! may be anywhere. Reads every loaded message, so call it on a worker.
[[nodiscard]] QString ticketText(const Ticket &ticket);
//! \a list narrowed to the failure cause of \a sample, or to that message if the cause has a masked value.
[[nodiscard]] DeepLink linkToCause(DeepLink list, const DeadLetter &sample, const MaskRules &rules,
                                   const MessageDecoder &decoder);
//! "Republish (run 3)"
[[nodiscard]] QString causeActionName(const CauseAction &row);

} // namespace dlo
