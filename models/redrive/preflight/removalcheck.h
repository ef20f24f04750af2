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
    [[nodiscard]] bool hasDecrypted(const CheckedMessage &message) const;

    bool m_encrypts = false; //!< TrashChoice::Encrypt
    qsizetype m_processed = 0;
};

} // namespace dlo
