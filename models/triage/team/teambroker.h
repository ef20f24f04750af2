// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"
#include "session/connectionprofile.h"

namespace dlo {

//! A broker as one member names it to the team: without anything that is local to that computer. A value; any thread.
struct TeamBroker
{
    QString address = {}; //!< brokerKey() without the connection's ID
    BrokerIdentity identity = {};
    std::optional<Environment> environment = std::nullopt; //!< of a saved connection

    //! \a key and \a identity as the journal has them. \a profile may be null.
    [[nodiscard]] static TeamBroker of(const QString &key, const QString &identity, const ConnectionProfile *profile);
    [[nodiscard]] static TeamBroker fromString(const QString &text);
    [[nodiscard]] QString toString() const;

    /*! History and decisions are shared only if that is Same. Claims hold unless it is Different. A restored backup
        has the names and queue IDs of its original, so without an ID the environments must agree too. */
    [[nodiscard]] BrokerIdentity::Match compare(const TeamBroker &other) const;
    [[nodiscard]] bool isSameAs(const TeamBroker &other) const { return compare(other) == BrokerIdentity::Match::Same; }
};

//! One of our connections.
struct TeamAttachment
{
    ConnectionProfile profile = {};
    TeamBroker broker = {};
    QString key = {}; //!< JournalEntry::broker
    QString owner = {}; //!< the scope of its notes and answers
    QStringList connections = {}; //!< DecisionScope::connections
    bool isProbed = false;
};

} // namespace dlo
