// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/binaryreader.h"
#include "payload/decode/binarywriter.h"
#include "payload/decode/typedjson.h"

#include <QFloat16>

#include <bit>
#include <cmath>

namespace dlo::codec {

namespace {

constexpr quint8 indefinite = 31;
constexpr quint8 endMark = 0xff;
constexpr quint64 positiveBigNumber = 2; // tags; RFC 8949, section 3.4.3
constexpr quint64 negativeBigNumber = 3;
//! Bytes. Converting to decimal takes quadratic time, and longer numbers are keys that nobody reads.
constexpr quint64 longestBigNumber = 64;

//! Turns n into -1 - n in two's complement, and back.
QByteArray complemented(QByteArray bytes)
{
    for (char &byte : bytes) {
        byte = char(~quint8(byte));
    }
    return bytes;
}

//! Reads one data item; RFC 8949, section 3.
class CborReader : BinaryReader
{
public:
    using BinaryReader::BinaryReader;

    DecodeResult run() { return finish(item(m_out, 0)); }

private:
    struct Head
    {
        quint8 major;
        quint8 info;
        quint64 argument;
    };

    std::optional<Head> head()
    {
        const auto first = m_reader.byte();
        if (!first) {
            fail(Code::Truncated);
            return std::nullopt;
        }
        Head head{.major = quint8(*first >> 5U), .info = quint8(*first & 31U), .argument = 0};
        std::optional<quint64> argument = head.info;
        switch (head.info) {
        case 24:
            argument = m_reader.byte();
            break;
        case 25:
            argument = m_reader.big<quint16>();
            break;
        case 26:
            argument = m_reader.big<quint32>();
            break;
        case 27:
            argument = m_reader.big<quint64>();
            break;
        default:
            if (head.info > 27 && (head.info != indefinite || head.major < 2 || head.major == 6)) {
                fail(Code::Malformed);
                return std::nullopt;
            }
        }
        if (!argument) {
            fail(Code::Truncated);
            return std::nullopt;
        }
        head.argument = *argument;
        return head;
    }

    //! \a out takes what is read; once a writer is full there is no need to go on.
    bool item(JsonWriter &out, int depth)
    {
        if (depth > decoder::maxNesting) {
            return fail(Code::TooDeep);
        }
        const auto h = head();
        if (!h) {
            return false;
        }
        switch (h->major) {
        case 0:
            out.natural(h->argument);
            return true;
        case 1:
            out.raw(h->argument == ~quint64(0) ? QByteArray("-18446744073709551616")
                                               : '-' + QByteArray::number(h->argument + 1));
            return true;
        case 2:
        case 3:
            return string(out, *h);
        case 4:
        case 5:
            return container(out, *h, depth);
        case 6:
            if (const auto read = bigNumber(out, h->argument)) {
                return *read;
            }
            out.openObject();
            out.member("$tag", h->argument);
            out.key("value");
            if (!item(out, depth + 1)) {
                return false;
            }
            out.closeObject();
            return true;
        default:
            return simple(out, *h);
        }
    }

    //! Reads the content of \a tag as item() would. Nothing unless it is a big number whose digits give its bytes
    //! again.
    std::optional<bool> bigNumber(JsonWriter &out, quint64 tag)
    {
        if (m_values != ValueForm::Readable || (tag != positiveBigNumber && tag != negativeBigNumber)) {
            return std::nullopt;
        }
        const ByteReader start = m_reader;
        const auto h = head();
        if (!h) {
            return false;
        }
        const bool fits = h->major == 2 && h->info != indefinite && h->argument <= longestBigNumber;
        const auto bytes = fits ? m_reader.take(h->argument) : std::nullopt;
        if (fits && !bytes) {
            return fail(Code::Truncated);
        }
        if (!bytes || bytes->startsWith('\0')) {
            m_reader = start;
            return std::nullopt;
        }
        const QByteArray magnitude = bytes->toByteArray().prepend('\0');
        const QByteArray number = tag == negativeBigNumber ? complemented(magnitude) : magnitude;
        out.object(decoder::bigNumberKey, typed::decimalText(number, typed::maxPrecision, 0).value_or(QByteArray()));
        return true;
    }

    bool string(JsonWriter &out, const Head &h)
    {
        QByteArray joined;
        QByteArrayView bytes;
        if (h.info == indefinite) {
            while (!m_reader.atEnd() && m_reader.peek() != endMark) {
                const auto chunkHead = head();
                if (!chunkHead) {
                    return false;
                }
                if (chunkHead->major != h.major || chunkHead->info == indefinite) {
                    return fail(Code::Malformed);
                }
                const auto chunk = m_reader.take(chunkHead->argument);
                if (!chunk) {
                    return fail(Code::Truncated);
                }
                joined += *chunk;
            }
            if (!m_reader.byte()) {
                return fail(Code::Truncated);
            }
            bytes = joined;
        } else if (const auto whole = m_reader.take(h.argument)) {
            bytes = *whole;
        } else {
            return fail(Code::Truncated);
        }
        h.major == 3 ? out.text(bytes) : out.binary(bytes);
        return true;
    }

    //! True when another element follows; takes the mark that ends one of indefinite length.
    bool goesOn(const Head &h, quint64 read)
    {
        if (h.info != indefinite) {
            return read < h.argument;
        }
        if (!m_reader.atEnd() && m_reader.peek() == endMark) {
            (void)m_reader.byte();
            return false;
        }
        return true;
    }

    bool container(JsonWriter &out, const Head &h, int depth)
    {
        const bool isMap = h.major == 5;
        const auto child = [&](JsonWriter &to) { return item(to, depth + 1); };
        isMap ? out.openObject() : out.openArray();
        for (quint64 i = 0; goesOn(h, i); ++i) {
            if ((isMap && !key(out, child)) || !child(out)) {
                return false;
            }
            if (out.isFull()) {
                return true;
            }
        }
        isMap ? out.closeObject() : out.closeArray();
        return true;
    }

    bool simple(JsonWriter &out, const Head &h)
    {
        switch (h.info) {
        case 20:
        case 21:
            out.boolean(h.info == 21);
            return true;
        case 22:
            out.null();
            return true;
        case 23:
            out.openObject();
            out.key("$undefined");
            out.boolean(true);
            out.closeObject();
            return true;
        case 25:
            out.number(double(float(std::bit_cast<qfloat16>(quint16(h.argument)))));
            return true;
        case 26:
            out.number(double(std::bit_cast<float>(quint32(h.argument))));
            return true;
        case 27:
            out.number(std::bit_cast<double>(h.argument));
            return true;
        case indefinite:
            return fail(Code::Malformed);
        default:
            if (h.info == 24 && h.argument < 32) {
                return fail(Code::Malformed);
            }
            out.openObject();
            out.member("$simple", h.argument);
            out.closeObject();
            return true;
        }
    }
};

//! Writes the fewest bytes; for floating-point numbers see FloatForm.
class CborWriter : public BinaryWriter<CborWriter>
{
public:
    void null() { m_bytes += char(0xf6); }
    void boolean(bool value) { m_bytes += char(value ? 0xf5 : 0xf4); }
    bool integer(bool negative, quint64 magnitude)
    {
        const bool below = negative && magnitude > 0;
        head(below ? 1 : 0, below ? magnitude - 1 : magnitude);
        return true;
    }
    void number(double value)
    {
        const auto narrow = float(value);
        const bool isNarrow = std::isnan(value) || double(narrow) == value;
        const auto half = qfloat16(narrow);
        if (m_form == FloatForm::Double || !isNarrow) {
            fixed(0xfb, std::bit_cast<quint64>(std::isnan(value) ? std::nan("") : value));
        } else if (std::isnan(value)) {
            fixed(0xf9, quint16(0x7e00));
        } else if (float(half) == narrow) {
            fixed(0xf9, std::bit_cast<quint16>(half));
        } else {
            fixed(0xfa, std::bit_cast<quint32>(narrow));
        }
    }
    void text(QByteArrayView text)
    {
        head(3, quint64(text.size()));
        m_bytes += text;
    }
    void bytes(QByteArrayView bytes)
    {
        head(2, quint64(bytes.size()));
        m_bytes += bytes;
    }
    void array(quint32 count) { head(4, count); }
    void map(quint32 count) { head(5, count); }

    std::expected<bool, DecodeProblem> special(const JsonValues &json, const std::vector<Index> &keys, int depth)
    {
        const auto big = readable(json, keys, decoder::bigNumberKey, [this](auto &text) { return bigNumber(text); });
        if (!big || *big) {
            return big;
        }
        const auto name = json.string(keys[0]);
        const auto first = keys[0] + 2;
        if (name == "$tag" && keys.size() == 2 && json.string(keys[1]) == "value") {
            bool fits = false;
            if (const auto tag = json.token(first).toULongLong(&fits); fits) {
                head(6, tag);
                return value(json, keys[1] + 2, depth + 1).transform([] { return true; });
            }
        }
        if (name == "$undefined" && keys.size() == 1 && json.token(first) == "true") {
            m_bytes += char(0xf7);
            return true;
        }
        const auto simple = name == "$simple" && keys.size() == 1 ? json.integer(first).value_or(-1) : -1;
        const bool known = (simple >= 0 && simple < 20) || (simple > 31 && simple < 256);
        if (known) {
            head(7, quint64(simple));
        }
        return known;
    }

private:
    bool bigNumber(QByteArrayView text)
    {
        const auto digits = text.sliced(text.startsWith('-') ? 1 : 0);
        const bool isInteger
            = !digits.isEmpty() && std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; });
        const auto value = isInteger ? typed::decimalBytes(text, typed::maxPrecision, 0) : std::nullopt;
        if (!value) {
            return false;
        }
        const bool negative = quint8(value->front()) >= 0x80;
        const QByteArray magnitude = negative ? complemented(*value) : *value;
        head(6, negative ? negativeBigNumber : positiveBigNumber);
        bytes(magnitude.sliced(magnitude.startsWith('\0') ? 1 : 0));
        return true;
    }

    void head(int major, quint64 argument)
    {
        const int first = major << 5;
        if (argument < 24) {
            m_bytes += char(first | int(argument));
        } else if (argument <= 0xff) {
            fixed(first | 24, quint8(argument));
        } else if (argument <= 0xffff) {
            fixed(first | 25, quint16(argument));
        } else if (argument <= 0xffffffff) {
            fixed(first | 26, quint32(argument));
        } else {
            fixed(first | 27, argument);
        }
    }
};

template <ValueForm form>
constexpr BinaryJson cborFormat{
    .toJson = [](QByteArrayView bytes, qsizetype limit) { return CborReader(bytes, limit, form).run(); },
    .toBinary = CborWriter::write};

} // namespace

const BinaryJson &cbor(ValueForm form)
{
    return form == ValueForm::Readable ? cborFormat<ValueForm::Readable> : cborFormat<ValueForm::Encoded>;
}

} // namespace dlo::codec
