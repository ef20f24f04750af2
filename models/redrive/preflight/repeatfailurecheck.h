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

    //! Finds the week's copies among the listed messages, also those without our headers, and tells the journal.
    static QCoro::Task<Result<void>> recordFailures(std::shared_ptr<PreflightContext> context);

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Target
    {
        Finding::Rows all = {};
        Finding::Rows needingPolicy = {}; //!< the broker dead-lettered them, so their consumer does not move failures
        Finding::Rows dropping = {}; //!< CheckedMessage::dropsSecondFailure
    };

    QCoro::Task<> checkRecentRedrives();
    QCoro::Task<> searchForCopies(std::set<RedriveId> redrives);
    QCoro::Task<> checkWayBack(QString queue, const Target *target);

    Finding::Rows m_looping;
    Finding::Rows m_returned; //!< copies that a remembered decision would send again
    RecentRedrives::Query m_recent;
    QMap<QString, Target> m_targets;
};

} // namespace dlo
