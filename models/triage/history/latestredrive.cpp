// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/history/latestredrive.h"

#include "journal/journal.h"

#include <utility>

namespace dlo {

LatestRedrive::LatestRedrive(Journal &journal, QObject *parent)
    : QObject(parent)
    , m_journal(&journal)
{
    m_soon.setSingleShot(true);
    m_soon.setInterval(std::chrono::milliseconds(100));
    m_poll.setInterval(std::chrono::seconds(30));
    connect(&m_soon, &QTimer::timeout, this, &LatestRedrive::read);
    connect(&m_poll, &QTimer::timeout, this, &LatestRedrive::refresh);
    connect(&journal, &Journal::changed, this, &LatestRedrive::refresh);
    m_poll.start();
}

void LatestRedrive::setBroker(const QString &broker, const QString &queue)
{
    if (m_broker == broker && m_queue == queue)
        return;
    m_broker = broker;
    m_queue = queue;
    m_summary.reset();
    m_unsettled.clear();
    refresh();
    Q_EMIT changed();
}

void LatestRedrive::setSuspended(bool suspended)
{
    if (std::exchange(m_isSuspended, suspended) && !suspended)
        refresh();
}

void LatestRedrive::refresh()
{
    if (!m_broker.isEmpty() && !m_isSuspended && !m_soon.isActive())
        m_soon.start();
}

QCoro::Task<void> LatestRedrive::read()
{
    if (m_isReading)
        co_return refresh();
    if (m_broker.isEmpty() || !m_journal || m_journal->openError())
        co_return;
    m_isReading = true;
    const QPointer self(this);
    const QString broker = m_broker;
    const QString queue = m_queue;
    const auto known = m_summary ? std::optional(m_summary->run) : std::nullopt;
    auto latest = co_await redrivesummary::latest(m_journal, broker, known, queue, m_serverSide);
    Result<std::vector<RedriveSummary>> others;
    if (self && latest && *latest && queue.isEmpty())
        others = co_await redrivesummary::unsettled(m_journal, broker, (*latest)->id());
    if (!self)
        co_return;
    m_isReading = false;
    if (!latest || !others || broker != m_broker || queue != m_queue) // the window reports the journal's errors
        co_return;
    m_summary = *std::move(latest);
    m_unsettled = *std::move(others);
    Q_EMIT changed();
}

} // namespace dlo
