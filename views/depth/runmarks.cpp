// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/runmarks.h"

#include "redrive/journal.h"
#include "session/session.h"
#include "views/common/visibletext.h"
#include "views/depth/depthpane.h"

namespace dlo {

using namespace std::chrono_literals;

RunMarks::RunMarks(Journal &journal, DepthPane &pane, QObject *parent)
    : QObject(parent)
    , m_journal(journal)
    , m_pane(pane)
{
    m_soon.setSingleShot(true);
    m_soon.setInterval(1s); // a run writes with every letter
    connect(&m_soon, &QTimer::timeout, this, [this] { QCoro::connect(read(), this, [] { }); });
    connect(&journal, &Journal::changed, this, [this] {
        if (!m_soon.isActive())
            m_soon.start();
    });
}

void RunMarks::setSession(Session *session)
{
    m_session = session;
    m_runs.clear();
    m_alerts.clear();
    show();
    QCoro::connect(read(), this, [] { });
}

void RunMarks::setAlerts(const QList<DepthMark> &alerts)
{
    m_alerts = alerts;
    show();
}

DepthMark RunMarks::markOf(const RunRecord &run)
{
    const auto letters = int(run.counts.matched());
    return {run.at,
            run.name.isEmpty() ? tr("Run started: %Ln message(s)", nullptr, letters)
                               : tr("Run “%1” started: %Ln message(s)", nullptr, letters).arg(visible(run.name)),
            DepthMark::Kind::Run};
}

QCoro::Task<void> RunMarks::read()
{
    const QPointer<RunMarks> self(this);
    const auto number = ++m_reading;
    if (!m_session)
        co_return;
    const auto runs = co_await m_journal.runs();
    if (!self || number != m_reading || !m_session || !runs)
        co_return;
    m_runs.clear();
    for (const RunRecord &run : *runs) {
        if (run.broker == m_session->broker())
            m_runs.append(markOf(run));
    }
    show();
}

void RunMarks::show()
{
    m_pane.setMarks(marks());
}

} // namespace dlo
