// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "messages/exchange/letterline.h"
#include "messages/exchange/lettersfile.h"
#include "brokers/sha256.h"
#include "base/core/savefile.h"

class QIODevice;

namespace dlo {

/*! Writes a letters file (lettersfile.h): begin(), add() for each letter, end(). One letter is held at a time. Errors
   are Unavailable "file-not-written" with the operating system's words: then nothing more can be written, and the file
   is no good. Any thread, one at a time; blocks while the device does. */
class LettersWriter
{
public:
    //! \a device is open for writing and lives longer. \a longestLine: of a letter, in bytes.
    explicit LettersWriter(QIODevice &device, qsizetype longestLine = lettersfile::longestLine)
        : m_device(device)
        , m_longest(longestLine)
    { }

    [[nodiscard]] Result<void> begin(const LettersHead &head);
    //! Error TooLarge "letter-too-large": its line would be longer than a reader takes. It is not in the file then, and
    //! the next one can be added.
    [[nodiscard]] Result<void> add(const DeadLetter &letter,
                                   letterline::PayloadUse use = letterline::PayloadUse::Written,
                                   const std::optional<QByteArray> &decoded = std::nullopt);
    //! Whole \a lines, each with its line feed, of which \a letters are letters.
    [[nodiscard]] Result<void> addLines(QByteArrayView lines, qint64 letters);
    [[nodiscard]] Result<void> end();

    //! Appends to \a lines what add() would write, or nothing and fails as add() does. Any thread.
    [[nodiscard]] static Result<void> encode(QByteArray &lines, const DeadLetter &letter, letterline::PayloadUse use,
                                             qsizetype longestLine);

    [[nodiscard]] qint64 letters() const { return m_letters; }
    [[nodiscard]] qint64 bytes() const { return m_bytes; } //!< handed to the device

private:
    QIODevice &m_device;
    qsizetype m_longest;
    Sha256 m_hash;
    qint64 m_letters = 0;
    qint64 m_bytes = 0;
};

//! Unavailable "file-is-folder", or Conflict "file-exists" unless \a replace.
[[nodiscard]] std::optional<Error> whyNotWritable(const QString &file, bool replace);
//! Fails as whyNotWritable() and notWritten() do.
[[nodiscard]] Result<void> openForExport(SaveFile &file, bool replace);
//! Unavailable "file-not-written", with the operating system's \a words.
[[nodiscard]] Error notWritten(const QString &words);
//! Writes all of \a bytes; Error Unavailable "file-not-written".
[[nodiscard]] Result<void> writeAll(QIODevice &device, QByteArrayView bytes);
//! Why \a device was not written, in the operating system's words; to be asked at once. Empty: it does not tell, as
//! SaveFile does not when what was left in its buffer cannot be written.
[[nodiscard]] QString writeTrouble(const QIODevice &device);

} // namespace dlo
