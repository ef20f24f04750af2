// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/sharing/deeplink.h"

#include "brokers/brokeridentity.h"
#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "payload/fields/maskmarker.h"
#include "messages/diagnosis/cause/causekey.h"
#include "messages/diagnosis/migration/signatures.h"
#include "messages/groups/maskedgroups.h"
#include "messages/groups/searchline.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct LinkParameter
{
    QLatin1StringView name;
    QString DeepLink::*member;
};

// The queue comes last, so that a link that was cut never stands for more messages than the whole one.
constexpr std::array linkParameters{
    LinkParameter{"broker"_L1, &DeepLink::address},  LinkParameter{"scope"_L1, &DeepLink::scope},
    LinkParameter{"account"_L1, &DeepLink::account}, LinkParameter{"name"_L1, &DeepLink::name},
    LinkParameter{"message"_L1, &DeepLink::message}, LinkParameter{"cause"_L1, &DeepLink::cause},
    LinkParameter{"filter"_L1, &DeepLink::filter},   LinkParameter{"group"_L1, &DeepLink::group},
    LinkParameter{"queue"_L1, &DeepLink::queue}};

QString firstLinkIn(QString text)
{
    // In angle brackets, mail may have wrapped and quoted it (RFC 3986, appendix C).
    static const QRegularExpression bracketed(uR"(<dlo://(?:[^<>\n]|\n(?:[> ]+(?=[^\s>]))?)*+>)"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression wrapping(uR"(\n[> ]+(?=.)|\s)"_s);
    if (const auto match = bracketed.match(text); match.hasMatch())
        text.replace(match.capturedStart(), match.capturedLength(), match.captured().remove(wrapping));
    static const QRegularExpression link(u"(?:\\A|[\\s<(\\[|`])(dlo://[^\\s<>()\\[\\]|`\"]*)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    return link.match(text).captured(1);
}

bool isTrailingPunctuation(QChar c)
{
    return u".,;:!?_~"_s.contains(c);
}

} // namespace

DeepLink DeepLink::to(const ConnectionProfile &profile)
{
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    // Nodes and queues may be replaced while a link stays in its ticket, so only a plain ID goes into it.
    const QString bound = profile.options.value(accountOption);
    return {.kind = profile.kind,
            .address = broker.addressKey(profile.url),
            .scope = broker.scopeKey(profile.options),
            .account = BrokerIdentity::fromString(bound).id == bound ? bound : QString(),
            .name = profile.name};
}

bool DeepLink::isIn(const QString &text)
{
    return !firstLinkIn(text).isEmpty();
}

std::expected<DeepLink, QString> DeepLink::parse(const QString &text)
{
    QString whole = firstLinkIn(text).replace("&amp;"_L1, "&"_L1);
    if (whole.size() > longest)
        return std::unexpected(tr("The link is too long."));
    const bool isInSentence = !text.trimmed().startsWith("dlo:"_L1, Qt::CaseInsensitive);
    while (isInSentence && !whole.isEmpty() && isTrailingPunctuation(whole.back()))
        whole.chop(1);
    const QString incomplete = tr("The link is incomplete. Copy all of it, and put it in quotes on the command line.");
    DeepLink link{.kind = whole.section(u'?', 0, 0).section(u'/', 2, 2).toLower()};
    QSet<QString> seen;
    const QStringList parameters = whole.section(u'?', 1).split(u'&', Qt::SkipEmptyParts);
    for (const QString &parameter : parameters) {
        const QString name = parameter.section(u'=', 0, 0);
        const QString value = QUrl::fromPercentEncoding(parameter.section(u'=', 1).toUtf8());
        if (value.isEmpty() || seen.contains(name))
            return std::unexpected(incomplete);
        // Ignoring one could select more messages than the sender meant.
        const auto *const known = std::ranges::find(linkParameters, name, &LinkParameter::name);
        if (known == linkParameters.end())
            return std::unexpected(
                tr("The link has the unknown parameter “%1”. It may be from a newer version.").arg(name.left(40)));
        seen.insert(name);
        link.*known->member = value;
    }
    if (link.address.isEmpty() || (link.queue.isEmpty() && !(link.message + link.cause + link.group).isEmpty()))
        return std::unexpected(incomplete);
    if (descriptorFor(link.kind).id() != link.kind)
        return std::unexpected(tr("The link is for the unknown broker type “%1”.").arg(link.kind.left(40)));
    return link;
}

QString DeepLink::toString() const
{
    // All is encoded, because ticket systems would make a link of a readable address.
    QByteArrayList parts;
    for (const auto &[parameter, member] : linkParameters) {
        if (!(this->*member).isEmpty())
            parts.append(QByteArrayView(parameter).toByteArray() + '=' + QUrl::toPercentEncoding(this->*member));
    }
    QByteArray query = parts.join('&');
    // Ticket systems leave it out of the link.
    if (!query.isEmpty() && isTrailingPunctuation(QLatin1Char(query.back())))
        query = query.chopped(1) + '%' + query.last(1).toHex().toUpper();
    return "dlo://"_L1 + kind + u'?' + QString::fromLatin1(query);
}

QString DeepLink::filterLine() const
{
    if (cause.isEmpty())
        return filter;
    QString clause = CauseKey::isVersioned(cause) ? searchline::ofCause(CauseKey::unversioned(cause))
                                                  : u"cause:="_s + searchline::quoted(linkedSignaturePrefix + cause);
    if (!CauseKey::isVersioned(cause) && cause.contains(maskmarker::text))
        clause = u"(cause:~%1 or %2)"_s.arg(searchline::quoted(maskedCausePattern(cause)), clause);
    return filter.isEmpty() ? clause : u"(%1) %2"_s.arg(filter, clause);
}

std::vector<ConnectionProfile> DeepLink::connections(const std::vector<ConnectionProfile> &saved) const
{
    const BrokerDescriptor &broker = descriptorFor(kind);
    const bool isShared = broker.sharesAddress();
    const QString typedAddress = broker.addressKey(broker.parseAddress(address).url); // of a link written by hand
    std::vector<ConnectionProfile> best;
    int bestRank = 1;
    for (const ConnectionProfile &profile : saved) {
        const DeepLink own = to(profile);
        const bool knowsAccounts = !account.isEmpty() && !own.account.isEmpty();
        if (own.kind != kind || own.scope != scope || profile.url.isLocalFile()
            || (knowsAccounts && account != own.account))
            continue;
        // Colleagues reach one cluster through different servers or tunnels.
        const int place = own.address == address || own.address == typedAddress ? 4
            : knowsAccounts && !isShared                                        ? 2
                                                                                : 0;
        const bool isSameName = own.name.compare(name, Qt::CaseInsensitive) == 0;
        if (place == 0 || (isShared && !knowsAccounts && !isSameName))
            continue;
        const int rank = place + (isSameName ? 1 : 0);
        if (rank > bestRank)
            best.clear();
        if (rank >= bestRank)
            best.push_back(profile);
        bestRank = std::max(rank, bestRank);
    }
    return best;
}

} // namespace dlo
