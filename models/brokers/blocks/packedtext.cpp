// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/blocks/packedtext.h"

#include <array>
#include <cstring>

namespace dlo::packedtext {

namespace {

constexpr qsizetype uuidLetters = 36;
constexpr qsizetype uuidBytes = 16;
constexpr quint8 isUuid = 254; //!< in the place of a length: 16 bytes follow
constexpr quint8 isLong = 255; //!< four bytes of length follow
constexpr std::array<char16_t, 16> digits{u'0', u'1', u'2', u'3', u'4', u'5', u'6', u'7',
                                          u'8', u'9', u'a', u'b', u'c', u'd', u'e', u'f'};

bool isDash(qsizetype at)
{
    return at == 8 || at == 13 || at == 18 || at == 23;
}

//! -1: not a digit, or one that would come back in lower case.
int valueOf(char16_t digit)
{
    if (digit >= u'0' && digit <= u'9')
        return digit - u'0';
    return digit >= u'a' && digit <= u'f' ? digit - u'a' + 10 : -1;
}

bool appendUuid(QByteArray &to, QStringView text)
{
    if (text.size() != uuidLetters)
        return false;
    std::array<char, uuidBytes> bytes{};
    size_t count = 0;
    for (qsizetype i = 0; i < uuidLetters; ++i) {
        const char16_t unit = text[i].unicode();
        if (isDash(i)) {
            if (unit != u'-')
                return false;
            continue;
        }
        const int value = valueOf(unit);
        if (value < 0)
            return false;
        bytes[count / 2] = char(bytes[count / 2] << 4 | value);
        ++count;
    }
    to.append(char(isUuid)).append(bytes.data(), uuidBytes);
    return true;
}

QString uuidAt(const char *bytes)
{
    QString text(uuidLetters, Qt::Uninitialized);
    QChar *out = text.data();
    for (qsizetype i = 0; i < uuidBytes; ++i) {
        if (isDash(out - text.constData()))
            *out++ = u'-';
        const auto byte = quint8(bytes[i]);
        *out++ = digits[byte >> 4];
        *out++ = digits[byte & 0xf];
    }
    return text;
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
    return text.size() <= longest && text.isValidUtf16() && !text.startsWith(QChar::ByteOrderMark);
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
        return uuidAt(from.constData() + at - uuidBytes);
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
