// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenoptions.h"

namespace dlo::queen {

HttpHeaders scopeHeaders(const QMap<QString, QString> &options)
{
    HttpHeaders headers;
    if (const QString cluster = options.value(clusterOption); !cluster.isEmpty())
        headers.emplace_back("x-queen-act-cluster", cluster.toUtf8());
    const QString tenant = options.value(tenantOption).toLower();
    if (!tenant.isEmpty() && tenant != u"00000000-0000-0000-0000-000000000001")
        headers.emplace_back(tenantHeader.toByteArray(), tenant.toUtf8());
    return headers;
}

std::chrono::seconds maxAgeOf(const QMap<QString, QString> &options)
{
    const QString seconds = options.value(maxAgeOption);
    return seconds.isEmpty() ? defaultMaxAge : std::chrono::seconds(seconds.toLongLong());
}

} // namespace dlo::queen
