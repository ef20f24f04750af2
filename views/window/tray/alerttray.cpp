// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/tray/alerttray.h"

#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/common/text/visibletext.h"
#include "views/window/tray/closingcontroller.h"
#include "views/window/tray/trayicon.h"
#include "triage/watch/alertwatch.h"
#include "triage/watch/watchstart.h"
#include "views/common/dialogparts.h"
#include "base/platform/notifier.h"
#include "payload/masking/maskedmessage.h"

#include <QApplication>
#include <QEvent>
#include <QLocale>
#include <QMainWindow>
#include <QSystemTrayIcon>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

AlertTray::AlertTray(AlertWatch &watch, ClosingController &closing, QMainWindow *window)
    : QObject(window)
    , m_watch(watch)
    , m_closing(closing)
    , m_window(window)
    , m_around{.hasTray = &QSystemTrayIcon::isSystemTrayAvailable,
               .quit = [] { QCoreApplication::quit(); },
               .createNotifier = [] { return platform::Notifier::create(QGuiApplication::platformName()); },
               .trayTimeout = 10s}
{
    setUpDelay(m_soon, 500ms, this, &AlertTray::reflect);
    setUpDelay(m_telling, 300ms, this, &AlertTray::tell);
    connect(&watch, &AlertWatch::changed, this, &AlertTray::reflectSoon);
    connect(&watch.rules(), &AlertRuleStore::changed, this, &AlertTray::reflectSoon);
    connect(&watch, &AlertWatch::notify, this, &AlertTray::collect);
    connect(&closing, &ClosingController::trayChanged, this, &AlertTray::reflectPresence);
    auto &workspace = watch.workspace();
    connect(&workspace, &Workspace::sessionClosing, this, &AlertTray::reflectSoon);
    workspace.forEachSession(this, &AlertTray::follow);
    window->installEventFilter(this);
    reflectSoon();
}

AlertTray::~AlertTray()
{
    if (m_stays)
        QGuiApplication::setQuitOnLastWindowClosed(m_quitOnLastWindow);
}

void AlertTray::setSurroundings(Surroundings surroundings)
{
    m_around = std::move(surroundings);
    reflect();
}

void AlertTray::follow(Session *session)
{
    connect(session, &Session::stateChanged, this, &AlertTray::reflectSoon);
    connect(session, &Session::dataChanged, this, &AlertTray::reflectSoon);
    connect(&session->depth(), &DepthSampler::sampled, this, &AlertTray::reflectSoon);
}

TrayIcon *AlertTray::icon() const
{
    return m_closing.isInTray() ? m_closing.tray() : m_icon.get();
}

//! An icon while there is something to say in it, and none beside that of runs.
void AlertTray::reflectPresence()
{
    const auto &rules = m_watch.rules().rules();
    const bool watches = m_stays || m_hasTold || std::ranges::any_of(rules, &AlertRule::enabled);
    const bool wanted = watches && !m_closing.isInTray() && m_around.hasTray();
    if (!wanted) {
        m_icon.reset();
        if (m_stays && !m_closing.isInTray() && !m_window->isVisible())
            showWindow(); // the tray has gone, and with it the only way back to the window
    } else if (!m_icon) {
        m_icon = std::make_unique<TrayIcon>(nullptr);
        connect(m_icon.get(), &TrayIcon::showRequested, this, &AlertTray::showWindow, Qt::QueuedConnection);
        connect(m_icon.get(), &TrayIcon::quitRequested, this, &AlertTray::quit, Qt::QueuedConnection);
    }
    if (auto *icon = this->icon()) {
        disconnect(icon, &TrayIcon::messageClicked, this, nullptr);
        connect(icon, &TrayIcon::messageClicked, this, &AlertTray::openTold, Qt::QueuedConnection);
        icon->setCount(total(), m_watch.unacknowledged());
    }
}

void AlertTray::reflectSoon()
{
    if (!m_soon.isActive())
        m_soon.start();
}

void AlertTray::reflect()
{
    reflectPresence();
    if (m_icon)
        m_icon->show({.lines = lines()});
}

//! Nothing where nothing is known of any connection.
std::optional<qint64> AlertTray::total() const
{
    std::optional<qint64> total;
    const auto sessions = m_watch.workspace().sessions();
    const auto isPractice = [](const Session *session) { return !session->profile().instance.isEmpty(); };
    const bool hasReal = !std::ranges::all_of(sessions, isPractice);
    for (const Session *session : sessions) {
        if (!session->isReady() || (hasReal && isPractice(session)))
            continue;
        for (const auto &queue : session->queues()) {
            if (const auto letters = session->counts().of(queue.name))
                total = total.value_or(0) + *letters;
        }
    }
    return total;
}

QStringList AlertTray::lines() const
{
    QStringList lines;
    const auto letters = total();
    lines.append(letters ? tr("Dead letters: %1").arg(QLocale().toString(*letters)) : tr("No data yet."));
    const auto alerts = m_watch.alerts();
    int others = 0;
    for (const auto &alert : alerts) {
        if (alert.endedAt || alert.acknowledgedAt)
            continue;
        if (lines.size() <= mostLines) {
            const auto text = alerttexts::notification(alert, false);
            lines.append(tr("%1 – %2", "rule and queue, what was seen").arg(text.what, text.next));
        } else {
            ++others;
        }
    }
    if (others > 0)
        lines.append(tr("and %Ln more alert(s)", nullptr, others));
    if (const auto missing = m_watch.connections().notWatched(); !missing.isEmpty()) {
        QStringList names;
        std::ranges::transform(missing, std::back_inserter(names), &visible);
        lines.append(tr("Not monitored: %1", "names of connections").arg(names.join(", "_L1)));
    }
    return lines;
}

void AlertTray::collect(const AlertRecord &alert, bool test)
{
    m_toTell.emplace_back(alert, test);
    if (!m_telling.isActive())
        m_telling.start();
}

void AlertTray::tell()
{
    const auto toTell = std::exchange(m_toTell, {});
    m_hasTold = true; // somebody tries out the first rule before it is saved
    reflectPresence();
    if (toTell.empty())
        return;
    m_told.clear();
    QStringList titles;
    for (const auto &[alert, test] : toTell) {
        if (!test)
            m_told.push_back(alert);
        titles.append(alerttexts::notification(alert, test).what);
    }
    if (toTell.size() == 1) {
        const auto message = alerttexts::notification(toTell.front().first, toTell.front().second);
        const AlertKind kind = toTell.front().first.kind; // a lock screen shows it, and the desktop keeps it
        notify(message.what, kind == AlertKind::NewSignature ? withoutPrivateData(message.next) : message.next);
    } else {
        notify(tr("%Ln alert(s)", nullptr, int(toTell.size())), titles.join("; "_L1));
    }
}

void AlertTray::notify(const QString &title, const QString &text)
{
    if (auto *icon = this->icon()) {
        icon->tell(title, text);
        return;
    }
    const auto requestAttention = [this] {
        QApplication::alert(m_window);
        Q_EMIT m_watch.notificationFailed();
    };
    if (auto created = !m_notifier && m_around.createNotifier ? m_around.createNotifier() : nullptr) {
        m_notifier = std::move(created);
        connect(m_notifier.get(), &platform::Notifier::clicked, this, &AlertTray::openTold);
        connect(m_notifier.get(), &platform::Notifier::failed, this, requestAttention);
    }
    if (m_notifier)
        m_notifier->show({.application = tr("Dead Letter Office"),
                          .desktopEntry = QGuiApplication::desktopFileName(),
                          .title = TrayIcon::forDesktop(title),
                          .text = TrayIcon::forDesktop(text),
                          .action = tr("Show")});
    else
        requestAttention();
}

void AlertTray::openTold()
{
    showWindow();
    if (m_told.size() == 1)
        Q_EMIT lettersRequested(m_told.front().connection, m_told.front().queue, m_told.front().group);
    else if (!m_told.empty())
        Q_EMIT alertsRequested();
}

void AlertTray::startHidden()
{
    m_trayDeadline.setRemainingTime(m_around.trayTimeout);
    m_watch.connections().begin();
    waitForTray();
}

void AlertTray::waitForTray()
{
    if (!m_around.hasTray()) {
        if (m_trayDeadline.hasExpired())
            m_window->show();
        else
            QTimer::singleShot(250ms, this, &AlertTray::waitForTray);
    } else {
        m_stays = true;
        m_quitOnLastWindow = QGuiApplication::quitOnLastWindowClosed();
        QGuiApplication::setQuitOnLastWindowClosed(false);
    }
    reflect();
}

void AlertTray::showWindow()
{
    if (m_closing.isInTray())
        return; // it shows it itself
    m_window->show();
    raiseWindow(m_window);
}

void AlertTray::quit()
{
    m_quitting = true;
    const bool closed = m_window->close();
    m_quitting = false;
    if (closed)
        m_around.quit();
    else
        showWindow(); // with the question why it is not closed
}

//! Closing the window of a program that lives in the tray hides it. What runs asks first, as ever.
bool AlertTray::eventFilter(QObject *watched, QEvent *event)
{
    const bool hides = watched == m_window && event->type() == QEvent::Close && m_stays && !m_quitting && m_icon
        && !m_closing.isInTray() && m_watch.workspace().openRuns().empty();
    if (!hides)
        return QObject::eventFilter(watched, event);
    event->ignore();
    m_window->hide();
    return true;
}

} // namespace dlo
