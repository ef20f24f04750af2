// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/history/redrivesummary.h"

#include <QObject>
#include <QTimer>

namespace dlo {

//! Keeps redrivesummary::latest() of one broker up to date as the journal changes. GUI thread.
class LatestRedrive final : public QObject
{
    Q_OBJECT
public:
    LatestRedrive(Journal &journal, QObject *parent);

    void setBroker(const QString &broker, const QString &queue = {}); //!< an empty broker: none
    void includeServerSide() { m_serverSide = redrivesummary::ServerSide::Included; }
    //! Reads nothing while suspended: a run in progress needs the journal and knows its own counts.
    void setSuspended(bool suspended);
    //! For changes that Journal::changed() does not report, such as a stored check.
    void refresh();
    [[nodiscard]] const std::optional<RedriveSummary> &summary() const { return m_summary; }
    //! redrivesummary::unsettled(), apart from summary(). Only without a queue.
    [[nodiscard]] const std::vector<RedriveSummary> &unsettled() const { return m_unsettled; }

Q_SIGNALS:
    void changed();

private:
    QCoro::Task<void> read();

    QPointer<Journal> m_journal;
    QString m_broker;
    QString m_queue;
    redrivesummary::ServerSide m_serverSide = redrivesummary::ServerSide::Excluded;
    std::optional<RedriveSummary> m_summary;
    std::vector<RedriveSummary> m_unsettled;
    QTimer m_soon;
    QTimer m_poll; //!< for other processes
    bool m_isSuspended = false;
    bool m_isReading = false;
};

} // namespace dlo
