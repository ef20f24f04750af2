// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! Copies that go into a partition which is already known to be blocked. Makes no request.
class BlockageCheck final : public PreflightCheck
{
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    QHash<std::pair<QString, QString>, QList<std::size_t>> m_byPartition; //!< indexes of PreflightContext::blockages
    QMap<std::size_t, Finding::Rows> m_rows; //!< by such an index
};

} // namespace dlo
