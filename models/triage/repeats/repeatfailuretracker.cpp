// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repeats/repeatfailuretracker.h"

#include "journal/journal.h"
#include "triage/history/redrivesummary.h"
#include "session/session.h"
#include "journal/repeatfailures.h"
#include "monitoring/dlq/dlqindex.h"

#include <QDateTime>

#include <algorithm>
#include <utility>
#include <numeric>

using namespace std::chrono_literals;

namespace dlo {

namespace {

//! What another process writes at this moment may come to lie before what was read.
constexpr EpochMs overlap = 10'000;
constexpr auto expiryInterval = 1h; // so often

} // namespace

RepeatFailureTracker::RepeatFailureTracker(Session &session, Journal &journal, const ScanIntervals &pace,
                                           QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_journal(&journal)
    , m_broker(session.broker())
    , m_intervals(pace)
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
    session.index().setReadObserver([self = QPointer(this)](const std::vector<LetterEntry> &letters) {
        if (self)
            self->take(letters);
    });
    m_tickTimer.start();
    read();
}

bool RepeatFailureTracker::isIdle() const
{
    return m_hasRead && !m_stale && !m_reading && m_verification.isIdle();
}

QStringList RepeatFailureTracker::newErrorsOf(RedriveId redrive) const
{
    const auto errors = m_newErrors.find(redrive);
    return errors == m_newErrors.end() ? QStringList() : errors->second;
}

void RepeatFailureTracker::announce(const JournalEntry &entry)
{
    constexpr qsizetype mostErrors = 3;
    const QString error = m_verification.takeErrorOf(entry.id);
    QStringList &errors = m_newErrors[redriveOf(entry)];
    if (errors.size() < mostErrors && !error.isEmpty() && !errors.contains(error))
        errors += error;
    Q_EMIT diedAgain(entry);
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
            m_followed.remove(entry.id);
            if (entry.at >= today - m_intervals.followFor.count())
                announce(entry);
        }
        if (!self)
            co_return;
    }
    m_reading = false;
    if (!std::exchange(m_hasRead, true))
        takeList(0); // what was listed meanwhile
    takeWaiting();
}

void RepeatFailureTracker::follow(const std::vector<JournalEntry> &entries)
{
    bool hasNews = false;
    for (const JournalEntry &entry : entries) {
        // A check that began before an entry's last step does not count for it, so another one is needed.
        hasNews = hasNews || m_followed.value(entry.id).changedAt != entry.changedAt;
        m_followed.insert(entry.id, {entry.at, entry.changedAt});
    }
    if (hasNews)
        m_verification.noteSent();
}

void RepeatFailureTracker::dropExpired()
{
    if (!m_sinceExpiry.hasExpired(std::chrono::milliseconds(expiryInterval).count()))
        return;
    m_sinceExpiry.start();
    const EpochMs before = QDateTime::currentMSecsSinceEpoch() - m_intervals.followFor.count();
    m_followed.removeIf([before](QHash<qint64, Followed>::iterator each) { return each->sentAt < before; });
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
            m_verification.search(std::move(letters));
    }
}

} // namespace dlo
