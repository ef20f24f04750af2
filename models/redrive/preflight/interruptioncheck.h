// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! How many outcomes a crash during the run can leave unknown.
class InterruptionCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage & /*message*/) override { ++m_messages; }
    QCoro::Task<> finish() override;

private:
    qsizetype m_messages = 0;
};

} // namespace dlo
