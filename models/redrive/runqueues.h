// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"

#include <QCoroTask>
#include <QPointer>
#include <QSet>
#include <QString>

#include <utility>

namespace dlo {

class Journal;

/*! The queues and consumer groups, as pairs, of the messages that \a run has worked on so far. Reads the journal in
   short pieces, so that a long run does not hold up writes. Errors: those of the journal; Cancelled. GUI thread. */
QCoro::Task<Result<QSet<std::pair<QString, QString>>>> queuesOfRun(QPointer<Journal> journal, qint64 run);

} // namespace dlo
