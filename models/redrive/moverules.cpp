// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/moverules.h"

#include "brokers/dlqscan.h"
#include "journal/entries/journalrow.h"
#include "journal/journalworker.h"

#include <QDateTime>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::moverules {

MoveObstacle obstacle(const std::vector<Queue> &queues, const MoveRequest &request)
{
    if (request.destination == request.queue)
        return MoveObstacle::OwnDestination;
    const auto source = std::ranges::find(queues, request.queue, &Queue::name);
    if (source == queues.end())
        return MoveObstacle::None;
    if (source->sources.isEmpty() && source->marked)
        return MoveObstacle::OnlyMarked;
    if (!request.destination)
        return source->sources.isEmpty() ? MoveObstacle::NoSource : MoveObstacle::None;
    const auto target = std::ranges::find(queues, *request.destination, &Queue::name);
    const bool differs = target != queues.end() && source->fifo && target->fifo && *source->fifo != *target->fifo;
    return differs ? MoveObstacle::TypeMismatch : MoveObstacle::None;
}

bool mayExpire(const Capabilities &can)
{
    return can.replayed.of(Trait::EnqueuedAt).fate == Fate::Kept;
}

bool mayLose(const ExpiryCount &count, bool isWhole)
{
    return count.expiring > 0 || count.unknown > 0 || !isWhole;
}

namespace {

bool looksUpQueues(Broker &broker)
{
    return broker.poller() || broker.info().capabilities.can(Ability::ListQueues);
}

QCoro::Task<Result<std::vector<Queue>>> readMoveSource(Broker *broker, QString queue)
{
    const QStringList names{queue};
    if (!looksUpQueues(*broker))
        broker->setAddedQueues(broker->addedQueues() + names);
    auto queues = co_await broker->queuesNamed(names);
    // With fewer permissions, only the policies of all queues show the sources.
    if (broker->poller() && queues && !queues->empty() && queues->front().sources.isEmpty()) {
        if (auto all = co_await broker->queues(); all && std::ranges::contains(*all, queue, &Queue::name))
            co_return all;
    }
    co_return queues;
}

//! A purge or a server-side redrive took all that was there. A later push may be of such a message, from a file.
Result<qint64> readSentAndKept(JournalFile &file, const QString &broker, const QString &queue, EpochMs since)
{
    const QString ofQueue
        = u"FROM entries INDEXED BY by_message WHERE broker=? AND %1 BETWEEN ? AND ?"_s.arg(journalrow::messageKey);
    const QString name = QString::fromLatin1(QUrl::toPercentEncoding(queue));
    const QVariantList range{broker, QString(name + u'/'), QString(name + u'0')}; // '0' follows '/'
    const auto emptiedBy
        = file.query(u"SELECT ifnull(max(id), 0) %1 AND action IN ('purge','move-all') AND step='done' AND at>=?"_s.arg(
                         ofQueue),
                     range + QVariantList{since})
              .number();
    if (!emptiedBy)
        return emptiedBy;
    const QString sql
        = u"SELECT count(*) FROM (SELECT 1 %1 GROUP BY %2 HAVING max(may_have_been_sent AND at>=? AND id>? "
          "AND (action='republish' OR (action='push' AND ?))) AND NOT max(step='gone' OR %3))"_s.arg(
              ofQueue, journalrow::messageKey, journalrow::isTrash);
    return file.query(sql, range + QVariantList{since, *emptiedBy, *emptiedBy == 0}).number();
}

} // namespace

QCoro::Task<Result<MovePreview>> preview(Broker *broker, MoveRequest request)
{
    const auto role = co_await broker->role(request.queue);
    if (!role && role.error().kind != ErrorKind::NotFound)
        co_return fail(role.error());
    if (role != QueueRole::DeadLetter)
        co_return MovePreview{.obstacle = role ? MoveObstacle::LiveQueue : MoveObstacle::NoSuchQueue};
    auto queues = co_await readMoveSource(broker, request.queue);
    if (!queues)
        co_return fail(queues.error());
    const auto source = std::ranges::find(*queues, request.queue, &Queue::name);
    if (source == queues->end())
        co_return MovePreview{.obstacle = MoveObstacle::NoSuchQueue};
    MovePreview result{.source = *source};
    if (request.destination && looksUpQueues(*broker)) {
        const QStringList names{*request.destination};
        const auto target = co_await broker->queuesNamed(names);
        if (!target && target.error().kind != ErrorKind::Forbidden) // sending needs no permission to look
            co_return fail(target.error());
        if (target && target->empty())
            co_return MovePreview{.obstacle = MoveObstacle::NoSuchDestination};
        if (target)
            queues->push_back(target->front());
    }
    result.obstacle = obstacle(*queues, request);
    if (result.obstacle != MoveObstacle::None)
        co_return result;
    // Not a guard: the broker itself allows only one at a time.
    const auto tasks = co_await broker->mover()->moves(request.queue);
    if (tasks && !std::ranges::all_of(*tasks, &MoveTask::hasEnded))
        result.obstacle = MoveObstacle::AlreadyRunning;
    co_return result;
}

QCoro::Task<MoveLoss> countLoss(Broker *broker, MoveRequest request)
{
    const BrokerClock clock = broker->clock();
    MoveLoss loss;
    if (broker->info().capabilities.reading == ReadEffect::Received)
        co_return loss;
    const auto queues = (co_await broker->queues()).value_or(std::vector<Queue>());
    ExpiryCounter counter(queues, request.destination);
    DlqScan scan(broker, {.query = {.queue = request.queue}});
    while (const auto letters = co_await scan.next()) {
        for (const DeadLetter &letter : *letters)
            counter.add(letter, clock.now());
    }
    loss.count = counter.count();
    loss.isWhole = scan.outcome().isComplete();
    co_return loss;
}

QCoro::Task<Result<qint64>> countRepeats(Journal *journal, const QString &broker, const Queue &dlq)
{
    const EpochMs since = dlq.retentionSeconds ? QDateTime::currentMSecsSinceEpoch() - *dlq.retentionSeconds * 1000 : 0;
    return callJournal(journal, readSentAndKept, broker, dlq.name, since);
}

} // namespace dlo::moverules
