// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

//! Finds the messages with long numbers whose stored bytes a run could not get: see storedbytes::apply().
class RoundingCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(RoundingCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    //! The failure times and rows of one group in one partition. A group fails in the order of the partition.
    using Failures = std::vector<std::pair<EpochMs, quint32>>;

    QCoro::Task<> findExpired();
    QCoro::Task<bool> isExpired(quint32 row);

    QHash<std::pair<QString, QString>, Failures> m_unchecked;
    int m_lookups = 0;
    Finding::Rows m_rounded;
};

} // namespace dlo
