// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

//! Where the messages go, and what kinds of queue they come from and go to.
class DestinationCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(DestinationCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    struct Target
    {
        Finding::Rows elsewhere = {}; //!< those that are listed under another queue
        Finding::Rows plainTexts = {}; //!< CheckedMessage::isPlainText
        Finding::Rows movedPlainTexts = {}; //!< those of them that come from another queue
        bool isPlainTextAskedFor = true;
    };

    QCoro::Task<QueueRole> roleOf(QString queue);
    QCoro::Task<> checkRoles();
    void checkTarget(const QString &queue, const Target &target);

    QMap<QString, Finding::Rows> m_dlqs;
    QMap<QString, Target> m_targets;
    qsizetype m_withoutFailureData = 0;
    bool m_restoresWithoutSource = false;
};

} // namespace dlo
