// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of EzghClient that starts redrives and follows them.

#include "brokers/ezgh/ezghclient.h"
#include "brokers/ezgh/ezghredrives.h"

#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

constexpr int movesOfAPage = 100;

} // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<MoveTask>> EzghClient::startMoveAsTold(MoveRequest request)
{
    const QPointer<EzghClient> alive(this);
    const auto queueId = co_await idOf(request.queue);
    if (isGone(alive))
        co_return fail(closedError());
    if (!queueId)
        co_return fail(queueId.error());
    std::optional<QString> destinationId;
    if (request.destination) {
        const auto id = co_await idOf(*request.destination);
        if (isGone(alive))
            co_return fail(closedError());
        if (!id)
            co_return fail(id.error());
        destinationId = *id;
    }
    const auto response = co_await m_link.send(documented::startRedrive, {.queue = *queueId}, {},
                                               writeStart(destinationId), Intent::Change);
    if (!alive && response)
        co_return fail(unknownOutcome(closedError(), response->status));
    if (!alive)
        co_return fail(response.error());
    if (!response && response.error().kind == ErrorKind::Conflict && response.error().code == u"redrive_active")
        co_return co_await joinRunning(*queueId, response.error());
    if (!response)
        co_return fail(response.error());
    const auto known = m_directory ? m_directory : std::make_shared<const Directory>();
    auto task = readRedrive(response->body, *queueId, *known);
    if (!task)
        co_return fail(unknownOutcome(task.error(), response->status));
    co_return task;
}

//! One at a time (brokers-http.md 1.5): whoever wanted one follows that which runs.
QCoro::Task<Result<MoveTask>> EzghClient::joinRunning(QString queueId, Error refusal)
{
    const auto tasks = co_await listMoves(queueId);
    if (!tasks && tasks.error().kind == ErrorKind::Cancelled)
        co_return fail(tasks.error());
    if (!tasks)
        co_return fail(refusal);
    const auto running = std::ranges::find_if(*tasks, [](const MoveTask &task) { return !task.hasEnded(); });
    if (running == tasks->end())
        co_return fail(refusal); // it has ended meanwhile: the next start will be taken
    MoveTask joined = *running;
    joined.joined = true;
    co_return joined;
}

QCoro::Task<Result<MoveTask>> EzghClient::moveAsTold(MoveTask task)
{
    const QPointer<EzghClient> alive(this);
    const auto queueId = co_await idOf(task.queue);
    if (isGone(alive))
        co_return fail(closedError());
    if (!queueId)
        co_return fail(queueId.error());
    const auto response = co_await m_link.send(m_link.routes().getRedrive, {.queue = *queueId, .redrive = task.id}, {},
                                               QByteArray(), Intent::Read);
    if (isGone(alive))
        co_return fail(closedError());
    // The route is inferred. A server without it will never report the end, so polling has to stop.
    if (!response && response.error().kind == ErrorKind::RouteMissing
        && !m_info.capabilities.can(Ability::ListQueues)) {
        task.state = MoveState::Lost;
        co_return task;
    }
    if (!response)
        co_return fail(response.error());
    const auto known = m_directory ? m_directory : std::make_shared<const Directory>();
    auto now = readRedrive(response->body, *queueId, *known);
    if (!now)
        co_return fail(now.error());
    if (now->id != task.id)
        co_return fail({.kind = ErrorKind::Malformed, .code = u"another-redrive"_s});
    now->joined = task.joined;
    co_return now;
}

QCoro::Task<Result<std::vector<MoveTask>>> EzghClient::movesAsTold(QString queue)
{
    const QPointer<EzghClient> alive(this);
    const auto queueId = co_await idOf(queue);
    if (isGone(alive))
        co_return fail(closedError());
    if (!queueId)
        co_return fail(queueId.error());
    co_return co_await listMoves(*queueId);
}

//! The newest page is enough: only one of them can run.
QCoro::Task<Result<std::vector<MoveTask>>> EzghClient::listMoves(QString queueId)
{
    const QPointer<EzghClient> alive(this);
    const auto response = co_await m_link.send(m_link.routes().listRedrives, {.queue = queueId},
                                               {{m_link.routes().listLimitParameter, QString::number(movesOfAPage)}},
                                               QByteArray(), Intent::Read);
    if (isGone(alive))
        co_return fail(closedError());
    if (!response)
        co_return fail(response.error());
    const auto known = m_directory ? m_directory : std::make_shared<const Directory>();
    co_return readRedrives(response->body, queueId, *known, m_link.routes());
}
// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::ezgh
