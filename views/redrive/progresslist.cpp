// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/progresslist.h"

#include "session/session.h"
#include "views/redrive/movepane.h"
#include "views/redrive/runpane.h"

#include <algorithm>

namespace dlo {

ProgressList::ProgressList(Session *session, QWidget *window)
    : QObject(window)
    , m_session(session)
    , m_window(window)
{
    connect(session, &QObject::destroyed, this, &QObject::deleteLater);
}

ProgressList::~ProgressList()
{
    qDeleteAll(panes());
}

Session *ProgressList::session() const
{
    return m_session;
}

RunPane *ProgressList::run() const
{
    return m_run;
}

RunPane *ProgressList::blockingRun() const
{
    for (ProgressPane *pane : openPanes()) {
        if (auto *own = qobject_cast<RunPane *>(pane); own && !own->run()->isInBackground())
            return own;
    }
    return nullptr;
}

void ProgressList::addRun(RunPane *pane)
{
    for (ProgressPane *other : panes()) {
        if (qobject_cast<RunPane *>(other) && !other->isOpen())
            delete other;
    }
    m_run = pane;
    add(pane);
}

void ProgressList::addMoves()
{
    for (const MoveTask &task : m_session->moves().tasks()) {
        if (!m_moves.contains(task.queue))
            add(*m_moves.insert(task.queue, new MovePane(task.queue, m_session, m_window)));
    }
}

void ProgressList::add(ProgressPane *pane)
{
    pane->hide();
    pane->setConnection(m_session->profile().id, m_session->profile().name);
    connect(pane, &ProgressPane::progressed, this, &ProgressList::lineChanged);
    m_panes.removeAll(nullptr);
    m_panes.append(pane);
    Q_EMIT lineChanged();
}

QList<ProgressPane *> ProgressList::panes() const
{
    QList<ProgressPane *> all(m_panes.cbegin(), m_panes.cend());
    all.removeAll(nullptr);
    return all;
}

QList<ProgressPane *> ProgressList::openPanes() const
{
    auto open = panes();
    open.removeIf([](const ProgressPane *pane) { return !pane->isOpen(); });
    return open;
}

ProgressPane *ProgressList::foremost() const
{
    const auto open = openPanes();
    if (open.isEmpty()) {
        const auto all = panes();
        return all.isEmpty() ? nullptr : std::ranges::max(all, {}, &ProgressPane::endedAt);
    }
    const auto urgent = std::ranges::find_if(open, [](const ProgressPane *pane) { return pane->status().isUrgent(); });
    if (urgent != open.cend())
        return *urgent;
    return open.contains(run()) ? run() : open.first();
}

QString ProgressList::line() const
{
    const ProgressPane *pane = foremost();
    if (!pane)
        return {};
    const auto others = openPanes().size() - 1;
    return others > 0 ? tr("%1 · %2 more in progress", "how far one redrive is, and how many others go on")
                            .arg(pane->status().text, QLocale().toString(others))
                      : pane->status().text;
}

} // namespace dlo
