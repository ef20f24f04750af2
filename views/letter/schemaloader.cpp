// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/letter/schemaloader.h"

#include "change/schemapayload.h"
#include "core/workerresult.h"
#include "payload/decode/registrycodec.h"
#include "redrive/republishrules.h"
#include "session/session.h"
#include "views/text/changesentences.h"
#include "views/letter/currentletter.h"
#include "views/payload/payloadviews.h"

namespace dlo {

SchemaLoader::SchemaLoader(const CurrentLetter &current, PayloadViews &views)
    : m_current(current)
    , m_views(views)
{ }

void SchemaLoader::clear()
{
    ++m_lookup;
    m_views.setRegistrySchema({}, false);
}

void SchemaLoader::load(bool decode)
{
    clear();
    const auto &letter = m_current.shown();
    if (!letter || !m_current.session())
        return;
    const SchemaContext schemas = RepublishRules::of(m_current.session()->client()).schemasOf(*letter);
    const auto id = registry::idOf(letter->payload.view(), schemas);
    if (!id)
        return;
    onWorker([payload = letter->payload, schemas] {
        return registry::resolve(payload.view(), schemas);
    }).then(this, [this, lookup = m_lookup, id = *id, decode](const Result<QByteArray> &schema) {
        if (lookup != m_lookup)
            return;
        if (schema)
            m_views.setRegistrySchema({.schema = *schema}, decode);
        else if (schema.error().kind != ErrorKind::Cancelled)
            m_views.setRegistrySchema(
                {.problem = changesentences::ofSchemaRefusal(refusalOfLookup(schema.error(), id))}, false);
    });
}

} // namespace dlo
