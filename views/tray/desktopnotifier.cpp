// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/tray/desktopnotifier.h"

#include "views/tray/trayicon.h"

#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto notificationService = "org.freedesktop.Notifications"_L1;
constexpr auto notificationPath = "/org/freedesktop/Notifications"_L1;

} // namespace

DesktopNotifier::DesktopNotifier(const QDBusConnection &bus)
    : m_bus(bus)
{
    // Naming the sender would make Qt look up its owner with a blocking call.
    m_bus.connect({}, notificationPath, notificationService, u"ActionInvoked"_s, this, SLOT(handleAction(uint)));
}

std::optional<QDBusConnection> DesktopNotifier::sessionBus()
{
    const QString platform = QGuiApplication::platformName();
    if (platform != "xcb"_L1 && !platform.startsWith("wayland"_L1))
        return std::nullopt;
    return QDBusConnection::sessionBus();
}

void DesktopNotifier::show(const QString &title, const QString &text)
{
    constexpr uint replacesNone = 0;
    constexpr int defaultTimeout = -1;
    const QString entry = QGuiApplication::desktopFileName();
    auto call = QDBusMessage::createMethodCall(notificationService, notificationPath, notificationService, u"Notify"_s);
    // Notification servers interpret markup.
    call << tr("Dead Letter Office") << replacesNone << entry << TrayIcon::forDesktop(title)
         << TrayIcon::forDesktop(text) << QStringList{u"default"_s, tr("Show")}
         << QVariantMap{{u"desktop-entry"_s, entry}} << defaultTimeout;
    m_latest.reset();
    auto *watcher = new QDBusPendingCallWatcher(m_bus.asyncCall(call), this);
    const auto finish = [this, watcher] {
        watcher->deleteLater();
        if (const QDBusPendingReply<uint> reply(*watcher); reply.isValid())
            m_latest = reply.value();
        else
            Q_EMIT failed();
    };
    if (m_bus.isConnected())
        connect(watcher, &QDBusPendingCallWatcher::finished, this, finish);
    else
        finish(); // a call without a connection never finishes
}

void DesktopNotifier::handleAction(uint id)
{
    if (id == m_latest)
        Q_EMIT clicked();
}

} // namespace dlo
