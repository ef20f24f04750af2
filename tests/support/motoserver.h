// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QProcess>
#include <QUrl>

namespace dlo::test {

/*! moto, a server for tests that speaks the protocols of AWS, on a free port of loopback. It
   checks no signature, has no move tasks and does not name the queue a message died in. Ends with this object, and with
   this process whatever becomes of it. */
class MotoServer
{
public:
    //! Waits until it listens.
    MotoServer();
    ~MotoServer();
    Q_DISABLE_COPY_MOVE(MotoServer)

    //! False, and what it said instead, when it did not start.
    [[nodiscard]] bool isRunning() const { return m_url.isValid() && !m_url.isEmpty(); }
    [[nodiscard]] const QByteArray &output() const { return m_output; }
    [[nodiscard]] const QUrl &url() const { return m_url; }

private:
    QProcess m_process;
    QByteArray m_output;
    QUrl m_url;
};

} // namespace dlo::test
