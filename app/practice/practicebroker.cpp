// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/practicebroker.h"

#include "practice/control.h"
#include "practice/seeding.h"
#include "practice/server.h"

#include "base/core/logging.h"

#include <QThread>

#include <algorithm>
#include <ranges>

namespace dlo::practice {

class PracticeBroker::Private
{
public:
    explicit Private(const Options &options)
        : world(options)
    {
        thread.setObjectName("practice broker");
        thread.setStackSize(16 * 1024 * 1024); // payloads are normalised recursively, thousands of levels deep
    }

    World world;
    QThread thread;
    quint16 port = 0;
};

PracticeBroker::PracticeBroker(const Options &options, QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(options))
{ }

PracticeBroker::~PracticeBroker()
{
    d->thread.quit();
    d->thread.wait();
}

bool PracticeBroker::start()
{
    if (d->port != 0)
        return true;
    d->port = (new Server(&d->world))->startIn(d->thread, d->world.options.port);
    if (d->port == 0)
        return false;
    qCInfo(lcPractice) << "listening on port" << d->port;
    return true;
}

QUrl PracticeBroker::url() const
{
    return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(d->port));
}

void PracticeBroker::arm(Fault fault, int times, int delayMs)
{
    const std::lock_guard lock(d->world.mutex);
    armFault(d->world.state, d->world.faults, {.fault = fault, .times = times, .delayMs = delayMs}, nowUs());
}

void PracticeBroker::clearFaults()
{
    const std::lock_guard lock(d->world.mutex);
    clearAllFaults(d->world.state, d->world.faults, nowUs());
}

void PracticeBroker::breakAtRandom(quint32 seed, int patienceMs)
{
    const std::lock_guard lock(d->world.mutex);
    d->world.randomFaults.emplace(seed, patienceMs);
}

void PracticeBroker::mend()
{
    const std::lock_guard lock(d->world.mutex);
    d->world.randomFaults.reset();
    clearAllFaults(d->world.state, d->world.faults, nowUs());
}

std::vector<PracticeBroker::StoredMessage> PracticeBroker::messages(const QString &queue) const
{
    const std::lock_guard lock(d->world.mutex);
    std::vector<StoredMessage> found;
    const Queue *wanted = d->world.state.queue(queue.toUtf8());
    if (wanted == nullptr)
        return found;
    std::vector<std::pair<const Partition *, const Message *>> log;
    for (const auto &partition : wanted->partitions) {
        for (const Message &message : partition->log) {
            if (!message.seeded)
                log.emplace_back(partition.get(), &message);
        }
    }
    std::ranges::sort(log, {}, [](const auto &entry) { return entry.second->serial; });
    for (const auto &[partition, message] : log) {
        found.push_back({QString::fromUtf8(wanted->name), QString::fromUtf8(partition->name),
                         QString::fromUtf8(message->transactionId), message->pushed, message->stored,
                         message->headers});
    }
    return found;
}

int PracticeBroker::deadLetters(const QString &queue, const QString &group) const
{
    const std::lock_guard lock(d->world.mutex);
    LetterIndex::Filter filter;
    if (!queue.isEmpty())
        filter.queue = queue.toUtf8();
    if (!group.isEmpty())
        filter.group = group.toUtf8();
    return d->world.state.letters().count(filter);
}

PracticeBroker::FailureTimes PracticeBroker::failureTimes() const
{
    const std::lock_guard lock(d->world.mutex);
    const auto newestFirst = d->world.state.letters().list({});
    FailureTimes times;
    for (const DeadLetter *letter : std::views::reverse(newestFirst)) {
        const QByteArray &queue = d->world.state.letters().listedUnder(*letter->partition->queue).name;
        times[{QString::fromUtf8(queue), QString::fromUtf8(letter->group)}].push_back(letter->failedUs / 1000);
    }
    return times;
}

std::vector<QByteArray> PracticeBroker::deadPayloads(const QString &queue) const
{
    const std::lock_guard lock(d->world.mutex);
    std::vector<QByteArray> payloads;
    for (const DeadLetter *letter : d->world.state.letters().list({.queue = queue.toUtf8()}))
        payloads.push_back(letter->listed.isNull() || letter->bodyDropped ? letter->payload : letter->listed);
    return payloads;
}

std::vector<QByteArray> PracticeBroker::takenPayloads() const
{
    const std::lock_guard lock(d->world.mutex);
    return d->world.state.takenRows;
}

int PracticeBroker::requests() const
{
    const std::lock_guard lock(d->world.mutex);
    return d->world.requests;
}

void PracticeBroker::spoil(const QString &transactionId)
{
    const std::lock_guard lock(d->world.mutex);
    d->world.state.spoilt.insert(transactionId.toUtf8());
}

void PracticeBroker::addDeadLetter(const QString &queue, const QString &partition, const QString &group,
                                   const QString &transactionId, const QByteArray &payload, const QString &error,
                                   const Headers &headers)
{
    const std::lock_guard lock(d->world.mutex);
    buryDirectly(d->world.state,
                 {.queue = queue.toUtf8(),
                  .partition = partition.toUtf8(),
                  .transactionId = transactionId.toUtf8(),
                  .payload = payload,
                  .headers = headers},
                 group.toUtf8(), error.toUtf8(), nowUs());
}

void PracticeBroker::filterGroup(const QString &queue, const QString &group, const QString &member, const QString &text)
{
    const std::lock_guard lock(d->world.mutex);
    State &state = d->world.state;
    state.filterGroup(state.ensureQueue(queue.toUtf8(), nowUs()), group.toUtf8(), {member.toUtf8(), text.toUtf8()},
                      nowUs());
}

void PracticeBroker::addReadingQueue(const QString &queue, const QString &source, const QString &member,
                                     const QString &text)
{
    const std::lock_guard lock(d->world.mutex);
    State &state = d->world.state;
    Queue &from = state.ensureQueue(source.toUtf8(), nowUs());
    state.addSource(state.ensureQueue(queue.toUtf8(), nowUs()), from, {member.toUtf8(), text.toUtf8()}, false);
}

void PracticeBroker::setBodyBudget(qint64 bytes)
{
    const std::lock_guard lock(d->world.mutex);
    d->world.state.budget.bodyBytes = bytes;
}

void PracticeBroker::setDlqLimits(const DlqLimits &limits)
{
    const std::lock_guard lock(d->world.mutex);
    d->world.state.budget.limits = limits;
}

void PracticeBroker::takeDownSubCluster(const QStringList &queues)
{
    Faults::Armed fault{.fault = Fault::SubClusterDown};
    for (const QString &queue : queues)
        fault.queues.append(queue.toUtf8());
    const std::lock_guard lock(d->world.mutex);
    armFault(d->world.state, d->world.faults, std::move(fault), nowUs());
}

void PracticeBroker::backdate(const QString &queue, std::chrono::seconds by)
{
    const std::lock_guard lock(d->world.mutex);
    if (const Queue *found = d->world.state.queue(queue.toUtf8()))
        d->world.state.backdate(*found, std::chrono::microseconds(by).count());
}

void PracticeBroker::expireMessages(const QString &queue)
{
    const std::lock_guard lock(d->world.mutex);
    const Queue *found = d->world.state.queue(queue.toUtf8());
    if (found == nullptr)
        return;
    for (const auto &partition : found->partitions) {
        for (Message &message : partition->log)
            d->world.state.expire(*partition, message);
    }
}

} // namespace dlo::practice
