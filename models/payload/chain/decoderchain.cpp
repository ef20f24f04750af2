// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/decoderchain.h"

#include "payload/chain/decryption.h"
#include "payload/chain/encryptedvalue.h"
#include "payload/chain/externalcodec.h"
#include "payload/chain/keyring.h"
#include "payload/chain/schemamatch.h"
#include "payload/decode/registrycodec.h"

namespace dlo {

namespace {

class CodecOfMessage final : public Transform
{
public:
    CodecOfMessage(std::shared_ptr<ExternalCodec> codec, HeaderValues headers)
        : m_codec(std::move(codec))
        , m_headers(std::move(headers))
    { }

    [[nodiscard]] DecodeResult decode(QByteArrayView bytes) const override { return m_codec->decode(bytes, m_headers); }
    [[nodiscard]] EncodeResult encode(QByteArrayView edited, QByteArrayView original) const override
    {
        return m_codec->encode(edited, original, m_headers);
    }

private:
    std::shared_ptr<ExternalCodec> m_codec;
    HeaderValues m_headers;
};

//! Encoding one edit twice gives the same bytes despite the nonce, so the editor recognises what it has sent.
class RepeatableTransform final : public Transform
{
public:
    explicit RepeatableTransform(std::unique_ptr<Transform> inner)
        : m_inner(std::move(inner))
    { }

    [[nodiscard]] DecodeResult decode(QByteArrayView bytes) const override { return m_inner->decode(bytes); }
    [[nodiscard]] EncodeResult encode(QByteArrayView edited, QByteArrayView original) const override
    {
        const QMutexLocker lock(&m_mutex);
        if (!m_result || m_edited != edited || m_original != original) {
            m_edited = edited.toByteArray();
            m_original = original.toByteArray();
            m_result = m_inner->encode(edited, original);
        }
        return m_result;
    }

private:
    std::unique_ptr<Transform> m_inner;
    mutable QMutex m_mutex;
    mutable QByteArray m_edited;
    mutable QByteArray m_original;
    mutable EncodeResult m_result = std::unexpected(DecodeProblem());
};

} // namespace

DecoderChain::DecoderChain(ChainSettings settings, std::shared_ptr<KeyRing> keys, QString fault)
    : m_settings(std::move(settings))
    , m_keys(std::move(keys))
    , m_codec(std::make_shared<ExternalCodec>(m_settings.codec))
    , m_match(std::make_shared<SchemaMatch>(m_settings.schema))
    , m_fault(std::move(fault))
{ }

bool DecoderChain::mayDecrypt() const
{
    return isAutomatic() || m_hasDecrypted || m_settings.has(DecoderId::Decrypt)
        || (m_settings.has(DecoderId::Codec) && m_settings.codec.isSecret);
}

QString DecoderChain::schemaConflict() const
{
    return m_match->conflict();
}

QString DecoderChain::lastFailure() const
{
    const QMutexLocker lock(&m_mutex);
    return m_lastFailure;
}

std::unexpected<Refusal> DecoderChain::failure(const QString &sentence) const
{
    const QMutexLocker lock(&m_mutex);
    m_lastFailure = sentence;
    return std::unexpected(Refusal{.code = Refusal::Code::DecoderFailed, .detail = sentence});
}

std::vector<Secret> DecoderChain::keys() const
{
    return m_keys ? m_keys->keys() : std::vector<Secret>();
}

DecodeOptions DecoderChain::optionsFor(DecoderId id, const SchemaContext &message) const
{
    DecodeOptions options{.isOfQueue = true, .base64 = message.spelling.payload};
    if (id == DecoderId::LocalSchema)
        options.schema = m_settings.schema.packed;
    else if (id == DecoderId::Codec)
        options.transform
            = std::make_shared<RepeatableTransform>(std::make_unique<CodecOfMessage>(m_codec, message.headers));
    else if (id == DecoderId::Decrypt)
        options.transform
            = std::make_shared<RepeatableTransform>(std::make_unique<Decryption>(keys(), message.spelling.cipherText));
    return options;
}

std::expected<void, Refusal> DecoderChain::push(DecoderStack &stack, DecoderId id, const SchemaContext &message) const
{
    const auto pushed = stack.push(id, optionsFor(id, message));
    if (pushed && stack.layers().back().decoded.cutAtLimit)
        return std::unexpected(Refusal{.code = Refusal::Code::PayloadTooLarge});
    if (pushed)
        return {};
    if (pushed.error().code == DecodeProblem::Code::TransformFailed)
        return failure(pushed.error().expected);
    return std::unexpected(Refusal{.code = Refusal::Code::NotInQueueFormat, .detail = decoder::nameOf(id)});
}

//! A payload that names its schema is read with the registry's, unless the file is known to be that schema.
std::expected<void, Refusal> DecoderChain::pushSchema(DecoderStack &stack, const SchemaContext &message) const
{
    DecoderStack framed = stack;
    const bool hasPrefix = !stack.layers().empty() && stack.layers().back().id == DecoderId::Confluent;
    if (hasPrefix)
        framed.pop();
    const bool mayNameSchema = hasPrefix || !m_match->isAvro() || registry::isInHeader(message);
    if (const auto id = mayNameSchema ? registry::idOf(framed.bytes(), message) : std::nullopt;
        id && !m_settings.schema.ids.contains(QString::fromLatin1(id->toText()))) {
        const auto schema = registry::resolve(framed.bytes(), message);
        if (schema && framed.push(DecoderId::Registry, {.schema = *schema, .isOfQueue = true})
            && !framed.layers().back().decoded.cutAtLimit) {
            stack = framed;
            return {};
        }
    }
    if (const QString objection = m_match->objection(stack, message); !objection.isEmpty())
        return failure(objection);
    return push(stack, DecoderId::LocalSchema, message);
}

//! What has been decrypted may have encrypted fields of its own.
std::expected<void, Refusal> DecoderChain::decryptFields(DecoderStack &stack, const SchemaContext &message) const
{
    const auto mayBeEncrypted = [this](const QByteArray &bytes) {
        return (EncryptedValue::mayBeIn(bytes) && (EncryptedValue::ofJwe(bytes) || jsontext::validate(bytes)))
            || (EncryptedValue::mayBeUnmarkedIn(bytes) && Decryption(keys()).opensAnyOf(bytes));
    };
    while (mayBeEncrypted(stack.bytes())) {
        const QStringList closed
            = stack.layers().empty() ? QStringList() : stack.layers().back().decoded.encryptedFields;
        if (auto pushed = push(stack, DecoderId::Decrypt, message); !pushed) {
            const bool hasNone = pushed.error().code == Refusal::Code::NotInQueueFormat
                && stack.layers().size() < DecoderStack::maxLayers;
            return hasNone ? std::expected<void, Refusal>() : pushed;
        }
        if (const Decoded &top = stack.layers().back().decoded; !top.isDecrypted && top.encryptedFields == closed) {
            stack.pop();
            break;
        }
    }
    return {};
}

std::expected<void, Refusal> DecoderChain::pushOnto(DecoderStack &stack, const SchemaContext &message) const
{
    if (!m_fault.isEmpty())
        return failure(m_fault);
    std::expected<void, Refusal> result;
    for (const DecoderId id : m_settings.steps) {
        result = result.and_then(
            [&] { return id == DecoderId::LocalSchema ? pushSchema(stack, message) : push(stack, id, message); });
    }
    result = result.and_then([&] { return decryptFields(stack, message); });
    if (stack.plainText() || (isAutomatic() && (!result || stack.has(DecoderId::Decrypt)))) // the key may follow
        m_hasDecrypted = true;
    return result;
}

} // namespace dlo
