// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/bodylayers.h"

#include "brokers/failures/failurerules.h"
#include "brokers/failures/messagefields.h"
#include "payload/fields/decodedmessage.h"
#include "payload/fields/documentopener.h"
#include "payload/decode/recordenvelope.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr QLatin1StringView snsAttributes("/MessageAttributes");

void readEnvelopeHeaders(BodyLayer &layer)
{
    if (const auto record = RecordEnvelope::of(layer.text)) {
        for (const auto &[name, value] : record->headers)
            layer.headers.push_back({.name = QString::fromUtf8(name), .value = value});
        return;
    }
    const std::vector<Header> none;
    failures::MessageFields fields(none, layer.text);
    for (const auto &[headers, body] : {std::pair(u"/headers"_s, u"/body"_s), std::pair(u"/Headers"_s, u"/Body"_s)}) {
        if (fields.bytes({.pointer = headers}).startsWith('{') && fields.bytes({.pointer = body}).startsWith('"'))
            layer.headersAt = headers;
    }
    if (layer.headersAt.isEmpty())
        fields.unpack({.object = {.pointer = snsAttributes}, .valuePointer = u"/Value"_s});
    else
        fields.unpack({.object = {.pointer = layer.headersAt}});
    layer.headers = fields.unpacked();
}

//! The last of \a layers is what \a stack decodes.
void appendLayers(std::vector<BodyLayer> &layers, const DecoderStack &stack)
{
    for (const DecoderStack::Layer &layer : stack.layers()) {
        if (layer.id == DecoderId::WrappedBody) {
            layers.back().isEnvelope = true;
            readEnvelopeHeaders(layers.back());
        }
        layers.push_back({.text = layer.decoded.bytes});
    }
}

} // namespace

QByteArray BodyLayer::withoutBody() const
{
    return isEnvelope ? decoder::encode(DecoderId::WrappedBody, "", text).value_or(text) : text;
}

QByteArray BodyLayer::frame() const
{
    const QByteArray envelope = withoutBody();
    const std::vector<Header> none;
    const QString pointer = !headersAt.isEmpty() ? headersAt
        : RecordEnvelope::of(text)               ? u"/h"_s
                                                 : QString(snsAttributes);
    failures::MessageFields fields(none, envelope);
    const QByteArrayView held = fields.bytes({.pointer = pointer});
    return held.isEmpty() ? envelope : QByteArray(envelope).replace(held, QByteArrayView());
}

std::vector<BodyLayer> layersOf(QByteArrayView payload)
{
    DecoderStack stack(payload.toByteArray());
    detection::pushOnto(stack);
    std::vector<BodyLayer> layers{{.text = stack.payload()}};
    appendLayers(layers, stack);
    return layers;
}

std::vector<BodyLayer> layersOf(const DecodedMessage &message)
{
    std::vector<BodyLayer> layers{{.text = message.outer().payload()}};
    appendLayers(layers, message.outer());
    appendLayers(layers, message.inner());
    return layers;
}

Failure taskIn(const std::vector<Header> &headers, QByteArrayView payload)
{
    Failure failure = FailureRules().read(headers, payload);
    if (!failure.task.isEmpty() || detection::isBareJson(payload))
        return failure;
    for (const BodyLayer &layer : layersOf(payload)) {
        if (failure.task.isEmpty() && startsLikeJson(layer.text))
            failure = FailureRules().read(layer.headers, layer.text);
    }
    return failure;
}

EmbeddedDocuments EmbeddedDocuments::in(const QByteArray &json)
{
    DocumentOpener opener;
    opener.open(json);
    return {.texts = opener.texts(), .isComplete = opener.isComplete()};
}

} // namespace dlo
