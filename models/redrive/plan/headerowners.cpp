// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/headerowners.h"

#include "brokers/failures/deathhistory.h"
#include "payload/fix/headerstep.h"
#include "payload/fields/headerchanges.h"
#include "payload/fields/headerfield.h"

#include <algorithm>

namespace dlo {

HeaderOwners::HeaderOwners(const std::vector<Header> &before, const std::vector<Header> &after,
                           const MessageDecoder &decoder)
    : m_before(before)
    , m_after(after)
    , m_types(decoder.settings().headerTypes)
{
    if (const auto &failures = decoder.settings().failures)
        m_stripped = failures->strippedHeaders(before) + failures->strippedHeaders(after);
}

bool HeaderOwners::describesDelivery(const QString &name) const
{
    const auto readOnlyRows = [&](const std::vector<Header> &headers) {
        std::vector<Header> rows = headersNamed(headers, {name});
        std::erase_if(rows, [this](const Header &row) {
            const auto type = std::ranges::find(m_types, row.type, &HeaderType::name);
            return type == m_types.end() || !type->readOnly;
        });
        return rows;
    };
    // AMQP routes by CC and BCC as well, and the redrive chooses the route.
    const bool hasRoutes = std::ranges::any_of(
        m_types, [](const HeaderType &type) { return type.readOnly && type.names.contains(u"routing_key"); });
    const bool isPseudoKey = name == routingKeyField && !std::ranges::contains(m_before, name, &Header::name);
    return (hasRoutes && (isPseudoKey || name == u"CC" || name == u"BCC"))
        || readOnlyRows(m_before) != readOnlyRows(m_after);
}

HeaderOwners::Owner HeaderOwners::of(const QString &name) const
{
    if (m_stripped.contains(name) || failures::isDeadLetteringHeader(name))
        return std::ranges::contains(m_before, name, &Header::name) ? Owner::Failure : Owner::Redrive;
    return isBookkeepingHeader(name) || describesDelivery(name) ? Owner::Redrive : Owner::Producer;
}

std::optional<QString> HeaderOwners::firstProtected() const
{
    for (const QString &name : changedHeaderNames(m_before, m_after)) {
        const Owner owner = of(name);
        if (owner == Owner::Redrive || (owner == Owner::Failure && std::ranges::contains(m_after, name, &Header::name)))
            return name;
    }
    return std::nullopt;
}

} // namespace dlo
