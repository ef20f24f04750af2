// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/motoserver.h"

#include <QElapsedTimer>
#include <QRegularExpression>

#include <csignal>
#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

using namespace Qt::StringLiterals;

namespace dlo::test {

MotoServer::MotoServer()
{
    constexpr int mostMs = 60'000; // Python reads much before it begins
    static const QRegularExpression running(u"Running on (http://127\\.0\\.0\\.1:\\d+)"_s);
    m_process.setProcessChannelMode(QProcess::MergedChannels);
#ifdef Q_OS_LINUX
    m_process.setChildProcessModifier([] { prctl(PR_SET_PDEATHSIG, SIGKILL); });
#endif
    m_process.start(u"python3"_s, {QStringLiteral(DLO_MOTO_SERVER)});
    QElapsedTimer elapsed;
    elapsed.start();
    // It says where it listens once it does.
    while (elapsed.elapsed() < mostMs && m_process.waitForReadyRead(mostMs)) {
        m_output += m_process.readAll();
        if (const auto match = running.match(QString::fromUtf8(m_output)); match.hasMatch()) {
            m_url = QUrl(match.captured(1));
            break;
        }
    }
    m_output += m_process.errorString().toUtf8();
    // A line for each request would fill the pipe and stop it.
    QObject::connect(&m_process, &QProcess::readyRead, &m_process, [this] { m_process.readAll(); });
}

MotoServer::~MotoServer()
{
    m_process.kill();
    m_process.waitForFinished();
}

} // namespace dlo::test
