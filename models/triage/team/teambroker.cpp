// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teambroker.h"

#include "base/core/accessmanager.h"
#include "brokers/descriptor.h"
#include "brokers/brokerregistry.h"
#include "session/profileentry.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo {

TeamBroker TeamBroker::of(const QString &key, const QString &identity, const ConnectionProfile *profile)
{
    QStringList words = key.section(" #"_L1, 0, 0).split(u' ');
    if (words.size() > 2 && descriptorFor(words.first()).sharesAddress())
        words.removeAt(2);
    return {words.join(u' '), BrokerIdentity::fromString(identity),
            profile && !profile->temporary ? std::optional(profile->environment) : std::nullopt};
}

TeamBroker TeamBroker::fromString(const QString &text)
{
    const QJsonArray parts = QJsonDocument::fromJson(text.toUtf8()).array();
    return {parts.at(0).toString(), BrokerIdentity::fromString(parts.at(1).toString()),
            profileentry::environmentNamed(parts.at(2).toString())};
}

QString TeamBroker::toString() const
{
    const QString environmentName = environment ? profileentry::environments.at(size_t(*environment)) : ""_L1;
    return QString::fromUtf8(
        QJsonDocument(QJsonArray{address, identity.toString(), environmentName}).toJson(QJsonDocument::Compact));
}

BrokerIdentity::Match TeamBroker::compare(const TeamBroker &other) const
{
    using enum BrokerIdentity::Match;
    const auto word = [](const TeamBroker &broker, int at) { return broker.address.section(u' ', at, at); };
    const BrokerDescriptor &kind = descriptorFor(word(*this, 0));
    const QUrl ours(word(*this, 1));
    const QUrl theirs(word(other, 1));
    const auto byIdentity = identity.compare(other.identity);
    if (word(*this, 0) != word(other, 0) || address.section(u' ', 2) != other.address.section(u' ', 2)
        || kind.virtualHost(ours) != kind.virtualHost(theirs) || byIdentity == Different)
        return Different;

    const bool isLocal = isLoopback(ours.host()) || isLoopback(theirs.host());
    if (address == other.address && !isLocal)
        return Same;
    if (kind.sharesAddress() && !isLocal) // an account has queues in many regions
        return Different;
    if (!kind.sharesAddress() && !identity.id.isEmpty() && identity.id == other.identity.id)
        return Same;
    const bool environmentsAgree = !environment || !other.environment || environment == other.environment;
    return environmentsAgree && (byIdentity == Same || address == other.address) ? Same : Unknown;
}

} // namespace dlo
