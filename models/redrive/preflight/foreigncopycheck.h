// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/foreigncopies.h"
#include "redrive/preflight/preflightcheck.h"

namespace dlo {

//! The messages that someone else has already redriven: when that was, and where it could not be found out.
class ForeignCopyCheck final : public PreflightCheck
{
public:
    explicit ForeignCopyCheck(PreflightContext &context);

    //! Refuses the open ones among them, as the run would. The caller keeps this and its context alive.
    QCoro::Task<> refuseRedriven(std::shared_ptr<std::vector<CheckedMessage>> batch);
    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Redriven
    {
        Finding::Rows rows = {};
        EpochMs first = 0;
        EpochMs last = 0;
    };

    ForeignCopies m_copies;
    std::map<QString, Redriven> m_redriven; //!< by destination
    std::map<QString, Finding::Rows> m_unsearched; //!< by destination, after a transient error
    QStringList m_inDoubt; //!< destinations that get messages although they were not fully searched
};

} // namespace dlo
