// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/linux/dbusnotifier.h"

#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>

using namespace Qt::StringLiterals;

namespace dlo::platform {

namespace {

constexpr auto notificationService = "org.freedesktop.Notifications"_L1;
constexpr auto notificationPath = "/org/freedesktop/Notifications"_L1;

} // namespace

DBusNotifier::DBusNotifier(const QDBusConnection &bus)
    : m_bus(bus)
{
    // Naming the sender would make Qt look up its owner with a blocking call.
    m_bus.connect({}, notificationPath, notificationService, u"ActionInvoked"_s, this, SLOT(handleAction(uint)));
}

std::unique_ptr<Notifier> Notifier::create(const QString &plugin)
{
    if (plugin != "xcb"_L1 && !plugin.startsWith("wayland"_L1))
        return nullptr;
    return std::make_unique<DBusNotifier>(QDBusConnection::sessionBus());
}

void DBusNotifier::show(const Notification &notification)
{
    constexpr uint replacesNone = 0;
    constexpr int defaultTimeout = -1;
    const QString &entry = notification.desktopEntry;
    auto call = QDBusMessage::createMethodCall(notificationService, notificationPath, notificationService, u"Notify"_s);
    call << notification.application << replacesNone << entry << notification.title << notification.text
         << QStringList{u"default"_s, notification.action} << QVariantMap{{u"desktop-entry"_s, entry}}
         << defaultTimeout;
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

void DBusNotifier::handleAction(uint id)
{
    if (id == m_latest)
        Q_EMIT clicked();
}

} // namespace dlo::platform
