// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/codecprocess.h"

#include "base/platform/processes.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString programPath(const CodecCommand &command)
{
    const QString program = QDir::fromNativeSeparators(command.words.value(0));
    const QDir folder(command.folder.isEmpty() ? QDir::homePath() : command.folder);
    return program.contains(u'/') ? folder.absoluteFilePath(program) : program;
}

} // namespace

QString CodecCommand::findProgram() const
{
    return QStandardPaths::findExecutable(programPath(*this));
}

QString CodecCommand::text() const
{
    QStringList quoted = words;
    for (QString &word : quoted) {
        if (word.replace(u'"', uR"(""")"_s).contains(u' '))
            word = u'"' + word + u'"';
    }
    return quoted.join(u' ');
}

CodecProcess::CodecProcess(CodecCommand command)
    : m_command(std::move(command))
{
    auto environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : environment.keys()) {
        if (name.startsWith("DLO_"_L1)) // credentials and keys
            environment.remove(name);
    }
    const QString program = m_command.findProgram();
    m_process.setProcessEnvironment(environment);
    m_process.setProgram(program.isEmpty() ? platform::programInPath(programPath(m_command)) : program);
    m_process.setArguments(m_command.words.mid(1));
    m_process.setWorkingDirectory(m_command.folder);
    m_process.setStandardErrorFile(QProcess::nullDevice()); // a stack trace may quote decrypted data
}

CodecProcess::~CodecProcess()
{
    constexpr int graceMs = 200;
    m_process.closeWriteChannel();
    m_process.waitForFinished(graceMs);
    stop();
}

void CodecProcess::stop()
{
    m_process.kill();
    m_process.waitForFinished();
    m_process.close();
}

std::expected<QByteArray, CodecProcess::Failure> CodecProcess::exchange(const QByteArray &line)
{
    const QDeadlineTimer deadline(m_command.timeout);
    if (m_process.state() != QProcess::Running) {
        m_process.start();
        if (!m_process.waitForStarted())
            return std::unexpected(Failure{tr("The codec could not be started: %1").arg(m_process.errorString())});
    }
    m_process.write(line);
    QByteArray answer;
    while (!deadline.hasExpired() && m_process.waitForReadyRead(int(deadline.remainingTime()))) {
        const QByteArray part = m_process.readAll();
        answer += part;
        if (answer.size() > maxAnswer)
            return std::unexpected(Failure{tr("The codec's answer exceeds the limit of %1 MiB.").arg(maxAnswer >> 20)});
        if (part.contains('\n'))
            return answer;
    }
    if (m_process.state() == QProcess::Running && !m_process.waitForFinished(int(deadline.remainingTime()))) {
        return std::unexpected(Failure{tr("The codec did not answer within %1 s. It must flush each line.")
                                           .arg(std::chrono::duration<double>(m_command.timeout).count()),
                                       true});
    }
    return std::unexpected(Failure{m_process.exitStatus() == QProcess::CrashExit
                                       ? tr("The codec crashed.")
                                       : tr("The codec exited with code %1.").arg(m_process.exitCode())});
}

std::expected<CodecAnswer, CodecProcess::Failure> CodecProcess::ask(const CodecRequest &request)
{
    const bool wasRunning = m_process.state() == QProcess::Running;
    const auto line = exchange(request.toLine(++m_requests));
    if (auto answer = line ? CodecAnswer::ofLine(*line, m_requests) : std::nullopt)
        return *std::move(answer);
    stop();
    if (wasRunning && (line || !line.error().isTimeout))
        return ask(request); // the previous message may have been at fault
    return std::unexpected(line.error_or(
        Failure{tr("The codec's answer is not one line of JSON with the request's “id” and a “payload” in Base64.")}));
}

} // namespace dlo
