// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/proxyresolver.h"

#include "core/accessmanager.h"
#include "core/workerresult.h"
#include "core/errorcode.h"

#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::chrono::minutes systemProxyLifetime{5};
constexpr std::chrono::minutes rejectedLoginPause{15};

} // namespace

ProxyResolver::ProxyResolver(Lookup lookup)
    : m_lookup(std::move(lookup))
{ }

Result<void> ProxyResolver::setOptions(const ProxyOptions &options)
{
    const auto settings = ProxySettings::parse(options.setting);
    if (!settings)
        return fail({.kind = ErrorKind::Rejected, .code = ErrorCode::BadProxy, .component = Component::Program});
    m_settings = *settings;
    m_password = options.password;
    return {};
}

void ProxyResolver::resolve(const QUrl &url, Receiver receiver)
{
    if (m_settings.isManual()) {
        const auto type
            = m_settings.mode == ProxySettings::Mode::Http ? QNetworkProxy::HttpProxy : QNetworkProxy::Socks5Proxy;
        addingPassword(std::move(receiver))(QNetworkProxy(type, m_settings.host, m_settings.port, m_settings.user));
    } else if (m_settings.mode == ProxySettings::Mode::None || isLoopback(url.host())) {
        receiver(QNetworkProxy(QNetworkProxy::NoProxy));
    } else {
        resolveSystem(originOf(url), addingPassword(std::move(receiver)));
    }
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
    return [self = QPointer(this), password = m_password, receiver = std::move(receiver)](const QNetworkProxy &proxy) {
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

void ProxyResolver::noteRejected(const QNetworkProxy &proxy)
{
    if (proxy.user().isEmpty() || isRejected(proxy))
        return;
    m_rejected = proxy;
    m_rejectedUntil.setRemainingTime(rejectedLoginPause);
}

bool ProxyResolver::isRejected(const QNetworkProxy &proxy) const
{
    return !m_rejectedUntil.hasExpired() && proxy == m_rejected;
}

} // namespace dlo
