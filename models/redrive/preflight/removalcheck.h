// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

//! What removing the dead letters takes with it, and what the trash cannot bring back.
class RemovalCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(RemovalCheck)
public:
    explicit RemovalCheck(PreflightContext &context);

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    //! The payloads of which no copy would remain, and the messages whose removal loses them.
    struct Loss
    {
        qsizetype payloads = 0;
        Finding::Rows rows = {};
    };

    [[nodiscard]] bool hasDecrypted(const CheckedMessage &message) const;
    void addLoss(Loss &loss, const CheckedMessage &message, bool hasKey) const;

    bool m_encrypts = false; //!< TrashEncryption::encrypts()
    bool m_hasDecrypted = false;
    Loss m_withKey;
    Loss m_withoutKey;
    qsizetype m_processed = 0;
};

} // namespace dlo
