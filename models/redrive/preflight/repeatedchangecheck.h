// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! Whether the plan changes a failed copy that is the result of the same change, as when a command is repeated.
class RepeatedChangeCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    std::vector<std::pair<RedriveLanes::Row, Slice>> m_copies; //!< with their payloads before the change
};

} // namespace dlo
