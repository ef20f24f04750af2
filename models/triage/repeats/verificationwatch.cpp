// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repeats/verificationwatch.h"

#include "base/core/job.h"
#include "triage/history/redrivesummary.h"
#include "session/session.h"

#include <QDateTime>

#include <ranges>

using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace dlo {

namespace {

//! Another poll may change its state.
bool needsPolling(const Verifier::Redrive &redrive)
{
    return redrive.isChecked && !redrive.record.isInDoubt
        && (redrive.needsProgress || redrive.latest.state() == Verification::State::Waiting);
}

//! Its copies have left their queues, and its result is from before that. Call it after readProgress().
bool needsSearch(const Verifier::Redrive &redrive)
{
    const auto leftAt = redrive.leftAt();
    return redrive.isChecked && leftAt
        && (*leftAt > redrive.latest.at || redrive.latest.state() == Verification::State::Waiting);
}

void startUnlessSooner(ScheduledJob &job, milliseconds delay)
{
    if (!job.isActive() || job.remainingTime() > delay)
        job.start(delay);
}

} // namespace

VerificationWatch::VerificationWatch(Session &session, Journal &journal, const ScanIntervals &intervals)
    : m_session(session)
    , m_journal(&journal)
    , m_intervals(intervals)
    , m_pollJob(
          [this] {
              m_isPollDue = true;
              work();
          },
          session.scheduler())
    , m_searchJob(
          [this] {
              m_isPollDue = m_isSearchDue = true;
              work();
          },
          session.scheduler())
{
    connect(&session, &Session::stateChanged, this, [this] {
        if (!m_sinceSent.isValid() || !m_session.isReady())
            return;
        m_isSearchDue = m_mayHaveGrown = true;
        m_searchPause = {};
        noteSent(); // there may be another broker object
    });
    connect(&session.depth(), &DepthSampler::sampled, this, &VerificationWatch::onDepths);
}

milliseconds VerificationWatch::pollInterval(const ScanIntervals &intervals, milliseconds age,
                                             std::optional<milliseconds> timeLeft)
{
    const milliseconds usual = std::min(age / 5, intervals.trouble);
    return std::max(intervals.settling / 5, timeLeft >= 0ms ? std::min(usual, *timeLeft) : usual);
}

milliseconds VerificationWatch::age() const
{
    return milliseconds(m_sinceSent.isValid() ? m_sinceSent.elapsed() : 0);
}

std::optional<qint64> VerificationWatch::depthOf(const QString &dlq) const
{
    const DepthSeries *series = m_session.depth().series(dlq);
    return series ? series->last() : std::nullopt;
}

void VerificationWatch::pollSoon()
{
    startUnlessSooner(m_pollJob, pollInterval(m_intervals, 0ms));
}

void VerificationWatch::searchIn(milliseconds delay)
{
    startUnlessSooner(m_searchJob, std::max(delay, milliseconds(m_searchPause.remainingTime())));
}

void VerificationWatch::noteSent()
{
    ++m_sends;
    m_waiting.reset();
    m_forLists.reset();
    m_sinceSent.start();
    pollSoon();
    searchIn(m_intervals.settling); // a copy that takes the place of its original leaves the depth as it was
}

void VerificationWatch::search(LetterList letters)
{
    m_listed.push_back(std::move(letters));
    work();
}

void VerificationWatch::takeList(const QString &dlq, EpochMs beganAt, EntryList letters)
{
    if (m_session.canReadFreely())
        return pollSoon();
    std::erase_if(m_requests,
                  [&dlq](const Request &request) { return request.redrives.empty() && request.dlq == dlq; });
    m_requests.push_back({.dlq = dlq, .beganAt = beganAt, .letters = std::move(letters)});
    work();
}

bool VerificationWatch::canCheckNow() const
{
    return m_session.isReady() && !m_session.isUnreachable() && !m_session.scheduler()->rejection()
        && m_session.can(Ability::ListLetters);
}

void VerificationWatch::checkNow(const std::vector<RedriveId> &redrives)
{
    if (!redrives.empty() && !std::ranges::contains(m_requests, redrives, &Request::redrives))
        m_requests.push_back({.redrives = redrives});
    work();
}

void VerificationWatch::onDepths()
{
    constexpr auto searchesWithoutDepthFor = 1h;
    for (auto [dlq, known] : m_depths.asKeyValueRange()) {
        const auto depth = depthOf(dlq);
        const auto before = std::exchange(known, depth);
        if (!m_session.canReadFreely()) {
            if (depth == 0 && before != 0) // an empty DLQ is harmless to read
                searchIn(0ms);
        } else if (depth ? depth > before.value_or(0) : age() < searchesWithoutDepthFor) {
            m_mayHaveGrown = true;
            searchIn(depth ? std::min(age() / 10, m_intervals.trouble) : m_intervals.trouble);
        }
    }
}

QCoro::Task<> VerificationWatch::work()
{
    if (std::exchange(m_isWorking, true))
        co_return;
    const QPointer self(this);
    while (!m_listed.empty() || !m_requests.empty() || m_isPollDue) {
        if (!m_listed.empty()) {
            co_await searchListed();
        } else if (!m_requests.empty()) {
            Request request = std::move(m_requests.front());
            m_requests.pop_front();
            co_await serve(std::move(request));
        } else {
            m_isPollDue = false;
            co_await poll();
        }
        if (!self)
            co_return;
        collectErrors();
        m_active.reset();
    }
    m_isWorking = false;
}

QCoro::Task<VerificationWatch::VerifierPtr> VerificationWatch::activate(VerifierPtr loaded, Verifier::Scope scope)
{
    const QPointer self(this);
    if (!m_journal)
        co_return nullptr;
    if (!loaded) {
        loaded = std::make_shared<Verifier>(*m_journal, m_session.broker());
        scope.since = QDateTime::currentMSecsSinceEpoch() - m_intervals.followFor.count();
        if (const auto read = co_await loaded->load(m_session.client(), scope); !read || !self)
            co_return nullptr;
    }
    m_active = loaded;
    m_collected = loaded->failures().size();
    co_return loaded;
}

void VerificationWatch::collectErrors()
{
    for (; m_active && m_collected < m_active->failures().size(); ++m_collected) {
        const DlqSearch::Failure &failure = m_active->failures()[m_collected];
        m_errors.insert(failure.entry, failure.error);
    }
}

QString VerificationWatch::takeErrorOf(qint64 entry)
{
    collectErrors(); // a failure is in the journal before its check has ended
    return m_errors.take(entry);
}

QCoro::Task<> VerificationWatch::searchListed()
{
    const QPointer self(this);
    const quint64 sends = m_sends;
    auto joining = onWorker([lists = std::exchange(m_listed, {})] {
        EntryList all;
        for (const LetterList &list : lists) {
            for (const LetterEntry &letter : list)
                all.push_back(letter);
        }
        return all;
    });
    const Verifier::Scope everything;
    const VerifierPtr verifier = co_await activate(m_forLists, everything);
    if (!verifier)
        co_return;
    m_forLists = sends == m_sends ? verifier : nullptr;
    EntryList letters = co_await joining;
    const size_t known = verifier->failures().size();
    co_await verifier->search(std::move(letters));
    if (self && verifier->failures().size() > known)
        m_waiting.reset(); // it would still wait for those copies
}

QCoro::Task<> VerificationWatch::serve(Request request)
{
    if (!canCheckNow())
        co_return;
    const QPointer self(this);
    const QPointer<Broker> broker = m_session.client();
    const bool isList = request.redrives.empty();
    const Verifier::Scope scope{.redrives = {request.redrives.begin(), request.redrives.end()},
                                .origins = request.dlq.isEmpty() ? QSet<QString>() : QSet{request.dlq},
                                .rechecksHeld = !isList};
    const VerifierPtr verifier = co_await activate(nullptr, scope);
    if (!verifier || std::ranges::none_of(verifier->redrives() | std::views::values, &Verifier::Redrive::isChecked))
        co_return;
    std::ignore = co_await verifier->readProgress(broker); // its errors are stored
    if (isList) {
        co_await verifier->search(std::move(request.letters));
        verifier->noteRead(request.dlq, request.beganAt, false);
    }
    const auto reading = isList ? Verifier::Reading::Harmless : Verifier::Reading::All;
    std::ignore = co_await verifier->conclude(broker, reading);
    if (!self)
        co_return;
    m_waiting.reset();
    m_sinceSent.start();
    pollSoon();
}

QCoro::Task<> VerificationWatch::poll()
{
    if (m_session.state() != Session::State::Ready)
        co_return;
    // A run that is sending gets no verdict yet, but its first failures are worth knowing.
    const bool isSending = m_session.isBusy();
    if (!canCheckNow() || m_session.depth().error() || (isSending && !(m_isSearchDue && m_session.canReadFreely())))
        co_return pollSoon();
    const QPointer self(this);
    const QPointer<Broker> broker = m_session.client();
    const quint64 sends = m_sends;
    bool searches = std::exchange(m_isSearchDue, false);
    const Verifier::Scope scope{.rechecksHeld
                                = searches && std::exchange(m_mayHaveGrown, false) && m_session.canReadFreely()};
    QElapsedTimer duration;
    duration.start();
    if (searches)
        m_waiting.reset();
    const VerifierPtr verifier = co_await activate(m_waiting, scope);
    if (!verifier) {
        if (self)
            searchIn(m_intervals.trouble);
        co_return;
    }
    watchDepths(*verifier); // before the search, so that no growth during it is missed
    const auto redrives = verifier->redrives() | std::views::values;
    Result<void> result;
    if (isSending) {
        result = co_await verifier->findFailures(broker);
    } else {
        result = co_await verifier->readProgress(broker);
        searches = searches || std::ranges::any_of(redrives, needsSearch);
        const auto reading = searches ? Verifier::Reading::Harmless : Verifier::Reading::None;
        if (result)
            result = co_await verifier->conclude(broker, reading);
        else if (searches) // a user who may not see the consumers can still find failures
            std::ignore = co_await verifier->findFailures(broker);
    }
    if (!self)
        co_return;
    const bool isReusable = !isSending && !scope.rechecksHeld && sends == m_sends;
    m_waiting = isReusable && std::ranges::any_of(redrives, needsPolling) ? verifier : nullptr;
    watchDepths(*verifier);
    if (isSending)
        pollSoon();
    scheduleAfter(*verifier, result, milliseconds(duration.elapsed()), searches);
}

void VerificationWatch::watchDepths(const Verifier &verifier)
{
    if (verifier.redrives().empty())
        m_depths.clear();
    for (const QString &dlq : verifier.dlqs()) {
        if (!m_depths.contains(dlq))
            m_depths.insert(dlq, depthOf(dlq));
    }
}

void VerificationWatch::scheduleAfter(const Verifier &verifier, const Result<void> &result, milliseconds duration,
                                      bool hasSearched)
{
    const EpochMs beganAt = QDateTime::currentMSecsSinceEpoch() - duration.count();
    std::optional<Error> error = result ? std::nullopt : std::optional(result.error());
    for (const Verifier::Redrive &redrive : verifier.redrives() | std::views::values) {
        if (!error && redrive.isChecked && hasSearched)
            error = redrive.latest.error;
        if (!result || !needsPolling(redrive))
            continue;
        const auto timeLeft
            = redrive.progress.until.transform([beganAt](EpochMs at) { return milliseconds(at - beganAt); });
        startUnlessSooner(m_pollJob, std::max(pollInterval(m_intervals, age(), timeLeft), duration * 2));
    }
    if (error) {
        m_session.scheduler()->noteError(*error);
        m_searchPause.setRemainingTime(std::max(m_intervals.trouble, error->retryAfter.value_or(0ms)));
        m_mayHaveGrown = true;
    } else if (hasSearched) {
        m_searchPause.setRemainingTime(std::max(m_intervals.betweenScans, duration * 10));
    } else {
        return;
    }
    // A search that has been requested waits for the new pause too.
    const bool isDue = std::exchange(m_isSearchDue, false) || error;
    if (isDue || m_searchJob.isActive()) {
        const milliseconds delay = isDue ? 0ms : m_searchJob.remainingTime();
        m_searchJob.stop();
        searchIn(delay);
    }
}

} // namespace dlo
