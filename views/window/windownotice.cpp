// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windownotice.h"

#include "session/session.h"
#include "views/common/text/sentences.h"
#include "views/redrive/history/runscontroller.h"

#include <QAction>
#include <QDateTime>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

WindowNotice::WindowNotice(RunsController &runs, QWidget *parent)
    : Banner(parent)
    , m_runs(runs)
    , m_review(new QAction(tr("Show in History"), this))
{
    setObjectName("windowNotice"_L1);
    connect(m_review, &QAction::triggered, this, &WindowNotice::unfinishedRequested);
    connect(m_review, &QAction::triggered, this, &Banner::dismiss);
    connect(&runs, &RunsController::interruptedChanged, this, [this] {
        m_told = false;
        tell();
    });
}

void WindowNotice::showOutcome(Kind kind, const sentences::Message &message)
{
    m_ofUnfinished = false;
    show(kind, message);
}

void WindowNotice::showError(const Error &error)
{
    showOutcome(Kind::Warning, sentences::ofError(error));
}

void WindowNotice::forgetError()
{
    if (!m_ofUnfinished)
        dismiss();
}

void WindowNotice::setSession(Session *session)
{
    if (m_session != session) {
        if (m_session)
            disconnect(m_session, &Session::permissionsChanged, this, &WindowNotice::tell);
        m_session = session;
        m_told = false;
        m_since = QDateTime::currentMSecsSinceEpoch();
        if (std::exchange(m_ofUnfinished, false))
            dismiss();
        if (session)
            connect(session, &Session::permissionsChanged, this, &WindowNotice::tell);
    }
    tell();
}

void WindowNotice::tell()
{
    // Only what was there at the beginning: of an action of today the letter's own pane tells.
    const auto entries = m_session ? m_session->policy().unfinished() : QList<JournalEntry>();
    const auto open = std::ranges::count_if(entries, [this](const auto &entry) { return entry.at <= m_since; });
    const int runs = m_session ? m_runs.interruptedRuns() : 0;
    if (open == 0 && runs == 0) {
        if (std::exchange(m_ofUnfinished, false))
            dismiss();
        return;
    }
    if (std::exchange(m_told, true) && !(m_ofUnfinished && !isHidden() && open != m_shownOpen))
        return;
    m_shownOpen = open;
    m_ofUnfinished = true;
    QStringList what;
    QStringList next;
    if (open > 0) {
        what.append(tr("%Ln action(s) are incomplete or have an unknown outcome.", nullptr, int(open)));
        next.append(tr("Resolve unfinished actions before you send anything again."));
    }
    if (runs > 0)
        what.append(tr("%Ln run(s) were interrupted.", nullptr, runs));
    show(Kind::Warning, {what.join(u' '), next.join(u' ')}, m_review);
}

} // namespace dlo
