// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbittransactions.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitcatalogue.h"
#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/rabbitmq/rabbitsender.h"
#include "brokers/rabbitmq/routeplanner.h"

#include <QDateTime>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

//! A commit does not say which copies a classic queue refused, and succeeds even if a quorum queue refused them all.
bool refusesNothing(const QueueFacts &queue)
{
    return queue.type == QueueType::Classic && queue.policyKnown && !hasLengthLimit(queue) && !queue.autoDelete
        && !queue.exclusive;
}

//! The queue, the exchange and the routing keys, percent-encoded and separated by slashes.
QString storedRoute(const QString &queue, const PublishRoute &route)
{
    QStringList names{queue, route.exchange, route.routingKey};
    if (route.bcc)
        names += *route.bcc;
    for (QString &name : names)
        name = QString::fromLatin1(QUrl::toPercentEncoding(name));
    return names.join(u'/');
}

QStringList namesOfRoute(const QString &stored)
{
    QStringList names = stored.split(u'/');
    for (QString &name : names)
        name = QUrl::fromPercentEncoding(name.toLatin1());
    return names;
}

bool leadsToItsQueue(const Topology &topology, const QString &stored)
{
    const QStringList names = namesOfRoute(stored);
    return topology.routeAll(names.value(1), names.mid(2), {}) == Route{.queues = {names.value(0)}};
}

//! What asking again would not change is a "no".
Result<bool> unprovenBy(const Error &error)
{
    const bool isLasting = error.kind == ErrorKind::NotFound || error.kind == ErrorKind::Forbidden
        || error.kind == ErrorKind::RouteMissing;
    return isLasting ? Result<bool>(false) : fail(error);
}

class RabbitTransactions final : public TransactionalSender
{
public:
    RabbitTransactions(std::shared_ptr<QueueAccesses> queues, std::shared_ptr<Claimant> claimant)
        : m_queues(std::move(queues))
        , m_claimant(std::move(claimant))
        , m_rabbit(m_queues->context()->services().connection())
    { }

    [[nodiscard]] std::optional<Place> placeOf(const DeadLetter &letter) const override
    {
        auto place = m_queues->of(letter.address.queue)->placeOf(m_claimant.get(), letter.rowId);
        if (!place)
            return place;
        const auto &rows = letter.headers;
        // Without an ID or a time, an identical message could arrive and be taken for this one.
        const bool isUnique = RowId::parse(letter.rowId)->count == 1
            && (!letter.messageId.isEmpty() || letter.enqueuedAt || findHeader(rows, "x-death"_L1));
        place->isWitness = place->isWitness && isUnique && !findProperty(rows, "expiration"_L1);
        if (const Header *priority = findProperty(rows, "priority"_L1)) // each priority expires in its own order
            place->group |= priority->value.value_or(QByteArray()).toULongLong() << 16;
        return place;
    }

    QCoro::Task<Result<Draft>> draft(QString dlq, std::vector<PushItem> copies) override
    {
        // The holding connection cannot split a body, and planPush() limits the headers to the default frame size.
        constexpr int frameOverhead = 8;
        const auto pass = m_claimant->passes.value(dlq);
        if (!pass || pass->frameLimit() < defaultFrameBytes || !m_rabbit->hasManagement())
            co_return Draft();
        const auto targets = RabbitTargets::of(m_rabbit);
        Fit fit = Fit::Yes;
        Copies planned;
        QSet<QString> routes;
        for (const PushItem &item : copies) {
            const auto target = co_await targets->lookUp(m_rabbit, item.to.queue);
            if (!target)
                co_return fail(target.error());
            if (!target->seesNodes || target->alarm || !target->topology || !refusesNothing(target->queue)
                || item.to.queue == dlq || item.payload.size() > defaultFrameBytes - frameOverhead)
                co_return Draft();
            auto plan = planPush(item, *target);
            if (!plan || !plan->others.goesNowhere())
                co_return Draft();
            const PublishRoute &route = plan->route;
            const QString stored = storedRoute(item.to.queue, route);
            if (route.routingKey.toUtf8().size() > maxNameBytes
                || (!routes.contains(stored) && !leadsToItsQueue(*target->topology, stored)))
                co_return Draft();
            routes.insert(stored);
            // A missing permission would close the channel, with all that it holds.
            if (!targets->isProven(permissionScope(route.exchange, route.routingKey)))
                fit = Fit::NotYet;
            planned.queues += item.to.queue;
            planned.exchanges += route.exchange;
            planned.publications.push_back(
                {route.exchange, route.routingKey, std::move(plan->copy.message), item.withdrawal});
        }
        Draft made{.fit = fit, .routes = routes.values().join(u' ')};
        made.commit = [this, dlq, planned = std::move(planned)](QStringList rows) mutable {
            return commit(dlq, std::move(planned), std::move(rows));
        };
        co_return made;
    }

    QCoro::Task<Result<bool>> hasRunSince(EpochMs time) override
    {
        if (m_rabbit->managementError)
            co_return unprovenBy(*m_rabbit->managementError);
        const auto uptime = co_await m_rabbit->management->uptimeOfAll();
        if (!uptime)
            co_return unprovenBy(uptime.error());
        const qint64 age = QDateTime::currentMSecsSinceEpoch() - time;
        co_return age >= 0 && uptime->value_or(0) > age;
    }

    QCoro::Task<Result<bool>> acceptsAll(QString routes, EpochMs sentAt) override
    {
        PassContext &context = *m_queues->context();
        const std::chrono::milliseconds age(QDateTime::currentMSecsSinceEpoch() - sentAt);
        if (const auto lag = context.services().limits().statisticsLag; age < lag) // a policy shows only then
            co_await context.pause(lag - age);
        const auto topology = co_await m_rabbit->management->topology();
        if (!topology)
            co_return unprovenBy(topology.error());
        QSet<QString> queues;
        for (const QString &route : routes.split(u' ')) {
            if (!leadsToItsQueue(*topology, route))
                co_return false;
            queues.insert(namesOfRoute(route).value(0));
        }
        for (const QString &queue : std::as_const(queues)) {
            const auto facts = co_await m_rabbit->management->queue(queue);
            if (!facts)
                co_return unprovenBy(facts.error());
            if (!refusesNothing(*facts))
                co_return false;
        }
        co_return true;
    }

private:
    struct Copies
    {
        std::vector<Publication> publications = {};
        QStringList queues = {}; //!< of each
        QStringList exchanges = {};
    };

    QCoro::Task<Result<RefusedCopies>> commit(QString dlq, Copies copies, QStringList rows)
    {
        const auto targets = RabbitTargets::of(m_rabbit);
        auto refused
            = co_await m_queues->of(dlq)->transact(m_claimant, std::move(copies.publications), std::move(rows));
        const bool hasFailed = !refused || !refused->empty();
        if (hasFailed) // so that the next copy goes alone, and gets an error of its own
            targets->forgetProofs();
        for (const QString &queue : QSet<QString>(copies.queues.cbegin(), copies.queues.cend())) {
            if (!m_rabbit->isClosed())
                m_rabbit->catalogue()->noteChanged(queue);
            if (hasFailed)
                targets->forget(queue);
        }
        if (refused) {
            for (auto &[index, error] : *refused)
                error
                    = publishFailure(error, copies.queues.at(qsizetype(index)), copies.exchanges.at(qsizetype(index)));
        }
        co_return refused;
    }

    std::shared_ptr<QueueAccesses> m_queues;
    std::shared_ptr<Claimant> m_claimant;
    std::shared_ptr<RabbitConnection> m_rabbit;
};

} // namespace

std::unique_ptr<TransactionalSender> makeTransactionalSender(std::shared_ptr<QueueAccesses> queues,
                                                             std::shared_ptr<Claimant> claimant)
{
    if (!queues->context()->services().connection())
        return nullptr;
    return std::make_unique<RabbitTransactions>(std::move(queues), std::move(claimant));
}

} // namespace dlo::rabbitmq
