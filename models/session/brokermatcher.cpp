// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/brokermatcher.h"

#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "base/core/accessmanager.h"
#include "session/brokerkey.h"

#include <QCryptographicHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using IdentityMatch = BrokerIdentity::Match;

//! In the key of each further broker at one address, before a hash of its identity.
constexpr auto furtherBroker = " #"_L1;

BrokerIdentity boundIdentity(const ConnectionProfile &profile)
{
    return BrokerIdentity::fromString(profile.options.value(accountOption));
}

QUrl addressInKey(const QString &key)
{
    return QUrl(key.section(u' ', 1, 1));
}

} // namespace

BrokerMatcher::BrokerMatcher(ConnectionProfile profile, std::vector<ConnectionProfile> saved,
                             const std::optional<BrokerIdentity> &found)
    : m_profile(std::move(profile))
    , m_saved(std::move(saved))
    , m_addressKey(brokerKey(m_profile))
    , m_identity(found && !found->isEmpty() ? *found : boundIdentity(m_profile))
    , m_isUnconfirmed(found && found->isEmpty())
{ }

bool BrokerMatcher::followsIdentity() const
{
    return !m_identity.isEmpty() && isComparable(m_addressKey);
}

QString BrokerMatcher::journalKey(const std::vector<KnownBroker> &known) const
{
    if (!followsIdentity())
        return m_addressKey;
    const bool isContested = std::ranges::any_of(known, [this](const KnownBroker &each) {
        return each.key == m_addressKey && m_identity.contradicts(each.identity);
    });
    const auto rank = [&](const KnownBroker &each) { return rankOf(each, isContested); };
    if (const auto best = std::ranges::max_element(known, {}, rank); best != known.end() && rank(*best) > 0)
        return best->key;
    if (!isContested)
        return m_addressKey;
    const QByteArray hash = QCryptographicHash::hash(m_identity.toString().toUtf8(), QCryptographicHash::Sha256);
    return m_addressKey + furtherBroker + QString::fromLatin1(hash.first(4).toHex());
}

//! 0: another broker. One broker can have several keys, because earlier releases went by the address alone.
int BrokerMatcher::rankOf(const KnownBroker &broker, bool isContested) const
{
    const bool isOwnConnection = !m_profile.temporary && broker.connection == m_profile.id;
    const bool isHere = isAtAddress(broker.key);
    const bool isSame = isComparable(broker.key)
        && m_identity.compare(BrokerIdentity::fromString(broker.identity)) == IdentityMatch::Same;
    // A connection that was rebound keeps its history, and so does one whose address was edited.
    const bool belongs = isHere ? isSame || isOwnConnection || (broker.key == m_addressKey && !isContested)
                                : isSame && (isOwnConnection || matches(broker.key, broker.identity));
    if (!belongs)
        return 0;
    return 1 + (broker.hasUnfinishedWork && !m_identity.contradicts(broker.identity) ? 4 : 0) + (isHere ? 2 : 0)
        + (isSame ? 1 : 0);
}

bool BrokerMatcher::isAtAddress(const QString &key) const
{
    return key.section(furtherBroker, 0, 0) == m_addressKey;
}

bool BrokerMatcher::matches(const QString &key, const QString &identity) const
{
    if (isAtAddress(key))
        return m_identity.isEmpty() || !m_identity.contradicts(identity);
    const auto recorded = BrokerIdentity::fromString(identity);
    return isSameCluster(key, recorded) && (hasSameId(recorded) || !isSavedAsOtherEnvironment(key));
}

bool BrokerMatcher::mayMatch(const QString &key, const QString &identity) const
{
    return isAtAddress(key) || (!identity.isEmpty() && isComparable(key));
}

bool BrokerMatcher::mayShareBroker(const ConnectionProfile &other) const
{
    if (other.kind != m_profile.kind)
        return false;
    const BrokerDescriptor &broker = descriptorFor(m_profile.kind);
    const bool isRuledOut = m_identity.compare(boundIdentity(other)) == IdentityMatch::Different;
    if (broker.sharesAddress()) // the client refuses credentials for another account than the bound one
        return !isRuledOut;
    // The other connection's cluster may have been rebuilt at its address.
    return brokerKey(other) == m_addressKey || isSameCluster(brokerKey(other), boundIdentity(other))
        || ((!isRuledOut || m_isUnconfirmed) && broker.mayBeAliases(m_profile.endpoint({}), other.endpoint({})));
}

std::vector<ConnectionProfile> BrokerMatcher::inheritedLocks() const
{
    const auto applies = [this](const ConnectionProfile &other) {
        if (other.id == m_profile.id || !isProtected(other) || !m_profile.instance.isEmpty())
            return false;
        if (m_profile.temporary)
            return mayShareBroker(other);
        if (other.environment != Environment::Production || m_profile.environment == Environment::Production)
            return false;
        // A second connection for writing is deliberate. A staging one that reaches production is a wrong tunnel.
        const bool isToldApart = m_identity.compare(boundIdentity(other)) == IdentityMatch::Different;
        return brokerKey(other) == m_addressKey
            && (m_isUnconfirmed || (m_profile.environment == Environment::Staging && !isToldApart));
    };
    std::vector<ConnectionProfile> locks;
    std::ranges::copy_if(m_saved, std::back_inserter(locks), applies);
    return locks;
}

//! An account has queues in many regions, so it does not identify a broker.
bool BrokerMatcher::isComparable(const QString &key) const
{
    const BrokerDescriptor &broker = descriptorFor(m_profile.kind);
    return key.section(u' ', 0, 0) == m_profile.kind && !broker.sharesAddress() && m_profile.instance.isEmpty()
        && broker.virtualHost(addressInKey(key)) == broker.virtualHost(m_profile.url)
        && key.section(furtherBroker, 0, 0).section(u' ', 2) == m_addressKey.section(u' ', 2);
}

bool BrokerMatcher::isSameCluster(const QString &key, const BrokerIdentity &identity) const
{
    return isComparable(key) && m_identity.compare(identity) == IdentityMatch::Same
        && (hasSameId(identity) || isLoopback(m_profile.url.host()) || isLoopback(addressInKey(key).host()));
}

bool BrokerMatcher::hasSameId(const BrokerIdentity &identity) const
{
    return !identity.id.isEmpty() && identity.id == m_identity.id;
}

bool BrokerMatcher::isSavedAsOtherEnvironment(const QString &key) const
{
    const auto environmentsAt = [this](const QString &address) {
        QSet<int> found;
        for (const ConnectionProfile &each : m_saved) {
            if (!each.temporary && brokerKey(each) == address)
                found.insert(int(each.environment));
        }
        return found;
    };
    const QSet<int> ours = environmentsAt(m_addressKey);
    const QSet<int> theirs = environmentsAt(key.section(furtherBroker, 0, 0));
    return !ours.isEmpty() && !theirs.isEmpty() && !ours.intersects(theirs);
}

} // namespace dlo
