// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/watch/causeoverview.h"

namespace dlo {

class CauseNoteDialog;
class Workspace;

//! The colleague who last changed the note on this cause, or empty. \a profileId stands in for the part's own.
[[nodiscard]] QString noteAuthorOf(Workspace &workspace, const QString &profileId, const CausePart &part);

/*! Tells \a dialog who wrote its note, and when the notes or decisions of its \a parts change while it is open. \a by:
    a GroupBy::id(). */
void watchEdits(CauseNoteDialog &dialog, Workspace &workspace, const std::vector<CausePart> &parts, const QString &by);

} // namespace dlo
