// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QCoroTask>

#include <vector>

namespace dlo {

class Journal;

//! A broker that the journal has actions of. A key occurs once for each identity and connection recorded with it.
struct KnownBroker
{
    QString key = {}; //!< JournalEntry::broker
    QString identity = {}; //!< JournalEntry::account
    QString connection = {};
    bool hasUnfinishedWork = false;
};

//! The most recently used first.
QCoro::Task<Result<std::vector<KnownBroker>>> knownBrokers(Journal *journal);
//! The same, without creating or migrating \a journalFile.
QCoro::Task<Result<std::vector<KnownBroker>>> knownBrokers(QString journalFile);
//! JournalEntry::account of the latest action of \a run.
QCoro::Task<Result<QString>> identityOfRun(Journal *journal, qint64 run);

} // namespace dlo
