// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokeridentity.h"

#include "brokers/adaptererrors.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto composedIdentity = "cluster:"_L1;
constexpr qsizetype storedMembers = 8; //!< nodes, one of which must still be in the cluster

//! A member that is named by its address says nothing about its host's name.
bool mayBeNode(const QString &member, const QString &node)
{
    static const QRegularExpression address(uR"(@(localhost|\d+([.-]\d+){3}.*)\z)"_s);
    return member.contains(address) && member.section(u'@', 0, 0) == node.section(u'@', 0, 0);
}

} // namespace

BrokerIdentity BrokerIdentity::fromString(const QString &stored)
{
    QStringList parts = stored.mid(composedIdentity.size()).split(u'/');
    if (!stored.startsWith(composedIdentity) || parts.size() < 2)
        return {.id = stored};
    for (QString &part : parts)
        part = QUrl::fromPercentEncoding(part.toUtf8());
    return {.id = parts.at(0), .name = parts.at(1), .members = parts.mid(2)};
}

QString BrokerIdentity::toString() const
{
    if (name.isEmpty() && members.value(0).isEmpty())
        return id;
    QStringList parts = QStringList{id, name} + members.mid(0, storedMembers);
    for (QString &part : parts)
        part = QString::fromLatin1(QUrl::toPercentEncoding(part, "@"));
    return composedIdentity + parts.join(u'/');
}

QString BrokerIdentity::label() const
{
    if (!name.isEmpty() || isEmpty())
        return name.isEmpty() ? node : name;
    return members.isEmpty() ? id : members.constFirst();
}

bool BrokerIdentity::hasNode(const QString &nodeName) const
{
    return std::ranges::any_of(members, [sought = QString(nodeName + u'.')](const QString &member) {
        const QString whole = member + u'.';
        return sought.startsWith(whole, Qt::CaseInsensitive) || whole.startsWith(sought, Qt::CaseInsensitive);
    });
}

BrokerIdentity::Match BrokerIdentity::compare(const BrokerIdentity &other) const
{
    if (!id.isEmpty() && !other.id.isEmpty())
        return id == other.id ? Match::Same : Match::Different;
    if (isEmpty() || other.isEmpty())
        return Match::Unknown;
    if (name != other.name) // every user sees it, so having none is a difference too
        return Match::Different;
    if (members.isEmpty() || other.members.isEmpty())
        return name.isEmpty() ? Match::Unknown : Match::Same;
    return std::ranges::find_first_of(members, other.members) != members.end() ? Match::Same : Match::Different;
}

bool BrokerIdentity::contradicts(const QString &stored) const
{
    if (stored.isEmpty())
        return false;
    // Every message of a run asks with the same text.
    thread_local std::pair<QString, BrokerIdentity> parsed;
    if (parsed.first != stored)
        parsed = {stored, fromString(stored)};
    if (const BrokerIdentity &expected = parsed.second; isEmpty() && !node.isEmpty()) {
        const auto mayBeThis = [this](const QString &member) { return mayBeNode(member, node); };
        return !expected.name.isEmpty()
            || (!expected.members.isEmpty() && !expected.hasNode(node)
                && std::ranges::none_of(expected.members, mayBeThis));
    }
    // A broker that is known by an ID alone reports it to every user.
    return stored.startsWith(composedIdentity) ? compare(parsed.second) == Match::Different : stored != id;
}

Error otherClusterError(const BrokerIdentity &expected, const BrokerIdentity &actual)
{
    const auto text = expected.label() == actual.label() ? &BrokerIdentity::toString : &BrokerIdentity::label;
    return adapter::rejected(ErrorCode::OtherCluster, (expected.*text)() + u'\n' + (actual.*text)());
}

} // namespace dlo
