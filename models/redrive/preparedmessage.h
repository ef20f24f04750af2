// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/secret.h"
#include "redrive/republishrules.h"
#include "journal/redriveresult.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>
#include <QStringList>

namespace dlo {

//! The message that a request sends. Dialogs, dry runs and runs all get it from prepareMessage().
struct PreparedMessage
{
    PushItem item = {}; //!< exactly what Broker::push() is given
    OutgoingMessage content = {}; //!< how it follows from the dead letter
    QStringList otherTransactionIds = {}; //!< of the same push: under the other IdScheme, and of earlier versions
    QString originPrefix = {}; //!< JournalEntry::originPrefix
    LetterRefusal refusal = {};
    qsizetype refusalOffset = -1; //!< Broker::Refusal::offset
    qsizetype bytes = 0; //!< as Broker::accepts() counts them
    QByteArrayList alteredAgain = {}; //!< the changedPaths() of RedriveRequest::changedTwice
    /*! A remembered decision sends a message that has no ID and no time. An identical one that was sent and deleted
        earlier is then another occurrence of the job, unless the broker has restarted: see DuplicateCheck. */
    bool mayRecur = false;

    [[nodiscard]] bool isRefused() const { return refusal.code != VerdictCode::None; }
};

//! The paths that earlier redrives have changed in a way that must not be repeated, as \a headers record them.
[[nodiscard]] QByteArrayList recordedChanges(const std::vector<Header> &headers);

//! Of a request that pushes. \a key: Journal::idKey(). Any thread; a long payload takes its time.
[[nodiscard]] PreparedMessage prepareMessage(const RedriveRequest &request, const Capabilities &can,
                                             const Broker::PayloadCheck &check, const Secret &key,
                                             const RepublishRules &republish = {});

//! For the action, destination and transaction ID of \a verdict. Recovery repeats a push with this.
[[nodiscard]] PushItem pushItemOf(const Verdict &verdict, const DeadLetter &letter, QByteArray payload,
                                  std::vector<Header> headers);

} // namespace dlo
