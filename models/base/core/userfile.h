// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QString>
#include <QStringConverter>

#include <cstdint>
#include <expected>
#include <memory>
#include <optional>

class QFile;
class QIODevice;

namespace dlo {

//! Why a user's file cannot be used, and where in it.
struct FileFault
{
    enum class Cause : std::uint8_t
    {
        Missing,
        Folder,
        NotRegular, //!< a pipe or a device, where only a regular file will do
        Unreadable, //!< detail has the system's words
        Empty, //!< nothing but white space
        TooLarge, //!< see limit
        LineTooLong, //!< see limit
        NotUtf8,
        BrokenEncoding, //!< of UTF-16 or UTF-32; detail has its name
        Content, //!< found by whoever parses the text; detail is a whole sentence
    };
    Cause cause = Cause::Content;
    QString file = {}; //!< "-" is standard input; empty for pasted text
    qint64 line = 0; //!< from 1; 0: the whole file
    qint64 column = 0; //!< in characters, from 1; 0: the whole line
    qint64 limit = 0; //!< bytes
    QString detail = {};

    //! A fault of content at byte \a offset of \a text, which userfile::read() gave. A negative offset is no position.
    [[nodiscard]] static FileFault at(const QString &file, QByteArrayView text, qsizetype offset,
                                      const QString &sentence);

    //! `"fix.json", line 3, column 7: The text is not valid UTF-8. …` Translated in the window. Plain text.
    [[nodiscard]] QString sentence() const;
    //! The cause alone, as a sentence.
    [[nodiscard]] QString reason() const;
    //! For scripts: file-not-read, file-is-folder, file-empty, file-too-large, file-encoding, file-content.
    [[nodiscard]] QString code() const;

    friend bool operator==(const FileFault &, const FileFault &) = default;
};

/*! The one reader of files that users write. Its *clean text* is UTF-8 without a byte order mark and with LF line
   ends, whether the file is UTF-8, UTF-16 or UTF-32 and has CRLF or not. Nothing else is changed. It blocks, so the
   window calls it on a worker. */
namespace userfile {

//! The file name that means standard input, with Source::Any.
inline constexpr QLatin1StringView standardInput{"-"};

enum class Source : std::uint8_t
{
    RegularFile, //!< a pipe is refused without waiting for a writer
    Any, //!< also a pipe, a device or standard input, in a command. The window takes only the null device
};

struct Options
{
    qint64 limit = 0; //!< bytes of clean text; reading stops as soon as there are more
    Source source = Source::RegularFile;
    bool mayBeEmpty = false;
    bool mayBeInvalidUtf8 = false; //!< for formats that ignore parts of the file; see checkUtf8()
    //! Text that is not UTF-8 is read as Windows-1252 if it looks like that, and line ends are kept.
    bool isFromSpreadsheet = false;
};

//! All of \a file as clean text.
[[nodiscard]] std::expected<QByteArray, FileFault> read(const QString &file, const Options &options);
//! The same for \a bytes that are in memory, such as pasted text. \a file only names them in a fault.
[[nodiscard]] std::expected<QByteArray, FileFault> decode(const QByteArray &bytes, const Options &options,
                                                          const QString &file = {});
//! All of \a file as it is, for binary formats.
[[nodiscard]] std::expected<QByteArray, FileFault> readBytes(const QString &file, const Options &options);
//! \a file, open for TextReader or BoundedLines.
[[nodiscard]] std::expected<std::unique_ptr<QFile>, FileFault> open(const QString &file,
                                                                    Source source = Source::RegularFile);

//! NotUtf8 with its position, if \a text is not valid UTF-8. \a firstLine is the number of the line it starts with.
[[nodiscard]] std::optional<FileFault> checkUtf8(QByteArrayView text, const QString &file = {}, qint64 firstLine = 1);

using Encoding = QStringConverter::Encoding;

//! Of a file that begins with \a start, four bytes or all: by its byte order mark, or else by its first ASCII
//! character.
[[nodiscard]] Encoding encodingOf(QByteArrayView start);
//! A part of a file as UTF-8. Empty: it is invalid UTF-16 or UTF-32.
[[nodiscard]] std::optional<QByteArray> toUtf8(const QByteArray &bytes, Encoding encoding);

/*! The clean text of a device of any size, piece by piece. Bytes of a UTF-8 file are passed on unchecked, because some
   formats carry binary payloads: see checkUtf8(). */
class TextReader
{
public:
    enum class LineEnds : std::uint8_t
    {
        Clean,
        Kept
    };
    //! \a device is open for reading and lives longer. \a file only names it in a fault.
    explicit TextReader(QIODevice &device, QString file = {}, LineEnds lineEnds = LineEnds::Clean);

    //! The next piece, which may end anywhere. Empty at the end, and once all text before a fault() was given.
    [[nodiscard]] QByteArray next();
    //! Why the text ended early: Unreadable or BrokenEncoding.
    [[nodiscard]] const std::optional<FileFault> &fault() const { return m_fault; }
    //! Bytes of the device before the text: its byte order mark. Valid after the first next().
    [[nodiscard]] qint64 start() const { return m_start; }
    //! Bytes that \a text, whole characters of what next() gave with LineEnds::Kept, takes in the device.
    [[nodiscard]] qint64 sizeInDevice(QByteArrayView text) const;

private:
    void fill();
    void begin();
    [[nodiscard]] QByteArray takeText();

    QIODevice &m_device;
    LineEnds m_lineEnds;
    FileFault m_position; //!< of what comes next; counted only for UTF-16 and UTF-32
    std::optional<Encoding> m_encoding;
    std::optional<FileFault> m_fault;
    QByteArray m_bytes; //!< read and not yet decoded
    qint64 m_start = 0;
    bool m_ended = false;
    bool m_holdsReturn = false; //!< the last piece ended in a CR, which an LF may follow
};

} // namespace userfile

} // namespace dlo
