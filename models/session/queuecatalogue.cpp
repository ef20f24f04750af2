// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/queuecatalogue.h"

#include "brokers/endpointoptions.h"
#include "brokers/queuepoller.h"
#include "brokers/queueroles.h"
#include "session/session.h"

#include <algorithm>
#include <utility>

namespace dlo {

QueueCatalogue::QueueCatalogue(Session &session)
    : m_session(session)
    , m_discovery([this] { discover(); }, session.scheduler())
{
    // Without a list of queues, reading one is what shows that it is a DLQ.
    connect(&session.loader(), &LetterLoader::changed, this, [this] {
        const LetterLoader &loader = m_session.loader();
        m_session.depth().setFavoured(DepthSampler::Interest::List, {loader.query().queue.value_or(QString())});
        if (m_broker && !m_broker->poller() && loader.state() == LetterLoader::State::Complete && hasQueueList()
            && !m_session.can(Ability::ListQueues))
            readQueues();
    });
    connect(&session, &Session::acted, this, [this](const Verdict &verdict) {
        if (!m_broker || !m_broker->poller())
            return;
        for (const QString &queue : {verdict.letter.queue, verdict.to.queue}) {
            m_session.depth().favourBriefly(queue);
            m_changed.insert(queue);
        }
    });
    // A depth poll finds a new or deleted DLQ first.
    connect(&session.depth(), &DepthSampler::sampled, this, [this, seen = QSet<QString>()] mutable {
        if (!m_broker || m_broker->poller() || m_readAt == 0 || !m_discovery.isActive())
            return;
        if (m_session.depth().error())
            return;
        QSet<QString> polled;
        for (const DepthReading &reading : m_session.depth().readings())
            polled.insert(reading.queue);
        const auto isUnlisted = [this](const QString &name) {
            return !std::ranges::contains(m_queues, name, &Queue::name)
                || isLiveQueue(m_session.info().capabilities, m_queues, name);
        };
        const QSet<QString> before = std::exchange(seen, polled);
        if (!polled.contains(before) || std::ranges::any_of(polled - before, isUnlisted))
            readQueues();
    });
    m_discovery.start(m_discoveryInterval);
}

void QueueCatalogue::setDiscoveryInterval(std::chrono::milliseconds interval)
{
    m_discoveryInterval = interval;
    m_discovery.start(interval);
}

//! Sooner while each listing examines more of the queues.
void QueueCatalogue::scheduleDiscovery()
{
    constexpr std::chrono::milliseconds whileExamining = std::chrono::minutes(1);
    const qsizetype before = std::exchange(m_unexamined, std::ranges::count_if(m_queues, &Queue::isUnexamined));
    m_discovery.start(m_unexamined > 0 && m_unexamined != before ? std::min(m_discoveryInterval, whileExamining)
                                                                 : m_discoveryInterval);
}

bool QueueCatalogue::canAsk() const
{
    return m_broker && m_session.isReady() && !m_session.scheduler()->rejection();
}

bool QueueCatalogue::hasQueueList() const
{
    const auto &options = m_session.profile().options;
    const bool listsMarks = m_broker
        && (m_broker->poller()
            || m_session.info().capabilities.can(Ability::ListQueues).reason == Reason::NoManagementApi);
    return m_session.can(Ability::ListQueues) || options.contains(queuesOption)
        || (listsMarks && options.contains(deadLetterQueuesOption));
}

void QueueCatalogue::setBroker(Broker *broker)
{
    m_broker = broker;
    ++m_queuesRead;
    m_groupsAnswered = ++m_groupsRead;
    if (broker)
        m_queuesError = m_groupsError = std::nullopt;
}

void QueueCatalogue::refresh()
{
    if (!canAsk())
        return;
    if (hasQueueList())
        readQueues();
    if (m_broker && m_session.can(Ability::ListGroups))
        readGroups();
    if (m_session.can(Ability::Depth))
        m_session.depth().sampleNow();
}

void QueueCatalogue::refreshChanged()
{
    if (!m_broker || !m_broker->poller())
        return refresh();
    if (!canAsk())
        return;
    m_session.depth().sampleNow();
    readChanged();
}

void QueueCatalogue::discover()
{
    m_discovery.start(m_discoveryInterval);
    if (canAsk() && (m_broker->poller() || m_unexamined > 0) && !m_session.isUnreachable() && hasQueueList())
        readQueues(m_broker->poller() ? Extent::New : Extent::All);
}

void QueueCatalogue::applyQueueOptions()
{
    ++m_queuesRead; // a response in flight has the old marks
    if (!hasQueueList())
        m_queues.clear();
    applyDeadLetterMarks(m_queues, deadLetterMarks(m_session.profile().options));
    m_session.loader().setQueues(m_queues);
    const QPointer self(this);
    publish(m_queuesError, nullptr);
    if (self && m_broker && m_broker->poller())
        discover();
    else if (self)
        refresh();
}

void QueueCatalogue::refreshGroups()
{
    if (canAsk() && !isReadingGroups() && m_session.can(Ability::ListGroups))
        readGroups();
}

bool QueueCatalogue::hasUnreadPartitions(const ConsumerGroup &group) const
{
    return unreadPartitions(m_session.info().capabilities, m_queues, group) > 0;
}

void QueueCatalogue::retryFailed()
{
    if (m_broker && m_queuesError)
        readQueues(m_broker->poller() ? Extent::New : Extent::All);
    if (m_groupsError)
        refreshGroups();
}

QCoro::Task<void> QueueCatalogue::readQueues(Extent extent)
{
    const QPointer self(this);
    const quint64 mine = ++m_queuesRead;
    m_discovery.stop(); // or a listing that takes longer than the interval would always be superseded
    auto listing = extent == Extent::New ? m_broker->poller()->discoverQueues() : m_broker->queues();
    auto read = co_await listing;
    if (self)
        m_discovery.start(m_discoveryInterval);
    if (!self || mine != m_queuesRead)
        co_return;
    if (read) {
        m_queues = std::move(*read);
        m_session.loader().setQueues(m_queues);
        m_readAt = QDateTime::currentMSecsSinceEpoch();
        QSet<QString> names;
        for (const Queue &queue : m_queues)
            names += queue.name;
        if (m_session.can(Ability::ListQueues) && !m_session.info().listGap())
            m_lasting = m_lasting.value_or(names) & names;
        scheduleDiscovery();
    }
    publish(m_queuesError, read ? nullptr : &read.error());
    if (!self || !read || !m_broker || !m_broker->poller())
        co_return;
    // A new DLQ is monitored at once.
    DepthSampler &sampler = m_session.depth();
    const auto isUnsampled = [&sampler](const Queue &queue) {
        return queue.isDeadLetterQueue()
            && !std::ranges::contains(sampler.readings(), queue.name, &DepthReading::queue);
    };
    if (std::ranges::any_of(m_queues, isUnsampled))
        sampler.sampleNow();
}

//! The counts of the live queues that actions have sent to. Those of DLQs are polled.
QCoro::Task<void> QueueCatalogue::readChanged()
{
    const QPointer self(this);
    const quint64 current = m_queuesRead;
    QStringList names = std::exchange(m_changed, {}).values();
    const auto unreadable = m_broker->lookupErrors();
    names.removeIf([&](const QString &name) {
        return unreadable.contains(name) || !isKnownLiveQueue(m_session.info().capabilities, m_queues, name);
    });
    if (names.isEmpty())
        co_return;
    const auto read = co_await m_broker->queuesNamed(names);
    if (!self || current != m_queuesRead || !read)
        co_return;
    for (const Queue &queue : *read) {
        if (const auto listed = std::ranges::find(m_queues, queue.name, &Queue::name); listed != m_queues.end())
            listed->pending = queue.pending;
    }
    Q_EMIT changed();
}

QCoro::Task<void> QueueCatalogue::readGroups()
{
    const QPointer self(this);
    const quint64 mine = ++m_groupsRead;
    auto read = co_await m_broker->groups();
    if (!self || mine != m_groupsRead)
        co_return;
    m_groupsAnswered = mine;
    if (read)
        m_groups = std::move(*read);
    publish(m_groupsError, read ? nullptr : &read.error());
}

void QueueCatalogue::publish(std::optional<Error> &lastError, const Error *error)
{
    lastError = error ? std::optional(*error) : std::nullopt;
    m_depths.clear();
    for (const Queue &queue : m_queues) {
        if (queue.deadLetters)
            m_depths.insert({queue.name, {}}, *queue.deadLetters);
    }
    for (const ConsumerGroup &group : m_groups) {
        if (group.deadLetters)
            m_depths.insert({group.queue, group.name}, *group.deadLetters);
    }
    const QPointer self(this);
    Q_EMIT responded(std::optional(lastError));
    if (self && !error)
        Q_EMIT changed();
}

QString QueueCatalogue::listedFor(const QString &queue) const
{
    const Capabilities &can = m_session.info().capabilities;
    return isLiveQueue(can, m_queues, queue) ? deadLetterQueueOf(can, m_queues, queue).value_or(queue) : queue;
}

} // namespace dlo
