// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"

#include <QObject>
#include <QString>

#include <chrono>
#include <deque>
#include <set>

class QProcess;

namespace dlo {

/*! Starts the commands of rules: without a shell, in the person's home folder, with what they print thrown away, a few
   at once and not for long. GUI thread; nothing is waited for. */
class CommandRunner : public QObject
{
    Q_OBJECT
public:
    static constexpr std::size_t mostAtOnce = 4;
    static constexpr std::size_t mostWaiting = 50;

    using QObject::QObject;
    ~CommandRunner() override; //!< kills what still runs

    //! Tells by ended(). A command that alertcommand::fault() refuses is not started.
    void start(const AlertCommand &command, const AlertRecord &alert);
    void setTimeLimit(std::chrono::milliseconds limit) { m_limit = limit; }
    [[nodiscard]] std::size_t running() const { return m_running.size(); }

Q_SIGNALS:
    //! \a code: empty (it ended well), "command-refused", "command-start" (with the system's words), "command-time",
    //! "command-crash", "command-exit" (with the number), "command-many" (too many wait).
    void ended(const dlo::AlertRecord &alert, const QString &code, const QString &detail);

private:
    struct Wanted
    {
        AlertCommand command;
        AlertRecord alert;
    };
    void startNext();
    void run(const Wanted &wanted);
    void end(QProcess *process, const AlertRecord &alert, const QString &code, const QString &detail);

    std::deque<Wanted> m_waiting;
    std::set<QProcess *> m_running; //!< children of this
    std::chrono::milliseconds m_limit = std::chrono::seconds(30);
};

} // namespace dlo
