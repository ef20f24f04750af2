// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"
#include "base/core/wakeup.h"

#include <QCoroTask>
#include <QProcessEnvironment>

#include <chrono>
#include <memory>

namespace dlo {

/*! Runs a program that prints a secret. It gets no shell, standard input or terminal, so a prompt fails instead of
    hanging. GUI thread; one run at a time. This object must outlive a run, which close() ends at once. */
class SecretProcess
{
public:
    struct Command
    {
        QString program = {};
        QStringList arguments = {};
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    };
    enum class Ending : std::uint8_t
    {
        Succeeded,
        Failed,
        NotStarted,
        TimedOut,
        TooMuchOutput,
        Cancelled
    };
    struct Outcome
    {
        Ending ending = Ending::Cancelled;
        Secret output = {};
        QString errors = {};
    };
    static constexpr qsizetype longestOutput = qsizetype(64) * 1024;

    [[nodiscard]] QCoro::Task<Outcome> run(Command command);
    //! Kills the program. The current run and all later ones end as Cancelled.
    void close();
    [[nodiscard]] bool isClosed() const { return m_closed; }
    void setTimeout(std::chrono::milliseconds timeout) { m_timeout = timeout; }

private:
    std::chrono::milliseconds m_timeout = std::chrono::minutes(2); //!< leaves time to sign in with a browser
    std::shared_ptr<Wakeup> m_ended;
    bool m_closed = false;
};

} // namespace dlo
