// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/repeatfailuretracker.h"

#include "journal/journal.h"
#include "session/session.h"
#include "journal/repeatfailures.h"

#include <QCoroFuture>
#include <QDateTime>
#include <QtConcurrentRun>

#include <algorithm>
#include <iterator>
#include <utility>
#include <numeric>

using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr size_t notedTogether = 256; // as many as the journal writes in one go
//! What another process writes at this moment may come to lie before what was read.
constexpr EpochMs overlap = 10'000;
constexpr auto expiryInterval = 1h; // so often

} // namespace

RepeatFailureTracker::RepeatFailureTracker(Session &session, Journal &journal, QThreadPool *pool,
                                           const ScanIntervals &pace, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_journal(&journal)
    , m_broker(session.broker())
    , m_intervals(pace)
    , m_matcher(pool)
    , m_scanner(session, pace)
    , m_verification(session, journal, pace)
{
    m_sinceExpiry.start();
    m_readTimer.setSingleShot(true);
    m_readTimer.setInterval(pace.reading);
    m_tickTimer.setInterval(pace.tick);
    connect(&m_readTimer, &QTimer::timeout, this, &RepeatFailureTracker::read);
    connect(&m_tickTimer, &QTimer::timeout, this, &RepeatFailureTracker::tick);
    connect(&session, &Session::brokerChanged, this, [this] {
        m_broker = m_session.broker();
        m_place = {};
        readSoon();
    });
    connect(&journal, &Journal::changed, this, &RepeatFailureTracker::readSoon);
    connect(&session.loader(), &LetterLoader::changed, this, &RepeatFailureTracker::onList);
    connect(&m_scanner, &QueueScanner::seen, this, &RepeatFailureTracker::take);
    connect(&m_verification, &VerificationWatch::found, this, [this](const DlqSearch::Failure &failure) {
        m_foundErrors.insert(failure.entry, failure.error);
        readSoon();
    });
    connect(&m_matcher, &LetterMatcher::found, this, [this](const std::vector<LetterMatcher::Match> &matches) {
        m_found.insert(m_found.end(), matches.cbegin(), matches.cend());
        note();
    });
    m_tickTimer.start();
    read();
}

bool RepeatFailureTracker::isIdle() const
{
    return m_hasRead && !m_stale && !m_reading && !m_noting && !m_scanner.isScanning() && !m_matcher.isBusy()
        && m_verification.isIdle();
}

QStringList RepeatFailureTracker::newErrorsOf(RedriveId redrive) const
{
    const auto errors = m_newErrors.find(redrive);
    return errors == m_newErrors.end() ? QStringList() : errors->second;
}

void RepeatFailureTracker::announce(const RepeatedFailure &failure)
{
    constexpr qsizetype mostErrors = 3;
    const JournalEntry &entry = failure.sent;
    QStringList &errors = m_newErrors[{entry.run, entry.run == 0 ? entry.id : 0}];
    if (errors.size() < mostErrors && !failure.errorText.isEmpty() && !errors.contains(failure.errorText))
        errors += failure.errorText;
    Q_EMIT diedAgain(failure);
}

CopyMatcher::Rules RepeatFailureTracker::matchRules() const
{
    auto rules = CopyMatcher::Rules::of(m_session.client(), m_journal ? m_journal->idKey() : Secret());
    rules.can = m_session.info().capabilities; // also while it is disconnected
    return rules;
}

void RepeatFailureTracker::readSoon()
{
    m_stale = true;
    if (!m_readTimer.isActive())
        m_readTimer.start();
}

//! What was sent since the last time; the first time all of it.
QCoro::Task<void> RepeatFailureTracker::read()
{
    if (m_reading || !m_journal)
        co_return;
    m_reading = true;
    const QPointer self(this);
    while (m_stale && m_journal) {
        m_stale = false;
        const EpochMs today = QDateTime::currentMSecsSinceEpoch();
        if (today < m_place.changedAt) // the clock went backwards
            m_place = {.changedAt = today - overlap};
        for (bool more = true; more;) {
            const auto page = co_await m_journal->followed(m_broker, today - m_intervals.followFor.count(), m_place);
            if (!self || !m_journal)
                co_return;
            if (!page)
                break; // the journal reports its own errors; the next tick tries again
            follow(*page);
            if (!page->empty())
                m_place = {.changedAt = page->back().changedAt, .id = page->back().id};
            more = page->size() == size_t(Journal::followedAtOnce);
        }
        const auto failed = co_await repeatfailures::takeUnannounced(m_journal, m_broker);
        for (const JournalEntry &entry : failed.value_or(std::vector<JournalEntry>())) {
            if (!self)
                break;
            drop(entry.id);
            if (entry.at >= today - m_intervals.followFor.count())
                announce({.sent = entry,
                          .letter = entry.diedAs,
                          .failedAt = entry.diedAs.failedAt,
                          .errorText = m_foundErrors.take(entry.id),
                          .transactionId = entry.diedAs.transactionId,
                          .by = entry.diedBy});
        }
        if (!self)
            co_return;
    }
    m_reading = false;
    if (!std::exchange(m_hasRead, true))
        takeList(0); // what was listed meanwhile
    takeWaiting();
    m_scanner.scanNext();
}

void RepeatFailureTracker::follow(const std::vector<JournalEntry> &entries)
{
    std::vector<CopyIndex::Copy> sent;
    for (const JournalEntry &entry : entries) {
        if (const auto known = m_followed.find(entry.id); known != m_followed.end()) {
            // A check that began before an entry's last step does not count for it, so another one is needed.
            if (std::exchange(known->changedAt, entry.changedAt) != entry.changedAt)
                m_verification.noteSent();
            continue;
        }
        sent.push_back(CopyIndex::Copy::of(entry));
        const QString &queue = sent.back().queue;
        m_followed.insert(entry.id, {queue, entry.at, entry.changedAt});
        ++m_perQueue[queue];
        m_scanner.noteSent(queue, entry.at, m_hasRead);
    }
    if (!sent.empty())
        m_verification.noteSent();
    m_matcher.follow(std::move(sent));
}

//! It failed again, or that is not waited for any more.
void RepeatFailureTracker::drop(qint64 id)
{
    const auto followed = m_followed.constFind(id);
    if (followed == m_followed.cend())
        return;
    const QString queue = followed->queue;
    m_followed.erase(followed);
    if (--m_perQueue[queue] > 0)
        return;
    m_perQueue.remove(queue);
    m_scanner.forget(queue);
}

void RepeatFailureTracker::dropExpired()
{
    if (!m_sinceExpiry.hasExpired(std::chrono::milliseconds(expiryInterval).count()))
        return;
    m_sinceExpiry.start();
    const EpochMs before = QDateTime::currentMSecsSinceEpoch() - m_intervals.followFor.count();
    for (const qint64 id : m_followed.keys()) {
        if (m_followed[id].sentAt < before)
            drop(id);
    }
    m_matcher.forgetBefore(before);
}

//! What other processes have sent is unknown by a signal.
void RepeatFailureTracker::tick()
{
    dropExpired();
    if (m_reading)
        return;
    const EpochMs newest = m_place.changedAt;
    if (m_tickedAt > 0)
        m_place = {.changedAt = std::max<EpochMs>(0, m_tickedAt - overlap)};
    m_tickedAt = newest;
    m_stale = true;
    read();
}

void RepeatFailureTracker::onList()
{
    const LetterLoader &loader = m_session.loader();
    const bool loads = loader.state() == LetterLoader::State::Loading;
    const bool wasListing = std::exchange(m_listing, loads);
    if (loads && !wasListing)
        readSoon(); // the list must also be compared with what other processes have sent
    if (loads && loader.read() == 0)
        m_refreshing = m_session.letters().total() > 0;
    else if (loads && !m_refreshing)
        takeList(m_taken);
    else if (!loads)
        takeList(std::exchange(m_refreshing, false) ? 0 : m_taken);
    if (wasListing && loader.tellsAll() && !loader.query().group && !m_followed.isEmpty())
        m_verification.takeList(loader.query().queue.value_or(QString()), loader.startedAt(),
                                m_session.letters().store().entries());
}

void RepeatFailureTracker::takeList(quint64 fromSerial)
{
    const LetterStore &store = m_session.letters().store();
    const auto &serials = store.serials();
    if (serials.empty())
        return;
    const auto first = std::ranges::lower_bound(serials, fromSerial) - serials.begin();
    m_taken = serials.back() + 1;
    std::vector<quint32> rows(serials.size() - size_t(first));
    std::iota(rows.begin(), rows.end(), quint32(first));
    take({store.entries(), std::move(rows)});
}

//! What was sent just now is to be known before.
void RepeatFailureTracker::take(LetterList letters)
{
    if (letters.empty() || (m_hasRead && !m_stale && !m_reading && m_followed.isEmpty()))
        return;
    m_waiting.push_back(std::move(letters));
    if (m_stale)
        read();
    else if (!m_reading)
        takeWaiting();
}

void RepeatFailureTracker::takeWaiting()
{
    for (auto &letters : std::exchange(m_waiting, {})) {
        if (!m_followed.isEmpty())
            m_matcher.take(std::move(letters), matchRules());
    }
}

QCoro::Task<void> RepeatFailureTracker::note()
{
    if (std::exchange(m_noting, true))
        co_return;
    const QPointer self(this);
    while (!m_found.empty() && m_journal) {
        const auto end = m_found.begin() + std::ptrdiff_t(std::min(m_found.size(), notedTogether));
        std::vector<LetterMatcher::Match> matches(m_found.begin(), end);
        m_found.erase(m_found.begin(), end);
        const auto news = co_await write(std::move(matches));
        for (const LetterMatcher::Match &match : news) {
            if (!self || !m_journal)
                break;
            const auto entry = co_await m_journal->entry(match.sent.id);
            if (!self || !entry) // the journal reports its own errors
                continue;
            announce({.sent = *entry,
                      .letter = match.letter.key(),
                      .failedAt = match.letter.failedAt().value_or(0),
                      .errorText = match.letter.error(),
                      .transactionId = match.letter.transactionId(),
                      .by = match.by});
        }
        if (!self)
            co_return;
    }
    m_noting = false;
}

//! Those that nobody had journalled before.
QCoro::Task<std::vector<LetterMatcher::Match>> RepeatFailureTracker::write(std::vector<LetterMatcher::Match> matches)
{
    const QPointer self(this);
    std::vector<QCoro::Task<Result<bool>>> written;
    written.reserve(matches.size());
    for (const LetterMatcher::Match &match : matches)
        written.push_back(
            m_journal->noteDiedAgain(match.sent.id, match.letter.key(), match.letter.failedAt().value_or(0), match.by));
    std::vector<LetterMatcher::Match> news;
    for (size_t i = 0; i < matches.size(); ++i) {
        const auto isNew = co_await written[i];
        if (!self)
            co_return news;
        if (!isNew)
            followAgain(matches[i]);
        else
            drop(matches[i].sent.id);
        if (isNew && *isNew)
            news.push_back(matches[i]);
    }
    co_return news;
}

//! It could not be journalled: it is looked for once more.
void RepeatFailureTracker::followAgain(const LetterMatcher::Match &match)
{
    if (!m_journal)
        return;
    m_matcher.follow({match.sent});
    m_scanner.noteSent(match.sent.queue, match.sent.at, true);
}

} // namespace dlo
