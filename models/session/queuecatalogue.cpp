// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/queuecatalogue.h"

#include "brokers/endpointoptions.h"
#include "brokers/queueroles.h"
#include "session/session.h"

namespace dlo {

QueueCatalogue::QueueCatalogue(Session &session)
    : m_session(session)
{
    // Without a list of queues, reading one is what shows that it is a DLQ.
    connect(&session.loader(), &LetterLoader::changed, this, [this] {
        if (m_broker && m_session.loader().state() == LetterLoader::State::Complete
            && m_session.profile().options.contains(queuesOption) && !m_session.can(Ability::ListQueues))
            readQueues();
    });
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
    if (!m_broker || !m_session.isReady())
        return;
    if (m_session.can(Ability::ListQueues) || m_session.profile().options.contains(queuesOption))
        readQueues();
    if (m_broker && m_session.can(Ability::ListGroups))
        readGroups();
    if (m_session.can(Ability::Depth))
        m_session.depth().sampleNow();
}

void QueueCatalogue::refreshGroups()
{
    if (m_broker && m_session.isReady() && !isReadingGroups() && m_session.can(Ability::ListGroups))
        readGroups();
}

void QueueCatalogue::retryFailed()
{
    if (m_broker && m_queuesError)
        readQueues();
    if (m_groupsError)
        refreshGroups();
}

QCoro::Task<void> QueueCatalogue::readQueues()
{
    const QPointer self(this);
    const quint64 mine = ++m_queuesRead;
    auto read = co_await m_broker->queues();
    if (!self || mine != m_queuesRead)
        co_return;
    if (read) {
        m_queues = std::move(*read);
        m_session.loader().setQueues(m_queues);
        m_readAt = QDateTime::currentMSecsSinceEpoch();
    }
    publish(m_queuesError, read ? nullptr : &read.error());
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
    m_session.health().noteRefresh();
    if (self && error)
        m_session.health().noteError(*error);
    else if (self)
        Q_EMIT m_session.dataChanged();
}

QString QueueCatalogue::listedFor(const QString &queue) const
{
    const Capabilities &can = m_session.info().capabilities;
    return isLiveQueue(can, m_queues, queue) ? deadLetterQueueOf(can, m_queues, queue).value_or(queue) : queue;
}

QCoro::Task<Result<void>> QueueCatalogue::setPolicy(QString queue, std::optional<RedrivePolicy> policy)
{
    const QPointer self(this);
    if (!m_broker || !m_session.policy().maySetPolicy())
        co_return fail({.kind = ErrorKind::Forbidden, .code = QStringLiteral("not-permitted")});
    if (!m_broker->policyEditor())
        co_return fail(missingAbilityError());
    auto set = co_await m_broker->policyEditor()->setPolicy(std::move(queue), std::move(policy));
    if (self && set)
        m_session.refresh();
    co_return set;
}

} // namespace dlo
