// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsmover.h"

#include "brokers/sqs/sqsmoves.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

bool isUnderWay(const MoveTask &task)
{
    return task.state == MoveState::Running || task.state == MoveState::Cancelling;
}

std::optional<MoveTask> underWayIn(const std::vector<MoveTask> &tasks)
{
    const auto found = std::ranges::find_if(tasks, isUnderWay);
    if (found == tasks.end())
        return std::nullopt;
    auto task = *found;
    task.joined = true;
    return task;
}

//! Also of a destination whose attributes may not be read.
QString arnOf(const QueueFacts &target, const QueueFacts &source)
{
    if (!target.arn.isEmpty())
        return target.arn;
    auto beside = source.parsedArn();
    if (!beside || Arn::parse(target.name))
        return target.name;
    beside->name = target.name;
    return beside->toString();
}

} // namespace

//! A denial says nothing: a credential that may not start a move on one queue may on another.
std::unexpected<Error> SqsMover::learnFrom(const Error &error)
{
    if (isMissingCall(error)) {
        for (const auto ability : {Ability::MoveAll, Ability::MoveAllElsewhere, Ability::CancelMove})
            m_sqs->info.correct(ability, Reason::NotInThisVersion);
    }
    return fail(error);
}

QCoro::Task<Result<std::vector<MoveTask>>> SqsMover::moves(QString queue)
{
    const auto self = shared_from_this();
    const auto facts = co_await m_sqs->catalogue->knownFacts(queue);
    if (!facts)
        co_return fail(facts.error());
    const auto answer = co_await m_sqs->link->send(
        {.operation = operation::listMessageMoveTasks, .body = writeListMoves(facts->arn), .queueUrl = facts->url});
    if (!answer && answer.error().httpStatus == 500 && answer.error().code == ErrorCode::Html) {
        Error error = answer.error(); // how moto answers a call that it lacks; SQS gives its errors a type
        error.kind = ErrorKind::RouteMissing;
        co_return fail(error);
    }
    if (!answer)
        co_return learnFrom(answer.error());
    co_return readMoves(*answer, queue, facts->parsedArn());
}

/*! The broker runs one move out of a queue at a time and refuses a second with a code that it has for many things, so
   it is asked for what runs before, and again when it refuses (brokers-http.md sections 2.6, 2.7). */
QCoro::Task<Result<MoveTask>> SqsMover::startMove(MoveRequest request)
{
    const auto self = shared_from_this();
    const auto &catalogue = m_sqs->catalogue;
    const auto source = co_await catalogue->knownFacts(request.queue);
    if (!source)
        co_return fail(source.error());
    auto target = source;
    if (request.destination)
        target = co_await catalogue->destination(*request.destination);
    if (!target)
        co_return fail(target.error());
    if (target->fifo != source->fifo)
        co_return fail(rejected(ErrorCode::QueueTypeMismatch));
    const auto before = co_await moves(request.queue);
    // Without the permission to look it is still safe to start, because SQS refuses a second task.
    if (!before && before.error().kind != ErrorKind::Forbidden)
        co_return fail(before.error());
    if (const auto running = before ? underWayIn(*before) : std::nullopt)
        co_return *running;
    const auto body = writeStartMove(source->arn, request.destination ? arnOf(*target, *source) : QString(),
                                     std::clamp(request.mostPerSecond, 0, highestRate()));
    const auto handle = co_await m_sqs->link->change(
        {.operation = operation::startMessageMoveTask, .body = body, .queueUrl = source->url}, readStartMove);
    if (!handle && (handle.error().kind != ErrorKind::Rejected || handle.error().mayHaveHappened))
        co_return learnFrom(handle.error());
    const auto after = co_await moves(request.queue);
    if (!handle) {
        const auto running = after ? underWayIn(*after) : std::nullopt;
        co_return running ? Result<MoveTask>(*running) : fail(handle.error());
    }
    MoveTask task{.id = *handle, .queue = request.queue, .state = MoveState::Running};
    task.destination = request.destination;
    if (const auto *told = after ? findMove(*after, task) : nullptr; told && told->id == task.id)
        task = *told;
    co_return task;
}

//! An ended task has no handle any more, and is found by when it began.
QCoro::Task<Result<MoveTask>> SqsMover::move(MoveTask task)
{
    const auto self = shared_from_this();
    const auto tasks = co_await moves(task.queue);
    if (!tasks && tasks.error().kind == ErrorKind::Forbidden) {
        // An empty DLQ is the only sign that the task is over. How it ended stays unknown.
        const auto source = co_await m_sqs->catalogue->facts(task.queue);
        if (source && source->lying() == 0) {
            task.state = MoveState::Lost;
            co_return task;
        }
    }
    if (!tasks)
        co_return fail(tasks.error());
    const auto *told = findMove(*tasks, task);
    if (!told)
        co_return fail({.kind = ErrorKind::NotFound, .code = u"gone"_s});
    auto now = *told;
    if (now.id.isEmpty())
        now.id = task.id;
    now.joined = task.joined;
    co_return now;
}

QCoro::Task<Result<MoveTask>> SqsMover::cancelMove(MoveTask task)
{
    const auto self = shared_from_this();
    const auto *source = m_sqs->catalogue->known(task.queue);
    const QString url = source ? source->url : QString();
    const auto moved = co_await m_sqs->link->change(
        {.operation = operation::cancelMessageMoveTask, .body = writeCancelMove(task.id), .queueUrl = url},
        readCancelMove);
    if (!moved)
        co_return learnFrom(moved.error());
    // It says no more, and some are moved yet.
    task.state = MoveState::Cancelling;
    task.moved = std::max(*moved, task.moved.value_or(0));
    co_return task;
}

} // namespace dlo::sqs
