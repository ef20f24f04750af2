// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/documentopener.h"

#include "base/core/byteblock.h"
#include "payload/chain/encryptedvalue.h"
#include "payload/fields/encodingdetection.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/foreignformats.h"
#include "base/json/jsonstring.h"

#include <QStringDecoder>

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>

namespace dlo {

namespace {

constexpr int deepestDocument = 12;
constexpr qsizetype shortestBase64 = 8;
constexpr QByteArrayView deflatedJson("\xab\x56"); //!< how a short object begins in raw deflate
constexpr qsizetype beyondChance = 12; //!< fewer bytes of a word or an ID may decode to printable characters

// The classes of bytes, as bits.
constexpr unsigned upperByte = 1;
constexpr unsigned lowerByte = 2;
constexpr unsigned otherBase64Byte = 4;
constexpr unsigned base64Byte = upperByte | lowerByte | otherBase64Byte;
constexpr unsigned syntaxByte = 8; //!< every document that is not in Base64 has one
constexpr unsigned escapeByte = 16;

constexpr auto byteClasses = [] {
    std::array<std::uint8_t, 256> classes{};
    const auto set = [&classes](std::string_view bytes, unsigned bits) {
        for (const char c : bytes)
            classes[uchar(c)] = std::uint8_t(bits);
    };
    set("ABCDEFGHIJKLMNOPQRSTUVWXYZ", upperByte);
    set("abcdefghijklmnopqrstuvwxyz", lowerByte);
    set("0123456789+/-_", otherBase64Byte);
    return classes;
}();

unsigned classOfByte(char c)
{
    return byteClasses[uchar(c)];
}

//! Moves \a at to the closing quote of its string, or to \a end. Returns the classes on the way, but otherBase64Byte.
unsigned skipString(const char *&at, const char *end)
{
    using byteblock::bitsOf;
    unsigned classes = 0;
    while (true) {
        const byteblock::Bytes bytes = byteblock::startOf({at, end}, '"');
        const int length = std::countr_zero(quint16(bitsOf((bytes == '"') | (bytes == '\\'))));
        const auto has = [length](byteblock::Marks marks) { return unsigned(bitsOf(marks) % (1U << length) != 0); };
        classes |= upperByte * has(bytes - 'A' < 26) | lowerByte * has(bytes - 'a' < 26)
            | syntaxByte * has(((bytes | ' ') == '{') | ((bytes | 1) == '=') | (bytes == '%')); // {[ and <=
        if (length == byteblock::size) { // a branch, so that the next block need not wait for this one
            at += byteblock::size;
            continue;
        }
        at += length;
        if (at == end || *at == '"')
            return classes;
        classes |= escapeByte;
        at += end - at > 1 ? 2 : 1;
    }
}

bool isPlainValueByte(char c)
{
    return (classOfByte(c) & base64Byte) != 0 || c == ' ' || c == '.' || c == '@' || c == ':';
}

bool opensWithQuotedText(QByteArrayView text, std::string_view quotes = "\"")
{
    const std::size_t at = std::string_view(text).find_first_not_of("{[ \t\r\n");
    return at != std::string_view::npos && quotes.contains(text[qsizetype(at)]);
}

//! XML, broken JSON or the like, in which a word may be the name of a field.
bool isMarkedUp(QByteArrayView text)
{
    return text.trimmed().startsWith('<') || text.contains("</") || text.contains("{\"") || text.contains("{'")
        || text.trimmed().startsWith('{') || (startsLikeJson(text) && opensWithQuotedText(text, "\"'"));
}

bool hasPercentEscape(QByteArrayView text)
{
    return text.contains('%') && !text.contains(' ');
}

QByteArray withoutXmlEntities(QByteArray xml)
{
    return xml.replace("&quot;", "\"")
        .replace("&#34;", "\"")
        .replace("&apos;", "'")
        .replace("&#39;", "'")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&");
}

bool holdsEncryptedValue(const QByteArray &text)
{
    const auto json = JsonIndex::of(EncryptedValue::mayBeIn(text) ? text : QByteArray());
    for (JsonIndex::Token token = 0; json && token < json->count(); ++token) {
        if ((json->isObject(token) || json->isString(token)) && EncryptedValue::ofJson(*json, token))
            return true;
    }
    return false;
}

//! Compression, archives, and the serializations of Java and Python.
bool hasPackedSignature(QByteArrayView bytes)
{
    static constexpr std::array<QByteArrayView, 11> signatures{
        "\x1f\x8b\x08", "\x28\xb5\x2f\xfd", "\x04\x22\x4d\x18", QByteArrayView("\xff\x06\0\0", 4),   "BZh9",
        "\xfd\x37zXZ",  "PK\x03\x04",       "Obj\x01",          QByteArrayView("\xac\xed\0\x05", 4), "\x80\x04\x95",
        "\x80\x05\x95"};
    return std::ranges::any_of(signatures, [bytes](QByteArrayView start) { return bytes.startsWith(start); });
}

//! Half of the bytes of a key or a hash have their high bit set.
bool looksRandom(QByteArrayView bytes)
{
    constexpr qsizetype shortestRecord = 12;
    const auto high = std::ranges::count_if(bytes, [](char c) { return uchar(c) >= 0x80; });
    return bytes.size() < shortestRecord || high * 4 > bytes.size();
}

bool hasReadableRun(QByteArrayView bytes)
{
    constexpr qsizetype shortest = 8;
    const auto fits = [](char c, bool) { return isPlainValueByte(c); };
    return !std::ranges::search_n(bytes, shortest, true, fits).empty();
}

//! Empty unless \a text is hexadecimal, as in "7b22", "\\x7b22" or "7B-22".
QByteArray bytesOfHex(QByteArrayView text)
{
    constexpr qsizetype shortest = 14;
    const QByteArrayView digits = text.startsWith("\\x") || text.startsWith("0x") ? text.sliced(2) : text;
    if (digits.size() < shortest)
        return {};
    const bool hasGaps = QByteArrayView("- :").contains(digits[2]);
    for (qsizetype at = 0; at < digits.size(); ++at) {
        const char c = digits[at];
        if (hasGaps && at % 3 == 2 ? c != digits[2] : uchar(c - '0') > 9 && uchar((c | ' ') - 'a') > 5)
            return {};
    }
    const bool isWhole = hasGaps ? digits.size() % 3 == 2 : digits.size() % 2 == 0;
    return isWhole ? QByteArray::fromHex(QByteArray::fromRawData(digits.data(), digits.size())) : QByteArray();
}

struct ByteArrayMember
{
    QByteArray bytes = {};
    QByteArrayView json = {}; //!< the array, or the Node.js Buffer around it
};

//! The value of the member whose colon is at \a colon, if it is an array of bytes, signed or not. JavaScript writes a
//! Uint8Array as an object.
ByteArrayMember byteArrayAfter(QByteArrayView json, const char *colon)
{
    const auto skipSpace
        = [&json](const char *at) { return std::find_if(at + 1, json.end(), [](char c) { return uchar(c) > ' '; }); };
    const char *const begin = skipSpace(colon);
    if (begin == json.end())
        return {};
    const bool isObject = *begin == '{' && QByteArrayView(skipSpace(begin), json.end()).startsWith(R"("0":)");
    if (!isObject && *begin != '[')
        return {};
    const char closer = isObject ? '}' : ']';
    QByteArray bytes;
    const char *at = begin;
    while (*at != closer) {
        at = isObject ? std::find(at, json.end(), ':') : at;
        if (at == json.end())
            return {};
        int value = 0;
        const auto [next, error] = std::from_chars(skipSpace(at), json.end(), value);
        at = error == std::errc() ? skipSpace(next - 1) : json.end();
        if (at == json.end() || (*at != ',' && *at != closer) || value < -128 || value > 255)
            return {};
        bytes += char(value);
    }
    const QByteArrayView array(begin, at + 1);
    constexpr qsizetype longestFrame = 60;
    const QByteArrayView before = QByteArrayView(json.begin(), begin).right(longestFrame);
    const QByteArrayView after = QByteArrayView(array.end(), json.end()).left(longestFrame);
    const QByteArrayView opening = before.sliced(std::max<qsizetype>(before.lastIndexOf('{'), 0));
    const QByteArrayView closing = after.first(after.indexOf('}') + 1);
    const QByteArray frame = (opening.toByteArray() + closing.toByteArray()).simplified().replace(' ', "");
    const bool isBuffer = frame == R"({"type":"Buffer","data":})" || frame == R"({"data":,"type":"Buffer"})";
    return {bytes, isBuffer ? QByteArrayView(opening.begin(), closing.end()) : array};
}

//! As UTF-8, or empty. Without a byte order mark, it must begin with Latin characters.
QByteArray textOfUtf16(QByteArrayView bytes)
{
    if (bytes.size() < 4 || bytes.size() % 2 != 0)
        return {};
    const bool isLittle = bytes.startsWith("\xff\xfe") || (bytes[1] == 0 && bytes[3] == 0);
    if (!isLittle && !bytes.startsWith("\xfe\xff") && (bytes[0] != 0 || bytes[2] != 0))
        return {};
    const QString text = QStringDecoder(isLittle ? QStringDecoder::Utf16LE : QStringDecoder::Utf16BE)(bytes);
    const QByteArray utf8 = text.toUtf8();
    return isTextPayload(utf8) ? utf8 : QByteArray();
}

//! \a inner: the documents in it.
QByteArray standInForText(QByteArrayView text, const QByteArray &inner)
{
    QByteArray json = DocumentOpener::textName.toByteArray().prepend('{').append(':');
    json += exactstring::quoted(QString::fromUtf8(text).toUtf8());
    if (!inner.isEmpty())
        json.append(R"(,"":)").append(inner);
    return json.append('}');
}

} // namespace

QByteArray DocumentOpener::open(QByteArrayView text)
{
    return opensWithQuotedText(text) || jsontext::validate(text) ? inStrings(text, 0) : inText(text, 0);
}

//! Runs for every payload that a filter does not match, so it makes one pass and no index. \a json may be broken.
QByteArray DocumentOpener::inStrings(QByteArrayView json, int depth)
{
    QByteArray opened;
    const char *copied = json.begin();
    const char *const end = json.end();
    for (const char *at = std::find(copied, end, '"'); at != end; at = std::find(at, end, '"')) {
        const char *const begin = ++at;
        const unsigned classes = skipString(at, end);
        const QByteArrayView content(begin, at);
        const bool isCut = at == end;
        at += isCut ? 0 : 1;
        QByteArrayView replaced(begin - 1, at);
        QByteArray document;
        if (at != end && *at == ':') {
            if (content == "mac" && json.contains(R"("iv")") && json.contains(R"("value")")) { // Laravel's cipher text
                m_isComplete = false;
                document = unreadName.toByteArray();
            } else if (const ByteArrayMember array = byteArrayAfter(json, at); !array.bytes.isEmpty()) {
                document = ofNumbers(array.bytes, depth);
                replaced = array.json;
            }
        } else if ((classes & escapeByte) != 0) {
            document = inText(jsonstring::resolveEscapes(content, jsonstring::LoneSurrogate::Replace), depth);
        } else if ((classes & syntaxByte) != 0 || content.startsWith("vault:v")) {
            document = inText(content, depth);
        } else if (const QByteArray bytes = bytesOfHex(content); !bytes.isEmpty()) {
            document = ofNumbers(bytes, depth);
        } else if ((classes & upperByte) != 0 && (classes & lowerByte) != 0) {
            document = inBase64Runs(content, depth);
        }
        if (!document.isEmpty()) {
            opened.append(QByteArrayView(copied, replaced.begin())).append(isCut ? unread() : document);
            copied = at = replaced.end();
        }
    }
    return opened.isEmpty() ? opened : opened.append(QByteArrayView(copied, end));
}

QByteArray DocumentOpener::inText(QByteArrayView text, int depth)
{
    if (text.startsWith("vault:v") || text.startsWith("-----BEGIN PGP MESSAGE"))
        return unread();
    if (const QByteArray bytes = bytesOfHex(text); !bytes.isEmpty())
        return ofNumbers(bytes, depth);
    if (startsLikePhp(text)) {
        const auto json = jsonOfPhp(text);
        return json ? ofDocument(*json, depth) : unread();
    }
    if ((startsLikeJson(text) || text.startsWith('"')) && jsontext::validate(text))
        return ofDocument(text.toByteArray(), depth);
    if (isMarkedUp(text)) {
        m_texts += text.toByteArray();
        if (const QByteArray plain = withoutXmlEntities(m_texts.back()); plain != text)
            return ofDocument(plain, depth);
        // JSON in a log line or in an element
        const qsizetype from = text.indexOf("{\"");
        const QByteArrayView part = from < 0 ? QByteArrayView() : text.first(text.lastIndexOf('}') + 1).mid(from);
        if (!jsontext::validate(part))
            return standInForText(text, inBase64Runs(text, depth));
        const QByteArray rest = text.toByteArray().remove(from, part.size());
        const QByteArray inner = ofDocument(part.toByteArray(), depth).prepend('[');
        const QByteArray others = inBase64Runs(rest, depth);
        return standInForText(rest, (others.isEmpty() ? inner : inner + ',' + others) + ']');
    }
    if (const bool isWhollyEscaped = text.startsWith('%'); !isWhollyEscaped) {
        if (const auto json = jsonOfForm(text)) {
            // Base64 that was not escaped has lost its plus signs in the form.
            const QByteArray form = ofDocument(*json, depth);
            const QByteArray others = text.contains('+') ? inBase64Runs(text, depth) : QByteArray();
            return others.isEmpty() ? form : QByteArray('[' + form + ',' + others + ']');
        }
    }
    if (hasPercentEscape(text)) {
        if (const auto plain = decoder::decode(DecoderId::UrlEncoding, text); plain && plain->bytes != text)
            return ofDocument(exactstring::quoted(QString::fromUtf8(plain->bytes).toUtf8()), depth); // still one value
    }
    return inBase64Runs(text, depth);
}

QByteArray DocumentOpener::inBase64Runs(QByteArrayView text, int depth)
{
    constexpr qsizetype shortestAmongWords = 16;
    constexpr qsizetype shortestLine = 60;
    QByteArrayList documents;
    for (const char *at = text.begin(); text.end() - at >= shortestBase64;) {
        const char *const begin = at;
        unsigned classes = 0;
        for (; at != text.end(); ++at) {
            const bool isWrapped = (*at == '\n' || *at == '\r') && at - begin >= shortestLine;
            if ((classOfByte(*at) & base64Byte) == 0 && !isWrapped)
                break;
            classes |= classOfByte(*at);
        }
        const bool isPadded = at != text.end() && *at == '=';
        const QByteArrayView run(begin, at);
        at = std::find_if(at, text.end(), [](char c) { return (classOfByte(c) & base64Byte) != 0; });
        const bool isAlone = begin == text.begin() && at == text.end();
        if (run.size() + (isPadded ? 2 : 0) < (isAlone ? shortestBase64 : shortestAmongWords)
            || (classes & upperByte) == 0 || ((classes & lowerByte) == 0 && !isPadded))
            continue;
        if (QByteArray document = ofBase64(run, depth); !document.isEmpty())
            documents += std::move(document);
    }
    return documents.size() > 1 ? documents.join(',').prepend('[').append(']') : documents.value(0);
}

QByteArray DocumentOpener::ofBase64(QByteArrayView run, int depth)
{
    const bool isForUrls = run.contains('-') || run.contains('_');
    const QByteArray bytes
        = QByteArray::fromBase64(QByteArray::fromRawData(run.data(), run.size()),
                                 isForUrls ? QByteArray::Base64UrlEncoding : QByteArray::Base64Encoding);
    if (!isTextPayload(bytes) && !startsLikePhp(bytes))
        return ofBinary(bytes, depth);
    const bool isMeant
        = bytes.size() >= beyondChance || std::ranges::all_of(bytes, isPlainValueByte) || jsontext::validate(bytes);
    return isMeant ? ofDocument(bytes, depth) : QByteArray();
}

//! Hashes and measurements are written like this too, so only text and what has a signature count.
QByteArray DocumentOpener::ofNumbers(const QByteArray &bytes, int depth)
{
    if (isTextPayload(bytes) || startsLikePhp(bytes)) {
        const bool isMeant = bytes.size() >= beyondChance || (startsLikeJson(bytes) && jsontext::validate(bytes));
        return isMeant ? ofDocument(bytes, depth) : QByteArray();
    }
    const bool isZlib = bytes.startsWith("\x78\x9c") || bytes.startsWith("\x78\xda") || bytes.startsWith("\x78\x01");
    const bool isDocument = isZlib || hasPackedSignature(bytes) || bytes.startsWith(deflatedJson)
        || textOfUtf16(bytes).size() >= beyondChance
        || (bytes.size() >= beyondChance && decoder::decode(DecoderId::Snappy, bytes, {.limit = JsonIndex::maxText}));
    return isDocument ? ofBinary(bytes, depth) : QByteArray();
}

QByteArray DocumentOpener::ofBinary(const QByteArray &bytes, int depth)
{
    using enum DecoderId;
    if (const QByteArray text = textOfUtf16(bytes); !text.isEmpty())
        return ofDocument(text, depth);
    const bool isPacked = hasPackedSignature(bytes);
    const qsizetype room = std::max<qsizetype>(JsonIndex::maxText - m_size, 1);
    const auto ofDecoded = [&](const Decoded &decoded) {
        m_size += decoded.bytes.size();
        if (decoded.cutAtLimit || depth >= deepestDocument)
            return unread();
        if (isTextPayload(decoded.bytes) || startsLikePhp(decoded.bytes))
            return ofDocument(decoded.bytes, depth);
        const QByteArray inner = ofBinary(decoded.bytes, depth + 1);
        return inner.isEmpty() ? unread() : inner;
    };
    // These have no signature to speak of, and look random.
    constexpr qsizetype longestHash = 32;
    if (const bool isZlib = bytes.startsWith('\x78');
        !isPacked && (isZlib || bytes.size() > longestHash || bytes.startsWith(deflatedJson))) {
        const auto decoded = decoder::decode(isZlib ? Zlib : Deflate, bytes, {.limit = room});
        const QByteArray &result = decoded ? decoded->bytes : decoded.error().partial;
        if ((decoded && isZlib) || (result.size() >= longestHash / 2 && isTextPayload(result)))
            return decoded ? ofDecoded(*decoded) : unread();
    }
    if (const auto decoded = decoder::decode(Snappy, bytes, {.limit = room}); decoded && !decoded->bytes.isEmpty())
        return ofDecoded(*decoded);
    if (!isPacked && looksRandom(bytes))
        return {};
    const auto suggested = detection::outermostOf(bytes);
    if (suggested) {
        const bool needsSchema = std::ranges::contains(std::array{Protobuf, AvroSingleObject, Confluent}, *suggested);
        if (const auto decoded = decoder::decode(*suggested, bytes, {.limit = room}); decoded && !needsSchema)
            return ofDecoded(*decoded);
    }
    if (!hasReadableRun(bytes) && !isPacked && !suggested)
        return {};
    m_texts += bytes;
    return isPacked || suggested ? unread() : standInForText(bytes, {});
}

QByteArray DocumentOpener::ofDocument(const QByteArray &text, int depth)
{
    m_size += text.size();
    if (depth >= deepestDocument || m_size > DecoderStack::maxTotal)
        return unread();
    m_texts += text;
    if (!jsontext::validate(text)) {
        const bool isConverted = startsLikePhp(text) || jsonOfForm(text);
        const QByteArray inner = inText(text, depth + 1);
        return inner.isEmpty() || (!isConverted && !inner.startsWith('{')) ? standInForText(text, inner) : inner;
    }
    const QByteArray opened = inStrings(text, depth + 1);
    if (holdsEncryptedValue(text))
        return unread();
    return opened.isEmpty() ? text : opened;
}

QByteArray DocumentOpener::unread()
{
    m_isComplete = false;
    return unreadName.toByteArray().prepend('{').append(":null}");
}

} // namespace dlo
