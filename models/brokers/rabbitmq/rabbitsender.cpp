// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitsender.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitcatalogue.h"
#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbitsenderrors.h"
#include "brokers/rabbitmq/routeplanner.h"

#include <variant>

namespace dlo::rabbitmq {

namespace {

//! A redrive, or a message to renew.
using Outgoing = std::variant<PushItem, AmqpMessage>;

Result<Publication> publicationOf(const Outgoing &outgoing, const Target &target)
{
    if (const auto *item = std::get_if<PushItem>(&outgoing)) {
        return planPush(*item, target).transform([item](PlannedPush plan) {
            return Publication{plan.route.exchange, plan.route.routingKey, std::move(plan.copy.message),
                               item->withdrawal};
        });
    }
    const auto &message = std::get<AmqpMessage>(outgoing);
    return target.routeFor(message.headers).transform([&](const PublishRoute &route) {
        return Publication{route.exchange, route.routingKey, renewalCopy(message, target.user)};
    });
}

//! By the current bindings, because a queue may have been bound since the route was chosen.
QCoro::Task<bool> reachesOnly(std::shared_ptr<RabbitConnection> rabbit, QString queue, PublishRoute route)
{
    if (route.exchange.isEmpty() || !rabbit->hasManagement())
        co_return route.exchange.isEmpty();
    const auto topology = co_await rabbit->management->topology();
    const ExchangeFacts *exchange = topology ? topology->exchange(route.exchange) : nullptr;
    co_return exchange != nullptr && exchange->type != QLatin1StringView("headers")
        && topology->soleQueue(route.exchange, route.routingKey) == queue;
}

QCoro::Task<Result<void>> publishCounted(std::shared_ptr<RabbitConnection> rabbit,
                                         std::shared_ptr<RabbitTargets> targets, QString queue, Publication publication)
{
    const PublishRoute route{.exchange = publication.exchange, .routingKey = publication.routingKey};
    const QString scope = permissionScope(route.exchange, route.routingKey);
    targets->notePublishing();
    auto publishing = rabbit->publisher->publish(std::move(publication));
    const auto result = co_await publishing;
    if (!rabbit->isClosed())
        rabbit->catalogue()->noteChanged(queue);
    targets->notePublished(scope, result);
    bool mayHaveReachedOthers = false;
    if (!result && result.error().code == amqperror::nacked)
        mayHaveReachedOthers = !co_await reachesOnly(rabbit, queue, route);
    if (mayHaveReachedOthers) {
        Error error = destinationFullError({});
        error.mayHaveHappened = true; // one queue's refusal does not take it back from the others
        co_return fail(error);
    }
    if (!result)
        co_return fail(publishFailure(result.error(), queue, route.exchange));
    co_return result;
}

QCoro::Task<Result<Publication>> preparePublication(std::shared_ptr<RabbitConnection> rabbit,
                                                    std::shared_ptr<RabbitTargets> targets, QString queue,
                                                    const Outgoing *outgoing)
{
    const bool renews = std::holds_alternative<AmqpMessage>(*outgoing);
    auto target = co_await targets->lookUp(rabbit, queue);
    // A renewal replaces a held message, so it needs no room of its own. It must not fail over a lookup.
    if (!target && renews && !rabbit->isClosed())
        target = Target{.queue = {.name = queue}, .user = {.name = rabbit->settings.user}};
    if (!target)
        co_return fail(target.error());
    if (target->alarm) // the broker would take the message and leave its outcome unknown
        co_return fail(alarmError(*target->alarm));
    auto publication = publicationOf(*outgoing, *target);
    if (!publication)
        co_return publication;
    if (renews) // the statistics still count the bytes of the original
        target->queue.maxLengthBytes.reset();
    if (const auto room = co_await targets->reserveRoom(rabbit, target->queue, publication->message.body.size()); !room)
        co_return fail(room.error());
    co_return publication;
}

//! Messages are checked one at a time and published in their order, but wait for their confirms together.
QCoro::Task<Result<void>> publishInTurn(std::shared_ptr<RabbitConnection> rabbit, QString queue, Outgoing outgoing)
{
    if (rabbit->isClosed())
        co_return fail(closedError());
    const auto targets = RabbitTargets::of(rabbit);
    // A renewal may be the last chance of its message, so it is always tried.
    const auto mayGo
        = [item = std::get_if<PushItem>(&outgoing), linkError = targets->nextLinkError()]() -> Result<void> {
        if (item && item->withdrawal.stop_requested())
            return fail(withdrawnError());
        return item && *linkError ? fail(**linkError) : Result<void>();
    };
    co_await Turns::enter(targets->turns);
    Result<void> result = mayGo();
    bool hasTurn = true;
    QSet<QString> tried;
    for (bool tryNextRoute = result.has_value(); tryNextRoute;) {
        auto publication = co_await preparePublication(rabbit, targets, queue, &outgoing);
        if (!publication) {
            result = fail(publication.error());
            targets->noteFailure(publication.error());
            break;
        }
        const QString scope = permissionScope(publication->exchange, publication->routingKey);
        if (tried.contains(scope))
            break;
        tried.insert(scope);
        // A refusal closes the channel, which would leave the outcome of other messages in flight unknown.
        const bool goesAlone = !targets->isProven(scope) || publication->message.body.size() > defaultMaxBodyBytes;
        if (goesAlone)
            co_await targets->awaitIdle();
        result = mayGo();
        if (!result)
            break;
        auto publishing = publishCounted(rabbit, targets, queue, *std::move(publication));
        if (!goesAlone) {
            hasTurn = false;
            Turns::leave(targets->turns);
        }
        result = co_await publishing;
        tryNextRoute = goesAlone && !result && isWriteRefused(result.error());
    }
    if (!result) { // the user may remove the cause and retry at once
        targets->forget(queue);
        if (result.error().code == senderror::noWritableExchange || result.error().code == senderror::exchangeDenied)
            targets->forgetRefusals();
    }
    if (hasTurn)
        Turns::leave(targets->turns);
    co_return result;
}

} // namespace

Error publishFailure(Error error, const QString &queue, const QString &exchange)
{
    if (error.mayHaveHappened)
        return error;
    if (error.code == amqperror::nacked)
        return destinationFullError(queue);
    if (exchange.isEmpty() && error.code == amqperror::unroutable)
        return {.kind = ErrorKind::NotFound, .code = senderror::destinationMissing, .serverText = queue};
    return error;
}

QCoro::Task<Result<PushReceipt>> sendMessage(std::shared_ptr<RabbitConnection> rabbit, PushItem item)
{
    const PushReceipt receipt{.transactionId = item.transactionId, .to = {.queue = item.to.queue}};
    if (const auto sent = co_await publishInTurn(rabbit, receipt.to.queue, std::move(item)); !sent)
        co_return fail(sent.error());
    co_return receipt;
}

QCoro::Task<Result<void>> publishRenewal(std::shared_ptr<RabbitConnection> rabbit, QString queue, AmqpMessage message)
{
    return publishInTurn(std::move(rabbit), std::move(queue), std::move(message));
}

CopyRules pushedCopyRules()
{
    CopyRules rules{.keepsOrder = true, .perRequest = 100};
    rules.setForNewMessage();
    rules.set(Trait::TransactionId, Fate::New, FateReason::RedriveId);
    rules.set(Trait::MessageId, Fate::Kept, FateReason::BytesKept);
    rules.set(Trait::Headers, Fate::Changed, FateReason::RedriveHeaders);
    rules.set(Trait::EnqueuedAt, Fate::Kept, FateReason::BytesKept);
    rules.set(Trait::TraceId, Fate::Kept, FateReason::BytesKept);
    rules.set(Trait::Producer, Fate::Kept, FateReason::BytesKept);
    return rules;
}

} // namespace dlo::rabbitmq
