// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/runmarks.h"

#include "journal/journal.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/overview/depth/depthpane.h"
#include "views/common/text/visibletext.h"

#include <QEvent>

namespace dlo {

using namespace std::chrono_literals;

RunMarks::RunMarks(Journal &journal, DepthPane &pane, QObject *parent)
    : QObject(parent)
    , m_journal(journal)
    , m_pane(pane)
{
    setUpDelay(m_soon, 1s, this, &RunMarks::refresh); // a run writes with every letter
    pane.installEventFilter(this);
    connect(&pane, &DepthPane::shownKeysChanged, this, &RunMarks::show);
    connect(&journal, &Journal::changed, this, [this] {
        if (!m_soon.isActive())
            m_soon.start();
    });
}

void RunMarks::setSession(Session *session)
{
    setSessions(session ? QList{session} : QList<Session *>());
}

void RunMarks::setSessions(const QList<Session *> &sessions)
{
    const QList<QPointer<Session>> guarded(sessions.begin(), sessions.end());
    if (std::exchange(m_sessions, guarded) == guarded && !sessions.isEmpty())
        return;
    m_runs.clear();
    m_alerts.clear();
    m_scopes.clear();
    show();
    refresh();
}

void RunMarks::setAlerts(const QList<DepthMark> &alerts)
{
    m_alerts = alerts;
    show();
}

bool RunMarks::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Show)
        refresh();
    return QObject::eventFilter(watched, event);
}

//! A run in progress is looked up again each time its progress has doubled, which keeps the total work linear.
bool RunMarks::knowsScopeOf(const RunRecord &run) const
{
    const auto scope = m_scopes.constFind(run.id);
    if (scope == m_scopes.cend() || scope->state != run.state)
        return false;
    if (run.state != RunRecord::State::Open)
        return scope->failedAgain == run.diedAgain;
    return !scope->shares.isEmpty() && run.counts.ended() <= 2 * scope->ended
        && run.diedAgain <= 2 * scope->failedAgain;
}

DepthMark RunMarks::markOf(const RunRecord &run) const
{
    DepthMark mark{.at = run.at};
    journalqueries::RunShare shown;
    bool showsAll = true;
    const QList<DepthKey> keys = m_pane.shownKeys();
    const journalqueries::RunShares shares = m_scopes.value(run.id).shares;
    for (const auto &[key, share] : shares.asKeyValueRange()) {
        mark.keys += key;
        const DepthMark part{.keys = {key}};
        if (keys.isEmpty() || std::ranges::any_of(keys, std::bind_front(&DepthMark::concerns, &part))) {
            shown.messages += share.messages;
            shown.failedAgain += share.failedAgain;
        } else {
            showsAll = false;
        }
    }
    if (showsAll) // Messages that have not been started have no entries.
        shown = {.messages = run.counts.matched(), .failedAgain = run.diedAgain};
    mark.text = run.name.isEmpty()
        ? tr("Run started: %Ln message(s)", nullptr, int(shown.messages))
        : tr("Run “%1” started: %Ln message(s)", nullptr, int(shown.messages)).arg(visible(run.name));
    if (!run.computer.isEmpty())
        mark.text += QStringLiteral(" · ") + visible(run.who);
    if (shown.failedAgain > 0) {
        mark.kind = DepthMark::Kind::RunFailedAgain;
        mark.text += QStringLiteral(" · ") + tr("%Ln failed again", nullptr, int(shown.failedAgain));
    }
    return mark;
}

QList<DepthMark> RunMarks::marks() const
{
    QList<DepthMark> marks;
    for (const RunRecord &run : m_runs)
        marks += markOf(run);
    return marks + m_alerts;
}

void RunMarks::refresh()
{
    if (m_sessions.isEmpty() || m_sessions.contains(nullptr) || !m_pane.isVisible())
        return;
    if (m_reading)
        return m_soon.start();
    m_reading = true;
    QCoro::connect(read(), this, [this] { m_reading = false; });
}

QCoro::Task<void> RunMarks::read()
{
    const QPointer<RunMarks> self(this);
    const QList<QPointer<Session>> sessions = m_sessions;
    QStringList brokers;
    for (const Session *session : sessions)
        brokers += session->broker();
    const auto isLate = [&] { return !self || sessions != m_sessions; };
    const auto runs = co_await m_journal.runs();
    if (isLate() || !runs)
        co_return;
    QList<RunRecord> ofBroker;
    for (const RunRecord &run : *runs) {
        if (!brokers.contains(run.broker))
            continue;
        if (!knowsScopeOf(run)) {
            const auto shares = co_await journalqueries::queuesOfRun(&m_journal, run.id);
            if (isLate())
                co_return;
            if (shares)
                m_scopes.insert(run.id, {*shares, run.state, run.counts.ended(), run.diedAgain});
        }
        ofBroker += run;
    }
    m_runs = ofBroker;
    show();
}

void RunMarks::show()
{
    m_pane.setMarks(marks());
}

} // namespace dlo
