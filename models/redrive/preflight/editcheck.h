// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

//! Which fields a change affects, and whether replacement payloads were damaged on the way.
class EditCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(EditCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    using Counts = QMap<QString, qsizetype>; //!< messages by path

    [[nodiscard]] static QString listOf(const Counts &counts);

    QHash<QByteArray, qsizetype> m_changed;
    Finding::Rows m_damaged;
    std::map<EditDamage::Kind, Counts> m_damage;
};

} // namespace dlo
