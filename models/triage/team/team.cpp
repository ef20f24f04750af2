// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/team.h"

#include "base/core/turns.h"
#include "journal/journalworker.h"
#include "session/profilestore.h"
#include "triage/notes/decisionstore.h"
#include "redrive/redriverunner.h"
#include "triage/team/activeruns.h"

#include <QFileInfo>
#include <QJsonDocument>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

Team::Team(Journal &journal, DecisionStore &decisions, ProfileStore &profiles, Options options)
    : TeamGuard(&journal)
    , m_journal(journal)
    , m_decisions(decisions)
    , m_options(std::move(options))
    , m_folder(QFileInfo(journal.file()).absolutePath())
    , m_records(std::make_shared<TeamRecords>(decisions, profiles, m_options.masksFor))
    , m_turns(std::make_shared<Turns>())
    , m_activeRuns(new ActiveRuns(*this))
{
    m_timer.setSingleShot(true);
    m_timer.callOnTimeout(this, [this] {
        m_timer.start(pollInterval);
        std::ignore = suspensions(); // notes that we are awake
        if (m_exchanges == 0)
            exchange();
    });
    connect(&journal, &Journal::changed, this, &Team::syncSoon);
    connect(&decisions, &DecisionStore::changed, this, [this] {
        if (m_sync)
            m_sync->noteDecisionsChanged();
        syncSoon();
    });
    connect(&profiles, &ProfileStore::changed, this, [this] {
        if (m_sync)
            m_sync->noteConnectionsChanged();
        syncSoon();
    });
    readMembership();
}

Team::~Team()
{
    if (m_sync)
        m_sync->stop();
}

void Team::start()
{
    m_isStarted = true;
    m_timer.start(pollInterval);
    exchange();
}

QCoro::Task<> Team::stop()
{
    m_isStarted = false;
    m_timer.stop();
    const auto turns = m_turns;
    co_await Turns::enter(turns);
    Turns::leave(turns);
}

void Team::syncSoon()
{
    constexpr auto delay = 300ms;
    if (m_isStarted && m_status.isCurrent && m_timer.remainingTimeAsDuration() > delay)
        m_timer.start(delay);
}

void Team::readMembership()
{
    const auto address = TeamAddress::isSaved(m_folder) ? TeamAddress::load(m_folder) : std::optional<TeamAddress>();
    const bool isMember = !address || address->has_value();
    if (isMember == m_status.isMember && address.value_or(std::nullopt) == m_status.address)
        return;
    if (m_sync)
        m_sync->stop();
    m_status = {.isMember = isMember, .address = address.value_or(std::nullopt)};
    if (!address)
        m_status.error = attributedTo(Component::TeamDatabase, address.error());
    m_sync = m_status.address
        ? std::make_shared<TeamSync>(m_journal, m_decisions, m_records, m_status.address->role(), m_options.readingFor)
        : nullptr;
    m_database.reset();
    m_colleagues.clear();
    m_freshUntil = QDeadlineTimer(0);
    if (!isMember)
        callJournal<JournalAccess::Write>(&m_journal, teamjournal::leave);
    QMetaObject::invokeMethod(this, &Team::changed, Qt::QueuedConnection);
}

bool Team::guards(const QString &broker)
{
    readMembership();
    return m_status.isMember && m_records->attachmentAt(broker);
}

void Team::attach(const ConnectionProfile &profile, const DecisionScope &scope)
{
    if (m_records->attach(profile, scope, true) && m_sync) {
        m_sync->noteConnectionsChanged();
        syncSoon();
    }
}

void Team::follow(RedriveRunner &run)
{
    const Redriver::Origin &origin = run.redriver().origin();
    m_activeRuns->follow(
        run, m_options.readingFor ? m_options.readingFor(origin.broker, origin.connection).masks : MaskRules());
}

std::vector<RunProgress> Team::colleagueRuns() const
{
    std::vector<RunProgress> runs = m_activeRuns->all();
    std::erase_if(runs, [](const RunProgress &run) { return run.who.isEmpty(); });
    return runs;
}

void Team::setRuns(const QJsonArray &runs)
{
    m_runs = {};
    for (const auto &each : runs) {
        QJsonObject run = each.toObject();
        if (const TeamAttachment *attachment = m_records->attachmentAt(run["broker"_L1].toString())) {
            run["broker"_L1] = attachment->broker.toString();
            m_runs += run;
        }
    }
}

QCoro::Task<Secret> Team::passwordFor(TeamAddress address) const
{
    if (!m_options.password.isEmpty() || !m_options.readSecret)
        co_return Secret(m_options.password);
    co_return (co_await m_options.readSecret(address.keychainEntry())).value_or(Secret());
}

QCoro::Task<Result<void>> Team::join(TeamAddress address, Secret password)
{
    const QPointer self(this);
    readMembership();
    if (m_status.address && m_status.address->keychainEntry() != address.keychainEntry()) {
        co_return fail({.kind = ErrorKind::Conflict,
                        .code = u"team-joined"_s,
                        .serverText = tr("You are in the team at %1. Leave it first.").arg(m_status.address->text()),
                        .component = Component::TeamDatabase});
    }
    if (password.isEmpty())
        password = co_await passwordFor(address);
    const auto database = std::make_shared<TeamDatabase>(address, password);
    auto done = co_await database->install();
    if (done && self)
        done = co_await m_journal.ready();
    if (done && self)
        done = address.save(m_folder);
    if (!done || !self)
        co_return fail(done.error_or(closedError()));
    readMembership();
    m_options.password = password;
    m_database = database;
    co_return co_await sync();
}

QCoro::Task<Result<void>> Team::leave()
{
    const QPointer self(this);
    std::ignore = co_await signOff(); // Status::unsent tells
    if (!self)
        co_return fail(closedError());
    const qint64 unsent = m_status.unsent;
    if (const auto removed = TeamAddress::remove(m_folder); !removed)
        co_return removed;
    readMembership();
    m_status.unsent = unsent;
    co_return co_await m_journal.ready(); // so that the outbox has been closed
}

QCoro::Task<Result<void>> Team::shareHistory()
{
    const QPointer self(this);
    const auto queued = co_await callJournal<JournalAccess::Write>(&m_journal, teamjournal::shareHistory);
    if (!queued || !self)
        co_return queued;
    co_return co_await sync();
}

QCoro::Task<Result<void>> Team::sync()
{
    co_return (co_await exchange()).transform([](const TeamSync::Outcome &) { });
}

QCoro::Task<Result<void>> Team::refresh()
{
    co_return (co_await exchange({}, true)).transform([](const TeamSync::Outcome &) { });
}

QCoro::Task<Result<void>> Team::signOff()
{
    m_isStarted = false;
    m_timer.stop();
    if (m_sync)
        m_sync->signOff();
    // Nobody waits a second time for a database that is silent. One that has refused us may be back.
    const bool isSilent = m_status.error && m_duration > pollInterval;
    co_return (co_await exchange({}, isSilent)).transform([](const TeamSync::Outcome &) { });
}

//! By the wall clock, because the steady one stands still while the computer sleeps.
int Team::suspensions()
{
    constexpr EpochMs longestGap = 15'000; // half of what schema.sql grants a silent program
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    return m_suspensions += now - std::exchange(m_awakeAt, now) > longestGap ? 1 : 0;
}

void Team::release(const QString &holder)
{
    if (m_sync)
        m_sync->release(holder);
    syncSoon();
}

QCoro::Task<Result<std::vector<ColleagueClaim>>> Team::claim(Request request)
{
    const QPointer self(this);
    const TeamAttachment *attachment = m_records->attachmentAt(request.broker);
    const TeamBroker ours = attachment ? attachment->broker : TeamBroker();
    QJsonArray keys;
    for (const ClaimKey &key : std::as_const(request.keys))
        keys += QJsonArray{key.queue, key.message};

    // The database cannot compare brokers. We name those that it has reported, and ask again if it reports another.
    for (;;) {
        QJsonArray otherBrokers;
        QJsonArray takesOverAt;
        for (const QString &broker : std::as_const(m_seenBrokers)) {
            if (ours.compare(TeamBroker::fromString(broker)) == BrokerIdentity::Match::Different)
                otherBrokers += broker;
            else if (request.takesOver)
                takesOverAt += broker;
        }
        const QJsonObject asked{{"broker"_L1, ours.toString()},
                                {"holder"_L1, request.holder},
                                {"keys"_L1, keys},
                                {"otherBrokers"_L1, otherBrokers},
                                {"takesOverAt"_L1, takesOverAt}};
        const bool isLookNeedless
            = request.holder.isEmpty() && (!m_latest || !m_latest->hasClaims) && m_exchanges == 0 && isFresh();
        auto outcome = m_latest;
        if (!isLookNeedless)
            outcome = co_await exchange(asked);
        if (!outcome || !self)
            co_return fail(outcome.error_or(closedError()));

        const qsizetype seen = m_seenBrokers.size();
        std::vector<ColleagueClaim> claims;
        for (const auto &each : std::as_const(outcome->conflicts)) {
            const QJsonObject conflict = each.toObject();
            m_seenBrokers += conflict["broker"_L1].toString();
            ColleagueClaim &found = claims.emplace_back(
                conflict["who"_L1].toString(), conflict["computer"_L1].toString(), conflict["unfinished"_L1].toBool());
            for (const auto &place : conflict["places"_L1].toArray())
                found.keys += request.keys.value(place.toInteger());
        }
        if (m_seenBrokers.size() == seen)
            co_return claims;
    }
}

QCoro::Task<Result<TeamSync::Outcome>> Team::exchange(QJsonObject claim, bool isOptional)
{
    const QPointer self(this);
    readMembership();
    if (!m_sync)
        co_return m_status.error ? fail(*m_status.error) : Result<TeamSync::Outcome>();
    const auto turns = m_turns;
    ++m_exchanges;
    co_await Turns::enter(turns);
    Result<TeamSync::Outcome> outcome = fail(closedError());
    if (const auto sync = self ? m_sync : nullptr; sync && isOptional && isFresh()) {
        outcome = m_latest;
        if (const auto loaded = co_await sync->load(); !loaded)
            outcome = fail(loaded.error());
    } else if (sync) {
        outcome = co_await exchangeInTurn(claim);
    }
    if (self)
        --m_exchanges;
    Turns::leave(turns);
    if (self)
        Q_EMIT changed();
    co_return outcome;
}

QCoro::Task<Result<TeamSync::Outcome>> Team::exchangeInTurn(QJsonObject claim)
{
    const QPointer self(this);
    const auto sync = m_sync;
    if (!m_database) {
        const TeamAddress address = *m_status.address;
        const Secret password = co_await passwordFor(address);
        if (!self || sync != m_sync)
            co_return fail(closedError());
        m_database = std::make_shared<TeamDatabase>(address, password);
    }
    const QString runs = QString::fromUtf8(QJsonDocument(m_runs).toJson(QJsonDocument::Compact));
    const auto begun = std::chrono::steady_clock::now();
    const auto outcome = co_await sync->exchange(m_database, claim, runs);
    if (self && sync == m_sync) {
        m_duration = std::chrono::steady_clock::now() - begun;
        noteOutcome(outcome);
    }
    co_return outcome;
}

void Team::noteOutcome(const Result<TeamSync::Outcome> &outcome)
{
    m_latest = outcome;
    m_freshUntil.setRemainingTime(outcome || m_duration <= pollInterval ? pollInterval + 1s : 10s);
    m_status.isCurrent = outcome.has_value();
    m_status.error = outcome ? std::nullopt : std::optional(outcome.error());
    m_status.syncedAt
        = outcome ? QDateTime::currentMSecsSinceEpoch() : std::max(m_status.syncedAt, m_sync->state().syncedAt);
    m_status.unsent = m_sync->state().unsent;
    m_colleagues.clear();
    if (!outcome) {
        if (outcome.error().kind == ErrorKind::Auth) {
            m_database.reset(); // so that the keychain is asked again
            if (m_isStarted) // a server may lock the role after many failures
                m_timer.start(1min);
        }
        return;
    }
    m_latest->conflicts = {};
    for (const auto &each : outcome->colleagues) {
        const QJsonObject colleague = each.toObject();
        Presence &presence
            = m_colleagues.emplace_back(colleague["who"_L1].toString(), colleague["computer"_L1].toString());
        for (const auto &listed : QJsonDocument::fromJson(colleague["runs"_L1].toString().toUtf8()).array()) {
            QJsonObject run = listed.toObject();
            const TeamBroker broker = TeamBroker::fromString(run["broker"_L1].toString());
            QSet<QString> keys;
            for (const TeamAttachment &attachment : m_records->attachments()) {
                if (attachment.broker.isSameAs(broker))
                    keys += attachment.key;
            }
            for (const QString &key : std::as_const(keys)) {
                run["broker"_L1] = key;
                presence.runs += run;
            }
        }
    }
}

} // namespace dlo
