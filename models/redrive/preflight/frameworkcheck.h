// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <stop_token>

namespace dlo {

//! The conventions on top of the broker: what known frameworks need, and failure data that no mapping reads.
class FrameworkCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

    //! Sets the proposal of \a report, and adds its finding. Refused messages count too. For a worker.
    static void proposeMapping(PreflightReport &report, const RedrivePlan &plan, const RepublishRules &rules,
                               const std::stop_token &stop);

private:
    std::map<const FindingType *, Finding::Rows> m_cautions;
    QMap<QString, qsizetype> m_replayedRetryState;
    Finding::Rows m_withRetryState;
};

} // namespace dlo
