// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/notes/connectionnotes.h"

namespace dlo::test {

//! An empty \a queue gives the notes of an earlier release.
inline ConnectionNotes notesOn(const QString &queue, const CauseNotes &notes)
{
    ConnectionNotes::Stored stored;
    for (const auto &[key, note] : notes.asKeyValueRange())
        stored.insert({.key = key, .queue = queue}, note);
    return ConnectionNotes::select(stored, {});
}

} // namespace dlo::test
