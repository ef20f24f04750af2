// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitconnection.h"

#include "brokers/rabbitmq/rabbitaddress.h"
#include "brokers/rabbitmq/rabbitcatalogue.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/passrules.h"
#include "brokers/signin/httpsignin.h"

#include <utility>

namespace dlo::rabbitmq {

namespace {
constexpr std::chrono::seconds connectionProof{1};
constexpr std::chrono::seconds permissionProof{5};
} // namespace

RabbitConnection::RabbitConnection(Broker *client, const BrokerEndpoint &endpoint)
    : signIn(std::make_shared<HttpSignIn>(endpoint))
    , settings(amqpSettingsOf(endpoint, signIn->credentialCommand()))
    , publisher(std::make_shared<AmqpPublisher>(settings))
    , management(std::make_shared<RabbitManagement>(managementSettingsOf(endpoint, signIn)))
    , marks(endpoint.marks)
    , info(client)
    , m_client(client)
    , m_catalogue(std::make_shared<RabbitCatalogue>())
{ }

RabbitConnection::~RabbitConnection()
{
    close();
}

void RabbitConnection::setPorts(std::optional<Error> amqp, std::optional<Error> api)
{
    amqpError = std::move(amqp);
    managementError = std::move(api);
    m_catalogue->setManagement(hasManagement() ? management : nullptr);
    const auto counter = [weak = weak_from_this()](QString queue) {
        if (const auto self = weak.lock())
            return self->counts(std::move(queue));
        return []() -> QCoro::Task<Result<QueueCounts>> { co_return fail(closedError()); }();
    };
    m_catalogue->setCounter(hasAmqp() ? RabbitCatalogue::Counter(counter) : nullptr);
}

std::shared_ptr<RescueLog> RabbitConnection::rescues() const
{
    return m_client ? m_client->rescueLog() : nullptr;
}

FailureRules RabbitConnection::failureRules() const
{
    return m_client ? m_client->failureRules() : FailureRules();
}

const std::shared_ptr<RabbitCatalogue> &RabbitConnection::catalogue() const
{
    if (m_client)
        m_catalogue->setUserQueues(m_client->addedQueues(), m_client->deadLetterMarks());
    return m_catalogue;
}

std::shared_ptr<AmqpHolder> RabbitConnection::newHolder(std::chrono::milliseconds timeout)
{
    AmqpSettings own = settings;
    own.timeout = timeout;
    auto holder = std::make_shared<AmqpHolder>(std::move(own));
    if (m_closed)
        holder->close();
    std::erase_if(m_holders, [](const auto &each) { return each.expired(); });
    m_holders.push_back(holder);
    return holder;
}

std::shared_ptr<AmqpHolder> RabbitConnection::takeHolder(std::chrono::milliseconds timeout)
{
    if (m_control.use_count() != 1 || m_controlProven.hasExpired())
        return newHolder(timeout);
    auto holder = std::exchange(m_control, newHolder());
    m_controlProven = {};
    m_control->open(); // counts() reports a failure
    holder->setTimeout(timeout);
    return holder;
}

void RabbitConnection::keepHolder(std::shared_ptr<AmqpHolder> holder)
{
    holder->setTimeout(settings.timeout);
    m_control = std::move(holder);
    m_controlProven.setRemainingTime(connectionProof);
}

QCoro::Task<Result<QueueCounts>> RabbitConnection::counts(QString queue)
{
    const auto self = shared_from_this();
    if (amqpError && !m_closed)
        co_return fail(*amqpError);
    // The kept connection may have died since its last use, and a passive declare is safe to repeat.
    for (bool mayRetry = bool(m_control);; mayRetry = false) {
        if (!m_control)
            m_control = newHolder();
        const auto control = m_control;
        auto counted = co_await control->counts(queue);
        if (counted && m_control == control)
            m_controlProven.setRemainingTime(connectionProof);
        if (counted)
            co_return counted;
        const ErrorKind kind = counted.error().kind;
        if (kind == ErrorKind::NotFound || kind == ErrorKind::Forbidden || kind == ErrorKind::Cancelled)
            co_return counted;
        if (m_control == control)
            m_control.reset();
        if (!mayRetry || kind == ErrorKind::Timeout)
            co_return counted;
    }
}

QCoro::Task<Result<QueueFacts>> RabbitConnection::facts(QString queue)
{
    const auto self = shared_from_this();
    if (hasManagement()) {
        auto found = co_await management->queue(queue);
        if (found)
            found->deliveryLimit = effectiveDeliveryLimit(*found, version);
        if (found || found.error().kind == ErrorKind::NotFound || isIdentityError(found.error()) || !hasAmqp())
            co_return found;
    }
    const auto counted = co_await counts(queue);
    if (!counted)
        co_return fail(counted.error());
    co_return QueueFacts{.name = queue, .ready = counted->ready, .consumers = counted->consumers};
}

QCoro::Task<Result<bool>> RabbitConnection::hasAmqp10Clients()
{
    if (!hasManagement() || version.majorVersion() == 3) // 3.x keeps their fields in headers, which are copied
        co_return false;
    const auto protocols = co_await management->clientProtocols();
    co_return protocols.transform([](const QStringList &names) { return !names.filter(u"AMQP 1").isEmpty(); });
}

QCoro::Task<std::optional<bool>> RabbitConnection::observeAmqp10Clients()
{
    if (version.majorVersion() == 3)
        co_return false;
    if (!hasManagement())
        co_return std::nullopt;
    auto asking = management->whoami();
    const QStringList protocols = (co_await management->clientProtocols()).value_or(QStringList());
    const UserFacts user = (co_await asking).value_or(UserFacts());
    if (!protocols.filter(u"AMQP 1").isEmpty())
        co_return true;
    // Other users see only their own, and without statistics the list is empty.
    const bool seesAll = !protocols.isEmpty() && user.mayMonitor();
    co_return seesAll ? std::optional(false) : std::nullopt;
}

QCoro::Task<std::optional<bool>> RabbitConnection::mayWrite(QString exchange, QStringList routingKeys)
{
    if (!hasAmqp())
        co_return std::nullopt;
    // One action asks for its read, its preview and its run. The default exchange has no permissions by routing key.
    if (exchange.isEmpty() && !m_mayWriteDefault.hasExpired())
        co_return true;
    const auto holder = takeHolder(std::min<std::chrono::milliseconds>(settings.timeout, std::chrono::seconds(5)));
    const auto checked = co_await holder->checkWrite(exchange, routingKeys);
    if (checked && exchange.isEmpty())
        m_mayWriteDefault.setRemainingTime(permissionProof);
    co_return checked || checked.error().code == amqperror::accessRefused ? std::optional(checked.has_value())
                                                                          : std::nullopt;
}

void RabbitConnection::close()
{
    m_closed = true;
    // Closing resumes waiting coroutines, which may ask for new holders.
    const auto holders = std::exchange(m_holders, {});
    for (const auto &each : holders) {
        if (const auto holder = each.lock())
            holder->close();
    }
    publisher->close();
    management->close();
    signIn->close();
}

} // namespace dlo::rabbitmq
