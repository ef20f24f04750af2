// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

#include <memory>

namespace dlo::platform {

//! Shows desktop notifications without a system tray. GUI thread; never waits.
class Notifier : public QObject
{
    Q_OBJECT
public:
    struct Notification
    {
        QString application = {};
        QString desktopEntry = {};
        QString title = {};
        QString text = {}; //!< the desktop may interpret markup
        QString action = {}; //!< the label of a click
    };

    //! Null unless the desktop behind the Qt platform plugin \a plugin offers this.
    [[nodiscard]] static std::unique_ptr<Notifier> create(const QString &plugin);

    virtual void show(const Notification &notification) = 0;

Q_SIGNALS:
    void clicked(); //!< the latest notification
    void failed(); //!< no notification service accepted it
};

} // namespace dlo::platform
