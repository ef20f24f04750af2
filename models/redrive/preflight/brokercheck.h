// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! The broker's own ActionPreview, if it has one.
class BrokerCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    QCoro::Task<> findConsumed();

    Finding::Rows m_rows;
};

} // namespace dlo
