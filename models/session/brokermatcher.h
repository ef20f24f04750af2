// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"
#include "journal/entries/knownbrokers.h"
#include "session/connectionprofile.h"

namespace dlo {

/*! Decides which journal entries, plans and saved connections are about the broker of one connection.

    An equal ID settles that at any address. Names and queue IDs can be equal by chance: two deployments of one
    template, or a restored backup. They join two addresses only if one is local, as a tunnel's is, and the user has not
    saved the two as different environments. Pure, any thread. */
class BrokerMatcher
{
public:
    //! \a found: by a probe; without it, the identity that \a profile is bound to counts.
    BrokerMatcher(ConnectionProfile profile, std::vector<ConnectionProfile> saved,
                  const std::optional<BrokerIdentity> &found = std::nullopt);

    //! False: journalKey() is brokerKey(), whatever the journal holds.
    [[nodiscard]] bool followsIdentity() const;
    //! JournalEntry::broker for this connection: the key that the broker's earlier actions have, if there are any.
    [[nodiscard]] QString journalKey(const std::vector<KnownBroker> &known) const;

    [[nodiscard]] bool isAtAddress(const QString &key) const;
    //! Whether a plan or an entry with this \a key and \a identity is for this broker.
    [[nodiscard]] bool matches(const QString &key, const QString &identity) const;
    //! Before a probe: whether matches() could be true afterwards.
    [[nodiscard]] bool mayMatch(const QString &key, const QString &identity) const;

    //! Whether the saved connection \a other leads to this broker, or nothing rules that out.
    [[nodiscard]] bool mayShareBroker(const ConnectionProfile &other) const;
    /*! The other saved connections whose locks apply. An unsaved connection has those of all that mayShareBroker(), so
        that an address is no way around them. A saved one has only the lock of a production connection. */
    [[nodiscard]] std::vector<ConnectionProfile> inheritedLocks() const;

private:
    [[nodiscard]] bool isComparable(const QString &key) const;
    [[nodiscard]] bool isSameCluster(const QString &key, const BrokerIdentity &identity) const;
    [[nodiscard]] bool hasSameId(const BrokerIdentity &identity) const;
    [[nodiscard]] bool isSavedAsOtherEnvironment(const QString &key) const;
    [[nodiscard]] int rankOf(const KnownBroker &broker, bool isContested) const;

    ConnectionProfile m_profile;
    std::vector<ConnectionProfile> m_saved;
    QString m_addressKey;
    BrokerIdentity m_identity;
    bool m_isUnconfirmed = false; //!< the probe could not read the identity
};

} // namespace dlo
