// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/schemaloader.h"

#include "payload/fields/decodedmessage.h"
#include "payload/decode/registrycodec.h"
#include "redrive/republishrules.h"
#include "session/session.h"
#include "views/common/text/changesentences.h"
#include "views/messages/message/currentletter.h"
#include "views/editor/payload/payloadviews.h"

namespace dlo {

PayloadViews::QueueDecoding queueDecodingOf(const Slice &payload, const SchemaContext &schemas)
{
    const auto decoded = DecodedMessage::configured(payload.bytes(), schemas);
    PayloadViews::QueueDecoding decoding;
    if (decoded) {
        for (const auto &layer : decoded->outer().layers())
            decoding.layers.push_back({layer.id, layer.options});
    } else if (const auto &error = decoded.error().error; !error && !schemas.chain) {
        // The editor shows where the payload contradicts its schema.
        decoding.layers.push_back(
            {DecoderId::Registry, {.schema = registry::resolve(payload.view(), schemas).value_or(QByteArray())}});
    } else if (!error || error->kind != ErrorKind::Cancelled) {
        decoding.problem = changesentences::ofSchemaRefusal(decoded.error());
    }
    return decoding;
}

SchemaLoader::SchemaLoader(const CurrentLetter &current, PayloadViews &views)
    : m_current(current)
    , m_views(views)
{ }

void SchemaLoader::clear()
{
    m_lookup.cancel();
    m_views.setQueueDecoding({}, false);
}

void SchemaLoader::load(bool decode)
{
    clear();
    const auto &letter = m_current.shown();
    if (!letter || !m_current.session())
        return;
    const SchemaContext schemas = MessageDecoder::of(m_current.session()->client()).contextOf(*letter);
    m_views.setBase64Style(schemas.spelling.payload);
    if (letter->protection == Protection::Envelope || !DecodedMessage::isConfigured(letter->payload.view(), schemas))
        return;
    m_lookup.start(this, std::bind_front(queueDecodingOf, letter->payload, schemas),
                   [this, decode](const auto &decoding) { m_views.setQueueDecoding(decoding, decode); });
}

} // namespace dlo
