// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/canarytrial.h"

#include "redrive/runtally.h"

#include <QCoroFuture>
#include <QtConcurrentRun>
#include <QDateTime>

namespace dlo {

CanaryTrial::CanaryTrial(const std::optional<Canary> &canary, CanaryWatch watch)
    : m_canary(canary.value_or(Canary()))
    , m_phase(canary ? Phase::Sending : Phase::Over)
    , m_watch(std::move(watch))
{ }

QCoro::Task<> CanaryTrial::prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan)
{
    if (m_phase != Phase::Sending || !m_sent.empty() || !broker || std::ssize(plan->letters) <= m_canary.letters)
        co_return;
    if (broker->info().capabilities.hasExchanges) {
        // RabbitMQ counts unacknowledged messages every five seconds, and loses transient ones when it restarts.
        m_canary.wait = std::max<std::chrono::milliseconds>(m_canary.wait, std::chrono::seconds(6));
        m_outagePoll = std::make_unique<QTimer>();
        m_outagePoll->callOnTimeout([this, broker] { lookForOutage(broker); });
        m_outagePoll->start(std::chrono::seconds(2));
    }
    auto listing = QtConcurrent::run([plan, rules = RepublishRules::of(broker, plan->ids)] {
        QSet<CanaryWatch::Route> routes;
        CanaryWatch::FailedGroups groups;
        for (const DeadLetter &letter : plan->letters) {
            const QString fallback = plan->to ? QString() : rules.defaultDestination(letter);
            const QString destination = fallback.isEmpty() ? plan->destinationOf(letter).queue : fallback;
            routes.insert({letter.address.queue, destination});
            groups[destination].insert(letter.failedGroup());
        }
        return std::pair(routes, groups);
    });
    const auto [routes, groups] = co_await qCoro(listing).takeResult();
    m_watch.setFailedGroups(groups);
    m_watch.setPlannedAt(plan->madeAt);
    // A broker without DLQs of their own records the failures itself, under the IDs that were sent.
    if (broker && broker->info().capabilities.deadLetterQueues)
        co_await m_watch.takeBaseline(broker, routes);
}

QCoro::Task<> CanaryTrial::lookForOutage(QPointer<Broker> broker)
{
    if (m_phase != Phase::Waiting || m_outage || !broker)
        co_return;
    const auto alive = weak_from_this();
    const auto depths = co_await broker->depth();
    if (!alive.expired() && !depths && depths.error().kind == ErrorKind::Network)
        m_outage = depths.error();
}

bool CanaryTrial::allowsAnother(qsizetype underWay) const
{
    return m_phase != Phase::Sending || std::max(int(m_sent.size()), m_failed) + underWay < m_canary.letters;
}

void CanaryTrial::noteEnded(const RedriveRow &row, const DeadLetter &letter)
{
    if ((row.state == RowState::Done || row.state == RowState::SentNotRemoved) && row.verdict)
        m_sent.push_back({*row.verdict, letter, QDateTime::currentMSecsSinceEpoch()});
    else if (isFailure(row.state))
        ++m_failed;
}

bool CanaryTrial::review(Time now)
{
    if (m_failed >= m_canary.letters) {
        m_failed = 0;
        return false;
    }
    if (int(m_sent.size()) >= m_canary.letters) {
        m_phase = Phase::Waiting;
        m_due = now + m_canary.wait;
    }
    return true;
}

QCoro::Task<Result<int>> CanaryTrial::check(Broker *broker)
{
    m_phase = Phase::Checking;
    if (!m_canary.look) {
        const auto failed = co_await m_watch.countFailedAgain(broker, m_sent);
        co_return failed == 0 && m_outage ? fail(*m_outage) : failed;
    }
    std::vector<Verdict> verdicts;
    std::ranges::transform(m_sent, std::back_inserter(verdicts), &CanaryWatch::Sent::verdict);
    co_return co_await m_canary.look(verdicts);
}

void CanaryTrial::finish(int died)
{
    m_phase = Phase::Over;
    m_outagePoll.reset();
    m_died = died;
}

} // namespace dlo
