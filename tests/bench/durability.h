// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFile>
#include <QTemporaryDir>
#include <QTemporaryFile>

#include <unistd.h>

namespace dlo::bench {

//! A copy in \a folder of the file that bench_journal wrote to $DLO_BENCH_JOURNAL.
inline QString usedJournal(const QTemporaryDir &folder)
{
    QFile copy(folder.filePath(QStringLiteral("journal.sqlite")));
    if (!QFile::copy(qEnvironmentVariable("DLO_BENCH_JOURNAL"), copy.fileName()) || !copy.open(QIODevice::ReadWrite)
        || fsync(copy.handle()) != 0)
        qFatal("bench: cannot copy $DLO_BENCH_JOURNAL");
    return copy.fileName();
}

//! The least that any journal must do before a batch is sent: one durable append of its 1 KB payloads.
inline void appendDurably(int messages)
{
    static QTemporaryFile log;
    if (!(log.isOpen() || log.open()) || log.write(QByteArray(qsizetype(messages) * 1024, 'x')) < 0 || !log.flush()
        || fdatasync(log.handle()) != 0)
        qFatal("bench: cannot write a temporary file");
}

} // namespace dlo::bench
