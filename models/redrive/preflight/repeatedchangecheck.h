// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redrive/preflight/earlierchanges.h"
#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

/*! Whether the plan's change would meet its own result. Remembered decisions apply a change that alters its own result
    only to messages that are evidently untouched. */
class RepeatedChangeCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(RepeatedChangeCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Facts
    {
        bool isAlteredAgain = false; //!< PreparedMessage::alteredAgain
        bool isCopy = false;
        ChangeTraces evidence = {};
    };
    [[nodiscard]] bool mayHaveChange(const Facts &facts, const EarlierChanges::Message &traced) const;

    std::vector<EarlierChanges::Message> m_messages;
    std::vector<Facts> m_facts; //!< of each of them
};

} // namespace dlo
