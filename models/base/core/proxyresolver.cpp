// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/proxyresolver.h"

#include "base/core/accessmanager.h"
#include "base/core/job.h"

#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::chrono::minutes systemProxyLifetime{5};

} // namespace

ProxyResolver::ProxyResolver(Lookup lookup)
    : m_lookup(std::move(lookup))
{ }

Result<void> ProxyResolver::setOptions(const ProxyOptions &options)
{
    return ProxyRules::parse(options).transform([this](ProxyRules rules) { m_rules = std::move(rules); });
}

void ProxyResolver::resolve(const QUrl &url, Receiver receiver)
{
    const HostPort server = HostPort::of(url);
    const bool isDirect = m_rules.settings.mode == ProxySettings::Mode::None || m_rules.map.bypassesProxy(server);
    if (!isDirect && m_rules.settings.isManual())
        addingPassword(std::move(receiver))(m_rules.manualProxy());
    else if (isDirect || isLoopback(m_rules.map.target(server).host))
        receiver(QNetworkProxy(QNetworkProxy::NoProxy));
    else
        resolveSystem(originOf(m_rules.map.target(url)), addingPassword(std::move(receiver)));
}

void ProxyResolver::resolveSystem(const QUrl &origin, Receiver receiver)
{
    SystemProxy &entry = m_system[origin];
    if (!entry.expiry.hasExpired())
        return receiver(QNetworkProxy(entry.proxy));
    entry.waiting.push_back(std::move(receiver));
    if (entry.waiting.size() > 1)
        return;
    onWorker(m_lookup, QNetworkProxyQuery(origin)).then(this, [this, origin](const QList<QNetworkProxy> &found) {
        deliver(origin, found);
    });
}

void ProxyResolver::deliver(const QUrl &origin, const QList<QNetworkProxy> &found)
{
    const auto usable = std::ranges::find_if(found, [&origin](const QNetworkProxy &each) {
        return each.type() == QNetworkProxy::NoProxy || each.isTransparentProxy()
            || (each.type() == QNetworkProxy::HttpCachingProxy && origin.scheme() == "http"_L1);
    });
    const QNetworkProxy proxy = usable == found.end() ? QNetworkProxy(QNetworkProxy::NoProxy) : *usable;
    const auto waiting = std::exchange(m_system[origin], {proxy, QDeadlineTimer(systemProxyLifetime)}).waiting;
    const QPointer<ProxyResolver> self(this);
    for (const Receiver &receiver : waiting) {
        if (self) // a receiver may delete the client
            receiver(proxy);
    }
}

ProxyResolver::Receiver ProxyResolver::addingPassword(Receiver receiver)
{
    return [self = QPointer(this), password = m_rules.password,
            receiver = std::move(receiver)](const QNetworkProxy &proxy) {
        if (!password || proxy.user().isEmpty() || !proxy.password().isEmpty())
            return receiver(proxy);
        password([self, proxy, receiver](const Secret &secret) {
            QNetworkProxy complete = proxy;
            complete.setPassword(QString::fromUtf8(secret.reveal()));
            if (self)
                receiver(complete);
        });
    };
}

} // namespace dlo
