// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/packedtext.h"

#include <QUuid>

#include <cstring>

namespace dlo::packedtext {

namespace {

constexpr qsizetype uuidLetters = 36;
constexpr qsizetype uuidBytes = 16;
constexpr quint8 isUuid = 254; //!< in the place of a length: 16 bytes follow
constexpr quint8 isLong = 255; //!< four bytes of length follow

//! Only a UUID that comes back as it is written: in lower case, with dashes.
bool appendUuid(QByteArray &to, QStringView text)
{
    if (text.size() != uuidLetters)
        return false;
    const QUuid uuid = QUuid::fromString(text);
    if (uuid.toString(QUuid::WithoutBraces) != text)
        return false;
    to.append(char(isUuid)).append(uuid.toRfc4122());
    return true;
}

//! Of the UTF-8 behind it; \a at goes to where that begins.
qsizetype takeLength(const QByteArray &from, qsizetype &at)
{
    const auto length = quint8(from[at++]);
    if (length != isLong)
        return length;
    quint32 longer = 0;
    std::memcpy(&longer, from.constData() + at, sizeof longer);
    at += sizeof longer;
    return longer;
}

} // namespace

bool fits(const QString &text)
{
    constexpr qsizetype longest = qsizetype(16) * 1024 * 1024;
    char16_t bits = 0; // the compiler takes many characters at once, but Qt validates one at a time
    for (const QChar c : text)
        bits |= c.unicode();
    return text.size() <= longest && (bits < 0xD800 || text.isValidUtf16()) && !text.startsWith(QChar::ByteOrderMark);
}

void append(QByteArray &to, const QString &text)
{
    if (text.isEmpty()) {
        to.append('\0');
        return;
    }
    if (appendUuid(to, text))
        return;
    const QByteArray utf8 = text.toUtf8();
    if (utf8.size() < isUuid) {
        to.append(char(utf8.size()));
    } else {
        const auto length = quint32(utf8.size());
        to.append(char(isLong)).append(reinterpret_cast<const char *>(&length), sizeof length);
    }
    to.append(utf8);
}

QString take(const QByteArray &from, qsizetype &at)
{
    if (quint8(from[at]) == isUuid) {
        at += 1 + uuidBytes;
        return QUuid::fromBytes(from.constData() + at - uuidBytes).toString(QUuid::WithoutBraces);
    }
    const qsizetype length = takeLength(from, at);
    at += length;
    return length == 0 ? QStringLiteral("") : QString::fromUtf8(from.constData() + at - length, length);
}

void skip(const QByteArray &from, qsizetype &at)
{
    if (quint8(from[at]) == isUuid) {
        at += 1 + uuidBytes;
        return;
    }
    const qsizetype length = takeLength(from, at);
    at += length;
}

} // namespace dlo::packedtext
