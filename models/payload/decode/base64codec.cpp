// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/base64codec.h"

#include "payload/decode/codec.h"

#include <QtEndian>

#include <array>

namespace dlo::codec {

namespace {

constexpr qint8 none = -1;

constexpr std::array<qint8, 256> valuesOf(Base64Alphabet alphabet)
{
    std::array<qint8, 256> values{};
    values.fill(none);
    for (int i = 0; i < 26; ++i) {
        values[std::size_t('A' + i)] = qint8(i);
        values[std::size_t('a' + i)] = qint8(26 + i);
    }
    for (int i = 0; i < 10; ++i) {
        values[std::size_t('0' + i)] = qint8(52 + i);
    }
    values[alphabet == Base64Alphabet::Url ? '-' : '+'] = 62;
    values[alphabet == Base64Alphabet::Url ? '_' : '/'] = 63;
    return values;
}

bool isSpace(char c)
{
    return c == '\n' || c == '\r' || c == ' ' || c == '\t';
}

qsizetype skipSpace(QByteArrayView text, qsizetype at)
{
    while (at < text.size() && isSpace(text[at])) {
        ++at;
    }
    return at;
}

//! From the first '=' at \a at: no more of them than the last group wants, and nothing but white space after them.
std::expected<void, DecodeProblem> checkPadding(QByteArrayView text, qsizetype at, int lettersInGroup)
{
    int wanted = lettersInGroup == 2 ? 2 : lettersInGroup == 3 ? 1 : 0;
    for (; at < text.size(); at = skipSpace(text, at + 1)) {
        if (text[at] != '=' || wanted == 0) {
            return problem(text[at] == '=' ? Code::Malformed : Code::BadCharacter, at);
        }
        --wanted;
    }
    return wanted == 0 ? std::expected<void, DecodeProblem>() : problem(Code::Truncated, text.size());
}

//! The groups of four letters at the start of \a text, into \a bytes. Returns the number of letters.
qsizetype decodeWholeGroups(QByteArrayView text, const std::array<qint8, 256> &values, QByteArray &bytes)
{
    const auto valueAt = [&](qsizetype at) { return quint32(qint32(values[quint8(text[at])])); };
    qsizetype at = 0;
    bytes.resizeForOverwrite(text.size() / 4 * 3 + 3);
    for (char *to = bytes.data(); at < text.size(); at += 4, to += 3) {
        const quint32 group = valueAt(at) << 18U | valueAt(at + 1) << 12U | valueAt(at + 2) << 6U | valueAt(at + 3);
        if (group >> 24U != 0) { // the bits of none
            break;
        }
        qToBigEndian(group << 8U, to);
    }
    bytes.truncate(at / 4 * 3);
    return at;
}

} // namespace

DecodeResult decodeBase64(QByteArrayView text, Base64Alphabet alphabet, qsizetype limit)
{
    static constexpr std::array tables{valuesOf(Base64Alphabet::Standard), valuesOf(Base64Alphabet::Url)};
    const auto &values = tables[std::size_t(alphabet)];
    Decoded decoded;
    const qsizetype whole
        = decodeWholeGroups(text.first(std::min(text.size() / 4, limit / 3) * 4), values, decoded.bytes);
    quint32 group = 0;
    qsizetype letters = whole;
    qsizetype at = skipSpace(text, whole);
    for (; at < text.size() && text[at] != '='; at = skipSpace(text, at + 1)) {
        const auto value = values[quint8(text[at])];
        if (value == none) {
            return problem(Code::BadCharacter, at, decoded.bytes);
        }
        group = group << 6U | quint32(value);
        if (++letters % 4 != 1) {
            decoded.bytes += char(quint8(group >> unsigned(6 - 2 * ((letters - 1) % 4))));
        }
        if (cutAt(decoded, limit)) {
            return decoded;
        }
    }
    if (letters % 4 == 1) {
        return problem(Code::Truncated, text.size(), decoded.bytes);
    }
    if (at < text.size()) {
        if (auto padding = checkPadding(text, at, int(letters % 4)); !padding) {
            return problem(padding.error().code, padding.error().offset, decoded.bytes);
        }
    }
    // Without white space, only the last group can be spelled in another way.
    const qsizetype same = std::ranges::any_of(text.sliced(whole), isSpace) ? 0 : whole;
    if (encodeBase64(QByteArrayView(decoded.bytes).sliced(same / 4 * 3), alphabet, text.sliced(same))
        != text.sliced(same))
        decoded.reversal = Reversal::SameContent;
    return decoded;
}

QByteArray encodeBase64(QByteArrayView bytes, Base64Alphabet alphabet, QByteArrayView original,
                        const Base64Style &style)
{
    const Base64Style own = Base64Style::of(original);
    const Base64Style known = own.orElse(style);
    const bool padded = known.isPadded.value_or(alphabet == Base64Alphabet::Standard); // as it is mostly used
    // A line that is longer than the queue's is from a producer that does not break them.
    const int lineLength
        = own.lineLength || original.trimmed().size() <= known.lineLength ? known.lineLength.value_or(0) : 0;
    const QByteArray lineEnd = known.hasCrLf == true ? "\r\n" : "\n";

    auto options = QByteArray::Base64Options(alphabet == Base64Alphabet::Url ? QByteArray::Base64UrlEncoding
                                                                             : QByteArray::Base64Encoding);
    options |= padded ? QByteArray::KeepTrailingEquals : QByteArray::OmitTrailingEquals;
    auto encoded = QByteArray::fromRawData(bytes.data(), bytes.size()).toBase64(options);
    if (lineLength == 0 && !original.endsWith('\n')) {
        return encoded;
    }
    QByteArray lines;
    const auto step = lineLength == 0 ? std::max<qsizetype>(encoded.size(), 1) : lineLength;
    for (qsizetype at = 0; at < encoded.size(); at += step) {
        if (at > 0) {
            lines += lineEnd;
        }
        lines += QByteArrayView(encoded).sliced(at, std::min(step, encoded.size() - at));
    }
    return original.endsWith('\n') ? lines + lineEnd : lines;
}

} // namespace dlo::codec
