// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/retryreset.h"

#include "brokers/failures/retrystate.h"
#include "payload/fields/decodedmessage.h"

namespace dlo {

QStringList resetRetryStateInLayers(QByteArray &payload, QByteArrayView unedited, const std::vector<Header> &headers,
                                    const failures::Format *mapping)
{
    QStringList names = failures::resetRetryState(payload, unedited, headers, mapping);
    if (!names.isEmpty() || detection::isBareJson(payload))
        return names;
    DecoderStack before(unedited.toByteArray());
    detection::pushOnto(before);
    std::vector<DecoderId> decoders;
    for (const DecoderStack::Layer &layer : before.layers()) {
        decoders.push_back(layer.id);
        QByteArray probe = layer.decoded.bytes;
        if (failures::resetRetryState(probe, layer.decoded.bytes, headers).isEmpty())
            continue;
        const auto current = DecodedMessage::through(payload, decoders);
        if (!current)
            break;
        QByteArray text = current->text();
        names = failures::resetRetryState(text, layer.decoded.bytes, headers);
        const auto encoded = current->encode(text);
        if (!encoded)
            break;
        payload = *encoded;
        return names;
    }
    return {};
}

} // namespace dlo
