// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/chain/decoderchain.h"

#include "change/chain/decryption.h"
#include "change/chain/encryptedvalue.h"
#include "change/chain/externalcodec.h"
#include "change/chain/keyring.h"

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
    , m_fault(std::move(fault))
{ }

bool DecoderChain::mayDecrypt() const
{
    return isAutomatic() || m_hasDecrypted || m_settings.has(DecoderId::Decrypt)
        || (m_settings.has(DecoderId::Codec) && m_settings.codec.isSecret);
}

DecodeOptions DecoderChain::optionsFor(DecoderId id, const HeaderValues &headers) const
{
    DecodeOptions options{.isOfQueue = true};
    if (id == DecoderId::LocalSchema)
        options.schema = m_settings.schema.packed;
    else if (id == DecoderId::Codec)
        options.transform = std::make_shared<RepeatableTransform>(std::make_unique<CodecOfMessage>(m_codec, headers));
    else if (id == DecoderId::Decrypt)
        options.transform = std::make_shared<RepeatableTransform>(
            std::make_unique<Decryption>(m_keys ? m_keys->keys() : std::vector<Secret>()));
    return options;
}

std::expected<void, Refusal> DecoderChain::pushOnto(DecoderStack &stack, const HeaderValues &headers) const
{
    using Code = DecodeProblem::Code;
    if (!m_fault.isEmpty())
        return std::unexpected(Refusal{.code = Refusal::Code::DecoderFailed, .detail = m_fault});
    const auto push = [&](DecoderId id, bool isOptional) -> std::expected<void, Refusal> {
        const auto pushed = stack.push(id, optionsFor(id, headers));
        if (pushed && stack.layers().back().decoded.cutAtLimit)
            return std::unexpected(Refusal{.code = Refusal::Code::PayloadTooLarge});
        if (pushed || (isOptional && pushed.error().code == Code::NotThis))
            return {};
        if (pushed.error().code == Code::TransformFailed)
            return std::unexpected(Refusal{.code = Refusal::Code::DecoderFailed, .detail = pushed.error().expected});
        return std::unexpected(Refusal{.code = Refusal::Code::NotInQueueFormat, .detail = decoder::nameOf(id)});
    };
    std::expected<void, Refusal> result;
    for (const DecoderId id : m_settings.steps)
        result = result.and_then(std::bind_front(push, id, false));
    // What has been decrypted may have encrypted fields of its own.
    while (result && EncryptedValue::mayBeIn(stack.bytes())
           && (EncryptedValue::ofJwe(stack.bytes()) || jsontext::validate(stack.bytes()))) {
        const std::size_t depth = stack.layers().size();
        const QStringList closed = depth == 0 ? QStringList() : stack.layers().back().decoded.encryptedFields;
        result = push(DecoderId::Decrypt, true);
        if (stack.layers().size() == depth)
            break;
        if (const Decoded &top = stack.layers().back().decoded; !top.isDecrypted && top.encryptedFields == closed) {
            stack.pop();
            break;
        }
    }
    if (stack.plainText() || (isAutomatic() && (!result || stack.has(DecoderId::Decrypt)))) // the key may follow
        m_hasDecrypted = true;
    return result;
}

} // namespace dlo
