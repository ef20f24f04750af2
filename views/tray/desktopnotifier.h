// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDBusConnection>
#include <QObject>

#include <optional>

namespace dlo {

//! Shows notifications through org.freedesktop.Notifications, which needs no system tray. GUI thread; never waits.
class DesktopNotifier final : public QObject
{
    Q_OBJECT
public:
    explicit DesktopNotifier(const QDBusConnection &bus);

    //! Empty unless the program runs on an X11 or Wayland desktop.
    [[nodiscard]] static std::optional<QDBusConnection> sessionBus();

    void show(const QString &title, const QString &text);

Q_SIGNALS:
    void clicked(); //!< the latest notification
    void failed(); //!< no notification service accepted it

private Q_SLOTS:
    void handleAction(uint id);

private:
    QDBusConnection m_bus;
    std::optional<uint> m_latest;
};

} // namespace dlo
