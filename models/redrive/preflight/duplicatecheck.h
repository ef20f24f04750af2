// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! Whether a broker crash can deliver a message twice.
class DuplicateCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Twins
    {
        Finding::Rows rows = {};
        bool mayRecur = false; //!< PreparedMessage::mayRecur
    };
    QCoro::Task<bool> mayHaveRestartedSince(EpochMs time);

    QHash<QString, Twins> m_twins; //!< identical messages, by Broker::Twins::content
    QMap<EpochMs, bool> m_restarts; //!< the answers so far
};

} // namespace dlo
