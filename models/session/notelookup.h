// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/legacycauses.h"
#include "session/causenote.h"

// Finds the note of a failure cause, also where an earlier release stored it under another signature.
namespace dlo {

using CauseNotes = QHash<QByteArray, CauseNote>; //!< by GroupValue::key

//! \a stored, with the notes of \a legacy signatures added to their current causes.
[[nodiscard]] CauseNotes withLegacyNotes(const CauseNotes &stored, const LegacyCauses &legacy);
//! Without its decisions.
[[nodiscard]] CauseNote noteOf(const CauseNotes &stored, const QString &cause, const QStringList &otherNames);
//! \a theirs, with what only \a ours has. A text that is ours with masked parts adds nothing.
[[nodiscard]] CauseNote mergeNotes(const CauseNote &ours, CauseNote theirs);

} // namespace dlo
