// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/alertwatch.h"

#include "session/blockagewatch.h"
#include "session/brokerkey.h"
#include "session/fileconnection.h"
#include "session/profilestore.h"
#include "brokers/queueselection.h"
#include "triage/workspace/workspace.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QPointer>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

//! Makes \a session poll what its rules need.
void favourRuleQueues(Session &session, const std::vector<AlertRule> &rules)
{
    QStringList queues;
    for (const auto &rule : rules) {
        if (!alertrules::monitors(rule, session.profile().id))
            continue;
        if (rule.kind == AlertKind::Blocked)
            session.blockages().start();
        else if (!rule.queue.isEmpty())
            queues.append(rule.queue);
    }
    session.depth().setFavoured(DepthSampler::Interest::Rules, queues);
}

} // namespace

AlertWatch::AlertWatch(Workspace &workspace, AlertRuleStore &rules, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_rules(rules)
    , m_clock(&QDateTime::currentMSecsSinceEpoch)
    , m_log(workspace.journal())
    , m_webhookSecrets(rules, workspace.secrets())
    , m_webhooks(workspace, m_webhookSecrets)
    , m_connections(workspace, rules)
{
    connect(&rules, &AlertRuleStore::changed, this, &AlertWatch::useRules);
    connect(&workspace, &Workspace::sessionClosing, this, &AlertWatch::leave);
    connect(&m_log, &AlertLog::changed, this, &AlertWatch::changed);
    connect(&m_log, &AlertLog::failed, this, &AlertWatch::notKept);
    connect(&m_log, &AlertLog::keptAs, this, [this](qint64 id, qint64 journalId) {
        m_engine.keptAs(id, journalId);
        m_outages.keptAs(id, journalId);
        Q_EMIT idChanged(id, journalId);
    });
    connect(&m_commands, &CommandRunner::ended, this, &AlertWatch::told);
    connect(&m_webhooks, &WebhookNotifier::ended, this, &AlertWatch::told);
    connect(&m_connectionCheck, &QTimer::timeout, this, &AlertWatch::checkConnections);
    m_connectionCheck.start(15s);
    workspace.forEachSession(this, &AlertWatch::follow);
    useRules();
    QCoro::connect(load(), this, [] { });
}

QCoro::Task<void> AlertWatch::load()
{
    const QPointer self(this);
    const auto pending = co_await pendingwebhooks::all(m_workspace.journal());
    if (!self)
        co_return;
    const auto loaded = co_await m_log.load();
    if (!self)
        co_return;
    m_isReady = true;
    if (!loaded)
        Q_EMIT notKept(loaded.error());
    std::vector<AlertRecord> known;
    const auto keyOf = qOverload<const ConnectionProfile &>(&brokerKey);
    for (const auto &alert : m_log.alerts()) {
        if (!alert.endedAt)
            restoreOpen(alert);
        if (!alert.endedAt && !std::ranges::contains(m_workspace.profiles().profiles(), alert.broker, keyOf)) {
            m_log.end(alert.id, std::max(m_clock(), alert.at)); // nobody will ever read how it goes on
            m_webhooks.end(alert, webhookbody::Event::Dismissed);
        } else if (alert.kind != AlertKind::Unreachable) {
            known.push_back(alert);
        } else if (!alert.endedAt) {
            process(m_outages.restore(alert, m_rules.rules(), m_clock()).alerts);
        }
    }
    m_webhooks.resume(pending.value_or(std::vector<PendingWebhook>()), m_log.alerts(), m_rules.rules());
    process(m_engine.restore(known, m_clock()));
    for (const auto &[place, readings] : std::exchange(m_early, {}))
        process(m_engine.take(place, m_clock(), readings));
}

//! The journal does not record completed deliveries, so the rules tell where an alert went.
void AlertWatch::restoreOpen(const AlertRecord &alert)
{
    for (const auto &rule : m_rules.rules()) {
        const bool applies = alert.kind == AlertKind::Unreachable
            ? rule.onOutage == OutageActions::All && alertrules::monitors(rule, alert.connection)
            : rule.id == alert.rule;
        // Others stay silent about an alert that began in quiet hours. PagerDuty ignores a resolve without a trigger.
        const bool wasQuiet = rule.quietHours && rule.quietHours->contain(alert.at, QTimeZone(QTimeZone::LocalTime));
        if (applies && rule.webhook.enabled && (!wasQuiet || rule.webhook.format == WebhookFormat::PagerDuty))
            m_webhooks.remember(rule.webhook, alert);
    }
}

void AlertWatch::checkConnections()
{
    if (!m_isReady)
        return;
    std::vector<OutageTracker::Observation> observations;
    for (const auto &profile : m_workspace.profiles().profiles()) {
        Session *session = m_workspace.session(profile.id);
        const auto unopened = m_connections.unopened().constFind(profile.id);
        if ((!session && unopened == m_connections.unopened().cend()) || isFileConnection(profile)
            || OutageTracker::rulesFor(m_rules.rules(), profile.id).empty())
            continue;
        const auto failure = session ? WatchStart::failureOf(*session) : *unopened;
        const auto broker = session ? session->addressKey() : brokerKey(profile);
        if (isOurs(broker, m_outageLocks, "outages"_L1)) {
            observations.push_back({.place = {broker, profile.id, profile.name},
                                    .errorCode = failure.transform([](const Error &error) { return error.code; }),
                                    .isWorking = session != nullptr && session->isReady() && !failure});
        }
    }
    std::erase_if(m_outageLocks, [&](const auto &lock) {
        return std::ranges::none_of(observations, [&](const auto &each) { return each.place.broker == lock.first; });
    });
    const auto outcome = m_outages.take(observations, m_rules.rules(), m_clock());
    process(outcome.alerts);
    for (const auto &[rule, alert] : outcome.tell)
        tell(rule, alert, false);
}

void AlertWatch::follow(Session *session)
{
    if (isFileConnection(session->profile()))
        return;
    auto reader = std::make_unique<AlertReader>(*session, [this] { return m_clock(); }, this);
    connect(
        reader.get(), &AlertReader::read, this,
        [this, reader = reader.get()](const std::vector<AlertEngine::Reading> &readings) { take(*reader, readings); });
    connect(&session->blockages(), &BlockageWatch::checked, reader.get(),
            [this, session, reader = reader.get()] { takeBlockages(*session, reader->place()); });
    reader->setDecisions(m_tracker);
    reader->setRules(m_rules.rules());
    favourRuleQueues(*session, m_rules.rules());
    m_readers[session] = std::move(reader);
}

const AlertReader *AlertWatch::reader(Session *session) const
{
    const auto found = m_readers.find(session);
    return found == m_readers.end() ? nullptr : found->second.get();
}

void AlertWatch::leave(Session *session)
{
    const bool wasElsewhere = isMonitoredElsewhere();
    m_readers.erase(session);
    std::erase_if(m_locks, [this](const auto &lock) {
        return std::ranges::none_of(m_readers,
                                    [&](const auto &each) { return each.first->addressKey() == lock.first; });
    });
    if (wasElsewhere)
        Q_EMIT changed();
}

bool AlertWatch::isMonitoredElsewhere() const
{
    return std::ranges::any_of(m_readers, [this](const auto &each) {
        const auto lock = m_locks.find(each.first->addressKey());
        const auto applies
            = [&each](const AlertRule &rule) { return alertrules::monitors(rule, each.first->profile().id); };
        return lock != m_locks.end() && !lock->second && std::ranges::any_of(m_rules.rules(), applies);
    });
}

void AlertWatch::take(const AlertReader &reader, const std::vector<AlertEngine::Reading> &readings)
{
    const auto place = reader.place();
    // Of that only the process hears that wrote it into the journal.
    const bool diedAgain
        = std::ranges::any_of(readings, [](const AlertEngine::Reading &each) { return each.diedAgain > 0; });
    const bool wasElsewhere = isMonitoredElsewhere();
    const bool isMonitoredHere = isOurs(place.broker, m_locks, "alerts"_L1);
    if (wasElsewhere != isMonitoredElsewhere())
        Q_EMIT changed();
    if (!isMonitoredHere && !diedAgain)
        return;
    if (m_isReady)
        process(m_engine.take(place, m_clock(), readings, reader.gapLimit()));
    else if (diedAgain || std::ranges::any_of(readings, [](const auto &each) { return each.errors.has_value(); }))
        m_early.emplace_back(place, readings); // that is told once; depths come again
}

void AlertWatch::takeBlockages(Session &session, const AlertEngine::Place &place)
{
    if (!m_isReady || !isOurs(place.broker, m_locks, "alerts"_L1))
        return;
    const auto queuesOf = [&session](const QString &queue) { return queuesFeeding(session.queues(), queue); };
    process(m_engine.takeBlockages(place, m_clock(), session.blockages().report(), queuesOf));
}

//! Until the other process ends it is asked anew with each reading.
bool AlertWatch::isOurs(const QString &broker, Locks &locks, QLatin1StringView topic)
{
    auto &lock = locks[broker];
    if (lock)
        return true;
    const auto name = QCryptographicHash::hash(broker.toUtf8(), QCryptographicHash::Sha256).first(8).toHex();
    const QFileInfo journal(m_workspace.journal().file()); // the folder of what the program keeps
    auto made = std::make_unique<QLockFile>(
        journal.absoluteDir().filePath(u"%1-%2.lock"_s.arg(topic, QString::fromLatin1(name))));
    made->setStaleLockTime(0ms);
    if (!made->tryLock(0ms) && made->error() == QLockFile::LockFailedError)
        return false; // where there can be no lock file, better twice than not at all
    lock = std::move(made);
    return true;
}

void AlertWatch::setDecisions(ChangeTracker &tracker)
{
    m_tracker = &tracker;
    for (const auto &reader : m_readers | std::views::values)
        reader->setDecisions(m_tracker);
}

void AlertWatch::useRules()
{
    process(m_engine.setRules(m_rules.rules(), m_clock()));
    for (const auto &[session, reader] : m_readers) {
        reader->setRules(m_rules.rules());
        favourRuleQueues(*session, m_rules.rules());
    }
}

void AlertWatch::process(const AlertEngine::Outcome &outcome)
{
    for (const auto &alert : outcome.recovered)
        m_webhooks.end(alert, webhookbody::Event::Recovered);
    for (const auto &alert : outcome.ended) {
        m_webhooks.end(alert, webhookbody::Event::Dismissed); // unless it has just recovered
        m_log.end(alert.id, *alert.endedAt);
        Q_EMIT ended(alert);
    }
    for (const auto &alert : outcome.raised) {
        m_log.add(alert);
        Q_EMIT raised(alert);
    }
    for (const auto &alert : outcome.tell) {
        if (const auto *rule = m_engine.rule(alert.rule))
            tell(AlertRule(*rule), alert, false);
    }
}

void AlertWatch::tell(const AlertRule &rule, const AlertRecord &alert, bool test)
{
    if (rule.notify)
        Q_EMIT notify(alert, test);
    if (rule.command.enabled)
        m_commands.start(rule.command, alert);
    if (rule.webhook.enabled)
        m_webhooks.fire(rule.webhook, alert, test);
}

int AlertWatch::unacknowledged() const
{
    const auto open = m_engine.open();
    return m_outages.unacknowledged()
        + int(std::ranges::count_if(open, [](const AlertRecord &alert) { return !alert.acknowledgedAt; }));
}

void AlertWatch::acknowledge(qint64 id, const QString &note)
{
    m_log.acknowledge(id, note, m_clock());
    m_outages.acknowledge(id, m_clock());
    process(m_engine.acknowledge(id, m_clock()));
    Q_EMIT changed();
}

void AlertWatch::tryOut(const AlertRule &rule)
{
    const auto *profile = m_workspace.profiles().find(rule.connection);
    AlertRecord alert{.at = m_clock(), .connection = rule.connection};
    alert.connectionName = profile ? profile->name : QString();
    alert.queue = rule.queue.isEmpty() ? u"orders"_s : rule.queue;
    alert.group = rule.group;
    alert.rule = rule.id;
    alert.ruleName = rule.name;
    alert.kind = rule.kind;
    alert.limit = alertrules::hasLimit(rule.kind) ? rule.limit : 0;
    alert.value = alert.limit + 1;
    if (rule.kind == AlertKind::Blocked) {
        alert.value = std::max<qint64>(blockedAfterMs / 1000, rule.holdFor.count());
        alert.detail = u"0"_s;
    }
    tell(rule, alert, true);
}

void AlertWatch::takeDiedAgain(Session *session, const LetterKey &letter)
{
    const auto reader = m_readers.find(session);
    if (reader == m_readers.end())
        return;
    std::vector<AlertEngine::Reading> readings;
    readings.push_back({.key = {letter.queue, {}}, .diedAgain = 1, .diedAgainLetter = letter.transactionId});
    if (!letter.group.isEmpty())
        readings.push_back(
            {.key = {letter.queue, letter.group}, .diedAgain = 1, .diedAgainLetter = letter.transactionId});
    take(*reader->second, readings);
}

} // namespace dlo
