// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockageprobe.h"
#include "base/core/requestscheduler.h"

#include <QPointer>

namespace dlo {

class Broker;
class Session;

//! Finds the blocked consumer groups of a connection. Only reads, and reports no errors. GUI thread.
class BlockageWatch final : public QObject
{
    Q_OBJECT
public:
    explicit BlockageWatch(Session &session);

    void start(); //!< makes no request before this
    //! Checks now, unless a check is in progress.
    QCoro::Task<void> check();
    //! Replaces the broker's probe until the connection is opened again.
    void setProbe(std::shared_ptr<BlockageProbe> probe);

    [[nodiscard]] const std::vector<Blockage> &blockages() const { return m_report.blocked; } //!< longest first
    //! Those of \a queue and, for a DLQ, of its sources. An empty name matches all. Longest first.
    [[nodiscard]] std::vector<Blockage> of(const QString &queue, const QString &group = {}) const;
    [[nodiscard]] const BlockageReport &report() const { return m_report; }
    [[nodiscard]] bool isSupported() const;
    [[nodiscard]] bool isDenied() const; //!< the credential or the broker's version does not allow the check
    QCoro::Task<Result<BlockingMessage>> message(Blockage blockage, qint64 skip = 0); //!< see BlockageProbe

Q_SIGNALS:
    void changed(); //!< also after each check while a group is blocked, because its duration has grown
    void checked(); //!< report() is current

private:
    void followSession();
    void setReport(BlockageReport report);

    Session &m_session;
    QPointer<Broker> m_broker;
    std::shared_ptr<BlockageProbe> m_probe;
    BlockageReport m_report;
    ScheduledJob m_job;
    EpochMs m_checkedAt = 0;
    bool m_isChecking = false;
    bool m_isDenied = false;
};

} // namespace dlo
