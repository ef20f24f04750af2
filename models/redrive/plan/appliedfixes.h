// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/plan/savedplan.h"

#include <QPointer>

/*! Records which fix was sent for which failure cause, so that it can be offered again once it has held. Lookups and
    whole payloads are not recorded. A failure only loses that offer. \c broker is JournalEntry::broker. GUI thread. */
namespace dlo::appliedfixes {

//! False if \a letter is known to have failed in another queue than \a destination. Any thread.
[[nodiscard]] bool returnsToConsumer(const DeadLetter &letter, const QString &destination);

QCoro::Task<> recordRun(QPointer<Journal> journal, QString broker, qint64 run, SavedPlan plan, RepublishRules rules);
//! For the latest republish of \a letter outside a run.
QCoro::Task<> recordSingle(QPointer<Journal> journal, QString broker, LetterKey letter, QString cause, Change change);

} // namespace dlo::appliedfixes
