// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

namespace dlo::platform {

//! Delivers the signals that ask a process to stop to the event loop. At most one object at a time; main thread.
//! On Windows, Ctrl+C counts as SIGINT, Ctrl+Break as SIGTERM, and closing the console as SIGHUP.
class Interruption : public QObject
{
    Q_OBJECT
public:
    enum class Of
    {
        /*! SIGINT, SIGTERM and SIGHUP. The first one lets work in progress finish. A second one ends the process at
           once, with 128 plus its number; the journal then shows what was in progress, as after a crash. SIGPIPE is
           ignored, so writes report it. A signal that was ignored at the start (nohup) stays ignored. */
        Command,
        //! SIGINT and SIGTERM, however often they come, and even if they were ignored at the start.
        Server,
    };

    explicit Interruption(Of what);
    ~Interruption() override;

    //! Number of the first signal that came; 0: none. Any thread.
    [[nodiscard]] static int signal();

Q_SIGNALS:
    void requested();
};

} // namespace dlo::platform
