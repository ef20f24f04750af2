// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "core/result.h"
#include "redrive/frozenletters.h"

#include <QCoroTask>
#include <QPointer>
#include <QSet>
#include <QString>

#include <memory>
#include <utility>
#include <vector>

namespace dlo {

class Journal;

//! What the journal knows beforehand of the letters of a plan, at \a broker (JournalEntry). GUI thread; errors of the
//! journal.
namespace planasks {

using Groups = QSet<std::pair<QString, QString>>; //!< queue and group
[[nodiscard]] Groups groupsOf(const FrozenLetters &letters);

//! How many of them were sent, or may have been, by whichever action and edited or not.
QCoro::Task<Result<qsizetype>> sentBefore(QPointer<Journal> journal, QString broker, FrozenLetters letters);

//! True while a purge of one of \a groups is under way, here or in another process.
QCoro::Task<Result<bool>> isBeingPurged(QPointer<Journal> journal, QString broker, Groups groups);

} // namespace planasks

} // namespace dlo
