// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queueselection.h"

#include <QPointer>

// One reading of what a Session polls: the depths that alerts see, and the rows of the consumer groups table. Messages
// are read only to count them by group, and only where reading has no effect.
namespace dlo {

struct SurveyedDepth
{
    enum class Gap : std::uint8_t
    {
        None,
        NotReported,
        NoSuchQueue,
        NoDlqMatches, //!< of a wildcard
        NotADlq,
        NoSuchGroup,
        RoleUncertain, //!< Queue::isRoleUncertain
        NoQueueList, //!< stands for the DLQs that could not be discovered
        NoRoute, //!< of a queue whose failed messages reach no DLQ
        TurnedOff, //!< of a queue that was not named, and that is set to have no DLQ
    };
    QString queue = {}; //!< the user's text, if it matches nothing
    QString group = {};
    std::optional<qint64> depth = std::nullopt; //!< set exactly if there is no gap
    Gap gap = Gap::None;
    std::optional<Error> error = std::nullopt; //!< why it was not reported
    std::optional<qint64> depthIfDlq = std::nullopt; //!< of a queue with Queue::isRoleUncertain
    bool isFull = false; //!< Queue::isFull: the depth is only a lower bound of what has failed
};

//! A listing examines only some queues of a large broker. Asking for the others by name continues with them.
QCoro::Task<> completeDiscovery(QPointer<Broker> broker, std::vector<Queue> *queues);

//! The DLQs of \a selection, and a gap for each term that names none. With \a group, only that group's dead letters.
QCoro::Task<Result<std::vector<SurveyedDepth>>> surveyDepths(Broker *broker, QueueSelection selection, QString group);

//! The groups of \a selection, or of the sources of its DLQs, by queue and name.
QCoro::Task<Result<std::vector<ConsumerGroup>>> surveyGroups(Broker *broker, QueueSelection selection);

} // namespace dlo
