// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/headerfield.h"

#include "brokers/failures/failurerules.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

QString headerNameIn(const QString &field)
{
    return field.startsWith("header:"_L1) ? field.section(u':', 1).trimmed() : QString();
}

std::optional<QByteArray> headerValue(const std::vector<Header> &headers, const QString &name)
{
    if (const auto last = std::ranges::find(headers.rbegin(), headers.rend(), name, &Header::name);
        last != headers.rend())
        return last->value.value_or(QByteArray());
    const auto delivered = name == routingKeyField ? headerValue(headers, u"routing_key"_s) : std::nullopt;
    const auto route = delivered ? FailureRules().originOf({.headers = headers}).route : std::nullopt;
    return route ? route->routingKey.toUtf8() : delivered;
}

} // namespace dlo
