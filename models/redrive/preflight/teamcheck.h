// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"
#include "redrive/team/runprogress.h"

namespace dlo {

//! Whether colleagues have claimed the messages or wait to send them, and whether that can be known.
class TeamCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override { m_rows.push_back(message.row); }
    //! The run would claim these too, such as those that the colleague has just sent.
    void addRefused(const CheckedMessage &message) override { add(message); }
    QCoro::Task<> finish() override;

private:
    QCoro::Task<> findWaitingRuns(std::vector<RunProgress> runs);

    Finding::Rows m_rows;
};

} // namespace dlo
