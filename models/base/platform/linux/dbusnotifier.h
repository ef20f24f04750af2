// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/platform/notifier.h"

#include <QDBusConnection>

#include <optional>

namespace dlo::platform {

//! Uses org.freedesktop.Notifications.
class DBusNotifier final : public Notifier
{
    Q_OBJECT
public:
    explicit DBusNotifier(const QDBusConnection &bus);

    void show(const Notification &notification) override;

private Q_SLOTS:
    void handleAction(uint id);

private:
    QDBusConnection m_bus;
    std::optional<uint> m_latest;
};

} // namespace dlo::platform
