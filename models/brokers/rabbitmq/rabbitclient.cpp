// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitclient.h"

#include "brokers/adaptererrors.h"
#include "brokers/markhandled.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitaddress.h"
#include "brokers/rabbitmq/rabbitcatalogue.h"
#include "brokers/rabbitmq/rabbiterrortext.h"
#include "brokers/rabbitmq/rabbitfailurefinder.h"
#include "brokers/rabbitmq/rabbitletter.h"
#include "brokers/rabbitmq/rabbitprobe.h"
#include "brokers/rabbitmq/rabbitprogressreader.h"
#include "brokers/rabbitmq/rabbitreader.h"
#include "brokers/rabbitmq/rabbitsender.h"
#include "brokers/rabbitmq/rabbitpreview.h"
#include "base/core/errorcode.h"
#include "brokers/rabbitmq/rabbittargets.h"

#include <QScopeGuard>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

//! A firewall that drops one of the two ports delays every connection by this much.
constexpr std::chrono::seconds probeTimeout{10};

//! Nodes may have joined since the probe, so \a names learns them.
QCoro::Task<Result<BrokerIdentity>> rereadIdentity(std::shared_ptr<RabbitManagement> api,
                                                   std::shared_ptr<ClusterNames> names, BrokerIdentity expected)
{
    const auto overview = co_await api->overview();
    if (!overview)
        co_return fail(overview.error());
    const auto identity = co_await api->identity(*overview);
    if (identity && identity->compare(expected) == BrokerIdentity::Match::Same)
        names->expect(*identity, overview->clusterName);
    co_return identity;
}

} // namespace

RabbitClient::RabbitClient(const BrokerEndpoint &endpoint, QObject *parent)
    : Broker(parent)
    , m_endpoint(endpoint)
    , m_rabbit(std::make_shared<RabbitConnection>(this, endpoint))
    , m_queues(std::make_shared<QueueAccesses>(passServicesOf(m_rabbit)))
    , m_probeApi(std::make_shared<RabbitManagement>(managementSettingsOf(endpoint, m_rabbit->signIn)))
{
    m_guard
        = std::make_shared<IdentityGuard>(endpoint.options.value(accountOption),
                                          std::bind_front(rereadIdentity, m_probeApi, m_rabbit->settings.clusterNames));
    m_rabbit->management->setGuard(m_guard);
    m_rabbit->setPorts(std::nullopt, managementRefusal(endpoint));
    for (const auto &api : {m_rabbit->management, m_probeApi}) {
        connect(&api->http(), &HttpClient::exchanged, this, &Broker::exchanged);
        connect(&api->http(), &HttpClient::clockSampled, this, &Broker::observeClock);
    }
    setAddedQueues(enteredQueues(endpoint.options));
    setDeadLetterMarks(dlo::deadLetterMarks(endpoint.options));
    setRescueLog(endpoint.rescues);
}

RabbitClient::~RabbitClient()
{
    RabbitClient::close();
}

void RabbitClient::close()
{
    m_queues->close();
    m_rabbit->close();
    m_probeApi->close();
}

Result<void> RabbitClient::setTls(const TlsOptions &options)
{
    return m_probeApi->http().setTls(options);
}

QCoro::Task<Result<BrokerInfo>> RabbitClient::probe()
{
    const auto rabbit = m_rabbit;
    const auto api = m_probeApi;
    const auto guard = m_guard;
    // The guard's later checks use this connection too, and wait as long as any other request.
    api->setTimeout(probeTimeout);
    const auto restoreTimeout = qScopeGuard([api] { api->setTimeout(ManagementSettings().timeout); });
    const auto holder = rabbit->newHolder(probeTimeout);
    auto opening = holder->open();
    ProbeResponses responses;
    if (const auto refusal = managementRefusal(m_endpoint))
        responses.overview = fail(*refusal);
    else
        responses.overview = co_await api->overview();
    Result<BrokerIdentity> identity;
    if (responses.overview)
        identity = co_await api->identity(*responses.overview);
    if (!identity)
        responses.overview = fail(identity.error());
    responses.amqp = co_await opening;
    if (!responses.amqp && isIdentityError(responses.amqp.error()))
        co_return fail(responses.amqp.error());
    if (responses.overview && !responses.amqp) {
        if (const auto vhosts = co_await api->vhosts())
            responses.vhosts = *vhosts;
    }
    if (rabbit->isClosed())
        co_return fail(closedError());
    responses.identity = identity.value_or(BrokerIdentity());
    const auto outcome = judgeProbe(m_endpoint, responses);
    if (!outcome)
        co_return fail(outcome.error());
    const QString clusterName
        = outcome->managementError ? responses.amqp->clusterName : responses.overview->clusterName;
    // If the API is the bound cluster's and the two ports disagree, it is the AMQP port that leads elsewhere.
    const bool isAmqpElsewhere = responses.overview && outcome->managementError && !isManagementUrlDoubtful(m_endpoint)
        && responses.identity.compare(guard->expected()) == BrokerIdentity::Match::Same
        && !guard->expected().hasNode(clusterName);
    if (outcome->info.identity.isEmpty()
        && (isAmqpElsewhere || outcome->info.identity.contradicts(guard->expected().toString())))
        co_return fail(otherClusterError(guard->expected(), {.name = clusterName}));
    if (const auto accepted = guard->accept(outcome->info.identity); !accepted)
        co_return fail(accepted.error());
    rabbit->settings.clusterNames->expect(guard->expected(), clusterName);
    const bool changed
        = !info().product.isEmpty() && outcome->info.capabilities.abilities != info().capabilities.abilities;
    rabbit->setPorts(outcome->amqpError, outcome->managementError);
    if (responses.amqp)
        rabbit->keepHolder(holder);
    rabbit->version = QVersionNumber::fromString(outcome->info.version);
    rabbit->targets.reset();
    rabbit->info.edit() = outcome->info;
    if (changed)
        Q_EMIT infoChanged();
    co_return outcome->info;
}

QCoro::Task<Result<std::vector<Queue>>> RabbitClient::queues()
{
    const auto rabbit = m_rabbit;
    auto listed = co_await rabbit->catalogue()->queues();
    if (rabbit->isClosed())
        co_return fail(closedError());
    co_return listed;
}

QCoro::Task<Result<std::vector<Queue>>> RabbitClient::queuesNamed(QStringList names)
{
    const auto rabbit = m_rabbit;
    auto listed = co_await rabbit->catalogue()->queues(names);
    if (rabbit->isClosed())
        co_return fail(closedError());
    if (listed)
        std::erase_if(*listed, [&names](const Queue &queue) { return !names.contains(queue.name); });
    co_return listed;
}

QCoro::Task<Result<QueueRole>> RabbitClient::role(QString queue)
{
    return m_rabbit->catalogue()->role(std::move(queue));
}

QCoro::Task<Result<bool>> RabbitClient::mayDropFailures(QString queue)
{
    return m_rabbit->catalogue()->mayDropFailures(std::move(queue));
}

std::shared_ptr<ProgressReader> RabbitClient::progressReader()
{
    return std::make_shared<RabbitProgressReader>(this, m_rabbit);
}

std::shared_ptr<FailureFinder> RabbitClient::failureFinder()
{
    return std::make_shared<RabbitFailureFinder>(*this, m_rabbit, m_queues);
}

//! In AMQP an empty name means the channel's last queue.
Result<QString> RabbitClient::canonicalName(const QString &queue) const
{
    if (queue.isEmpty())
        return fail(adapter::rejected(ErrorCode::EmptyName));
    if (queue.toUtf8().size() > maxNameBytes)
        return fail(adapter::rejected(amqperror::nameTooLong));
    return queue;
}

std::shared_ptr<LetterReader> RabbitClient::read(LetterQuery query, [[maybe_unused]] ReadAhead ahead)
{
    return makeRabbitReader(m_queues, std::move(query),
                            std::bind_front(&RabbitCatalogue::cachedQueue, m_rabbit->catalogue()));
}

QCoro::Task<Result<PushReceipt>> RabbitClient::push(PushItem item)
{
    return sendMessage(m_rabbit, std::move(item));
}

QCoro::Task<Result<void>> RabbitClient::accepts(Destination to, [[maybe_unused]] qsizetype bytes)
{
    const auto targets = RabbitTargets::of(m_rabbit);
    if (const auto target = co_await targets->lookUp(m_rabbit, to.queue); !target)
        co_return fail(target.error());
    co_return Result<void>();
}

std::shared_ptr<ActionPreview> RabbitClient::preview()
{
    return std::make_shared<RabbitPreview>(m_rabbit, m_queues);
}

Identity RabbitClient::identityOf(const LetterKey &key) const
{
    const auto id = RowId::parse(key.rowId);
    return id && id->count == 1 ? Identity::Strong : Identity::Weak;
}

std::optional<Broker::Twins> RabbitClient::twinsOf(const LetterKey &key) const
{
    const auto id = RowId::parse(key.rowId);
    if (!id || id->streamOffset)
        return std::nullopt;
    return Twins{QString::fromLatin1(id->fingerprint), id->count};
}

QCoro::Task<Result<PurgeReceipt>> RabbitClient::purge(QString queue, std::optional<QString> group)
{
    const auto rabbit = m_rabbit;
    const auto accesses = m_queues;
    const bool isMarked = deadLetterMarks().contains(queue);
    if (group && group->isEmpty())
        co_return fail(adapter::rejected(ErrorCode::EmptyName));
    if (const auto name = canonicalName(queue); !name)
        co_return fail(name.error());
    if (group)
        co_return fail(missingAbilityError());
    if (rabbit->managementError && !rabbit->isClosed())
        co_return fail(*rabbit->managementError);
    const auto facts = co_await rabbit->management->queue(queue);
    if (!facts)
        co_return fail(facts.error());
    if (facts->type == QueueType::Stream)
        co_return fail(adapter::rejected(clienterror::streamPurge));
    co_await accesses->of(queue)->giveBack(); // a purge skips held messages
    if (!isMarked) {
        // The API's count lags, so it is only the fallback.
        const auto counts = co_await rabbit->counts(queue);
        if (rabbit->isClosed())
            co_return fail(closedError());
        if (counts ? counts->consumers != 0 : facts->consumers != 0)
            co_return fail(adapter::rejected(clienterror::purgeHasConsumers));
    }
    const auto done = co_await rabbit->management->purge(queue);
    rabbit->catalogue()->noteRemoved(queue, done ? std::numeric_limits<int>::max() : 0);
    co_return done.transform([] { return PurgeReceipt(); });
}

QCoro::Task<Result<std::vector<DepthReading>>> RabbitClient::depth()
{
    const auto rabbit = m_rabbit;
    auto readings = co_await rabbit->catalogue()->depth();
    if (rabbit->isClosed())
        co_return fail(closedError());
    if (!readings || !rabbit->marks)
        co_return readings;
    for (DepthReading &reading : *readings) {
        if (!rabbit->catalogue()->isStream(reading.queue))
            continue;
        std::vector<DepthReading> one{reading};
        const auto unhandled = co_await depthWithoutHandled(std::move(one), rabbit->marks);
        reading.depth = unhandled ? unhandled->front().depth : std::nullopt;
    }
    co_return readings;
}

DepthArchive *RabbitClient::depthArchive()
{
    return m_rabbit->hasManagement() ? m_rabbit->catalogue().get() : nullptr;
}

Permission RabbitClient::addressable(const DeadLetter &letter) const
{
    return {RowId::parse(letter.rowId) && canonicalName(letter.address.queue) ? Reason::None
                                                                              : Reason::CannotBeAddressed};
}

//! Any bytes will do. The server's own max_message_size is not published, so only its upper bound is checked here.
Broker::PayloadCheck RabbitClient::payloadCheck() const
{
    return [](QByteArrayView payload) -> std::optional<Refusal> {
        constexpr qsizetype mostBytes = qsizetype(512) * 1024 * 1024;
        if (payload.size() > mostBytes)
            return Refusal{.code = codeName(ErrorCode::TooLarge), .offset = mostBytes};
        return std::nullopt;
    };
}

} // namespace dlo::rabbitmq
