// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/letterswriter.h"

#include "base/core/errorcode.h"
#include "base/platform/console.h"
#include "base/core/savefile.h"

#include <QBuffer>
#include <QFileInfo>

#include <cerrno>

using namespace Qt::StringLiterals;

namespace dlo {

QString writeTrouble(const QIODevice &device)
{
    const int error = errno; // before anything else sets it
    const QString told = device.errorString();
    if (told != QBuffer().errorString()) // which has none to tell
        return told.left(Error::maxServerText);
    // It may be of anything before; those are of a write.
    const bool isOfWrite = error == ENOSPC || error == EFBIG || error == EIO || error == EROFS;
    return isOfWrite ? platform::errnoText(error) : QString();
}

std::optional<Error> whyNotWritable(const QString &file, bool replace)
{
    const QFileInfo there(file);
    if (there.isDir())
        return Error{.kind = ErrorKind::Unavailable, .code = ErrorCode::FileIsFolder, .component = Component::File};
    if (!replace && (there.exists() || there.isSymLink()))
        return Error{.kind = ErrorKind::Conflict, .code = ErrorCode::FileExists, .component = Component::File};
    return std::nullopt;
}

Result<void> openForExport(SaveFile &file, bool replace)
{
    if (const auto error = whyNotWritable(file.fileName(), replace))
        return fail(*error);
    if (!file.open(QIODevice::WriteOnly))
        return fail(notWritten(file.errorString()));
    return {};
}

Error notWritten(const QString &words)
{
    return {.kind = ErrorKind::Unavailable,
            .code = ErrorCode::FileNotWritten,
            .serverText = words.left(Error::maxServerText),
            .component = Component::File};
}

Result<void> writeAll(QIODevice &device, QByteArrayView bytes)
{
    while (!bytes.isEmpty()) {
        const auto written = device.write(bytes.data(), bytes.size());
        if (written <= 0)
            return fail(notWritten(writeTrouble(device)));
        bytes = bytes.sliced(written);
    }
    return {};
}

Result<void> LettersWriter::begin(const LettersHead &head)
{
    auto line = letterline::writeHead(head);
    if (line.size() > lettersfile::longestHead)
        return fail({.kind = ErrorKind::TooLarge, .code = ErrorCode::HeadTooLarge, .component = Component::File});
    return addLines(line.append('\n'), 0);
}

Result<void> LettersWriter::encode(QByteArray &lines, const DeadLetter &letter, letterline::PayloadUse use,
                                   qsizetype longestLine)
{
    const qsizetype begin = lines.size();
    if (letter.payload.size() <= longestLine) { // otherwise do not even make the line
        letterline::append(lines, letter, use);
        if (lines.size() - begin <= longestLine) {
            lines += '\n';
            return {};
        }
    }
    lines.truncate(begin);
    return fail({.kind = ErrorKind::TooLarge, .code = ErrorCode::LetterTooLarge, .component = Component::File});
}

Result<void> LettersWriter::add(const DeadLetter &letter, letterline::PayloadUse use,
                                const std::optional<QByteArray> &decoded)
{
    QByteArray line;
    if (decoded) {
        line = letterline::write(letter, use);
        letterline::addDecoded(line, *decoded);
        if (line.size() <= m_longest)
            return addLines(line.append('\n'), 1);
        line.clear();
    }
    return encode(line, letter, use, m_longest).and_then([&] { return addLines(line, 1); });
}

Result<void> LettersWriter::end()
{
    return addLines(letterline::writeEnd({.letters = m_letters, .sha256 = m_hash.hex()}).append('\n'), 0);
}

Result<void> LettersWriter::addLines(QByteArrayView lines, qint64 letters)
{
    auto done = writeAll(m_device, lines);
    if (done) {
        m_hash.add(lines);
        m_bytes += lines.size();
        m_letters += letters;
    }
    return done;
}

} // namespace dlo
