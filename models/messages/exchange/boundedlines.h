// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sha256.h"
#include "base/core/userfile.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

class QIODevice;

namespace dlo {

/*! The lines of a device as clean text (core/userfile.h), one at a time, none longer than allowed in memory. UTF-8 is
   not checked. Any thread, one at a time. */
class BoundedLines
{
public:
    struct Line
    {
        QByteArrayView bytes = {}; //!< without its line end, valid until the next call; empty when it is too long
        qint64 number = 0; //!< from 1
        qint64 offset = 0; //!< bytes of the device before it
        qint64 size = 0; //!< that \c bytes take in the device; userfile::toUtf8() turns those into \c bytes again
        bool ended = false; //!< by LF, CRLF or CR; false: the file ends here, or the line is too long
        bool tooLong = false; //!< its rest is not read unless another line is asked for

        [[nodiscard]] bool isBlank() const { return !tooLong && bytes.trimmed().isEmpty(); }
    };

    //! \a device is open for reading and lives longer. \a file only names it in a fault.
    explicit BoundedLines(QIODevice &device, const QString &file = {})
        : m_reader(device, file, userfile::TextReader::LineEnds::Kept)
    { }

    //! The next line of at most \a longest bytes; nothing at the end, or from the line with a fault() on.
    [[nodiscard]] std::optional<Line> next(qsizetype longest);
    [[nodiscard]] const std::optional<FileFault> &fault() const { return m_reader.fault(); }
    //! In hexadecimal, of the lines before the one that next() gave last, each with an LF. Blank lines do not count.
    [[nodiscard]] QByteArray sha256Before() const { return m_hash.hex(); }

private:
    void chooseLineEnd();
    [[nodiscard]] std::optional<QByteArrayView> nextPart();
    void finishLine();

    userfile::TextReader m_reader;
    Sha256 m_hash;
    QByteArray m_buffer; //!< read and not yet given
    qsizetype m_at = 0;
    QByteArray m_line; //!< given last, or its beginning
    std::optional<char> m_lineEnd;
    bool m_lineEnded = false;
    bool m_tooLong = false;
    qint64 m_number = 0;
    qint64 m_offset = 0; //!< of what comes next, from the start of the text
};

} // namespace dlo
