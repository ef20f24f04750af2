// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/userfile.h"

#include "base/core/errorcode.h"
#include "base/platform/console.h"
#include "base/platform/files.h"
#include "base/json/utf8.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>
#include <QFileInfo>
#include <QProcess>

#include <algorithm>
#include <cerrno>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

class FileFaultText
{
    Q_DECLARE_TR_FUNCTIONS(FileFaultText)
public:
    static QString size(qint64 bytes)
    {
        if (bytes % (1 << 20) == 0)
            return u"%1 MiB"_s.arg(bytes >> 20);
        return bytes % (1 << 10) == 0 ? u"%1 KiB"_s.arg(bytes >> 10) : u"%1 B"_s.arg(bytes);
    }

    static QString place(const FileFault &fault)
    {
        QStringList parts;
        if (fault.file == userfile::standardInput)
            parts << tr("Standard input");
        else if (!fault.file.isEmpty())
            parts << tr("\"%1\"", "a file name").arg(fault.file);
        if (fault.line > 0)
            parts << (parts.isEmpty() ? tr("Line %1") : tr("line %1")).arg(fault.line);
        if (fault.line > 0 && fault.column > 0)
            parts << tr("column %1").arg(fault.column);
        return parts.join(", "_L1);
    }

    static QString reason(const FileFault &fault)
    {
        using Cause = FileFault::Cause;
        switch (fault.cause) {
        case Cause::Missing:
            return tr("The file does not exist.");
        case Cause::Folder:
            return tr("This is a folder, not a file.");
        case Cause::NotRegular:
            return tr("This is a pipe or a device, not a regular file.");
        case Cause::Unreadable:
            return tr("The file cannot be read: %1.").arg(fault.detail);
        case Cause::Empty:
            return fault.file == userfile::standardInput ? tr("There is no input.") : tr("The file is empty.");
        case Cause::TooLarge:
            return tr("The input is larger than the limit of %1.").arg(size(fault.limit));
        case Cause::LineTooLong:
            return tr("The line is longer than the limit of %1.").arg(size(fault.limit));
        case Cause::NotUtf8:
            return tr("The text is not valid UTF-8. If its encoding is Windows-1252 or similar, save it as UTF-8.");
        case Cause::BrokenEncoding:
            return tr("The file begins as %1, but is truncated or invalid here. Save it as UTF-8.").arg(fault.detail);
        case Cause::Content:
            break;
        }
        return fault.detail;
    }
};

} // namespace

FileFault FileFault::at(const QString &file, QByteArrayView text, qsizetype offset, const QString &sentence)
{
    FileFault fault{.file = file, .detail = sentence};
    if (offset >= 0) {
        fault.line = fault.column = 1;
        utf8::movePast(fault.line, fault.column, text.first(std::min(offset, text.size())));
    }
    return fault;
}

QString FileFault::sentence() const
{
    const QString place = FileFaultText::place(*this);
    return place.isEmpty() ? reason() : place + ": "_L1 + reason();
}

QString FileFault::reason() const
{
    return FileFaultText::reason(*this);
}

QString FileFault::code() const
{
    switch (cause) {
    case Cause::Missing:
    case Cause::NotRegular:
    case Cause::Unreadable:
        return codeName(ErrorCode::FileNotRead);
    case Cause::Folder:
        return codeName(ErrorCode::FileIsFolder);
    case Cause::Empty:
        return u"file-empty"_s;
    case Cause::TooLarge:
    case Cause::LineTooLong:
        return u"file-too-large"_s;
    case Cause::NotUtf8:
    case Cause::BrokenEncoding:
        return u"file-encoding"_s;
    case Cause::Content:
        break;
    }
    return u"file-content"_s;
}

namespace userfile {

namespace {

using Cause = FileFault::Cause;

constexpr qsizetype pieceSize = qsizetype(256) * 1024;

//! QFile would go on waiting for a pipe or a terminal after Ctrl+C.
class InterruptibleFile final : public QFile
{
protected:
    qint64 readData(char *data, qint64 most) override
    {
        if (!isSequential())
            return QFile::readData(data, most);
        if (m_atEnd) // a terminal reports its end only once
            return 0;
        const qint64 size = platform::readAll(handle(), data, most);
        if (size < 0)
            setErrorString(platform::errnoText(errno));
        m_atEnd = size >= 0 && size < most;
        return size;
    }

private:
    bool m_atEnd = false;
};

//! A byte order mark is converted like any other character.
QByteArray recoded(QByteArrayView bytes, Encoding from, Encoding to)
{
    const QString text = QStringDecoder(from, QStringDecoder::Flag::ConvertInitialBom)(bytes);
    return QStringEncoder(to)(text);
}

//! The bytes of the whole, valid characters at the start. Qt's UTF-16 and UTF-32 decoders report no errors, so these
//! are the bytes that convert back.
qsizetype validSize(QByteArrayView bytes, QByteArrayView utf8, Encoding encoding)
{
    const qsizetype unit = recoded(" ", Encoding::Utf8, encoding).size();
    const QByteArray again = recoded(utf8, Encoding::Utf8, encoding);
    return (std::ranges::mismatch(bytes, again).in1 - bytes.begin()) / unit * unit;
}

std::unexpected<FileFault> faultOf(Cause cause, const QString &file, qint64 limit = 0, const QString &detail = {})
{
    return std::unexpected(FileFault{.cause = cause, .file = file, .limit = limit, .detail = detail});
}

//! The window reads some files on its GUI thread, and a worker that waits for a pipe would keep it from quitting.
bool mayWaitForInput()
{
    const QCoreApplication *application = QCoreApplication::instance();
    return application == nullptr || !application->inherits("QGuiApplication");
}

bool isWorkbook(const QByteArray &start)
{
    return start == "PK\x03\x04" || start == "\xd0\xcf\x11\xe0";
}

//! Nothing if the result looks like another code page or like damaged UTF-8: words without any ASCII letter, or with a
//! symbol inside.
std::optional<QByteArray> fromWindows1252(const QByteArray &bytes)
{
    QStringDecoder decoder("windows-1252");
    if (!decoder.isValid())
        return std::nullopt;
    const QString text = decoder(bytes);
    static const QRegularExpression foreign(
        uR"([\x00\x{80}-\x{9f}\x{fffd}]|[À-ÿ]{4}|[ÂÃ][¡-¿]|\p{L}[¡-¬®-³¶¸¹¼-¿]\p{Ll})"_s);
    return text.contains(foreign) ? std::nullopt : std::optional(text.toUtf8());
}

std::expected<QByteArray, FileFault> textOf(QIODevice &device, const QString &file, const Options &options)
{
    if (options.isFromSpreadsheet && isWorkbook(device.peek(4)))
        return std::unexpected(FileFault{
            .file = file,
            .detail = QCoreApplication::translate("FileFault", "This is a workbook. Save its sheet as CSV.")});
    TextReader reader(device, file,
                      options.isFromSpreadsheet ? TextReader::LineEnds::Kept : TextReader::LineEnds::Clean);
    QByteArray text;
    for (QByteArray piece = reader.next(); !piece.isEmpty(); piece = reader.next()) {
        if (text.size() + piece.size() > options.limit)
            return faultOf(Cause::TooLarge, file, options.limit);
        text += piece;
    }
    if (const auto &fault = reader.fault())
        return std::unexpected(*fault);
    if (options.isFromSpreadsheet && reader.start() == 0 && !text.isValidUtf8())
        text = fromWindows1252(text).value_or(text);
    if (const auto fault = options.mayBeInvalidUtf8 ? std::nullopt : checkUtf8(text, file))
        return std::unexpected(*fault);
    if (!options.mayBeEmpty && QByteArrayView(text).trimmed().isEmpty())
        return faultOf(Cause::Empty, file);
    return text;
}

} // namespace

std::expected<std::unique_ptr<QFile>, FileFault> open(const QString &file, Source source)
{
    std::unique_ptr<QFile> opened = std::make_unique<InterruptibleFile>();
    if (source == Source::Any && file == standardInput) {
        if (!mayWaitForInput())
            return faultOf(Cause::NotRegular, file);
        if (!opened->open(0, QIODevice::ReadOnly))
            return faultOf(Cause::Unreadable, file, 0, opened->errorString());
        return opened;
    }
    const QFileInfo there(file);
    if (there.isDir())
        return faultOf(Cause::Folder, file);
    if (there.exists() && !there.isFile()
        && (source == Source::RegularFile
            || (!mayWaitForInput() && there.canonicalFilePath() != QProcess::nullDevice())))
        return faultOf(Cause::NotRegular, file);
    if (file.isEmpty())
        return faultOf(Cause::Missing, file);
    // Closing it again would drop this process's locks.
    if (QFileInfo::exists(file + "-wal"_L1) || file.endsWith(".sqlite-shm"_L1))
        return faultOf(Cause::Content, file, 0,
                       QCoreApplication::translate("FileFault", "This is a database that is in use."));
    opened->setFileName(file);
    if (platform::openForReading(*opened))
        return opened;
    // A file in a folder that may not be entered only seems to be missing.
    const bool isMissing = !there.exists() && !platform::wasAccessDenied(*opened);
    return isMissing ? faultOf(Cause::Missing, file) : faultOf(Cause::Unreadable, file, 0, opened->errorString());
}

std::expected<QByteArray, FileFault> read(const QString &file, const Options &options)
{
    const auto opened = open(file, options.source);
    return opened ? textOf(**opened, file, options) : std::unexpected(opened.error());
}

std::expected<QByteArray, FileFault> decode(const QByteArray &bytes, const Options &options, const QString &file)
{
    QBuffer buffer;
    buffer.setData(bytes);
    buffer.open(QIODevice::ReadOnly);
    return textOf(buffer, file, options);
}

std::expected<QByteArray, FileFault> readBytes(const QString &file, const Options &options)
{
    const auto opened = open(file, options.source);
    if (!opened)
        return std::unexpected(opened.error());
    QByteArray bytes;
    QByteArray piece(pieceSize, Qt::Uninitialized);
    while (const qint64 size = (*opened)->read(piece.data(), piece.size())) {
        if (size < 0)
            return faultOf(Cause::Unreadable, file, 0, (*opened)->errorString());
        if (bytes.size() + size > options.limit)
            return faultOf(Cause::TooLarge, file, options.limit);
        bytes.append(piece.constData(), size);
    }
    if (!options.mayBeEmpty && bytes.isEmpty())
        return faultOf(Cause::Empty, file);
    return bytes;
}

std::optional<FileFault> checkUtf8(QByteArrayView text, const QString &file, qint64 firstLine)
{
    if (text.isValidUtf8())
        return std::nullopt;
    FileFault fault{.cause = Cause::NotUtf8, .file = file, .line = firstLine, .column = 1};
    utf8::movePast(fault.line, fault.column, text.first(utf8::firstInvalid(text)));
    return fault;
}

Encoding encodingOf(QByteArrayView start)
{
    const auto *first
        = std::ranges::find_if(start, [](char c) { return (c >= ' ' && c <= '~') || (c >= '\t' && c <= '\r'); });
    return QStringConverter::encodingForData(start, first == start.end() ? u'\0' : char16_t(*first))
        .value_or(Encoding::Utf8);
}

std::optional<QByteArray> toUtf8(const QByteArray &bytes, Encoding encoding)
{
    if (encoding == Encoding::Utf8)
        return bytes;
    QByteArray text = recoded(bytes, encoding, Encoding::Utf8);
    return validSize(bytes, text, encoding) == bytes.size() ? std::optional(std::move(text)) : std::nullopt;
}

TextReader::TextReader(QIODevice &device, QString file, LineEnds lineEnds)
    : m_device(device)
    , m_lineEnds(lineEnds)
    , m_position{.file = std::move(file), .line = 1, .column = 1}
{ }

void TextReader::fill()
{
    const qsizetype had = m_bytes.size();
    m_bytes.resize(had + pieceSize);
    const qint64 size = m_device.read(m_bytes.data() + had, pieceSize);
    m_bytes.resize(had + std::max<qint64>(size, 0));
    m_ended = size <= 0;
    if (size < 0)
        m_fault = FileFault{.cause = Cause::Unreadable, .file = m_position.file, .detail = m_device.errorString()};
}

void TextReader::begin()
{
    while (!m_ended && m_bytes.size() < 8)
        fill();
    const Encoding encoding = encodingOf(m_bytes.left(4));
    const QByteArray mark = QStringEncoder(encoding)(u"\ufeff"_s);
    // Converting a file that has a mark can give it a second one.
    while (QByteArrayView(m_bytes).sliced(m_start).startsWith(mark))
        m_start += mark.size();
    m_bytes.remove(0, m_start);
    m_encoding = encoding;
}

QByteArray TextReader::takeText()
{
    const Encoding encoding = m_encoding.value_or(Encoding::Utf8);
    if (encoding == Encoding::Utf8)
        return std::exchange(m_bytes, {});
    QByteArray text = recoded(m_bytes, encoding, Encoding::Utf8);
    const qsizetype valid = validSize(m_bytes, text, encoding);
    if (valid < m_bytes.size())
        text = recoded(m_bytes.first(valid), encoding, Encoding::Utf8);
    m_bytes.remove(0, valid);
    utf8::movePast(m_position.line, m_position.column, text);
    constexpr qsizetype longestCharacter = 4;
    if (!m_fault && m_bytes.size() >= (m_ended ? 1 : longestCharacter)) {
        m_position.cause = Cause::BrokenEncoding;
        m_position.detail = QString::fromLatin1(QStringConverter::nameForEncoding(encoding));
        m_fault = m_position;
        m_ended = true;
    }
    return text;
}

QByteArray TextReader::next()
{
    if (!m_encoding)
        begin();
    while (true) {
        QByteArray text = takeText();
        if (m_lineEnds == LineEnds::Clean && !text.isEmpty()) {
            if (m_holdsReturn)
                text.prepend('\r');
            m_holdsReturn = text.endsWith('\r');
            text.chop(m_holdsReturn ? 1 : 0);
            if (text.contains('\r'))
                text.replace("\r\n", "\n");
        }
        if (!text.isEmpty() || m_ended)
            return text;
        fill();
    }
}

qint64 TextReader::sizeInDevice(QByteArrayView text) const
{
    const Encoding encoding = m_encoding.value_or(Encoding::Utf8);
    return encoding == Encoding::Utf8 ? text.size() : recoded(text, Encoding::Utf8, encoding).size();
}

} // namespace userfile

} // namespace dlo
