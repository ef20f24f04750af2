// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsprogress.h"

namespace dlo::sqs {

SqsProgress::SqsProgress(std::shared_ptr<SqsCatalogue> catalogue, const Broker &broker)
    : m_catalogue(std::move(catalogue))
    , m_markedLive(broker.liveQueues())
    , m_lagMs(broker.info().capabilities.depthLagSeconds * EpochMs(1000))
{ }

EpochMs SqsProgress::delayOf(const QString &queue) const
{
    constexpr qint64 longest = 43'200; // AWS allows 900 seconds, and other servers more
    const QueueFacts *facts = m_catalogue->known(queue);
    return facts ? std::min(facts->delaySeconds.value_or(0), longest) * 1000 : 0;
}

QCoro::Task<Result<CountReader::Samples>> SqsProgress::readSamples(QStringList destinations)
{
    auto listing = m_catalogue->names();
    const auto counted = co_await m_catalogue->readFacts(destinations);
    const auto names = co_await listing;
    if (!counted)
        co_return fail(counted.error());
    if (!names && names.error().kind != ErrorKind::Forbidden) // else this user works with named queues
        co_return fail(names.error());
    const auto named = failurequeues::Listing::ofNames(names.value_or(QStringList()), m_markedLive);
    Samples samples;
    for (const QString &destination : std::as_const(destinations)) {
        const QString name = m_catalogue->canonical(destination);
        if (m_catalogue->errors().contains(name))
            co_return fail(m_catalogue->errors().value(name));
        auto retryQueues = co_await readRetryQueues(named, name);
        if (!retryQueues)
            co_return fail(retryQueues.error());
        samples.insert(destination,
                       {.destination = m_catalogue->describe({name}).front(),
                        .retryQueues = *std::move(retryQueues),
                        .lagMs = m_lagMs,
                        .delayMs = delayOf(name)});
    }
    co_return samples;
}

//! They are guessed from their names, so one that is denied is taken for another team's, and is not requested again.
QCoro::Task<Result<std::vector<Queue>>> SqsProgress::readRetryQueues(failurequeues::Listing named, QString destination)
{
    const auto isDenied
        = [this](const QString &name) { return m_catalogue->errors().value(name).kind == ErrorKind::Forbidden; };
    QStringList names;
    std::ranges::transform(named.retryQueuesOf(destination), std::back_inserter(names), &Queue::name);
    names.removeIf(isDenied);
    if (const auto counted = co_await m_catalogue->readFacts(names); !counted)
        co_return fail(counted.error());
    names.removeIf(isDenied);
    for (const QString &name : std::as_const(names)) {
        if (m_catalogue->errors().contains(name))
            co_return fail(m_catalogue->errors().value(name));
    }
    names.removeIf([this](const QString &name) { return !m_catalogue->known(name); }); // deleted, but still listed
    named.queues = m_catalogue->describe(names);
    std::vector<Queue> queues = named.retryQueuesOf(destination);
    for (Queue &queue : queues) {
        if (const EpochMs delay = delayOf(queue.name); delay > 0)
            queue.retryDelayMs = delay;
    }
    co_return queues;
}

} // namespace dlo::sqs
