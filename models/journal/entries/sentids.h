// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QCoroTask>
#include <QPointer>
#include <QSet>
#include <QStringList>

namespace dlo {

class Journal;

//! Those of the transaction \a ids that this journal has sent to \a broker (JournalEntry), or may have.
QCoro::Task<Result<QSet<QString>>> sentIds(QPointer<Journal> journal, QString broker, QStringList ids);

} // namespace dlo
