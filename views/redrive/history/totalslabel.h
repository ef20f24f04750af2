// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/shownhistory.h"
#include "views/common/plainlabel.h"

#include <QDeadlineTimer>

namespace dlo {

//! The HistoryTotals of what the History page shows. objectName "historyTotals".
class TotalsLabel final : public PlainLabel
{
    Q_OBJECT
public:
    TotalsLabel(JournalArchive &archive, QWidget *parent);
    ~TotalsLabel() override;

    void setShown(const ShownHistory &shown); //!< counts at once, unless it is the same as before
    void refresh(); //!< counts again, the less often the longer that takes

private:
    QCoro::Task<> count();

    QPointer<JournalArchive> m_archive;
    std::optional<ShownHistory> m_shown;
    std::stop_source m_stop;
    QDeadlineTimer m_pause; //!< forever while it counts
};

} // namespace dlo
