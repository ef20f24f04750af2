// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/decodedmessage.h"

#include "base/core/messagememo.h"
#include "base/json/jsonindex.h"
#include "payload/decode/registrycodec.h"
#include "payload/chain/decoderchain.h"
#include "payload/fields/jsonequal.h"
#include "base/core/errorcode.h"
#include "payload/chain/decryption.h"
#include "payload/chain/encryptedvalue.h"
#include "payload/fields/pointerpath.h"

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

bool keepsUneditedData(const DecoderStack::Layer &layer)
{
    switch (layer.id) {
    case DecoderId::Gzip:
    case DecoderId::Zlib:
    case DecoderId::Deflate:
    case DecoderId::Zstd:
    case DecoderId::Lz4:
    case DecoderId::Snappy:
        return layer.decoded.reversal != Reversal::None;
    default:
        return layer.decoded.reversal == Reversal::Exact;
    }
}

//! Binary formats do not keep the spelling of a value (1.10, "\u0041"), but they must keep its meaning.
bool haveEqualTokens(const QByteArray &left, const QByteArray &right)
{
    if (left == right) {
        return true;
    }
    const auto a = JsonIndex::of(left);
    const auto b = JsonIndex::of(right);
    if (!a || !b || a->count() != b->count()) {
        return false;
    }
    for (JsonIndex::Token token = 0; token < a->count(); ++token) {
        if (!jsonequal::scalarsAreEqual(a->token(token), b->token(token))) {
            return false;
        }
    }
    return true;
}

std::vector<DecodedFact> schemaFactsOf(const DecoderStack &stack)
{
    std::vector<DecodedFact> facts;
    for (const auto &layer : stack.layers()) {
        std::ranges::copy_if(layer.decoded.facts, std::back_inserter(facts), [](const DecodedFact &fact) {
            return fact.name == DecodedFact::Name::SchemaId || fact.name == DecodedFact::Name::Fingerprint;
        });
    }
    return facts;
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

std::expected<void, Refusal> DecodedMessage::pushRegistry(const SchemaContext &schemas)
{
    const QByteArray payload = m_outer.bytes();
    const auto stated = registry::idOf(payload, schemas);
    if (!stated || schemaLayer())
        return {};
    const SchemaId &id = *stated;
    const auto schema = registry::resolve(payload, schemas);
    if (!schema) {
        return std::unexpected(refusalOfLookup(schema.error(), id));
    }

    if (const auto pushed = m_outer.push(DecoderId::Registry, {.limit = JsonIndex::maxText, .schema = *schema});
        !pushed) {
        const bool unusable = pushed.error().code == DecodeProblem::Code::UnusableSchema;
        return std::unexpected(Refusal{.code = unusable ? Refusal::Code::UnusableSchema : Refusal::Code::SchemaMismatch,
                                       .detail = QString::fromLatin1(id.toText()),
                                       .limit = pushed.error().limit});
    }
    if (m_outer.layers().back().decoded.cutAtLimit) {
        return std::unexpected(Refusal{.code = Refusal::Code::PayloadTooLarge});
    }
    return {};
}

bool DecodedMessage::isConfigured(QByteArrayView payload, const SchemaContext &schemas)
{
    return schemas.chain || registry::idOf(payload, schemas);
}

std::expected<DecodedMessage, Refusal> DecodedMessage::configured(const QByteArray &payload,
                                                                  const SchemaContext &schemas)
{
    const auto decode = [&schemas](const QByteArray &bytes) {
        DecodedMessage result;
        result.m_outer = DecoderStack(bytes);
        using Pushed = std::expected<void, Refusal>;
        const auto byRegistry = [&] { return result.pushRegistry(schemas); };
        const auto byChain
            = [&] { return schemas.chain ? schemas.chain->pushOnto(result.m_outer, schemas) : Pushed(); };
        // An encrypted field is inside the schema; the queue's decoders are around it.
        const Pushed first = schemas.chain && schemas.chain->isAutomatic() ? byRegistry() : Pushed();
        return first.and_then(byChain).and_then(byRegistry).transform([&result] {
            result.m_inner = DecoderStack(result.m_outer.bytes());
            return std::move(result);
        });
    };
    if (!isConfigured(payload, schemas))
        return decode(payload);
    const std::tuple key(schemas.chain, bool(schemas.source), schemas.header, schemas.subject, schemas.headers,
                         schemas.spelling);
    // A registry may come back, and the user may add a key.
    return MessageMemo::keep(payload, key, decode, [](const Outcome &result) {
        const bool isFinal
            = result && (result->isDecrypted() || result->schemaLayer()) && result->encryptedFields().isEmpty();
        return isFinal ? std::optional(QByteArrayView(result->text())) : std::nullopt;
    });
}

DecodedMessage::Outcome DecodedMessage::of(const QByteArray &payload, const SchemaContext &schemas)
{
    const bool hasOuter = schemas.chain || (!payload.isEmpty() && registry::idOf(payload, schemas));
    Outcome result = hasOuter ? configured(payload, schemas) : DecodedMessage();
    if (!result)
        return result;
    if (!hasOuter)
        result->m_outer = result->m_inner = DecoderStack(payload);
    if (!result->schemaLayer() && !detection::pushOnto(result->m_inner))
        return std::unexpected(Refusal{.code = Refusal::Code::NotDecodable});
    result->m_unreadFields = result->encryptedFields();
    if (hasOuter || !result->m_inner.layers().empty())
        result->findBinaryValues();
    return result;
}

DecodedMessage::Outcome DecodedMessage::through(const QByteArray &payload, std::span<const DecoderId> decoders,
                                                ValueForm values, const Base64Style &base64)
{
    using enum Refusal::Code;
    if (payload.size() > JsonIndex::maxText)
        return std::unexpected(Refusal{.code = PayloadTooLarge});
    DecodedMessage result;
    result.m_outer = result.m_inner = DecoderStack(payload);
    for (const DecoderId id : decoders) {
        const auto pushed = result.m_inner.push(id, {.limit = JsonIndex::maxText, .values = values, .base64 = base64});
        if (!pushed && pushed.error().code != DecodeProblem::Code::LimitReached)
            return std::unexpected(Refusal{.code = NotDecodable});
        if (!pushed || result.m_inner.layers().back().decoded.cutAtLimit || result.text().size() > JsonIndex::maxText)
            return std::unexpected(Refusal{.code = PayloadTooLarge});
    }
    return result;
}

DecodedMessage::Outcome DecodedMessage::withInner(std::span<const DecoderId> decoders) const
{
    Outcome result = through(m_outer.bytes(), decoders);
    if (result)
        result->m_outer = m_outer;
    return result;
}

std::optional<QByteArray> decodedText(const QByteArray &payload, const SchemaContext &schemas)
{
    const auto decoded = DecodedMessage::of(payload, schemas);
    return decoded ? std::optional(decoded->text()) : std::nullopt;
}

const JsonIndex *DecodedMessage::json() const
{
    if (!std::exchange(m_isIndexed, true) && text().size() <= JsonIndex::maxText) {
        if (auto index = JsonIndex::of(text()))
            m_json = *std::move(index);
    }
    return m_json ? &*m_json : nullptr;
}

bool DecodedMessage::isJson() const
{
    return m_isIndexed ? m_json.has_value() : text().size() <= JsonIndex::maxText && jsontext::validate(text());
}

std::vector<DecoderId> DecodedMessage::decoders() const
{
    std::vector<DecoderId> ids;
    for (const DecoderStack *stack : {&m_outer, &m_inner})
        std::ranges::transform(stack->layers(), std::back_inserter(ids), &DecoderStack::Layer::id);
    return ids;
}

void DecodedMessage::findBinaryValues()
{
    constexpr QByteArrayView marker(R"("$base64")");
    const JsonIndex *json = text().contains(marker) ? this->json() : nullptr;
    for (JsonIndex::Token token = 1; json && token + 2 < json->count(); ++token) {
        if (!json->isName(token) || json->token(token) != marker)
            continue;
        m_binaryValues += QByteArray::fromBase64(json->token(token + 2).toByteArray());
        const QString pointer = json->pointerOf(token - 1);
        const QByteArray typeUrl = pointer.section(u'/', 0, -2).toUtf8() + "/type_url";
        if (const auto path = pointerpath::parse(typeUrl);
            path && pointer.endsWith(u"/value") && pointerpath::find(*json, *path))
            m_unreadFields += pointer;
    }
}

bool DecodedMessage::hasSchemasOf(const DecodedMessage &other) const
{
    return schemaFactsOf(m_inner) == schemaFactsOf(other.m_inner);
}

const DecoderStack::Layer *DecodedMessage::schemaLayer() const
{
    for (const auto &layer : m_outer.layers()) {
        if (layer.id == DecoderId::Registry || layer.id == DecoderId::LocalSchema)
            return &layer;
    }
    return nullptr;
}

bool DecodedMessage::rewrites() const
{
    return schemaLayer() && schemaLayer()->decoded.reversal == Reversal::SameContent;
}

QStringList DecodedMessage::encryptedFields() const
{
    return m_outer.layers().empty() ? QStringList() : m_outer.layers().back().decoded.encryptedFields;
}

QByteArrayList DecodedMessage::envelopes() const
{
    QByteArrayList inputs;
    for (QByteArray input = m_outer.payload(); const auto &layer : m_outer.layers()) {
        if (layer.id == DecoderId::Decrypt)
            inputs += input;
        input = layer.decoded.bytes;
    }
    return inputs;
}

bool DecodedMessage::rejects(const QByteArray &changed, const QString &pointer) const
{
    const Refusal refusal = schemaLayer() ? encode(changed).error_or(Refusal()) : Refusal();
    return refusal.code == Refusal::Code::InvalidField && refusal.pointer == pointer;
}

QByteArray DecodedMessage::fact(DecodedFact::Name name) const
{
    if (!schemaLayer())
        return {};
    const auto &facts = schemaLayer()->decoded.facts;
    const auto found = std::ranges::find(facts, name, &DecodedFact::name);
    return found == facts.end() ? QByteArray() : found->value;
}

std::expected<QByteArray, Refusal> DecodedMessage::encode(const QByteArray &changed) const
{
    const auto inner = encodeInner(changed);
    return inner ? encodeOuter(*inner) : std::unexpected(Refusal{.code = inner.error()});
}

std::expected<QByteArray, Refusal::Code> DecodedMessage::encodeInner(const QByteArray &json) const
{
    if (m_inner.layers().empty()) {
        return json;
    }
    if (json == text()) {
        return m_inner.payload();
    }
    if (!std::ranges::all_of(m_inner.layers(), keepsUneditedData)) {
        return std::unexpected(Refusal::Code::NotEncodable);
    }
    auto composed = m_inner.composed(json);
    if (!composed) {
        return std::unexpected(Refusal::Code::NotEncodable);
    }
    std::vector<DecoderId> decoders;
    std::ranges::transform(m_inner.layers(), std::back_inserter(decoders), &DecoderStack::Layer::id);
    const auto again = through(composed->bytes, decoders, m_inner.layers().front().options.values);
    if (!again && again.error().code == Refusal::Code::PayloadTooLarge) {
        return std::unexpected(Refusal::Code::ResultTooLarge);
    }
    if (!again || !haveEqualTokens(again->text(), json)) {
        return std::unexpected(Refusal::Code::NotEncodable);
    }
    return std::move(composed->bytes);
}

std::expected<QByteArray, Refusal> DecodedMessage::encodeOuter(const QByteArray &changed) const
{
    for (const QByteArray &envelope : envelopes()) {
        if (const QString field = shadowedField(envelope, m_outer.bytes(), changed); !field.isEmpty())
            return std::unexpected(Refusal{
                .code = Refusal::Code::DecoderFailed,
                .detail = Decryption::tr("%1 is stored beside the cipher text and cannot be changed.").arg(field)});
    }
    auto composed = m_outer.composed(changed);
    if (composed) {
        // These formats may alter a value without an error.
        if (m_outer.has(DecoderId::Cbor) || m_outer.has(DecoderId::MessagePack) || m_outer.has(DecoderId::Bson)) {
            DecoderStack again(composed->bytes);
            const auto decodes = [&again](const DecoderStack::Layer &layer) {
                return again.push(layer.id, layer.options).has_value();
            };
            if (!std::ranges::all_of(m_outer.layers(), decodes) || !jsonequal::haveSameContent(again.bytes(), changed))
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

std::optional<QByteArray> DecodedMessage::withoutEncryption() const
{
    using enum DecoderId;
    const auto &layers = m_outer.layers();
    std::optional<QByteArray> bytes;
    bool wrapsCipherText = false;
    for (std::size_t i = layers.size(); i-- > 0;) {
        const auto &[id, decoded, options] = layers[i];
        if (decoded.isDecrypted) {
            bytes = bytes.value_or(decoded.bytes);
            wrapsCipherText = decoded.decryptedFields.isEmpty();
        } else if (bytes && (!wrapsCipherText || (id != Base64 && id != Base64Url && id != JsonInString))) {
            const auto encoded = decoder::encode(id, *bytes, i == 0 ? m_outer.payload() : layers[i - 1].decoded.bytes,
                                                 options.schema, options.transform.get(), options.base64);
            if (!encoded)
                return std::nullopt;
            bytes = *encoded;
            wrapsCipherText = false;
        }
    }
    return bytes;
}

bool DecodedMessage::leavesEncryption(const QString &from, const QString &to) const
{
    const auto isWithin
        = [](const QString &inner, const QString &outer) { return inner == outer || inner.startsWith(outer + u'/'); };
    return std::ranges::any_of(m_outer.layers(), [&](const DecoderStack::Layer &layer) {
        return std::ranges::any_of(layer.decoded.decryptedFields, [&](const QString &field) {
            return (isWithin(from, field) || isWithin(field, from)) && !isWithin(to, field);
        });
    });
}

} // namespace dlo
