// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The part of SqsClient about the broker's own moves, and about where dead letters go.

#include "brokers/sqs/sqsclient.h"

#include "brokers/sqs/sqsmoves.h"
#include "brokers/sqs/sqserrors.h"

#include <QPointer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr int mostReceives = 1000; //!< of a policy
constexpr int fastest = 500; //!< messages a second of a move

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

} // namespace

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<std::vector<MoveTask>>> SqsClient::movesAsTold(QString queue)
{
    const QPointer<SqsClient> alive(this);
    const auto link = m_link;
    const auto catalogue = m_catalogue;
    const auto facts = co_await catalogue->knownFacts(queue);
    if (!facts)
        co_return fail(facts.error());
    const auto answer = co_await link->send(
        {.operation = operation::listMessageMoveTasks, .body = writeListMoves(facts->arn), .queueUrl = facts->url});
    if (!answer) {
        if (alive)
            learnMoves(answer.error());
        co_return fail(answer.error());
    }
    co_return readMoves(*answer, queue, facts->parsedArn());
}

/*! The broker runs one move out of a queue at a time and refuses a second with a code that it has for many things, so
   it is asked for what runs before, and again when it refuses (brokers-http.md sections 2.6, 2.7). */
QCoro::Task<Result<MoveTask>> SqsClient::startMoveAsTold(MoveRequest request)
{
    const QPointer<SqsClient> alive(this);
    const auto link = m_link;
    const auto catalogue = m_catalogue;
    const auto source = co_await catalogue->knownFacts(request.queue);
    if (!source)
        co_return fail(source.error());
    const auto target = request.destination ? co_await catalogue->knownFacts(*request.destination) : source;
    if (!target)
        co_return fail(target.error());
    if (target->fifo != source->fifo)
        co_return fail(rejected(u"queue-type-mismatch"_s));
    if (!alive)
        co_return fail(closedError());
    const auto before = co_await movesAsTold(request.queue);
    if (!alive || !before)
        co_return fail(before ? closedError() : before.error());
    if (const auto running = underWayIn(*before))
        co_return *running;
    const auto answer
        = co_await link->send({.operation = operation::startMessageMoveTask,
                               .body = writeStartMove(source->arn, request.destination ? target->arn : QString(),
                                                      std::clamp(request.mostPerSecond, 0, fastest)),
                               .queueUrl = source->url,
                               .intent = Intent::Change});
    const auto handle = answer ? readStartMove(*answer) : fail(answer.error());
    if (!alive)
        co_return fail(handle ? closedError() : handle.error());
    if (answer && !handle)
        co_return fail(unknownOutcome(handle.error(), Intent::Change, 200));
    if (!handle && (handle.error().kind != ErrorKind::Rejected || handle.error().mayHaveHappened)) {
        learnMoves(handle.error());
        co_return fail(handle.error());
    }
    const auto after = co_await movesAsTold(request.queue);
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
QCoro::Task<Result<MoveTask>> SqsClient::moveAsTold(MoveTask task)
{
    const auto tasks = co_await movesAsTold(task.queue);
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

QCoro::Task<Result<MoveTask>> SqsClient::cancelMoveAsTold(MoveTask task)
{
    const QPointer<SqsClient> alive(this);
    const auto link = m_link;
    const auto answer = co_await link->send(
        {.operation = operation::cancelMessageMoveTask, .body = writeCancelMove(task.id), .intent = Intent::Change});
    const auto moved = answer ? readCancelMove(*answer) : fail(answer.error());
    if (answer && !moved)
        co_return fail(unknownOutcome(moved.error(), Intent::Change, 200));
    if (!moved) {
        if (alive)
            learnMoves(moved.error());
        co_return fail(moved.error());
    }
    // It says no more, and some are moved yet.
    task.state = MoveState::Cancelling;
    task.moved = std::max(*moved, task.moved.value_or(0));
    co_return task;
}

QCoro::Task<Result<void>> SqsClient::setPolicyAsTold(QString queue, std::optional<RedrivePolicy> policy)
{
    const auto link = m_link;
    const auto catalogue = m_catalogue;
    if (policy
        && canonicalName(policy->deadLetterQueue).value_or(policy->deadLetterQueue)
            == canonicalName(queue).value_or(queue))
        co_return fail(rejected(u"own-dead-letter-queue"_s));
    if (policy && (policy->maxReceiveCount < 1 || policy->maxReceiveCount > mostReceives))
        co_return fail(rejected(u"receive-count"_s));
    const auto source = co_await catalogue->knownFacts(queue);
    const auto target = source && policy ? co_await catalogue->knownFacts(policy->deadLetterQueue) : source;
    if (!target) {
        const bool unknown
            = target.error().kind == ErrorKind::NotFound || target.error().code == u"cannot-be-addressed";
        co_return fail(unknown ? rejected(u"unknown-queue"_s, target.error().serverText) : target.error());
    }
    if (target->fifo != source->fifo)
        co_return fail(rejected(u"queue-type-mismatch"_s));
    const auto answer = co_await link->send(
        {.operation = operation::setQueueAttributes,
         .body = writePolicy(source->url, policy ? target->arn : QString(), policy ? policy->maxReceiveCount : 1),
         .queueUrl = source->url,
         .intent = Intent::Change});
    if (!answer)
        co_return fail(answer.error());
    if (const auto done = readNothing(*answer); !done)
        co_return fail(unknownOutcome(done.error(), Intent::Change, 200));
    const auto now = co_await catalogue->facts(queue); // also what is known here
    Q_UNUSED(now);
    co_return Result<void>();
}

// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo::sqs
