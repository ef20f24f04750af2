// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/repeatfailuretracker.h"

#include "brokers/queueroles.h"
#include "journal/journal.h"
#include "session/session.h"
#include "repeats/readcheck.h"
#include "repeats/redrivesummary.h"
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

QFuture<ReadCheck::Routes> routesOf(const auto &followed)
{
    return QtConcurrent::run([followed] {
        ReadCheck::Routes routes;
        for (const auto &each : followed)
            ReadCheck::add(routes, each.sent);
        return routes;
    });
}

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
{
    m_sinceExpiry.start();
    m_readTimer.setSingleShot(true);
    m_readTimer.setInterval(pace.reading);
    m_tickTimer.setInterval(pace.tick);
    connect(&m_readTimer, &QTimer::timeout, this, &RepeatFailureTracker::read);
    connect(&m_tickTimer, &QTimer::timeout, this, &RepeatFailureTracker::tick);
    connect(&journal, &Journal::changed, this, &RepeatFailureTracker::readSoon);
    connect(&session.loader(), &LetterLoader::changed, this, &RepeatFailureTracker::onList);
    connect(&m_scanner, &QueueScanner::seen, this, &RepeatFailureTracker::take);
    connect(&m_scanner, &QueueScanner::began, this, [this] { m_addedBeforeScan = m_checks.added(); });
    connect(&m_scanner, &QueueScanner::read, this,
            [this](const DlqReading &reading) { m_readings.emplace_back(reading, m_addedBeforeScan); });
    connect(&m_scanner, &QueueScanner::ended, this, &RepeatFailureTracker::recordChecks);
    connect(&m_matcher, &LetterMatcher::found, this, [this](const std::vector<LetterMatcher::Match> &matches) {
        m_found.insert(m_found.end(), matches.cbegin(), matches.cend());
        note();
    });
    connect(&m_matcher, &LetterMatcher::idle, this, &RepeatFailureTracker::recordChecks);
    m_tickTimer.start();
    read();
}

bool RepeatFailureTracker::isIdle() const
{
    return m_hasRead && !m_stale && !m_reading && !m_noting && !m_scanner.isScanning() && !m_matcher.isBusy()
        && m_scans == 0;
}

CheckState RepeatFailureTracker::checkState(RedriveId redrive) const
{
    const CheckState ofBroker = m_scanner.state();
    const CheckState ofRedrive = m_checks.stateOf(redrive);
    if (ofBroker == CheckState::Unsupported && ofRedrive != CheckState::Possible)
        return ofRedrive; // opening the DLQ would not help
    return ofBroker == CheckState::Possible ? ofRedrive : ofBroker;
}

QString RepeatFailureTracker::obstacleOf(RedriveId redrive) const
{
    for (const auto queues = m_checks.queuesOf(redrive);
         const auto &[destination, obstacle] : m_obstacles.asKeyValueRange()) {
        if (queues.contains(destination))
            return obstacle.text();
    }
    return {};
}

bool RepeatFailureTracker::canCheckNow(RedriveId redrive) const
{
    return m_scanner.canScanNow() && !m_checks.queuesOf(redrive).isEmpty();
}

void RepeatFailureTracker::checkNow(RedriveId redrive)
{
    m_scanner.scanNow(m_checks.queuesOf(redrive));
}

//! A reading is a check only once its letters are matched and the repeat failures among them are in the journal.
QCoro::Task<void> RepeatFailureTracker::recordChecks()
{
    if ((m_readings.empty() && m_lists.empty()) || m_reading || m_noting || m_matcher.isBusy() || !m_waiting.empty())
        co_return;
    std::vector<RepeatCheck> checks;
    QStringList dlqs;
    for (const auto &[reading, addedBefore] : std::exchange(m_readings, {})) {
        std::ranges::move(m_checks.finish(reading, addedBefore), std::back_inserter(checks));
        dlqs.append(reading.queue);
    }
    const QPointer self(this);
    auto lists = std::exchange(m_lists, {});
    for (ListRead &list : lists) {
        if (!list.includesHandled && m_session.policy().listsHandled() && !m_followed.isEmpty()) {
            addHandled(std::move(list));
            continue;
        }
        std::optional<EpochMs> unattributedAt;
        if (const Capabilities &can = m_session.info().capabilities; can.deadLetterQueues && m_journal) {
            ++m_scans;
            auto scan = QtConcurrent::run(newestUnattributed, list.letters, m_followed, matchRules());
            unattributedAt = co_await scan;
            if (!self)
                co_return;
            --m_scans;
        }
        if (const QStringList others
            = m_checks.otherPlaces(list.queue.value_or(QString()), m_session.info().capabilities, m_session.queues());
            !others.isEmpty() && m_session.client()) {
            ++m_scans;
            list.queues = (co_await m_session.client()->queuesNamed(others)).value_or(list.queues);
            if (!self)
                co_return;
            --m_scans;
        }
        ++m_scans;
        const QPointer<Broker> broker = m_session.client();
        const QPointer<Journal> journal = m_journal;
        auto collecting = routesOf(m_followed);
        const auto routes = co_await collecting;
        const auto survey = co_await ReadCheck::survey(broker, routes, journal);
        if (!self)
            co_return;
        --m_scans;
        const auto ofList = m_checks.finishList(
            list.beganAt,
            [&](const QString &origin, const QString &queue) {
                if (!survey || survey->obstacles.contains(queue) || !covers(list, origin, queue))
                    return false;
                dlqs += repeatFailureQueuesOf(m_session.info().capabilities, m_session.queues(), origin, queue);
                return true;
            },
            unattributedAt);
        if (!ofList.empty())
            m_scanner.forgetFailure();
        checks.insert(checks.end(), ofList.cbegin(), ofList.cend());
        m_obstacles = survey ? survey->obstacles : CheckObstacles();
        std::ranges::copy(m_checks.withdraw(m_obstacles), std::back_inserter(checks));
    }
    if (checks.empty() || !m_journal)
        co_return;
    const auto stored = co_await redrivesummary::storeChecks(*m_journal, std::move(checks), dlqs, m_session.queues());
    if (self && stored)
        Q_EMIT checked();
}

QCoro::Task<void> RepeatFailureTracker::addHandled(ListRead list)
{
    const QPointer self(this);
    const QPointer<Broker> broker = m_session.client();
    ++m_scans;
    auto collecting = routesOf(m_followed);
    const auto routes = co_await collecting;
    auto handled = co_await ReadCheck::handledSince(broker, list.queue.value_or(QString()), routes);
    auto entries = co_await QtConcurrent::run(
        [&handled] { return handled ? LetterEntry::ofAll(std::move(*handled)) : std::vector<LetterEntry>(); });
    if (!self)
        co_return;
    --m_scans;
    if (!handled || !broker)
        co_return;
    std::ranges::copy(entries, std::back_inserter(list.letters));
    list.includesHandled = true;
    if (!entries.empty())
        take(LetterList(std::move(entries)));
    m_lists.push_back(std::move(list));
    recordChecks();
}

//! CopyMatcher::latestSendTime() of the newest dead letter that may be a copy. On a worker.
std::optional<EpochMs> RepeatFailureTracker::newestUnattributed(const EntryList &letters,
                                                                const QHash<qint64, Followed> &followed,
                                                                const CopyMatcher::Rules &rules)
{
    std::optional<EpochMs> newest;
    if (followed.isEmpty())
        return newest;
    CopyMatcher matcher;
    matcher.setRules(rules);
    for (const Followed &each : followed)
        matcher.add(each.sent);
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    for (const LetterEntry &entry : letters) {
        if (const DeadLetter letter = entry.letter(); matcher.match(letter).isCopy.value() != Observed::No)
            newest = std::max(newest.value_or(0), matcher.latestSendTime(letter).value_or(now));
    }
    return newest;
}

CopyMatcher::Rules RepeatFailureTracker::matchRules() const
{
    auto rules = CopyMatcher::Rules::of(m_session.client(), m_journal ? m_journal->idKey() : Secret());
    rules.can = m_session.info().capabilities; // also while it is disconnected
    return rules;
}

bool RepeatFailureTracker::covers(const ListRead &list, const QString &origin, const QString &queue) const
{
    const Capabilities &can = m_session.info().capabilities;
    const QStringList places = repeatFailureQueuesOf(can, m_session.queues(), origin, queue);
    if (!list.queue)
        return !places.isEmpty() && std::ranges::none_of(places, [&](const QString &place) {
            return isLiveQueue(can, m_session.queues(), place);
        });
    return showsRepeatFailures(*list.queue, list.queues, places);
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
                Q_EMIT diedAgain({.sent = entry,
                                  .letter = entry.diedAs,
                                  .failedAt = entry.diedAs.failedAt,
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
    if (self)
        recordChecks();
}

void RepeatFailureTracker::follow(const std::vector<JournalEntry> &entries)
{
    std::vector<SentLetters::Sent> sent;
    for (const JournalEntry &entry : entries) {
        if (const auto known = m_followed.find(entry.id); known != m_followed.end()) {
            // A check that began before an entry's last step does not count for it, so another one is needed.
            if (std::exchange(known->changedAt, entry.changedAt) != entry.changedAt)
                m_scanner.noteSent(known->sent.queue, entry.at, true);
            continue;
        }
        sent.push_back(SentLetters::Sent::of(entry));
        const QString &queue = sent.back().queue;
        const RedriveId redrive{.run = entry.run, .entry = entry.run == 0 ? entry.id : 0};
        m_followed.insert(entry.id, {sent.back(), redrive, entry.changedAt});
        m_checks.add(redrive, queue, entry.at, !entry.newTransactionId.isEmpty() || !entry.newMessageId.isEmpty(),
                     entry.letter.queue);
        ++m_perQueue[queue];
        m_scanner.noteSent(queue, entry.at, m_hasRead);
    }
    m_matcher.follow(std::move(sent));
}

//! It failed again, or that is not waited for any more.
void RepeatFailureTracker::drop(qint64 id)
{
    const auto followed = m_followed.constFind(id);
    if (followed == m_followed.cend())
        return;
    const QString queue = followed->sent.queue;
    m_checks.remove(followed->redrive, queue);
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
        if (m_followed[id].sent.at < before)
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
    if (wasListing && !loads && loader.unseen() > 0 && !loader.followsAction() && m_journal) {
        auto checks = m_checks.withdraw(loader.query().queue.value_or(QString()), m_session.info().capabilities,
                                        m_session.queues());
        QCoro::connect(redrivesummary::storeChecks(*m_journal, std::move(checks)), this, [this] { Q_EMIT checked(); });
    }
    if (!wasListing || !loader.tellsAll() || loader.query().group || loader.followsAction())
        return;
    m_lists.push_back({.queue = loader.query().queue,
                       .beganAt = loader.startedAt(),
                       .letters = m_session.letters().store().entries()});
    if (m_stale)
        read();
    else
        recordChecks();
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
            Q_EMIT diedAgain({.sent = *entry,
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
    recordChecks();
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
    m_readings.clear();
    m_lists.clear();
    m_addedBeforeScan = 0; // the scan in progress may be the one that found it
    m_matcher.follow({match.sent});
    m_scanner.noteSent(match.sent.queue, match.sent.at, true);
}

} // namespace dlo
