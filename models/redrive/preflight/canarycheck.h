// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"
#include "verification/destinationcopies.h"

#include <map>

namespace dlo {

//! Whether the plan's canary could be verified.
class CanaryCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    std::map<QString, DestinationCopies> m_destinations;
    qsizetype m_sent = 0;
    bool m_isPolled = false;
};

} // namespace dlo
