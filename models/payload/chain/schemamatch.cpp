// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/schemamatch.h"

#include "payload/decode/registrycodec.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QByteArray factOfTop(const DecoderStack &stack, DecodedFact::Name name)
{
    if (stack.layers().empty())
        return {};
    const auto &facts = stack.layers().back().decoded.facts;
    const auto found = std::ranges::find(facts, name, &DecodedFact::name);
    return found == facts.end() ? QByteArray() : found->value;
}

} // namespace

SchemaMatch::SchemaMatch(LocalSchema schema)
    : m_schema(std::move(schema))
{ }

bool SchemaMatch::isAvro()
{
    const QMutexLocker lock(&m_mutex);
    if (!m_fingerprint)
        m_fingerprint = registry::avroFingerprintOf(m_schema.packed);
    return !m_fingerprint->isEmpty();
}

QString SchemaMatch::objection(const DecoderStack &stack, const SchemaContext &message)
{
    const bool isAvro = this->isAvro();
    QMutexLocker lock(&m_mutex);
    if (const QByteArray named = factOfTop(stack, DecodedFact::Name::Fingerprint);
        !named.isEmpty() && named != m_fingerprint) {
        return tr("The payload was written with another schema than the queue's file. Its fingerprint is %1.")
            .arg(QString::fromLatin1(named));
    }
    QString id = QString::fromLatin1(factOfTop(stack, DecodedFact::Name::SchemaId));
    // An Avro record may begin like a prefix.
    if (const auto stated = registry::likelyIdOf(stack.bytes(), message);
        stated && id.isEmpty() && (!isAvro || registry::isInHeader(message)))
        id = QString::fromLatin1(stated->toText());
    if (id.isEmpty() || m_schema.ids.contains(id))
        return {};
    if (!m_schema.ids.isEmpty())
        return tr("The payload was written with schema %1, and the queue's file is schema %2.")
            .arg(id, m_schema.ids.join(", "_L1));
    if (isAvro) // the versions of a Protobuf message can read each other
        m_seenIds.insert(id);
    lock.unlock();
    return conflict();
}

QString SchemaMatch::conflict()
{
    const QMutexLocker lock(&m_mutex);
    if (m_seenIds.size() < 2)
        return {};
    QStringList ids = m_seenIds.values();
    ids.sort();
    return tr("The messages name the schemas %1. Give the ID of the queue's schema file, or a Schema Registry URL.")
        .arg(ids.mid(0, 5).join(", "_L1));
}

} // namespace dlo
