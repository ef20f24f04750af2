// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"
#include "redrive/preflight/recentredrives.h"

#include <QCoreApplication>

namespace dlo {

//! Whether the messages are likely to fail again, and whether they would then reach a DLQ.
class RepeatFailureCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(RepeatFailureCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    QCoro::Task<> checkRecentRedrives();
    QCoro::Task<> searchForCopies(std::set<RedriveId> redrives);
    QCoro::Task<> checkWayBack(QString queue, bool needsPolicy);

    Finding::Rows m_looping;
    RecentRedrives::Query m_recent;
    //! By destination: the broker dead-lettered one of its messages, so its consumer does not move failures itself.
    QMap<QString, bool> m_needsPolicy;
    QSet<QString> m_dropping; //!< the destinations of messages with CheckedMessage::dropsSecondFailure
};

} // namespace dlo
