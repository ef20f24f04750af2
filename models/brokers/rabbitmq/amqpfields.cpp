// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpfields.h"

#include "brokers/jsonread.h"
#include "base/json/jsoncheck.h"
#include "base/json/jsonwrite.h"

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <cmath>
#include <cstring>
#include <limits>
#include <span>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq::fields {

namespace {

using Field = amqp_field_value_t;
using jsonread::JsonValue;

struct FieldType
{
    quint8 kind = 0;
    QString name = {};
    qsizetype size = 0; //!< on the wire; of the length prefix if it varies
};

const std::array<FieldType, 18> &fieldTypes()
{
    static const std::array<FieldType, 18> all{{
        {AMQP_FIELD_KIND_UTF8, u"string"_s, 4},
        {AMQP_FIELD_KIND_I64, u"int64"_s, 8},
        {AMQP_FIELD_KIND_ARRAY, u"array"_s, 4},
        {AMQP_FIELD_KIND_TABLE, u"table"_s, 4},
        {AMQP_FIELD_KIND_TIMESTAMP, u"timestamp"_s, 8},
        {AMQP_FIELD_KIND_I32, u"int32"_s, 4},
        {AMQP_FIELD_KIND_BOOLEAN, u"bool"_s, 1},
        {AMQP_FIELD_KIND_BYTES, u"bytes"_s, 4},
        {AMQP_FIELD_KIND_I8, u"int8"_s, 1},
        {AMQP_FIELD_KIND_I16, u"int16"_s, 2},
        {AMQP_FIELD_KIND_U8, u"uint8"_s, 1},
        {AMQP_FIELD_KIND_U16, u"uint16"_s, 2},
        {AMQP_FIELD_KIND_U32, u"uint32"_s, 4},
        {AMQP_FIELD_KIND_U64, u"uint64"_s, 8},
        {AMQP_FIELD_KIND_F32, u"float"_s, 4},
        {AMQP_FIELD_KIND_F64, u"double"_s, 8},
        {AMQP_FIELD_KIND_DECIMAL, u"decimal"_s, 5},
        {AMQP_FIELD_KIND_VOID, u"void"_s, 0},
    }};
    return all;
}

//! librabbitmq decodes no other kinds than these.
const FieldType &typeOfKind(quint8 kind)
{
    const auto found = std::ranges::find(fieldTypes(), kind, &FieldType::kind);
    return found == fieldTypes().end() ? fieldTypes().back() : *found;
}

std::optional<quint8> kindOfType(QStringView type)
{
    const auto found = std::ranges::find_if(fieldTypes(), [type](const FieldType &each) { return each.name == type; });
    return found == fieldTypes().end() ? std::nullopt : std::optional(found->kind);
}

QStringView withoutLabel(QStringView type)
{
    return type.endsWith(escapedNameLabel) ? type.chopped(escapedNameLabel.size()) : type;
}

bool isContainer(quint8 kind)
{
    return kind == AMQP_FIELD_KIND_TABLE || kind == AMQP_FIELD_KIND_ARRAY;
}

bool holdsBytes(quint8 kind)
{
    return kind == AMQP_FIELD_KIND_UTF8 || kind == AMQP_FIELD_KIND_BYTES;
}

//! QString::fromUtf8() drops a byte order mark.
bool survivesAsText(QByteArrayView key)
{
    return key.isValidUtf8() && !key.startsWith("\xef\xbb\xbf");
}

template <typename Number, typename... Base>
std::optional<Number> parsedNumber(QByteArrayView text, Base... base)
{
    Number number{};
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number, base...);
    return error == std::errc() && end == text.end() ? std::optional(number) : std::nullopt;
}

template <typename Float>
using BitsOf = std::conditional_t<sizeof(Float) == 4, quint32, quint64>;

template <typename Float>
QByteArray floatText(Float number)
{
    if (std::isinf(number))
        return number < 0 ? "-Infinity"_ba : "Infinity"_ba;
    if (std::isnan(number)) {
        const auto bits = std::bit_cast<BitsOf<Float>>(number);
        const bool usual = bits == std::bit_cast<BitsOf<Float>>(std::numeric_limits<Float>::quiet_NaN());
        return usual ? "NaN"_ba : QByteArray("NaN:"_ba + QByteArray::number(bits, 16));
    }
    std::array<char, 32> text{};
    return {text.data(), std::to_chars(text.data(), text.data() + text.size(), number).ptr - text.data()};
}

template <typename Float>
std::optional<Float> parsedFloat(QByteArrayView text)
{
    if (!text.startsWith("NaN:"))
        return text == "NaN" ? std::numeric_limits<Float>::quiet_NaN() : parsedNumber<Float>(text);
    const auto bits = parsedNumber<BitsOf<Float>>(text.sliced(4), 16);
    const auto number = std::bit_cast<Float>(bits.value_or(0));
    return std::isnan(number) ? std::optional(number) : std::nullopt;
}

//! The number of digits after the point is the scale. The value is signed, as in the specification.
QByteArray decimalText(amqp_decimal_t decimal)
{
    const qint64 value = qint32(decimal.value);
    QByteArray text = QByteArray::number(std::abs(value)).rightJustified(decimal.decimals + 1, '0');
    if (decimal.decimals > 0)
        text.insert(text.size() - decimal.decimals, '.');
    return value < 0 ? text.prepend('-') : text;
}

std::optional<amqp_decimal_t> parsedDecimal(QByteArray text)
{
    qsizetype scale = 0;
    if (const qsizetype point = text.indexOf('.'); point >= 0) {
        scale = text.size() - point - 1;
        if (scale == 0 || scale > std::numeric_limits<quint8>::max() || text.at(point + 1) == '-')
            return std::nullopt;
        text.remove(point, 1);
    }
    return parsedNumber<qint32>(text).transform(
        [scale](qint32 value) { return amqp_decimal_t{quint8(scale), quint32(value)}; });
}

QByteArray scalarText(const Field &field)
{
    const auto &value = field.value;
    switch (field.kind) {
    case AMQP_FIELD_KIND_BOOLEAN:
        return value.boolean != 0 ? "true"_ba : "false"_ba;
    case AMQP_FIELD_KIND_I8:
        return QByteArray::number(value.i8);
    case AMQP_FIELD_KIND_U8:
        return QByteArray::number(value.u8);
    case AMQP_FIELD_KIND_I16:
        return QByteArray::number(value.i16);
    case AMQP_FIELD_KIND_U16:
        return QByteArray::number(value.u16);
    case AMQP_FIELD_KIND_I32:
        return QByteArray::number(value.i32);
    case AMQP_FIELD_KIND_U32:
        return QByteArray::number(value.u32);
    case AMQP_FIELD_KIND_I64:
        return QByteArray::number(value.i64);
    case AMQP_FIELD_KIND_U64:
    case AMQP_FIELD_KIND_TIMESTAMP:
        return QByteArray::number(value.u64);
    case AMQP_FIELD_KIND_F32:
        return floatText(value.f32);
    case AMQP_FIELD_KIND_F64:
        return floatText(value.f64);
    case AMQP_FIELD_KIND_DECIMAL:
        return decimalText(value.decimal);
    case AMQP_FIELD_KIND_UTF8:
    case AMQP_FIELD_KIND_BYTES:
        return viewOf(value.bytes).toByteArray();
    default:
        return "null"_ba;
    }
}

template <typename Value>
bool assignIfSet(Value &to, const std::optional<Value> &from)
{
    if (from)
        to = *from;
    return from.has_value();
}

template <typename Integer>
bool parseInto(Integer &to, QByteArrayView text)
{
    return assignIfSet(to, parsedNumber<Integer>(text));
}

bool parseScalar(Field &field, const QByteArray &text, Pool &pool)
{
    auto &value = field.value;
    switch (field.kind) {
    case AMQP_FIELD_KIND_BOOLEAN:
        value.boolean = text == "true" ? 1 : 0;
        return text == "true" || text == "false";
    case AMQP_FIELD_KIND_I8:
        return parseInto(value.i8, text);
    case AMQP_FIELD_KIND_U8:
        return parseInto(value.u8, text);
    case AMQP_FIELD_KIND_I16:
        return parseInto(value.i16, text);
    case AMQP_FIELD_KIND_U16:
        return parseInto(value.u16, text);
    case AMQP_FIELD_KIND_I32:
        return parseInto(value.i32, text);
    case AMQP_FIELD_KIND_U32:
        return parseInto(value.u32, text);
    case AMQP_FIELD_KIND_I64:
        return parseInto(value.i64, text);
    case AMQP_FIELD_KIND_U64:
    case AMQP_FIELD_KIND_TIMESTAMP:
        return parseInto(value.u64, text);
    case AMQP_FIELD_KIND_F32:
        return assignIfSet(value.f32, parsedFloat<float>(text));
    case AMQP_FIELD_KIND_F64:
        return assignIfSet(value.f64, parsedFloat<double>(text));
    case AMQP_FIELD_KIND_DECIMAL:
        return assignIfSet(value.decimal, parsedDecimal(text));
    case AMQP_FIELD_KIND_UTF8:
    case AMQP_FIELD_KIND_BYTES:
        value.bytes = pool.copy(text);
        return true;
    default:
        return false;
    }
}

std::optional<Field> scalarOf(quint8 kind, const QByteArray &text, Pool &pool)
{
    Field field{.kind = kind, .value = {}};
    return parseScalar(field, text, pool) ? std::optional(field) : std::nullopt;
}

qsizetype fieldSize(const Field &field)
{
    if (field.kind == AMQP_FIELD_KIND_TABLE)
        return 1 + encodedSize(field.value.table);
    qsizetype size = 1 + typeOfKind(field.kind).size;
    if (holdsBytes(field.kind))
        size += qsizetype(field.value.bytes.len);
    if (field.kind == AMQP_FIELD_KIND_ARRAY) {
        for (const Field &element : elementsOf(field.value.array))
            size += fieldSize(element);
    }
    return size;
}

QByteArray wireForm(const Field &field)
{
    amqp_table_entry_t entry{.key = amqp_empty_bytes, .value = field};
    amqp_table_t table{.num_entries = 1, .entries = &entry};
    QByteArray bytes(encodedSize(table) + 1, '\0'); // librabbitmq wants room beyond the last byte
    size_t size = 0;
    amqp_encode_table({.len = size_t(bytes.size()), .bytes = bytes.data()}, &table, &size);
    return bytes.first(qsizetype(size));
}

std::optional<Field> fromWireForm(const QByteArray &bytes, Pool &pool)
{
    constexpr qsizetype largest = qsizetype(64) * 1024; // librabbitmq recurses once for every five bytes
    amqp_table_t table{};
    size_t size = 0;
    if (bytes.size() > largest || amqp_decode_table(pool.copy(bytes), pool.get(), &table, &size) != AMQP_STATUS_OK
        || table.num_entries != 1 || qsizetype(size) != bytes.size())
        return std::nullopt;
    return table.entries->value;
}

void appendTagged(QByteArray &out, QStringView tag, const QByteArray &value, bool quoted)
{
    const char *quote = quoted ? "\"" : "";
    out.append("{\"$").append(tag.toLatin1()).append("\":").append(quote).append(value).append(quote).append('}');
}

void appendJsonKey(QByteArray &out, QByteArrayView key)
{
    out += '"';
    if (!survivesAsText(key))
        out.append("$%").append(key.toByteArray().toPercentEncoding());
    else
        jsonwrite::appendEscaped(out.append(key.startsWith('$') ? "$" : ""), key, jsonwrite::ShortEscapes::All);
    out += "\":";
}

void appendJsonScalar(QByteArray &out, const Field &field)
{
    if (field.kind == AMQP_FIELD_KIND_UTF8 && viewOf(field.value.bytes).isValidUtf8())
        return jsonwrite::appendString(out, viewOf(field.value.bytes), jsonwrite::ShortEscapes::All);
    const QByteArray text = scalarText(field);
    const QString &type = typeOfKind(field.kind).name;
    if (holdsBytes(field.kind))
        appendTagged(out, type, text.toBase64(), true);
    else if (field.kind == AMQP_FIELD_KIND_BOOLEAN || field.kind == AMQP_FIELD_KIND_I64
             || field.kind == AMQP_FIELD_KIND_VOID)
        out += text;
    else
        appendTagged(out, type, text,
                     field.kind == AMQP_FIELD_KIND_DECIMAL || text.startsWith("NaN") || text.endsWith("Infinity"));
}

void appendJson(QByteArray &out, const Field &field, int depth)
{
    if (!isContainer(field.kind))
        return appendJsonScalar(out, field);
    if (depth >= deepestNesting)
        return appendTagged(out, u"encoded", wireForm(field).toBase64(), true);
    const char *separator = "";
    if (field.kind == AMQP_FIELD_KIND_ARRAY) {
        out += '[';
        for (const Field &element : elementsOf(field.value.array))
            appendJson(out.append(std::exchange(separator, ",")), element, depth + 1);
        out += ']';
        return;
    }
    out += '{';
    for (const auto &entry : entriesOf(field.value.table)) {
        appendJsonKey(out.append(std::exchange(separator, ",")), viewOf(entry.key));
        appendJson(out, entry.value, depth + 1);
    }
    out += '}';
}

std::optional<Field> fromTagged(QStringView tag, const JsonValue &json, Pool &pool)
{
    const QByteArray text = json.toBytes().value_or(json.raw().toByteArray());
    const auto kind = kindOfType(tag);
    if (kind && !holdsBytes(*kind))
        return scalarOf(*kind, text, pool);
    const auto bytes = QByteArray::fromBase64Encoding(text, QByteArray::AbortOnBase64DecodingErrors);
    if (!json.isString() || !bytes)
        return std::nullopt;
    if (kind)
        return scalarOf(*kind, *bytes, pool);
    return tag == u"encoded" ? fromWireForm(*bytes, pool) : std::nullopt;
}

std::optional<QByteArray> fittingKey(QByteArray key)
{
    return key.size() <= longestShortString ? std::optional(std::move(key)) : std::nullopt;
}

bool isTag(const QString &name)
{
    return name.startsWith(u'$') && !name.startsWith(u"$$") && !name.startsWith(u"$%");
}

std::optional<QByteArray> fromJsonKey(const QString &name)
{
    if (isTag(name))
        return std::nullopt;
    if (name.startsWith(u"$%"))
        return fittingKey(QByteArray::fromPercentEncoding(name.sliced(2).toUtf8()));
    return fittingKey(name.toUtf8().sliced(name.startsWith(u'$') ? 1 : 0));
}

std::optional<Field> fromJson(const JsonValue &json, int depth, Pool &pool);

std::optional<Field> fromJsonObject(const JsonValue &json, int depth, Pool &pool)
{
    const auto members = jsonread::JsonMembers(json).inOrder();
    if (members.size() == 1 && isTag(members.front().first))
        return fromTagged(QStringView(members.front().first).sliced(1), members.front().second, pool);
    if (depth >= deepestNesting)
        return std::nullopt;
    auto *const entries = pool.array<amqp_table_entry_t>(members.size());
    for (auto *entry = entries; const auto &[name, member] : members) {
        const auto key = fromJsonKey(name);
        const auto value = fromJson(member, depth + 1, pool);
        if (!key || !value)
            return std::nullopt;
        *entry++ = {.key = pool.copy(*key), .value = *value};
    }
    return Field{.kind = AMQP_FIELD_KIND_TABLE, .value = {.table = {int(members.size()), entries}}};
}

std::optional<Field> fromJsonArray(const JsonValue &json, int depth, Pool &pool)
{
    if (depth >= deepestNesting)
        return std::nullopt;
    const auto elements = json.elements();
    auto *const values = pool.array<Field>(elements.size());
    for (auto *value = values; const JsonValue &element : elements) {
        if (!assignIfSet(*value++, fromJson(element, depth + 1, pool)))
            return std::nullopt;
    }
    return Field{.kind = AMQP_FIELD_KIND_ARRAY, .value = {.array = {int(elements.size()), values}}};
}

std::optional<Field> fromJson(const JsonValue &json, int depth, Pool &pool)
{
    if (json.isObject())
        return fromJsonObject(json, depth, pool);
    if (json.isArray())
        return fromJsonArray(json, depth, pool);
    if (json.isNull())
        return Field{.kind = AMQP_FIELD_KIND_VOID, .value = {}};
    if (const auto text = json.toBytes())
        return scalarOf(AMQP_FIELD_KIND_UTF8, *text, pool);
    const QByteArray text = json.raw().toByteArray();
    if (json.toBool())
        return scalarOf(AMQP_FIELD_KIND_BOOLEAN, text, pool);
    const bool isWhole = !text.contains('.') && !text.contains('e') && !text.contains('E');
    return scalarOf(isWhole ? AMQP_FIELD_KIND_I64 : AMQP_FIELD_KIND_F64, text, pool);
}

void appendCanonicalField(QByteArray &out, const Field &field, int depth)
{
    out += char(field.kind);
    if (holdsBytes(field.kind)) {
        appendCanonical(out, viewOf(field.value.bytes));
    } else if (!isContainer(field.kind)) {
        appendCanonical(out, scalarText(field));
    } else if (depth >= deepestNesting) {
        appendCanonical(out, wireForm(field));
    } else if (field.kind == AMQP_FIELD_KIND_ARRAY) {
        for (const Field &element : elementsOf(field.value.array))
            appendCanonicalField(out, element, depth + 1);
        out += ']';
    } else {
        for (const auto *entry : sortedEntries(field.value.table)) {
            appendCanonicalField(out, entry->value, depth + 1);
            appendCanonical(out, viewOf(entry->key));
        }
        out += '}';
    }
}

} // namespace

Pool::Pool()
{
    init_amqp_pool(&m_pool, 2048);
}

Pool::~Pool()
{
    empty_amqp_pool(&m_pool);
}

void *Pool::allocate(size_t size)
{
    return q_check_ptr(amqp_pool_alloc(&m_pool, std::max<size_t>(size, 1)));
}

amqp_bytes_t Pool::copy(QByteArrayView bytes)
{
    char *const to = array<char>(size_t(bytes.size()));
    std::ranges::copy(bytes, to);
    return {.len = size_t(bytes.size()), .bytes = to};
}

std::span<const amqp_table_entry_t> entriesOf(const amqp_table_t &table)
{
    return {table.entries, size_t(table.num_entries)};
}

std::span<const amqp_field_value_t> elementsOf(const amqp_array_t &array)
{
    return {array.entries, size_t(array.num_entries)};
}

QByteArrayView textIn(const amqp_table_t &table, QByteArrayView key)
{
    for (const amqp_table_entry_t &entry : entriesOf(table)) {
        if (entry.value.kind == AMQP_FIELD_KIND_UTF8 && viewOf(entry.key) == key)
            return viewOf(entry.value.value.bytes);
    }
    return {};
}

Header decode(const amqp_table_entry_t &entry)
{
    const QByteArrayView key = viewOf(entry.key);
    Header row{.type = typeOfKind(entry.value.kind).name};
    if (survivesAsText(key)) {
        row.name = QString::fromUtf8(key);
    } else {
        row.name = QString::fromLatin1(key.toByteArray().toPercentEncoding());
        row.type += escapedNameLabel;
    }
    if (isContainer(entry.value.kind)) {
        QByteArray json;
        json.reserve(2 * fieldSize(entry.value));
        appendJson(json, entry.value, 0);
        row.value = std::move(json);
    } else if (entry.value.kind != AMQP_FIELD_KIND_VOID) {
        row.value = scalarText(entry.value);
    }
    return row;
}

std::optional<QByteArray> keyOf(const Header &row)
{
    if (!row.name.isValidUtf16())
        return std::nullopt;
    const QByteArray name = row.name.toUtf8();
    return fittingKey(row.type.endsWith(escapedNameLabel) ? QByteArray::fromPercentEncoding(name) : name);
}

std::optional<amqp_field_value_t> encodeValue(const Header &row, Pool &pool)
{
    const auto kind = kindOfType(withoutLabel(row.type));
    if (!kind)
        return std::nullopt;
    if (!row.value || *kind == AMQP_FIELD_KIND_VOID) { // void is the only null that AMQP has
        const bool isNull = !row.value || row.value->isEmpty();
        return isNull ? std::optional(Field{.kind = AMQP_FIELD_KIND_VOID, .value = {}}) : std::nullopt;
    }
    if (!isContainer(*kind))
        return scalarOf(*kind, *row.value, pool);
    const auto report = jsoncheck::check(*row.value, deepestNesting + 2);
    if (report.fault != jsoncheck::Fault::None || report.loneSurrogate >= 0)
        return std::nullopt;
    const auto field = fromJson(JsonValue(QByteArrayView(*row.value).trimmed()), 0, pool);
    return field && field->kind == *kind ? field : std::nullopt;
}

bool isType(QStringView type)
{
    return kindOfType(withoutLabel(type)).has_value();
}

qsizetype encodedSize(const amqp_table_t &table)
{
    qsizetype size = 4;
    for (const auto &entry : entriesOf(table))
        size += 1 + qsizetype(entry.key.len) + fieldSize(entry.value);
    return size;
}

std::vector<const amqp_table_entry_t *> sortedEntries(const amqp_table_t &table)
{
    std::vector<const amqp_table_entry_t *> sorted;
    sorted.reserve(size_t(table.num_entries));
    for (const auto &entry : entriesOf(table))
        sorted.push_back(&entry);
    std::ranges::sort(sorted, [](const auto *one, const auto *other) {
        const int order = viewOf(one->key).compare(viewOf(other->key));
        return order != 0 ? order < 0 : one < other;
    });
    return sorted;
}

void appendCanonical(QByteArray &out, const amqp_table_entry_t &entry)
{
    appendCanonicalField(out, entry.value, 0);
    appendCanonical(out, viewOf(entry.key));
}

void appendCanonical(QByteArray &out, QByteArrayView bytes)
{
    for (const int shift : {24, 16, 8, 0})
        out += char(bytes.size() >> shift);
    out += bytes;
}

} // namespace dlo::rabbitmq::fields
