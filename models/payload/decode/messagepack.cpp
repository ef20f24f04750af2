// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/binaryreader.h"
#include "payload/decode/binarywriter.h"
#include "payload/decode/messagepacktime.h"

#include <bit>
#include <cmath>

namespace dlo::codec {

namespace {

//! Reads one object; the MessagePack specification, "Formats".
class MessagePackReader : BinaryReader
{
public:
    using BinaryReader::BinaryReader;

    DecodeResult run() { return finish(item(m_out, 0)); }

private:
    template <typename Number, typename Bits = Number>
    bool big(JsonWriter &out)
    {
        return number<Number>(out, m_reader.big<Bits>());
    }

    //! A length of 1, 2 or 4 bytes.
    std::optional<quint32> length(unsigned power)
    {
        switch (power) {
        case 0:
            return m_reader.byte();
        case 1:
            return m_reader.big<quint16>();
        default:
            return m_reader.big<quint32>();
        }
    }

    bool item(JsonWriter &out, int depth)
    {
        if (depth > decoder::maxNesting) {
            return fail(Code::TooDeep);
        }
        const auto first = m_reader.byte();
        if (!first) {
            return fail(Code::Truncated);
        }
        const auto tag = *first;
        if (tag < 0x80) {
            out.natural(tag);
            return true;
        }
        if (tag >= 0xe0) {
            out.integer(qint8(tag));
            return true;
        }
        if (tag < 0xa0) {
            return container(out, tag < 0x90, tag & 15U, depth);
        }
        return tag < 0xc0 ? string(out, tag & 31U) : tagged(out, tag, depth);
    }

    bool tagged(JsonWriter &out, quint8 tag, int depth)
    {
        switch (tag) {
        case 0xc0:
            out.null();
            return true;
        case 0xc2:
        case 0xc3:
            out.boolean(tag == 0xc3);
            return true;
        case 0xca:
            return big<float, quint32>(out);
        case 0xcb:
            return big<double, quint64>(out);
        case 0xcc:
            return big<quint8>(out);
        case 0xcd:
            return big<quint16>(out);
        case 0xce:
            return big<quint32>(out);
        case 0xcf:
            return big<quint64>(out);
        case 0xd0:
            return big<qint8>(out);
        case 0xd1:
            return big<qint16>(out);
        case 0xd2:
            return big<qint32>(out);
        case 0xd3:
            return big<qint64>(out);
        case 0xd4:
        case 0xd5:
        case 0xd6:
        case 0xd7:
        case 0xd8:
            return extension(out, 1U << unsigned(tag - 0xd4));
        default:
            return sized(out, tag, depth);
        }
    }

    bool sized(JsonWriter &out, quint8 tag, int depth)
    {
        if (tag == 0xc1) {
            return fail(Code::Malformed); // never used
        }
        const unsigned power = tag >= 0xdc ? 1 + (tag & 1U)
            : tag >= 0xd9                  ? tag - 0xd9U
            : tag >= 0xc7                  ? tag - 0xc7U
                                           : tag - 0xc4U;
        const auto size = length(power);
        if (!size) {
            return fail(Code::Truncated);
        }
        if (tag >= 0xdc) {
            return container(out, tag >= 0xde, *size, depth);
        }
        if (tag >= 0xd9) {
            return string(out, *size);
        }
        if (tag >= 0xc7) {
            return extension(out, *size);
        }
        return use(m_reader.take(*size), [&](QByteArrayView bytes) { out.binary(bytes); });
    }

    bool string(JsonWriter &out, quint32 size)
    {
        return use(m_reader.take(size), [&](QByteArrayView text) { out.text(text); });
    }

    bool extension(JsonWriter &out, quint32 size)
    {
        const auto type = m_reader.big<qint8>();
        const auto data = type ? m_reader.take(size) : std::nullopt;
        if (!data) {
            return fail(Code::Truncated);
        }
        const bool isTime = m_values == ValueForm::Readable && *type == messagepacktime::extensionType;
        out.openObject();
        if (const auto time = isTime ? messagepacktime::toText(*data) : std::nullopt) {
            out.member(decoder::timestampKey, *time);
        } else {
            out.member("$ext", *type);
            out.member("base64", data->first(std::min(data->size(), out.limit() + 1)).toByteArray().toBase64());
        }
        out.closeObject();
        return true;
    }

    bool container(JsonWriter &out, bool isMap, quint32 count, int depth)
    {
        const auto child = [&](JsonWriter &to) { return item(to, depth + 1); };
        isMap ? out.openObject() : out.openArray();
        for (quint32 i = 0; i < count && !out.isFull(); ++i) {
            if ((isMap && !key(out, child)) || !child(out)) {
                return false;
            }
        }
        isMap ? out.closeObject() : out.closeArray();
        return true;
    }
};

//! Writes the fewest bytes; for floating-point numbers see FloatForm.
class MessagePackWriter : public BinaryWriter<MessagePackWriter>
{
public:
    void null() { m_bytes += char(0xc0); }
    void boolean(bool value) { m_bytes += char(value ? 0xc3 : 0xc2); }
    bool integer(bool negative, quint64 magnitude)
    {
        if (!negative) {
            natural(magnitude);
            return true;
        }
        if (magnitude > quint64(1) << 63U) {
            return false;
        }
        below(qint64(~magnitude + 1));
        return true;
    }
    void number(double value)
    {
        const auto narrow = float(value);
        if (m_form == FloatForm::Shortest && (std::isnan(value) || double(narrow) == value)) {
            fixed(0xca, std::bit_cast<quint32>(narrow));
        } else {
            fixed(0xcb, std::bit_cast<quint64>(value));
        }
    }
    void text(QByteArrayView text)
    {
        const auto size = quint32(text.size());
        if (size < 32) {
            m_bytes += char(0xa0U | size);
        } else {
            length(0xd9, size);
        }
        m_bytes += text;
    }
    void bytes(QByteArrayView bytes)
    {
        length(0xc4, quint32(bytes.size()));
        m_bytes += bytes;
    }
    void array(quint32 count) { collection(0x90, 0xdc, count); }
    void map(quint32 count) { collection(0x80, 0xde, count); }

    std::expected<bool, DecodeProblem> special(const JsonValues &json, const std::vector<Index> &keys, int /*depth*/)
    {
        const auto time = readable(json, keys, decoder::timestampKey, [this](auto &text) { return timestamp(text); });
        if (!time || *time) {
            return time;
        }
        if (keys.size() != 2 || json.string(keys[0]) != "$ext") {
            return false;
        }
        const auto type = json.integer(keys[0] + 2);
        const auto data = fromBase64(json.memberString(keys[0] - 1, "base64"));
        if (!type || *type < -128 || *type >= 128 || !data) {
            return false;
        }
        extension(qint8(*type), *data);
        return true;
    }

private:
    bool timestamp(QByteArrayView text)
    {
        const auto data = messagepacktime::fromText(text);
        if (data) {
            extension(messagepacktime::extensionType, *data);
        }
        return data.has_value();
    }

    void natural(quint64 value)
    {
        if (value < 0x80) {
            m_bytes += char(value);
        } else if (value <= 0xff) {
            fixed(0xcc, quint8(value));
        } else if (value <= 0xffff) {
            fixed(0xcd, quint16(value));
        } else if (value <= 0xffffffff) {
            fixed(0xce, quint32(value));
        } else {
            fixed(0xcf, value);
        }
    }

    void below(qint64 value)
    {
        if (value >= -32) {
            m_bytes += char(value);
        } else if (value >= -128) {
            fixed(0xd0, qint8(value));
        } else if (value >= -32768) {
            fixed(0xd1, qint16(value));
        } else if (value >= -qint64(0x80000000)) {
            fixed(0xd2, qint32(value));
        } else {
            fixed(0xd3, value);
        }
    }

    //! The three widths of a length have tags one after the other.
    void length(int first, quint32 size)
    {
        if (size <= 0xff) {
            fixed(first, quint8(size));
        } else if (size <= 0xffff) {
            fixed(first + 1, quint16(size));
        } else {
            fixed(first + 2, size);
        }
    }

    void collection(unsigned fix, int first, quint32 count)
    {
        if (count < 16) {
            m_bytes += char(fix | count);
        } else if (count <= 0xffff) {
            fixed(first, quint16(count));
        } else {
            fixed(first + 1, count);
        }
    }

    void extension(qint8 type, QByteArrayView data)
    {
        switch (data.size()) {
        case 1:
        case 2:
        case 4:
        case 8:
        case 16:
            m_bytes += char(0xd4 + std::countr_zero(quint64(data.size())));
            break;
        default:
            length(0xc7, quint32(data.size()));
        }
        m_bytes += char(type);
        m_bytes += data;
    }
};

template <ValueForm form>
constexpr BinaryJson messagePackFormat{
    .toJson = [](QByteArrayView bytes, qsizetype limit) { return MessagePackReader(bytes, limit, form).run(); },
    .toBinary = MessagePackWriter::write};

} // namespace

const BinaryJson &messagePack(ValueForm form)
{
    return form == ValueForm::Readable ? messagePackFormat<ValueForm::Readable> : messagePackFormat<ValueForm::Encoded>;
}

} // namespace dlo::codec
