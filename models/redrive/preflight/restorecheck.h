// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! Whether a remembered decision would delete messages whose delete somebody has undone.
class RestoreCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    Finding::Rows m_restored; //!< by their own IDs and marks
    Finding::Rows m_others;
};

} // namespace dlo
