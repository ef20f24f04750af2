// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitprobe.h"

#include "brokers/rabbitmq/rabbitletter.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitaddress.h"
#include "brokers/rabbitmq/rabbiterrortext.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/rabbitmq/rabbitsender.h"

#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

Capabilities capabilitiesWith(bool amqp, bool management)
{
    Capabilities can{.settlement = Settlement::Acknowledge,
                     .isSettledByMark = isInStream,
                     .identity = Identity::Weak,
                     .headers = amqpHeaderRules(),
                     .pushed = pushedCopyRules(),
                     .reading = ReadEffect::Received,
                     .deadLetterQueues = true,
                     .removesByReceipt = true,
                     .depthLagSeconds = 15, // up to 13 s with the default statistics intervals
                     .purgeSkipsUnacknowledged = true,
                     .marksDecrypted = true};
    can.listsInQueueOrder = true;
    can.hasExchanges = true;
    can.abilities.fill({Reason::NotOfThisBroker});
    for (const auto ability : {Ability::ListLetters, Ability::Depth})
        can.set(ability, Reason::None);
    // Only the management API tells a queue from a stream, which cannot be purged.
    for (const auto ability : {Ability::ListQueues, Ability::Purge})
        can.set(ability, management ? Reason::None : Reason::NoManagementApi);
    for (const auto ability : {Ability::Push, Ability::Remove})
        can.set(ability, amqp ? Reason::None : Reason::NoMessagingPort);
    return can;
}

Error unknownVhostError(const QString &vhost, QStringList visible, ErrorKind kind)
{
    constexpr qsizetype mostListed = 20;
    visible.removeAll(vhost); // administrators also see those in which they have no permissions
    visible.sort();
    if (visible.size() > mostListed)
        visible = visible.first(mostListed) << u"…"_s;
    visible.prepend(vhost);
    return {
        .kind = kind, .code = clienterror::unknownVhost, .serverText = visible.join(u'\n').left(Error::maxServerText)};
}

//! Behind a load balancer, the two ports may be served by different nodes.
bool areDifferentClusters(const ProbeResponses &responses, bool doubtful)
{
    const QString &one = responses.amqp->clusterName;
    const QString &other = responses.overview->clusterName;
    ClusterNames names;
    names.expect(responses.identity, other);
    return !one.isEmpty() && !other.isEmpty() && one != other && (doubtful || !names.check(one));
}

std::optional<Error> managementErrorOf(const BrokerEndpoint &endpoint, const ProbeResponses &responses)
{
    const auto &[amqp, overview, vhosts, identity] = responses;
    if (!overview) {
        const Error &error = overview.error();
        if (error.httpStatus == 401 && amqp)
            return Error{.kind = ErrorKind::Forbidden, .code = clienterror::managementLogin};
        return error;
    }
    if (amqp && areDifferentClusters(responses, isManagementUrlDoubtful(endpoint)))
        return Error{.kind = ErrorKind::Conflict,
                     .code = clienterror::otherCluster,
                     .serverText = amqp->clusterName + u'\n' + overview->clusterName};
    return std::nullopt;
}

//! Why the connection cannot go on with the management API alone.
std::optional<Error> refusalWithoutAmqp(const BrokerEndpoint &endpoint, const ProbeResponses &responses)
{
    const auto &[amqp, overview, vhosts, identity] = responses;
    const Error &error = amqp.error();
    const QString vhost = vhostOf(endpoint.url);
    if (error.code == amqperror::vhostRefused)
        return vhosts ? unknownVhostError(vhost, *vhosts, error.kind) : error;
    // With a doubtful URL, nothing shows that the API belongs to the broker that the user means.
    if (error.code == amqperror::loginRefused || isManagementUrlDoubtful(endpoint))
        return error;
    if (!overview)
        return overview.error().kind == ErrorKind::Auth && overview.error().httpStatus != 0 ? overview.error() : error;
    if (vhosts && !vhosts->contains(vhost))
        return unknownVhostError(vhost, *vhosts, ErrorKind::NotFound);
    return std::nullopt;
}

Error limitationEffect(QLatin1StringView code, const QString &address = {})
{
    return {.kind = ErrorKind::Unavailable, .code = code, .serverText = address};
}

} // namespace

Result<ProbeOutcome> judgeProbe(const BrokerEndpoint &endpoint, const ProbeResponses &responses)
{
    ProbeOutcome outcome{.managementError = managementErrorOf(endpoint, responses)};
    if (!responses.amqp) {
        if (const auto refusal = refusalWithoutAmqp(endpoint, responses))
            return fail(*refusal);
        outcome.amqpError = responses.amqp.error();
    }
    BrokerInfo &info = outcome.info;
    info.product = u"RabbitMQ"_s;
    info.identity = outcome.managementError
        ? BrokerIdentity{.name = configuredName(responses.amqp->clusterName), .node = responses.amqp->clusterName}
        : responses.identity;
    info.version = responses.amqp ? responses.amqp->version : responses.overview->version;
    if (const auto version = QVersionNumber::fromString(info.version); !version.isNull())
        info.generation = u"%1.%2"_s.arg(version.majorVersion()).arg(version.minorVersion());
    info.capabilities = capabilitiesWith(!outcome.amqpError, !outcome.managementError);
    if (outcome.managementError)
        info.limitations.push_back(
            {limitationEffect(clienterror::amqpOnly, managementUrlOf(endpoint).toString()), outcome.managementError});
    if (outcome.amqpError) {
        QUrl address = endpoint.url.adjusted(QUrl::RemovePath);
        address.setPort(amqpSettingsOf(endpoint).port);
        info.limitations.push_back(
            {limitationEffect(clienterror::managementOnly, address.toString()), outcome.amqpError});
    }
    return outcome;
}

} // namespace dlo::rabbitmq
