// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/dlqscheduler.h"

#include "triage/find/hitmerge.h"
#include "session/brokerkey.h"
#include "session/brokermatcher.h"
#include "session/fileconnection.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

int maxConcurrentReads(const Capabilities &can)
{
    if (can.reading == ReadEffect::Audited) // Such reads are also rate-limited.
        return 2;
    // One HTTP connection stays free for the open list and the polls.
    return can.deadLetterQueues ? 10 : HttpRequest().connections - 1;
}

bool leadsToSameBroker(const FindSource &source, const FindSource &other, const QString &otherIdentity)
{
    if (isFileConnection(source.profile) || isFileConnection(other.profile))
        return false;
    const auto identity = source.client ? std::optional(source.client->info().identity) : std::nullopt;
    if (identity && source.client->info().isAccount) {
        // The journal keeps the connections to an account apart, but their queues are the same.
        const auto place = [](const ConnectionProfile &profile) {
            return std::pair(brokerKey(profile.kind, profile.url), profile.options.value(QStringLiteral("region")));
        };
        return !identity->isEmpty() && identity->toString() == otherIdentity
            && place(source.profile) == place(other.profile);
    }
    return BrokerMatcher(source.profile, {source.profile, other.profile}, identity)
        .matches(other.broker, otherIdentity);
}

} // namespace

bool DlqScheduler::Dlq::isAllowed() const
{
    const DlqTarget &target = reading->target();
    return target.effect == ReadEffect::None
        || (isConfirmed && !(target.isCountedEmpty && target.effect == ReadEffect::Audited));
}

bool DlqScheduler::Dlq::isFinished() const
{
    return reading->isSearched() && std::ranges::none_of(reading->gaps(), &FindGap::canRetry);
}

DlqScheduler::DlqScheduler(FindQuery query, std::shared_ptr<HitLimit> limit, Journal &journal)
    : m_query(std::move(query))
    , m_limit(std::move(limit))
    , m_journal(journal)
{ }

const DlqScheduler::Connection *DlqScheduler::otherConnectionTo(const FindSource &source) const
{
    for (const auto &[id, other] : m_connections) {
        if (id != source.profile.id && !other.cluster.isEmpty()
            && leadsToSameBroker(source, other.discovery.source(), other.identity))
            return &other;
    }
    return nullptr;
}

void DlqScheduler::setSource(const FindSource &source)
{
    const auto [position, isNew] = m_connections.try_emplace(source.profile.id);
    Connection *connection = &position->second;
    if (isNew) {
        connect(&connection->discovery, &DlqDiscovery::found, this,
                [this, connection](const std::vector<DlqTarget> &targets) { addTargets(connection, targets); });
        if (m_isCancelled)
            connection->discovery.cancel();
    }
    const FindSource before = connection->discovery.source();
    const bool isNewClient = source.client && source.client != before.client;
    if (isNewClient) {
        const Connection *other = otherConnectionTo(source);
        connection->cluster = other ? other->cluster : QString(source.profile.id + u' ' + source.broker);
        connection->identity = source.client->info().identity.toString();
    }
    for (Dlq &dlq : m_dlqs) {
        if (isNewClient) {
            dlq.tried.remove(connection);
            dlq.connections.removeOne(connection); // The new listing says whether it is still a DLQ.
        }
        if (dlq.reading->source().profile.id != source.profile.id)
            continue;
        dlq.reading->setMasks(source.masks);
        if (isNewClient || !source.client)
            dlq.reading->stop(FindGap::Reason::NotConnected);
    }
    connection->discovery.setSource(source);
    if (!isNew && before.masks != source.masks)
        Q_EMIT masksChanged();
    startReads();
}

void DlqScheduler::addTargets(const Connection *connection, const std::vector<DlqTarget> &targets)
{
    for (const DlqTarget &target : targets) {
        const std::pair key(connection->cluster, target.queue);
        if (!m_dlqIndex.contains(key)) {
            auto reading = std::make_unique<DlqReading>(target, m_query, m_limit, m_journal);
            connect(reading.get(), &DlqReading::found, this, &DlqScheduler::found);
            connect(reading.get(), &DlqReading::progressed, this, &DlqScheduler::progressed);
            connect(reading.get(), &DlqReading::ended, this, &DlqScheduler::startReads, Qt::QueuedConnection);
            m_dlqIndex.insert(key, m_dlqs.size());
            m_dlqs.push_back({.reading = std::move(reading)});
        }
        Dlq &dlq = m_dlqs[m_dlqIndex.value(key)];
        const FindSource &source = connection->discovery.source();
        dlq.isConfirmed |= source.hasReadConsent || m_confirmed.contains(source.profile.id);
        if (!dlq.connections.contains(connection))
            dlq.connections += connection;
    }
    startReads();
}

const DlqScheduler::Connection *DlqScheduler::nextReaderOf(const Dlq &dlq) const
{
    if (m_isCancelled || dlq.reading->isRunning() || dlq.isFinished() || !dlq.isAllowed()
        || (dlq.reading->isSearched() && !dlq.tried.isEmpty()))
        return nullptr;
    for (const Connection *connection : dlq.connections) {
        if (connection->discovery.source().client && !dlq.tried.contains(connection))
            return connection;
    }
    return nullptr;
}

void DlqScheduler::startReads()
{
    QHash<QString, int> running;
    for (const Dlq &dlq : m_dlqs)
        running[dlq.reading->source().profile.id] += dlq.reading->isRunning() ? 1 : 0;
    for (Dlq &dlq : m_dlqs) {
        const Connection *connection = nextReaderOf(dlq);
        if (!connection)
            continue;
        const FindSource &source = connection->discovery.source();
        if (++running[source.profile.id] > maxConcurrentReads(source.client->info().capabilities))
            continue;
        dlq.tried.insert(connection);
        dlq.reading->start(source);
    }
    Q_EMIT progressed();
}

// The confirmation covers the connections that are still connecting or listing, but none that is opened afterwards.
void DlqScheduler::confirmReads()
{
    for (const auto &[id, connection] : m_connections) {
        if (connection.discovery.source().client || connection.discovery.source().isConnecting)
            m_confirmed.insert(id);
    }
    for (Dlq &dlq : m_dlqs)
        dlq.isConfirmed = true;
    if (m_isCancelled)
        retry();
    else
        startReads();
}

void DlqScheduler::retry()
{
    m_isCancelled = false;
    for (Dlq &dlq : m_dlqs) {
        if (!dlq.reading->isRunning())
            dlq.tried.clear();
    }
    for (Connection &connection : m_connections | std::views::values)
        connection.discovery.retry();
    startReads();
}

void DlqScheduler::cancel()
{
    m_isCancelled = true;
    for (Connection &connection : m_connections | std::views::values)
        connection.discovery.cancel();
    for (const Dlq &dlq : m_dlqs)
        dlq.reading->stop(FindGap::Reason::Cancelled);
}

bool DlqScheduler::isRunning() const
{
    return std::ranges::any_of(m_connections, [](const auto &each) { return each.second.discovery.isRunning(); })
        || std::ranges::any_of(m_dlqs,
                               [this](const Dlq &dlq) { return dlq.reading->isRunning() || nextReaderOf(dlq); });
}

std::vector<FindGap> DlqScheduler::gapsOf(const Dlq &dlq) const
{
    using enum FindGap::Reason;
    if (dlq.reading->isRunning() || nextReaderOf(dlq))
        return {};
    if (dlq.reading->isSearched() || !dlq.reading->gaps().empty())
        return dlq.reading->gaps();
    const DlqTarget &target = dlq.reading->target();
    const FindSource &source = dlq.connections.front()->discovery.source();
    if (!source.client)
        return {source.gap(NotConnected, target.queue)};
    if (dlq.isAllowed())
        return {source.gap(Cancelled, target.queue)};
    return {source.gap(target.effect == ReadEffect::Audited ? Audited : CountsAsDelivery, target.queue)};
}

void DlqScheduler::addTo(FindCoverage &coverage) const
{
    for (const Connection &connection : m_connections | std::views::values) {
        const DlqDiscovery &discovery = connection.discovery;
        if (discovery.isRunning())
            coverage.busyConnections += discovery.source().profile.name;
        else if (const Connection *other = otherConnectionTo(discovery.source());
                 discovery.hasListed() || !other || !other->discovery.hasListed())
            std::ranges::move(discovery.gaps(), std::back_inserter(coverage.gaps));
    }
    for (const Dlq &dlq : m_dlqs) {
        const DlqReading &reading = *dlq.reading;
        std::ranges::copy(reading.sideEffects(), std::back_inserter(coverage.sideEffects));
        if (dlq.connections.isEmpty() && !reading.isSearched())
            continue;
        // An empty DLQ is no reason to ask for a confirmation.
        const bool isSkipped = !dlq.isAllowed() && reading.target().isCountedEmpty;
        coverage.dlqs += reading.target().dlqs;
        coverage.searchedDlqs += isSkipped || reading.isSearched() ? reading.target().dlqs : 0;
        coverage.messages += reading.messages();
        if (reading.isRunning())
            coverage.busyConnections += reading.source().profile.name;
        if (!isSkipped)
            std::ranges::move(gapsOf(dlq), std::back_inserter(coverage.gaps));
    }
    coverage.busyConnections.removeDuplicates();
}

void DlqScheduler::addTo(MergeInput &input) const
{
    for (const Dlq &dlq : m_dlqs)
        dlq.reading->addTo(input);
    for (const auto &[readerId, reader] : m_connections) {
        for (const auto &[writerId, writer] : m_connections) {
            const FindSource &source = writer.discovery.source();
            if (reader.discovery.source().profile.readOnly && !source.profile.readOnly && source.client
                && reader.cluster == writer.cluster && reader.discovery.source().broker == source.broker)
                input.writers.insert(readerId, writerId);
        }
    }
}

} // namespace dlo
