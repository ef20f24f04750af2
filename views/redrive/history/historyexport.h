// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/shownhistory.h"

namespace dlo {

class RedriveRunner;

struct HistoryExport
{
    ShownHistory shown = {};
    //! Those of its runs that this window has started. They know the messages that they have left out, which the
    //! journal lacks.
    QList<QPointer<RedriveRunner>> liveRuns = {};
};

//! Writes a HistoryCsv, and returns the number of its rows. A stop or an error leaves \a path as it was. GUI thread.
QCoro::Task<Result<qint64>> exportHistory(QPointer<JournalArchive> archive, HistoryExport what, QString path,
                                          std::stop_token stop, std::function<void(qint64 done, qint64 all)> progress);

} // namespace dlo
