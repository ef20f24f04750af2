// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

#include <QRegularExpression>
#include <QSet>

namespace dlo {

//! The queues that a user means by names and wildcards. A queue whose name is the text itself always wins.
struct QueueSelection
{
    struct Term
    {
        QString text = {}; //!< as given
        QStringList queues = {}; //!< what it matches, by canonical name
        bool isWildcard = false;
        QRegularExpression pattern = {}; //!< of the text
    };
    std::vector<Term> terms = {};
    std::vector<Queue> queues = {}; //!< each once, in the broker's order; all of them without terms
    QSet<QString> listedNames = {}; //!< before the terms were applied
    QSet<QString> policyDlqs = {}; //!< of the redrive policies that coversByPattern(), by their source or their DLQ
    QStringList futureDlqs = {}; //!< Queue::futureDlq of the listed queues
    std::optional<Error> listGap = std::nullopt; //!< BrokerInfo::listGap() of the listing

    [[nodiscard]] bool isNamed(const QString &queue) const; //!< not only through a wildcard
    [[nodiscard]] bool coversByPattern(const QString &queue) const; //!< a wildcard matches it, or there are no terms
};

//! In \a texts, "*" matches any text and "?" one character. Without those, only the named queues are requested.
QCoro::Task<Result<QueueSelection>> selectQueues(Broker *broker, QStringList texts);

//! \a queue, and those whose failures pass through it or end in it.
[[nodiscard]] QSet<QString> queuesFeeding(const std::vector<Queue> &queues, const QString &queue);

} // namespace dlo
