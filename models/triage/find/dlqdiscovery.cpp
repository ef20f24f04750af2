// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/dlqdiscovery.h"

#include "brokers/broker.h"
#include "monitoring/depth/depthsurvey.h"

#include <algorithm>

namespace dlo {

void DlqDiscovery::setSource(const FindSource &source)
{
    const bool isNewClient = std::exchange(m_source, source).client != source.client;
    if (source.client ? isNewClient && !m_isCancelled : m_state == State::Listing)
        restart();
}

void DlqDiscovery::cancel()
{
    m_isCancelled = true;
    if (m_state == State::Listing)
        restart();
}

void DlqDiscovery::retry()
{
    m_isCancelled = false;
    if (m_state == State::Waiting || (hasListed() && !std::ranges::all_of(m_gaps, &FindGap::isNote)))
        restart();
}

void DlqDiscovery::restart()
{
    ++m_generation;
    m_state = m_source.client && !m_isCancelled ? State::Listing : State::Waiting;
    if (m_state == State::Listing)
        list();
}

QCoro::Task<> DlqDiscovery::list()
{
    const auto isCurrent = [self = QPointer(this), generation = m_generation] {
        return self && self->m_generation == generation && self->m_source.client;
    };
    auto queues = co_await m_source.client->uncountedQueues();
    if (!isCurrent())
        co_return;
    if (queues && std::ranges::any_of(*queues, &Queue::isRoleUncertain)) {
        Q_EMIT found(DlqListing::of(m_source, queues).targets);
        co_await completeDiscovery(m_source.client, &*queues);
        if (!isCurrent())
            co_return;
    }
    const DlqListing listing = DlqListing::of(m_source, queues);
    m_gaps = listing.gaps;
    m_state = State::Listed;
    Q_EMIT found(listing.targets);
}

bool DlqDiscovery::isRunning() const
{
    return m_state == State::Listing || (m_state == State::Waiting && m_source.isConnecting && !m_isCancelled);
}

std::vector<FindGap> DlqDiscovery::gaps() const
{
    if (isRunning())
        return {};
    if (hasListed())
        return m_gaps;
    if (m_source.client || m_source.isConnecting)
        return {m_source.gap(FindGap::Reason::Cancelled)};
    return {m_source.error ? m_source.gap(*m_source.error) : m_source.gap(FindGap::Reason::NotConnected)};
}

} // namespace dlo
