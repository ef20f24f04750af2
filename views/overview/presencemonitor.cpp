// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/presencemonitor.h"

#include "triage/workspace/workspace.h"
#include "triage/watch/changetracker.h"

#include <QApplication>
#include <QWidget>
#include <QWindow>

namespace dlo {

PresenceMonitor::PresenceMonitor(ChangeTracker &changes, QWidget *mainWindow)
    : QObject(&changes)
    , m_changes(changes)
    , m_mainWindow(mainWindow)
{
    mainWindow->installEventFilter(this);
    // A QWindow receives the input of all its widgets.
    connect(qApp, &QGuiApplication::focusWindowChanged, this, [this](QWindow *window) {
        if (window)
            window->installEventFilter(this);
    });
    auto *timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &PresenceMonitor::checkAbsence);
    timer->start(std::chrono::seconds(5));
    connect(&changes, &ChangeTracker::changed, this, [this] {
        if (m_watchesCauses && m_changes.hasCausesFromDowntime())
            requestOverview();
    });
}

void PresenceMonitor::watchForNewCauses()
{
    m_watchesCauses = true;
}

void PresenceMonitor::checkAbsence()
{
    if (m_changes.isLongAbsence() && std::exchange(m_wasPresent, false)) {
        m_changes.setPeriod(ChangeTracker::Period::SinceLastVisit);
        requestOverview();
    }
}

void PresenceMonitor::requestOverview()
{
    m_watchesCauses = false;
    if (!QApplication::activeModalWidget() && !QApplication::activePopupWidget() && !m_changes.workspace().isBusy())
        Q_EMIT overviewRequested();
}

void PresenceMonitor::noteActivity()
{
    m_wasPresent = true;
    m_changes.noteActivity();
}

bool PresenceMonitor::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::KeyPress || type == QEvent::MouseButtonPress || type == QEvent::Wheel
        || type == QEvent::TouchBegin || type == QEvent::ShortcutOverride) {
        m_watchesCauses = false;
        noteActivity();
    } else if (watched == m_mainWindow && (type == QEvent::Show || type == QEvent::WindowActivate)) {
        if (QWindow *window = m_mainWindow->windowHandle())
            window->installEventFilter(this);
        checkAbsence(); // The timer does not run while the computer is suspended.
        noteActivity();
    } else if (watched == m_mainWindow && type == QEvent::Hide) {
        m_changes.noteHidden();
    }
    return QObject::eventFilter(watched, event);
}

} // namespace dlo
