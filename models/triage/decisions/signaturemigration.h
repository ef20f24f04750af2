// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {

class DecisionStore;
struct DecisionScope;
struct FailureHistory;

/*! Moves the notes and fixes of \a queue that are stored under a signature to the causes that have it in \a history,
    if that is complete. A note without a queue stays, because any other queue may still need it. So does a fix whose
    signature covers several causes. GUI thread. */
void migrateSignatures(DecisionStore &store, const DecisionScope &scope, const QString &queue,
                       const FailureHistory &history);

} // namespace dlo
