// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! The dead letters outside the plan that its removals take along, or would if guardRemoval() let them.
class SideEffectCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    void addRefused(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Affected
    {
        Finding::Rows rows = {};
        QMap<QString, qsizetype> groups = {};
    };

    Affected m_lost; //!< their groups get no copy
    Affected m_copied;
    Finding::Rows m_otherMessages;
    Finding::Rows m_unchecked;
};

} // namespace dlo
