// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

class QLocalServer;

namespace dlo {

/*! Lets a second process hand a link or a file name to a running window. Each window listens on a local socket that
   only its user can reach, and registers it in the data folder. Without the socket, links open a new window. */
class WindowChannel final : public QObject
{
    Q_OBJECT
public:
    enum class Start : std::uint8_t
    {
        Window,
        Tray
    };
    WindowChannel(const QString &dataFolder, Start start, QObject *parent = nullptr);
    ~WindowChannel() override;
    Q_DISABLE_COPY_MOVE(WindowChannel)

    //! To the newest window that answers. It blocks, so it is for a process that has no window yet.
    //! An empty \a target only asks for the window, and goes only to a process that was started in the tray.
    [[nodiscard]] static bool send(const QString &dataFolder, const QString &target);

Q_SIGNALS:
    void received(const QString &target);

private:
    void accept();

    QLocalServer *m_server;
    QString m_entry; //!< the file in the data folder
};

} // namespace dlo
