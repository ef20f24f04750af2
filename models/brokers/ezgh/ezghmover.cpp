// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghmover.h"

#include "brokers/ezgh/ezghredrives.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

constexpr int movesOfAPage = 100;

} // namespace

QCoro::Task<Result<MoveTask>> EzghMover::startMove(MoveRequest request)
{
    const auto self = shared_from_this();
    const auto queueId = co_await m_ezgh->idOf(request.queue);
    if (!queueId)
        co_return fail(queueId.error());
    std::optional<QString> destinationId;
    if (request.destination) {
        const auto id = co_await m_ezgh->idOf(*request.destination);
        if (!id)
            co_return fail(id.error());
        destinationId = *id;
    }
    const auto response = co_await m_ezgh->link.send(documented::startRedrive, {.queue = *queueId}, {},
                                                     writeStart(destinationId), Intent::Change);
    if (!response && response.error().kind == ErrorKind::Conflict && response.error().code == u"redrive_active")
        co_return co_await joinRunning(*queueId, response.error());
    if (!response)
        co_return fail(response.error());
    auto task = readRedrive(response->body, *queueId, *m_ezgh->lastDirectory());
    if (!task)
        co_return fail(unknownOutcome(task.error(), response->status));
    co_return task;
}

//! One at a time (brokers-http.md 1.5): whoever wanted one follows that which runs.
QCoro::Task<Result<MoveTask>> EzghMover::joinRunning(QString queueId, Error refusal)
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

QCoro::Task<Result<MoveTask>> EzghMover::move(MoveTask task)
{
    const auto self = shared_from_this();
    const auto queueId = co_await m_ezgh->idOf(task.queue);
    if (!queueId)
        co_return fail(queueId.error());
    const auto response = co_await m_ezgh->link.send(
        m_ezgh->link.routes().getRedrive, {.queue = *queueId, .redrive = task.id}, {}, QByteArray(), Intent::Read);
    // The route is inferred. A server without it will never report the end, so polling has to stop.
    if (!response && response.error().kind == ErrorKind::RouteMissing && !m_ezgh->info.can(Ability::ListQueues)) {
        task.state = MoveState::Lost;
        co_return task;
    }
    if (!response)
        co_return fail(response.error());
    auto now = readRedrive(response->body, *queueId, *m_ezgh->lastDirectory());
    if (!now)
        co_return fail(now.error());
    if (now->id != task.id)
        co_return fail({.kind = ErrorKind::Malformed, .code = u"another-redrive"_s});
    now->joined = task.joined;
    co_return now;
}

QCoro::Task<Result<std::vector<MoveTask>>> EzghMover::moves(QString queue)
{
    const auto self = shared_from_this();
    const auto queueId = co_await m_ezgh->idOf(queue);
    if (!queueId)
        co_return fail(queueId.error());
    co_return co_await listMoves(*queueId);
}

//! The newest page is enough: only one of them can run.
QCoro::Task<Result<std::vector<MoveTask>>> EzghMover::listMoves(QString queueId)
{
    const auto response = co_await m_ezgh->link.send(
        m_ezgh->link.routes().listRedrives, {.queue = queueId},
        {{m_ezgh->link.routes().listLimitParameter, QString::number(movesOfAPage)}}, QByteArray(), Intent::Read);
    if (!response)
        co_return fail(response.error());
    co_return readRedrives(response->body, queueId, *m_ezgh->lastDirectory(), m_ezgh->link.routes());
}

QCoro::Task<Result<MoveTask>> EzghMover::cancelMove([[maybe_unused]] MoveTask task)
{
    co_return fail(missingAbilityError());
}

} // namespace dlo::ezgh
