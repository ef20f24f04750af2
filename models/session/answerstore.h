// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"
#include "brokers/queueanswers.h"

#include <QStringList>

namespace dlo {

//! Selects the stored decisions, notes and answers of one connection.
struct DecisionScope
{
    QStringList connections = {}; //!< profile IDs. The first gets new notes and answers.
    QString broker = {}; //!< as in PlanHead; it gets new decisions
    BrokerIdentity identity = {};
    bool isKept = true; //!< otherwise its changes stay in memory

    [[nodiscard]] bool has(const QString &scope) const
    {
        return !scope.isEmpty() && (scope == broker || connections.contains(scope));
    }
};

//! Where the runs of a session find what users have answered about its queues.
class AnswerStore
{
public:
    virtual ~AnswerStore() = default;

    [[nodiscard]] virtual QueueAnswers answers(const DecisionScope &scope) const = 0;
    virtual void setAnswers(const DecisionScope &scope, const QueueAnswers &added, const QueueAnswers &removed = {})
        = 0;
};

} // namespace dlo
