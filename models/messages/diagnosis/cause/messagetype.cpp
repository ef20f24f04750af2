// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/messagetype.h"

#include "brokers/failures/packedheaders.h"
#include "brokers/failures/writerencoding.h"
#include "payload/chain/decoderchain.h"
#include "payload/fields/fieldreader.h"
#include "messages/diagnosis/cause/eventtype.h"
#include "messages/diagnosis/fieldrole.h"

#include <algorithm>

namespace dlo {

namespace {

QString anyTypeInJson(QByteArrayView json)
{
    const PayloadTypes types = PayloadTypes::of(json);
    return types.named.isEmpty() ? types.conventional : types.named;
}

QString anyTypeInHeaders(const std::vector<Header> &headers)
{
    QString type = eventTypeInHeaders(headers);
    if (type.isEmpty())
        type = conventionalTypeInHeaders(headers);
    for (const Header &header : headers) {
        if (type.isEmpty() && header.value && fieldrole::isEventTypeName(header.name.toUtf8())
            && looksLikeEventType(*header.value))
            type = QString::fromUtf8(*header.value).simplified();
    }
    return type;
}

//! Spring's dead-letter writer names the Java type of what it was given. Bytes and strings are no event types.
std::vector<Header> withProducersType(std::vector<Header> headers)
{
    std::erase_if(headers, [](const Header &header) {
        return (header.name == failures::springTypeHeader || header.name == failures::sourceTypeRow)
            && (header.value == "[B" || header.value == "java.lang.String");
    });
    if (const auto row = std::ranges::find(headers, failures::sourceTypeRow, &Header::name); row != headers.end())
        row->name = failures::springTypeHeader;
    return headers;
}

//! From the inside out.
QString typeInLayers(const LetterEntry &letter, const MessageDecoder &decoder)
{
    FieldReader message(letter, decoder);
    if (message.envelopes().empty())
        return {};
    QString type = message.decoded() ? anyTypeInJson(message.text()) : QString();
    for (const BodyLayer &envelope : message.envelopes()) {
        if (type.isEmpty())
            type = anyTypeInHeaders(envelope.headers);
        if (type.isEmpty())
            type = anyTypeInJson(envelope.text);
    }
    return type;
}

//! Spares other payloads a second decoding, which may take a codec or a schema.
bool mayHaveEnvelope(const LetterEntry &letter, const MessageDecoder &decoder,
                     const std::optional<ReadablePayload> &payload)
{
    if (!payload)
        return !decoder.hasChain(letter);
    const auto chain = decoder.hasChain(letter) ? decoder.chainOf(letter.letter()) : nullptr;
    return std::ranges::contains(payload->decoders, DecoderId::WrappedBody)
        || (chain && chain->settings().has(DecoderId::WrappedBody));
}

} // namespace

MessageType MessageType::of(const LetterEntry &letter, const MessageDecoder &decoder,
                            const std::optional<ReadablePayload> &payload)
{
    const bool isJson = isStoredAsJson(letter, decoder);
    const QByteArrayView stored = letter.payload().value_or(QByteArrayView());
    const PayloadTypes types = PayloadTypes::of(isJson        ? stored
                                                    : payload ? QByteArrayView(payload->text)
                                                              : QByteArrayView());
    if (!types.named.isEmpty())
        return {types.named, Place::Payload};
    const std::vector<Header> headers = withProducersType(letter.headers());
    if (const QString type = eventTypeInHeaders(headers); !type.isEmpty())
        return {type, Place::Header};

    QString type = types.conventional;
    if (type.isEmpty() && (isJson || mayHaveEnvelope(letter, decoder, payload)))
        type = typeInLayers(letter, isJson ? MessageDecoder() : decoder);
    if (!type.isEmpty())
        return {type, Place::Envelope};
    type = conventionalTypeInHeaders(headers);
    return {type.isEmpty() ? anyTypeInHeaders(failures::headersPackedIn(headers, stored)) : type,
            Place::FrameworkHeader};
}

} // namespace dlo
