// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/fieldreader.h"

#include "brokers/failures/packedheaders.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

bool FieldReader::hasChain()
{
    if (!m_hasChain)
        m_hasChain = m_decoder.hasChain(m_letter);
    return *m_hasChain;
}

const DecodedMessage *FieldReader::decoded()
{
    if (!m_decoded)
        m_decoded.emplace(m_decoder.decode(m_letter, hasChain()));
    return *m_decoded ? &**m_decoded : nullptr;
}

QByteArrayView FieldReader::text()
{
    return decoded() ? QByteArrayView(decoded()->text()) : stored();
}

bool FieldReader::isPlain()
{
    const QByteArrayView own = stored();
    return !hasChain() && decoded() && text().size() == own.size() && (text().data() == own.data() || text() == own);
}

const std::vector<BodyLayer> &FieldReader::envelopes()
{
    if (m_envelopes)
        return *m_envelopes;
    std::vector<BodyLayer> &layers = m_envelopes.emplace();
    if (!hasChain() && detection::isBareJson(stored()))
        return layers;
    if (decoded()) {
        layers = layersOf(*decoded());
        std::erase_if(layers, [](const BodyLayer &layer) { return !layer.isEnvelope; });
    } else if (!hasChain()) {
        layers = layersOf(m_decoder.unwrapped(m_letter.letter()).payload.view());
        std::erase_if(layers, [](const BodyLayer &layer) { return !layer.isEnvelope && !startsLikeJson(layer.text); });
    }
    std::ranges::reverse(layers);
    return layers;
}

bool FieldReader::isStored(const BodyLayer &layer)
{
    return !hasChain() && layer.text == stored();
}

const EmbeddedDocuments &FieldReader::embedded()
{
    if (m_embedded)
        return *m_embedded;
    m_embedded = decoded() ? EmbeddedDocuments::in(decoded()->text()) : EmbeddedDocuments();
    if (!decoded() || isPlain())
        return *m_embedded;
    for (const BodyLayer &envelope : envelopes()) {
        const EmbeddedDocuments beside = EmbeddedDocuments::in(envelope.withoutBody());
        m_embedded->texts += beside.texts;
        m_embedded->isComplete = m_embedded->isComplete && beside.isComplete;
    }
    return *m_embedded;
}

std::vector<Header> FieldReader::packedHeaders()
{
    std::vector<Header> headers = failures::headersPackedIn(m_letter.headers(), stored());
    if (const auto original = m_decoder.mayUnwrap() ? m_decoder.originalOf(m_letter.letter()) : std::nullopt;
        original && original->headers)
        headers.insert(headers.end(), original->headers->begin(), original->headers->end());
    if (!hasChain() && stored().startsWith('\0')) // a registry's schema, which is not fetched for a header
        return headers;
    for (const BodyLayer &layer : envelopes())
        headers.insert(headers.end(), layer.headers.begin(), layer.headers.end());
    return headers;
}

const std::vector<JsonIndex> &FieldReader::indexedEnvelopes()
{
    if (m_indexed)
        return *m_indexed;
    std::vector<JsonIndex> &indexed = m_indexed.emplace();
    if (isPlain())
        return indexed;
    QByteArrayList texts = decoded() ? decoded()->envelopes() : QByteArrayList();
    for (const BodyLayer &layer : envelopes()) {
        if (!isStored(layer))
            texts += layer.text;
    }
    // Behind the queue's decoders, a field of the stored bytes could be cipher text.
    if (!hasChain())
        texts += QByteArray::fromRawData(stored().data(), stored().size());
    for (const QByteArray &text : std::as_const(texts)) {
        if (auto json = JsonIndex::of(text.size() <= JsonIndex::maxText ? text : QByteArray()))
            indexed.push_back(*std::move(json));
    }
    return indexed;
}

FieldReader::Found FieldReader::find(const FieldPath &path)
{
    const auto mayReach = [&text = path.text()](const QString &field) {
        return text.contains(field.section(u'/', -1)) || text.contains(u'*') || text.contains(".."_L1);
    };
    const DecodedMessage *message = decoded();
    if (message && std::ranges::any_of(message->unreadFields(), mayReach))
        return {.isComplete = false};
    Found found;
    const auto search = [&](const JsonIndex &json) {
        bool isIncomparable = false;
        auto values = path.select(json, FieldPath::workForOne, &isIncomparable);
        found.isComplete = found.isComplete && values && !isIncomparable;
        found.json = &json;
        found.values = std::move(values).value_or(FieldPath::Tokens());
        return !found.values.empty();
    };
    if (!message || !path.mayBeIn(message->text()) || !message->json() || !search(*message->json()))
        std::ignore = std::ranges::any_of(indexedEnvelopes(), search);
    return found;
}

bool FieldReader::isJson()
{
    return (decoded() && decoded()->isJson()) || !indexedEnvelopes().empty()
        || (hasChain() && jsontext::validate(stored()));
}

bool FieldReader::mayHideFields()
{
    if (!decoded())
        return true;
    // JSON that is still inside a string could not be decoded.
    QByteArrayView inner = text().trimmed();
    const bool isQuoted = inner.startsWith('"');
    while (isQuoted && (inner.startsWith('"') || inner.startsWith('\\')))
        inner = inner.sliced(1);
    const bool mayHaveFields = std::string_view(inner).find_first_of("{[<:=,;|\t") != std::string_view::npos;
    return (isQuoted && (startsLikeJson(inner) || inner.startsWith('<'))) || (mayHaveFields && !decoded()->isJson());
}

} // namespace dlo
