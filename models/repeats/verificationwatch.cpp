// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/verificationwatch.h"

#include "session/session.h"

#include <QDateTime>

#include <ranges>

using namespace std::chrono_literals;

namespace dlo {

namespace {

//! Another poll may change its state.
bool needsPolling(const Verifier::Redrive &redrive)
{
    return redrive.isChecked && !redrive.wasHeld && !redrive.record.isInDoubt
        && (!redrive.passedAt() || redrive.latest.reason == Verification::Reason::ReadFailed);
}

} // namespace

VerificationWatch::VerificationWatch(Session &session, Journal &journal, const ScanIntervals &intervals)
    : m_session(session)
    , m_journal(&journal)
    , m_intervals(intervals)
{
    m_timer.setSingleShot(true);
    m_timer.callOnTimeout(this, [this] {
        m_isPollDue = true;
        work();
    });
    connect(&session, &Session::stateChanged, this, [this] {
        if (m_sinceSent.isValid() && m_session.isReady())
            noteSent(); // there may be another broker object
    });
    connect(&session.depth(), &DepthSampler::sampled, this, &VerificationWatch::onDepths);
}

void VerificationWatch::noteSent()
{
    ++m_sends;
    m_waiting.reset();
    m_sinceSent.start();
    // Approximate counts need longer to include the copies.
    const Capabilities &can = m_session.info().capabilities;
    const bool hasApproximateCounts = can.reading != ReadEffect::None && can.statisticsSeconds == 0;
    m_timer.start(hasApproximateCounts ? m_intervals.settling : shortestInterval());
}

void VerificationWatch::pollIn(std::chrono::milliseconds delay)
{
    if (!m_timer.isActive() || m_timer.remainingTimeAsDuration() > delay)
        m_timer.start(delay);
}

void VerificationWatch::takeList(const QString &dlq, EpochMs beganAt, EntryList letters)
{
    if (m_session.canReadFreely())
        return pollIn(shortestInterval());
    std::erase_if(m_requests, [&dlq](const Request &request) { return !request.redrive && request.dlq == dlq; });
    m_requests.push_back({.dlq = dlq, .beganAt = beganAt, .letters = std::move(letters)});
    work();
}

bool VerificationWatch::canCheckNow() const
{
    return m_session.isReady() && !m_session.isUnreachable() && m_session.can(Ability::ListLetters);
}

void VerificationWatch::checkNow(RedriveId redrive)
{
    if (!std::ranges::contains(m_requests, std::optional(redrive), &Request::redrive))
        m_requests.push_back({.redrive = redrive});
    work();
}

//! Where DLQs are queues of their own, no QueueScanner looks for repeat failures.
void VerificationWatch::onDepths()
{
    if (!m_session.info().capabilities.deadLetterQueues)
        return;
    for (auto [dlq, known] : m_depths.asKeyValueRange()) {
        const DepthSeries *series = m_session.depth().series(dlq);
        const auto depth = series ? series->last() : std::nullopt;
        const auto before = std::exchange(known, depth);
        if (!depth || depth == before || (m_session.canReadFreely() ? depth < before : depth > 0))
            continue;
        m_hasDepthChanged = true;
        pollIn(std::max({m_intervals.betweenScans, m_lastDuration * 10,
                         std::min<std::chrono::milliseconds>(std::chrono::milliseconds(m_sinceSent.elapsed() / 10),
                                                             m_intervals.trouble)}));
    }
}

Verifier::Scope VerificationWatch::allRedrives() const
{
    return {.since = QDateTime::currentMSecsSinceEpoch() - m_intervals.followFor.count()};
}

QCoro::Task<> VerificationWatch::work()
{
    if (std::exchange(m_isWorking, true))
        co_return;
    const QPointer self(this);
    while (self && (m_isPollDue || !m_requests.empty())) {
        if (m_requests.empty()) {
            m_isPollDue = false;
            co_await poll();
            continue;
        }
        Request request = std::move(m_requests.front());
        m_requests.pop_front();
        co_await serve(std::move(request));
    }
    if (self)
        m_isWorking = false;
}

void VerificationWatch::announce(const Verifier &verifier, size_t first)
{
    const QPointer self(this);
    for (const DlqSearch::Failure &failure : verifier.failures() | std::views::drop(first)) {
        if (self)
            Q_EMIT found(failure);
    }
}

QCoro::Task<> VerificationWatch::serve(Request request)
{
    if (!canCheckNow() || !m_journal)
        co_return;
    const QPointer self(this);
    const QPointer<Broker> broker = m_session.client();
    Verifier::Scope scope = allRedrives();
    scope.origin = request.dlq;
    scope.rechecksHeld = request.redrive.has_value();
    if (const auto id = request.redrive)
        scope.includes
            = [id](const JournalEntry &entry) { return id->run == 0 ? entry.id == id->entry : entry.run == id->run; };
    Verifier verifier(*m_journal, m_session.broker());
    if (!co_await verifier.load(broker, scope)
        || std::ranges::none_of(verifier.redrives() | std::views::values, &Verifier::Redrive::isChecked))
        co_return;
    std::ignore = co_await verifier.readProgress(broker); // its errors are stored
    if (!request.redrive) {
        co_await verifier.search(std::move(request.letters));
        verifier.noteRead(request.dlq, request.beganAt, false);
    }
    std::ignore
        = co_await verifier.conclude(broker, request.redrive ? Verifier::Reading::All : Verifier::Reading::Harmless);
    if (!self)
        co_return;
    m_waiting.reset();
    m_sinceSent.start();
    pollIn(shortestInterval());
    announce(verifier, 0);
}

QCoro::Task<> VerificationWatch::poll()
{
    if (!m_journal || m_session.state() != Session::State::Ready)
        co_return;
    if (m_session.isBusy() || !canCheckNow() || m_session.depth().error())
        co_return pollIn(shortestInterval());
    const QPointer self(this);
    const QPointer<Broker> broker = m_session.client();
    const quint64 sends = m_sends;
    const bool searchesAll = std::exchange(m_hasDepthChanged, false) && m_session.info().capabilities.deadLetterQueues;
    QElapsedTimer duration;
    duration.start();
    auto verifier = searchesAll ? nullptr : m_waiting;
    if (!verifier) {
        Verifier::Scope scope = allRedrives();
        scope.rechecksHeld = searchesAll && m_session.canReadFreely();
        verifier = std::make_shared<Verifier>(*m_journal, m_session.broker());
        if (!co_await verifier->load(broker, scope))
            co_return;
    }
    auto checked = verifier->redrives() | std::views::values | std::views::filter(&Verifier::Redrive::isChecked);
    const size_t failures = verifier->failures().size();
    std::vector<const Verifier::Redrive *> open;
    for (const Verifier::Redrive &redrive : checked) {
        if (needsPolling(redrive) || redrive.latest.state() == Verification::State::Waiting)
            open.push_back(&redrive);
    }
    auto result = co_await verifier->readProgress(broker);
    const bool hasPassed
        = std::ranges::any_of(open, [](const auto *redrive) { return redrive->passedAt().has_value(); });
    if (result)
        result = co_await verifier->conclude(
            broker, searchesAll || hasPassed ? Verifier::Reading::Harmless : Verifier::Reading::None);
    if (!self)
        co_return;

    m_lastDuration = std::chrono::milliseconds(duration.elapsed());
    for (const QString &dlq : verifier->dlqs()) {
        if (const DepthSeries *series = m_session.depth().series(dlq); !m_depths.contains(dlq))
            m_depths.insert(dlq, series ? series->last() : std::nullopt);
    }
    const bool isWaiting = std::ranges::any_of(checked, needsPolling);
    m_waiting = isWaiting && sends == m_sends ? verifier : nullptr;
    const auto hasFailed = [](const Verifier::Redrive &redrive) { return redrive.latest.error.has_value(); };
    if (!result || std::ranges::any_of(checked, hasFailed))
        pollIn(m_intervals.trouble);
    else if (isWaiting)
        pollIn(std::max({shortestInterval(), m_lastDuration * 2,
                         std::min<std::chrono::milliseconds>(std::chrono::milliseconds(m_sinceSent.elapsed() / 5),
                                                             m_intervals.trouble)}));
    announce(*verifier, failures);
}

} // namespace dlo
