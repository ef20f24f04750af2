// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "content/fieldreader.h"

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

const std::vector<JsonIndex> &FieldReader::envelopes()
{
    if (m_envelopes)
        return *m_envelopes;
    m_envelopes.emplace();
    QByteArrayList texts = decoded() ? decoded()->envelopes() : QByteArrayList();
    // Behind the queue's decoders, a field of the stored bytes could be cipher text.
    if (!hasChain() && !isPlain())
        texts += QByteArray::fromRawData(stored().data(), stored().size());
    for (const QByteArray &text : std::as_const(texts)) {
        if (auto json = JsonIndex::of(text.size() <= JsonIndex::maxText ? text : QByteArray()))
            m_envelopes->push_back(*std::move(json));
    }
    return *m_envelopes;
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
        std::ignore = std::ranges::any_of(envelopes(), search);
    return found;
}

bool FieldReader::isJson()
{
    return (decoded() && decoded()->isJson()) || !envelopes().empty() || (hasChain() && jsontext::validate(stored()));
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
