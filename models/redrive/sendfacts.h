// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "core/secret.h"
#include "redrive/republishrules.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>
#include <QStringList>

namespace dlo {

//! What is known of a push before anything is asked.
struct SendFacts
{
    QString transactionId = {}; //!< see transactionid.h
    QStringList otherTransactionIds = {}; //!< of the same push: under the other IdScheme, and of earlier versions
    QString refusal = {}; //!< of Broker::Refusal, a HeaderProblem or maskmarker; empty: there is none
    qsizetype refusalOffset = -1; //!< Broker::Refusal::offset
    qsizetype bytes = 0; //!< as Broker::accepts() counts them
    OutgoingMessage message = {};
};

//! Of a request that pushes. \a key: Journal::idKey(). Any thread; a long payload takes its time.
[[nodiscard]] SendFacts sendFacts(const RedriveRequest &request, const Capabilities &can,
                                  const Broker::PayloadCheck &check, const Secret &key,
                                  const RepublishRules &republish = {});

} // namespace dlo
