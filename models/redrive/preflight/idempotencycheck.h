// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <map>

namespace dlo {

//! Finds the messages whose copies should keep their transaction IDs but cannot: see IdempotencyKeys.
class IdempotencyCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(IdempotencyCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Failures
    {
        Finding::Rows kept = {};
        Finding::Rows replaced = {};
        EpochMs firstAt = IdempotencyKeys::forever; //!< when the broker accepts the first and the last of \c replaced
        EpochMs lastAt = 0;
    };

    [[nodiscard]] QString whyReplaced(const Failures &failures) const;

    std::map<std::pair<QString, QString>, Failures> m_failures; //!< by queue and consumer group
};

} // namespace dlo
