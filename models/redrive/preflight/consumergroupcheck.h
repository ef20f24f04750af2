// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/preflightcheck.h"

#include <QCoreApplication>

namespace dlo {

//! Who receives the copies, on brokers whose dead letters belong to consumer groups.
class ConsumerGroupCheck final : public PreflightCheck
{
    Q_DECLARE_TR_FUNCTIONS(ConsumerGroupCheck)
public:
    using PreflightCheck::PreflightCheck;

    void add(const CheckedMessage &message) override;
    QCoro::Task<> finish() override;

private:
    //! Hashes of IDs. A set of a million would stall the window, so finish() removes the repeats on a worker.
    using Messages = std::vector<size_t>;
    struct Target
    {
        Finding::Rows rows = {};
        Messages messages = {}; //!< one message has a row for each group that failed it
        QHash<QString, Messages> failedIn = {}; //!< the messages, by group
        QSet<QString> partitions = {};
        QMap<QString, Finding::Rows> rowsOfGroup = {}; //!< of those that go back to their queue
    };

    QCoro::Task<> checkConflation(const Target *target, ConsumerGroup group);
    void checkTarget(const QString &queue, const Target &target, const std::vector<ConsumerGroup> &groups);

    QMap<QString, Target> m_targets;
};

} // namespace dlo
