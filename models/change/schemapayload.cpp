// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/schemapayload.h"

#include "json/jsonindex.h"
#include "payload/decode/registrycodec.h"
#include "change/chain/decoderchain.h"
#include "change/jsonequal.h"
#include "core/errorcode.h"
#include "change/chain/decryption.h"
#include "change/chain/encryptedvalue.h"
#include "change/pointerpath.h"

#include <algorithm>

namespace dlo {

namespace {

//! A member of \a envelope that a change would add again inside the cipher text. Empty: none.
QString shadowedField(const QByteArray &envelope, const QByteArray &before, const QByteArray &after)
{
    const auto outer = JsonIndex::of(envelope);
    const auto old = JsonIndex::of(before);
    const auto now = JsonIndex::of(after);
    QString found;
    for (JsonIndex::Token object = 0; outer && old && now && object < outer->count(); ++object) {
        if (!outer->isObject(object) || !EncryptedValue::ofJson(*outer, object))
            continue;
        outer->forEach(object, [&](JsonIndex::Token, JsonIndex::Token value) {
            const auto path = pointerpath::parse(outer->pointerOf(value).toUtf8()).value_or(pointerpath::Segments());
            if (!pointerpath::find(*old, path) && pointerpath::find(*now, path))
                found = outer->pointerOf(value);
            return true;
        });
    }
    return found;
}

} // namespace

Refusal refusalOfLookup(const Error &error, const SchemaId &id)
{
    Refusal refusal{
        .code = Refusal::Code::RegistryUnavailable, .detail = QString::fromLatin1(id.toText()), .error = error};
    if (error.kind == ErrorKind::NotFound) {
        refusal.code = Refusal::Code::SchemaNotFound;
    } else if (error.kind == ErrorKind::Auth || error.kind == ErrorKind::Forbidden) {
        refusal.code = Refusal::Code::SchemaDenied;
    } else if (error.kind == ErrorKind::TooLarge) {
        refusal.code = Refusal::Code::UnusableSchema;
        refusal.limit
            = error.code == ErrorCode::TooManyReferences ? DecodeLimit::RegistryReferences : DecodeLimit::RegistrySize;
    }
    return refusal;
}

Refusal refusalOfEncoding(const DecodeProblem &problem)
{
    switch (problem.code) {
    case DecodeProblem::Code::InvalidField:
        return {.code = Refusal::Code::InvalidField, .pointer = problem.pointer, .detail = problem.expected};
    case DecodeProblem::Code::MissingField:
        return {.code = Refusal::Code::MissingField, .pointer = problem.pointer};
    case DecodeProblem::Code::UnknownField:
        return {.code = Refusal::Code::UnknownField, .pointer = problem.pointer};
    case DecodeProblem::Code::ConflictingField:
        return {.code = Refusal::Code::ConflictingField, .pointer = problem.pointer};
    case DecodeProblem::Code::TransformFailed:
        return {.code = Refusal::Code::DecoderFailed, .detail = problem.expected};
    default:
        return {.code = Refusal::Code::NotEncodable, .limit = problem.limit};
    }
}

std::expected<void, Refusal> SchemaPayload::pushRegistry(const SchemaContext &schemas)
{
    const QByteArray payload = json();
    const auto stated = registry::idOf(payload, schemas);
    if (!stated || schemaLayer())
        return {};
    const SchemaId &id = *stated;
    const auto schema = registry::resolve(payload, schemas);
    if (!schema) {
        return std::unexpected(refusalOfLookup(schema.error(), id));
    }

    if (const auto pushed = m_stack.push(DecoderId::Registry, {.limit = JsonIndex::maxText, .schema = *schema});
        !pushed) {
        const bool unusable = pushed.error().code == DecodeProblem::Code::UnusableSchema;
        return std::unexpected(Refusal{.code = unusable ? Refusal::Code::UnusableSchema : Refusal::Code::SchemaMismatch,
                                       .detail = QString::fromLatin1(id.toText()),
                                       .limit = pushed.error().limit});
    }
    if (m_stack.layers().back().decoded.cutAtLimit) {
        return std::unexpected(Refusal{.code = Refusal::Code::PayloadTooLarge});
    }
    return {};
}

bool SchemaPayload::appliesTo(QByteArrayView payload, const SchemaContext &schemas)
{
    return schemas.chain || registry::idOf(payload, schemas);
}

std::expected<SchemaPayload, Refusal> SchemaPayload::of(const QByteArray &payload, const SchemaContext &schemas)
{
    SchemaPayload result;
    result.m_stack = DecoderStack(payload);
    using Pushed = std::expected<void, Refusal>;
    const auto byRegistry = [&] { return result.pushRegistry(schemas); };
    const auto byChain = [&] { return schemas.chain ? schemas.chain->pushOnto(result.m_stack, schemas) : Pushed(); };
    // An encrypted field is inside the schema; the queue's decoders are around it.
    const Pushed first = schemas.chain && schemas.chain->isAutomatic() ? byRegistry() : Pushed();
    return first.and_then(byChain).and_then(byRegistry).transform([&result] { return std::move(result); });
}

const DecoderStack::Layer *SchemaPayload::schemaLayer() const
{
    for (const auto &layer : m_stack.layers()) {
        if (layer.id == DecoderId::Registry || layer.id == DecoderId::LocalSchema)
            return &layer;
    }
    return nullptr;
}

bool SchemaPayload::rewrites() const
{
    return schemaLayer() && schemaLayer()->decoded.reversal == Reversal::SameContent;
}

QStringList SchemaPayload::encryptedFields() const
{
    return m_stack.layers().empty() ? QStringList() : m_stack.layers().back().decoded.encryptedFields;
}

QByteArrayList SchemaPayload::envelopes() const
{
    QByteArrayList inputs;
    for (QByteArray input = m_stack.payload(); const auto &layer : m_stack.layers()) {
        if (layer.id == DecoderId::Decrypt)
            inputs += input;
        input = layer.decoded.bytes;
    }
    return inputs;
}

bool SchemaPayload::rejects(const QByteArray &changed, const QString &pointer) const
{
    const Refusal refusal = schemaLayer() ? encode(changed).error_or(Refusal()) : Refusal();
    return refusal.code == Refusal::Code::InvalidField && refusal.pointer == pointer;
}

QByteArray SchemaPayload::fact(DecodedFact::Name name) const
{
    if (!schemaLayer())
        return {};
    const auto &facts = schemaLayer()->decoded.facts;
    const auto found = std::ranges::find(facts, name, &DecodedFact::name);
    return found == facts.end() ? QByteArray() : found->value;
}

std::expected<QByteArray, Refusal> SchemaPayload::encode(const QByteArray &changed) const
{
    for (const QByteArray &envelope : envelopes()) {
        if (const QString field = shadowedField(envelope, json(), changed); !field.isEmpty())
            return std::unexpected(Refusal{
                .code = Refusal::Code::DecoderFailed,
                .detail = Decryption::tr("%1 is stored beside the cipher text and cannot be changed.").arg(field)});
    }
    auto composed = m_stack.composed(changed);
    if (composed) {
        // These formats may alter a value without an error.
        if (m_stack.has(DecoderId::Cbor) || m_stack.has(DecoderId::MessagePack) || m_stack.has(DecoderId::Bson)) {
            DecoderStack again(composed->bytes);
            const auto decodes = [&again](const DecoderStack::Layer &layer) {
                return again.push(layer.id, layer.options).has_value();
            };
            if (!std::ranges::all_of(m_stack.layers(), decodes) || !jsonequal::haveSameContent(again.bytes(), changed))
                return std::unexpected(Refusal{.code = Refusal::Code::NotEncodable});
        }
        return std::move(composed->bytes);
    }
    if (composed.error().problem.code == DecodeProblem::Code::UnusableSchema) {
        return std::unexpected(Refusal{.code = Refusal::Code::UnusableSchema,
                                       .detail = QString::fromLatin1(fact(DecodedFact::Name::SchemaId)),
                                       .limit = composed.error().problem.limit});
    }
    return std::unexpected(refusalOfEncoding(composed.error().problem));
}

std::optional<QByteArray> SchemaPayload::withoutEncryption() const
{
    using enum DecoderId;
    const auto &layers = m_stack.layers();
    std::optional<QByteArray> bytes;
    bool wrapsCipherText = false;
    for (std::size_t i = layers.size(); i-- > 0;) {
        const auto &[id, decoded, options] = layers[i];
        if (decoded.isDecrypted) {
            bytes = bytes.value_or(decoded.bytes);
            wrapsCipherText = decoded.decryptedFields.isEmpty();
        } else if (bytes && (!wrapsCipherText || (id != Base64 && id != Base64Url && id != JsonInString))) {
            const auto encoded = decoder::encode(id, *bytes, i == 0 ? m_stack.payload() : layers[i - 1].decoded.bytes,
                                                 options.schema, options.transform.get(), options.base64);
            if (!encoded)
                return std::nullopt;
            bytes = *encoded;
            wrapsCipherText = false;
        }
    }
    return bytes;
}

bool SchemaPayload::leavesEncryption(const QString &from, const QString &to) const
{
    const auto isWithin
        = [](const QString &inner, const QString &outer) { return inner == outer || inner.startsWith(outer + u'/'); };
    return std::ranges::any_of(m_stack.layers(), [&](const DecoderStack::Layer &layer) {
        return std::ranges::any_of(layer.decoded.decryptedFields, [&](const QString &field) {
            return (isWithin(from, field) || isWithin(field, from)) && !isWithin(to, field);
        });
    });
}

} // namespace dlo
