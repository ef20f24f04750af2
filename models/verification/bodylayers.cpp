// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "verification/bodylayers.h"

#include "brokers/failures/messagefields.h"
#include "content/encodingdetection.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

BodyLayer layerOf(const QByteArray &text)
{
    if (!text.contains(R"(eaders")"))
        return {.text = text};
    const std::vector<Header> none;
    failures::MessageFields fields(none, text);
    for (const auto &[headers, body] : {std::pair(u"/headers"_s, u"/body"_s), std::pair(u"/Headers"_s, u"/Body"_s)}) {
        if (fields.bytes({.pointer = headers}).startsWith('{') && fields.bytes({.pointer = body}).startsWith('"')) {
            fields.unpack({.object = {.pointer = headers}});
            return {.text = text, .isEnvelope = true, .headers = fields.unpacked()};
        }
    }
    return {.text = text};
}

} // namespace

std::vector<BodyLayer> layersOf(QByteArrayView payload)
{
    DecoderStack stack(payload.toByteArray());
    detection::pushOnto(stack);
    std::vector<BodyLayer> layers{layerOf(stack.payload())};
    for (const DecoderStack::Layer &layer : stack.layers())
        layers.push_back(layerOf(layer.decoded.bytes));
    return layers;
}

} // namespace dlo
