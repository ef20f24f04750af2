// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/exchange/letterexport.h"
#include "payload/masking/maskrules.h"
#include "triage/notes/connectionnotes.h"
#include "redrive/plan/savedfix.h"
#include "triage/sharing/incident.h"

namespace dlo {

//! What a connection or an opened file knows, about any failure cause. Not masked yet. A value; any thread.
struct IncidentSources
{
    Incident base = {}; //!< all but the time; its causes are those of an opened incident file
    ConnectionNotes notes = {};
    std::vector<SavedFix> fixes = {}; //!< oldest first
    std::vector<CauseAction> runs = {};
    MaskRules rules = {};
};

struct IncidentOutcome
{
    ExportOutcome file = {};
    Incident incident = {}; //!< as written
    qint64 fixesLeftOut = 0; //!< because they may contain masked or decrypted values
};

/*! exportLetters() as an incident file, with what \a sources have on the causes of the messages. A payload that needs
   a schema registry or the queue's decoders is written decoded. Blocks, so call it on a worker. */
[[nodiscard]] IncidentOutcome writeIncident(LettersExport what, const IncidentSources &sources,
                                            const std::stop_token &stop = {}, std::atomic<qint64> *done = nullptr);

} // namespace dlo
