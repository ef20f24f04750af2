// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/registrycodec.h"

#include "base/json/jsonpointer.h"
#include "payload/decode/avrocodec.h"
#include "payload/decode/avrowriter.h"
#include "payload/decode/bytereader.h"
#include "payload/decode/protobufschema.h"
#include "payload/schema/jsonschemacheck.h"
#include "payload/schema/schemaguard.h"

#include <QIODevice>
#include <QCache>
#include <QDataStream>
#include <QMutex>

#include <variant>

namespace dlo::registry {

namespace {

using codec::Code;
using codec::Fact;
using codec::problem;

//! Reads the magic byte and the ID.
std::optional<SchemaId> readSchemaId(codec::ByteReader &reader, bool allowGuid)
{
    const auto magic = reader.byte();
    if (magic == 0) {
        const auto number = reader.big<qint32>().value_or(0);
        return number > 0 ? std::optional(SchemaId{.number = quint32(number)}) : std::nullopt;
    }
    const auto guid = magic == 1 && allowGuid ? reader.take(16) : std::nullopt;
    return guid ? std::optional(SchemaId{.guid = guid->toByteArray()}) : std::nullopt;
}

std::optional<SchemaId> statedSchemaId(QByteArrayView payload, const SchemaContext &context)
{
    const bool inHeader = isInHeader(context);
    codec::ByteReader reader(inHeader ? QByteArrayView(context.header) : payload);
    return readSchemaId(reader, inHeader);
}

//! A count and that many indexes, all zigzag varints. A count of 0 stands for the first message.
std::optional<std::vector<quint64>> readMessagePath(codec::ByteReader &reader)
{
    const auto count = reader.varint();
    if (!count || *count % 2 != 0) {
        return std::nullopt;
    }
    std::vector<quint64> path;
    while (path.size() < *count / 2) {
        const auto index = reader.varint();
        if (!index || *index % 2 != 0 || path.size() == decoder::maxNesting) {
            return std::nullopt;
        }
        path.push_back(*index / 2);
    }
    return path.empty() ? std::vector<quint64>{0} : path;
}

DecodeLimit limitOf(const JsonSchemaCheck::Trouble &trouble)
{
    using Cause = JsonSchemaCheck::Trouble::Code;
    switch (trouble.code) {
    case Cause::TooLarge:
        return DecodeLimit::JsonSchemaSize;
    case Cause::TooDeep:
        return DecodeLimit::JsonSchemaDepth;
    case Cause::BadPattern:
        return trouble.detail.size() > SchemaGuard::maxPattern ? DecodeLimit::JsonSchemaPattern : DecodeLimit::None;
    case Cause::PayloadTooLarge:
        return DecodeLimit::ValidationSize;
    case Cause::PayloadTooDeep:
        return DecodeLimit::ValidationDepth;
    default:
        return DecodeLimit::None;
    }
}

//! A JSON Schema that cannot be compiled still lets the payload be read.
using JsonRules = std::expected<JsonSchemaCheck, DecodeLimit>;
using CompiledSchema = std::variant<DecodeProblem, codec::AvroSchema, codec::ProtobufSchema, JsonRules>;

QByteArray packSchema(const RegisteredSchema &schema)
{
    QByteArray packed;
    QDataStream stream(&packed, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_0);
    stream << quint8(schema.type) << schema.text;
    for (const auto &[name, text] : schema.references) {
        stream << name << text;
    }
    return packed;
}

CompiledSchema compileSchema(const QByteArray &packed)
{
    QDataStream stream(packed);
    stream.setVersion(QDataStream::Qt_6_0);
    RegisteredSchema schema;
    quint8 type = 0;
    stream >> type >> schema.text;
    while (stream.status() == QDataStream::Ok && !stream.atEnd()) {
        auto &reference = schema.references.emplace_back();
        stream >> reference.name >> reference.text;
    }
    const bool isRead = stream.status() == QDataStream::Ok;
    DecodeProblem unusable{.code = Code::UnusableSchema};
    if (isRead && type == quint8(RegisteredSchema::Type::Avro)) {
        auto avro = codec::AvroSchema::parse(schema.text, schema.references);
        if (avro) {
            return *std::move(avro);
        }
        unusable.limit = avro.error().limit();
    } else if (isRead && type == quint8(RegisteredSchema::Type::Protobuf)) {
        auto protobuf = codec::ProtobufSchema::parse(schema);
        if (protobuf) {
            return *std::move(protobuf);
        }
        unusable.limit = protobuf.error();
    } else if (isRead && type == quint8(RegisteredSchema::Type::Json)) {
        return JsonSchemaCheck::compile(schema).transform_error(limitOf);
    }
    return unusable;
}

//! Compiling takes far longer than decoding one payload.
std::shared_ptr<const CompiledSchema> compiledSchema(const QByteArray &packed)
{
    using Pointer = std::shared_ptr<const CompiledSchema>;
    static QMutex mutex;
    static QCache<QByteArray, Pointer> cache(qsizetype(16) * 1024 * 1024);
    QMutexLocker lock(&mutex);
    if (const Pointer *found = cache.object(packed)) {
        return *found;
    }
    lock.unlock();
    auto made = std::make_shared<const CompiledSchema>(compileSchema(packed));
    lock.relock();
    cache.insert(packed, new Pointer(made), std::max<qsizetype>(packed.size(), qsizetype(32) * 1024));
    return made;
}

//! A payload split by its schema.
struct Framed
{
    std::shared_ptr<const CompiledSchema> schema;
    QByteArray id;
    std::vector<quint64> messagePath;
    qsizetype prefixSize = 0;
};

std::expected<Framed, DecodeProblem> frameOf(QByteArrayView payload, const QByteArray &resolved)
{
    QDataStream stream(resolved);
    stream.setVersion(QDataStream::Qt_6_0);
    QByteArray header;
    QByteArray packed;
    Framed framed;
    stream >> framed.id >> header >> packed;
    if (stream.status() != QDataStream::Ok) {
        return problem(Code::NeedsSchema, 0);
    }
    codec::ByteReader reader(header.isEmpty() ? payload : QByteArrayView(header));
    const auto id = readSchemaId(reader, !header.isEmpty());
    const bool isLocal = framed.id.isEmpty();
    if (!isLocal && (!id || id->toText() != framed.id)) {
        return problem(Code::SchemaMismatch, 0);
    }
    framed.schema = compiledSchema(packed);
    if (const auto *unusable = std::get_if<DecodeProblem>(framed.schema.get())) {
        return std::unexpected(*unusable);
    }
    // No Protobuf message begins with 0, so that is the registry's prefix. An Avro record may.
    if (isLocal && (!id || !std::holds_alternative<codec::ProtobufSchema>(*framed.schema))) {
        while (stream.status() == QDataStream::Ok && !stream.atEnd())
            stream >> framed.messagePath.emplace_back();
        return framed;
    }
    if (std::holds_alternative<codec::ProtobufSchema>(*framed.schema)) {
        auto path = readMessagePath(reader);
        if (!path) {
            return problem(Code::Malformed, header.isEmpty() ? reader.offset() : 0);
        }
        framed.messagePath = *std::move(path);
    }
    framed.prefixSize = header.isEmpty() ? reader.offset() : 0;
    return framed;
}

DecodeResult decodeJsonPayload(QByteArrayView data, qsizetype limit, qsizetype base)
{
    // Broken JSON is shown, because it may be what needs repairing.
    if (!data.isValidUtf8() || data.contains('\0')) {
        return problem(Code::Malformed, base);
    }
    if (data.size() > limit) {
        return codec::shown(data.first(limit).toByteArray(), true);
    }
    return Decoded{.bytes = data.toByteArray()};
}

EncodeResult encodeJsonPayload(QByteArrayView json, const JsonRules &rules)
{
    if (!rules) {
        return codec::pastLimit(Code::UnusableSchema, rules.error());
    }
    const auto report = rules->validate(json);
    if (!report) {
        const bool notJson = report.error().code == JsonSchemaCheck::Trouble::Code::PayloadNotJson;
        return codec::pastLimit(notJson ? Code::NotJson : Code::UnusableSchema, limitOf(report.error()),
                                report.error().offset);
    }
    if (report->violations.empty()) {
        return json.toByteArray();
    }
    const SchemaViolation &first = report->violations.front();
    DecodeProblem misfit{.code = Code::InvalidField, .offset = first.offset, .pointer = first.pointer};
    if (first.keyword == u"required" || first.keyword == u"dependentRequired") {
        misfit.code = Code::MissingField;
    } else if (!first.detail.isEmpty() && first.expected == u"false") {
        misfit.code = Code::UnknownField;
    } else {
        misfit.expected = first.expected.isEmpty() ? first.keyword : first.keyword + u' ' + first.expected;
        return std::unexpected(std::move(misfit));
    }
    if (const QString step = jsonpointer::step(first.detail);
        misfit.code == Code::MissingField || !misfit.pointer.endsWith(step)) {
        misfit.pointer += step;
    }
    return std::unexpected(std::move(misfit));
}

} // namespace

bool isInHeader(const SchemaContext &context)
{
    codec::ByteReader reader(context.header);
    return readSchemaId(reader, true).has_value();
}

std::optional<SchemaId> idOf(QByteArrayView payload, const SchemaContext &context)
{
    return context.source ? statedSchemaId(payload, context) : std::nullopt;
}

std::optional<SchemaId> likelyIdOf(QByteArrayView payload, const SchemaContext &context)
{
    // No registry has 2^24 schemas, but UTF-16 text begins like such an ID.
    const auto id = statedSchemaId(payload, context);
    return id && (isInHeader(context) || id->number >> 24U == 0) ? id : std::nullopt;
}

Result<QByteArray> resolve(QByteArrayView payload, const SchemaContext &context)
{
    SchemaId id = idOf(payload, context).value_or(SchemaId());
    id.subject = context.subject;
    auto found = context.source(id);
    // Karapace gives invalid descriptors for valid schemas.
    if (found && (*found)->type == RegisteredSchema::Type::Protobuf
        && std::holds_alternative<DecodeProblem>(*compiledSchema(packSchema(**found)))) {
        id.wantsSource = true;
        found = context.source(id).value_or(*found);
    }
    return found.transform([&](const auto &schema) {
        const QByteArray packed = packSchema(*schema);
        compiledSchema(packed); // here, so that the GUI thread finds it compiled
        QByteArray resolved;
        QDataStream stream(&resolved, QIODevice::WriteOnly);
        stream.setVersion(QDataStream::Qt_6_0);
        stream << id.toText() << (isInHeader(context) ? context.header : QByteArray()) << packed;
        return resolved;
    });
}

QByteArray packLocal(const RegisteredSchema &schema, const QList<quint64> &messagePath)
{
    QByteArray resolved;
    QDataStream stream(&resolved, QIODevice::WriteOnly);
    stream.setVersion(QDataStream::Qt_6_0);
    stream << QByteArray() << QByteArray() << packSchema(schema); // as resolve(), without ID and header
    for (const quint64 index : messagePath)
        stream << index;
    return resolved;
}

QByteArray avroFingerprintOf(const QByteArray &local)
{
    const auto framed = frameOf({}, local);
    const auto *avro = framed ? std::get_if<codec::AvroSchema>(framed->schema.get()) : nullptr;
    return avro ? QByteArray::number(avro->fingerprint(), 16).rightJustified(16, '0') : QByteArray();
}

DecodeResult decode(QByteArrayView payload, const DecodeOptions &options)
{
    const auto framed = frameOf(payload, options.schema);
    if (!framed) {
        return std::unexpected(framed.error());
    }
    const auto data = payload.sliced(framed->prefixSize);
    DecodeResult decoded;
    QByteArray type;
    if (const auto *avro = std::get_if<codec::AvroSchema>(framed->schema.get())) {
        decoded = codec::avroToEditableJson(data, *avro, options.limit, framed->prefixSize);
        type = "Avro";
    } else if (const auto *protobuf = std::get_if<codec::ProtobufSchema>(framed->schema.get())) {
        decoded = protobuf->toJson(data, framed->messagePath, options.limit);
        type = "Protobuf";
    } else {
        decoded = decodeJsonPayload(data, options.limit, framed->prefixSize);
        type = "JSON Schema";
    }
    if (decoded) {
        decoded->facts.insert(decoded->facts.begin(), {{Fact::SchemaId, framed->id}, {Fact::SchemaType, type}});
        std::erase(decoded->facts, DecodedFact{Fact::SchemaId});
    }
    // The writers normalise field order, packing, explicit defaults, block sizes and padding. JSON is kept as it is.
    if (decoded && decoded->reversal == Reversal::Exact && !std::holds_alternative<JsonRules>(*framed->schema)) {
        const auto again = encode(decoded->bytes, payload, options.schema);
        decoded->reversal = again && *again == payload ? Reversal::Exact : Reversal::SameContent;
    }
    return decoded;
}

EncodeResult encode(QByteArrayView json, QByteArrayView original, const QByteArray &schema)
{
    const auto framed = frameOf(original, schema);
    if (!framed) {
        return std::unexpected(framed.error());
    }
    EncodeResult data;
    if (const auto *avro = std::get_if<codec::AvroSchema>(framed->schema.get())) {
        data = codec::jsonToAvro(json, *avro, original);
    } else if (const auto *protobuf = std::get_if<codec::ProtobufSchema>(framed->schema.get())) {
        data = protobuf->fromJson(json, framed->messagePath, original.sliced(framed->prefixSize));
    } else {
        data = encodeJsonPayload(json, std::get<JsonRules>(*framed->schema));
    }
    if (data) {
        data->prepend(original.first(framed->prefixSize));
    }
    return data;
}

} // namespace dlo::registry
