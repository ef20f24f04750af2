// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerregistry.h"

#include "brokers/ezgh/ezghclient.h"
#include "brokers/queen/queenclient.h"
#include "brokers/sqs/sqsclient.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isUsable(const QUrl &url)
{
    const bool web = url.scheme() == u"http" || url.scheme() == u"https";
    // A password in an address would end up in titles and logs; there is a field for it.
    return url.isValid() && web && !url.host().isEmpty() && url.userInfo().isEmpty();
}

using Made = Result<std::unique_ptr<Broker>>;

template <typename Client>
Made withTls(std::unique_ptr<Client> client, const TlsOptions &options)
{
    if (const auto tls = client->setTls(options); !tls)
        return fail(tls.error());
    return client;
}

Made makeQueen(const BrokerEndpoint &endpoint)
{
    return withTls(std::make_unique<queen::QueenClient>(endpoint), endpoint.tls);
}

Made makeEzgh(const BrokerEndpoint &endpoint)
{
    const auto routes = ezgh::EzghRoutes::from(endpoint.options);
    if (!routes)
        return fail(routes.error());
    return withTls(std::make_unique<ezgh::EzghClient>(endpoint, *routes), endpoint.tls);
}

Made makeSqs(const BrokerEndpoint &endpoint)
{
    return withTls(std::make_unique<sqs::SqsClient>(endpoint), endpoint.tls);
}

struct Kind
{
    const char *name;
    Made (*make)(const BrokerEndpoint &endpoint);
    bool sharesAddress = false;
};

//! One line for each kind of broker.
constexpr std::array kinds{
    Kind{.name = "queen", .make = makeQueen},
    Kind{.name = "ezgh", .make = makeEzgh, .sharesAddress = true},
    Kind{.name = "sqs", .make = makeSqs, .sharesAddress = true},
};

} // namespace

QStringList brokerKinds()
{
    QStringList names;
    for (const auto &kind : kinds)
        names += QString::fromLatin1(kind.name);
    return names;
}

bool sharesAddress(const QString &kind)
{
    return std::ranges::any_of(
        kinds, [&](const Kind &known) { return known.sharesAddress && kind == QLatin1StringView(known.name); });
}

Result<std::unique_ptr<Broker>> makeBroker(const BrokerEndpoint &endpoint)
{
    const auto kind = std::ranges::find_if(
        kinds, [&](const Kind &known) { return endpoint.kind == QLatin1StringView(known.name); });
    if (kind == kinds.end())
        return fail({.kind = ErrorKind::Rejected, .code = u"unknown-kind"_s});
    if (!isUsable(endpoint.url))
        return fail({.kind = ErrorKind::Rejected, .code = u"bad-url"_s});
    return kind->make(endpoint);
}

} // namespace dlo
