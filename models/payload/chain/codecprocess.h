// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/chain/codecprotocol.h"

#include <QCoreApplication>
#include <QProcess>

#include <chrono>

namespace dlo {

struct CodecCommand
{
    QStringList words = {}; //!< the program and its arguments
    QString folder = {}; //!< its working directory
    bool isSecret = true; //!< its output counts as decrypted
    std::chrono::milliseconds timeout = std::chrono::seconds(10); //!< for each message

    //! The executable file, in the folder or in PATH; empty if there is none.
    [[nodiscard]] QString findProgram() const;
    //! The words, quoted for QProcess::splitCommand().
    [[nodiscard]] QString text() const;
};

//! One process of a codec. It is started when needed, also after a failure. Blocks; belongs to one thread.
class CodecProcess
{
    Q_DECLARE_TR_FUNCTIONS(CodecProcess)

public:
    static constexpr qsizetype maxAnswer = qsizetype(32) * 1024 * 1024; //!< bytes of its line

    struct Failure
    {
        QString sentence = {};
        bool isTimeout = false;
    };

    explicit CodecProcess(CodecCommand command);
    Q_DISABLE_COPY_MOVE(CodecProcess)
    ~CodecProcess();

    [[nodiscard]] std::expected<CodecAnswer, Failure> ask(const CodecRequest &request);

private:
    [[nodiscard]] std::expected<QByteArray, Failure> exchange(const QByteArray &line);
    void stop();

    CodecCommand m_command;
    QProcess m_process;
    qint64 m_requests = 0;
};

} // namespace dlo
