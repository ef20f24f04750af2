// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"
#include "brokers/progress/destinationcopies.h"
#include "redrive/verification/verification.h"

#include <map>

namespace dlo {

//! What a canary and a paced run can see of the consumers.
class PacingCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(PacingCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    QCoro::Task<> checkConsumers();
    [[nodiscard]] static QString limitOf(const ConsumerBacklog &backlog);
    QCoro::Task<Result<void>> checkDestinations(std::chrono::milliseconds wait);
    void addObstacle(const Verification &obstacle);
    void addForecast(const ProgressForecast &forecast, std::chrono::milliseconds wait);

    std::map<QString, DestinationCopies> m_destinations;
    qsizetype m_sent = 0;
    bool m_isPolled = false;
};

} // namespace dlo
