// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/dialer.h"

#include "base/core/proxyrules.h"
#include "base/core/proxytunnel.h"

#include <QCoreApplication>

#include <mutex>

namespace dlo {

struct Dialer::State
{
    Result<ProxyRules> rules;
    AddressMap map;
    std::mutex mutex;
    RejectedProxyLogin rejected; //!< guarded by mutex
};

Dialer::Dialer(const ProxyOptions &options)
    : m_state(std::make_shared<State>())
{
    m_state->rules = ProxyRules::parse(options);
    m_state->map = m_state->rules.value_or(ProxyRules()).map;
}

const AddressMap &Dialer::addressMap() const
{
    return m_state->map;
}

bool Dialer::usesProxy(const HostPort &server) const
{
    return m_state->rules && m_state->rules->settings.isManual() && !addressMap().bypassesProxy(server);
}

Result<Dialer::Route> Dialer::route(const HostPort &server, std::chrono::milliseconds timeout,
                                    const std::function<bool()> &isCancelled) const
{
    const Result<ProxyRules> &rules = m_state->rules;
    if (!rules)
        return fail(rules.error());
    const HostPort target = addressMap().target(server);
    if (!usesProxy(server))
        return Route{.address = target};

    QNetworkProxy proxy = rules->manualProxy();
    const QString name = HostPort{proxy.hostName(), proxy.port()}.toString();
    const QDeadlineTimer deadline(timeout);
    const auto waitFor = [&]<typename T>(std::future<Result<T>> future) -> Result<T> {
        while (future.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready) {
            if (isCancelled())
                return fail(closedError());
            if (deadline.hasExpired())
                return fail({.kind = ErrorKind::Timeout, .code = ErrorCode::ProxyTimeout, .serverText = name});
        }
        return future.get();
    };
    if (isCancelled())
        return fail(closedError());
    if (rules->password && !proxy.user().isEmpty()) {
        // The keychain belongs to the GUI thread.
        const auto promise = std::make_shared<std::promise<Result<Secret>>>();
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [promise, ask = rules->password] { ask([promise](const Secret &secret) { promise->set_value(secret); }); },
            Qt::QueuedConnection);
        const auto password = waitFor(promise->get_future());
        if (!password)
            return fail(password.error());
        proxy.setPassword(QString::fromUtf8(password->reveal()));
    }
    if (const std::scoped_lock lock(m_state->mutex); m_state->rejected.matches(proxy))
        return fail({.kind = ErrorKind::Network, .code = ErrorCode::ProxyAuthentication, .serverText = name});

    const auto tunnel = std::make_shared<ProxyTunnel>(proxy, target);
    const auto entrance = waitFor(tunnel->entrance());
    if (entrance)
        return Route{.address = *entrance, .tunnel = tunnel};
    if (entrance.error().code == ErrorCode::ProxyAuthentication) {
        const std::scoped_lock lock(m_state->mutex);
        m_state->rejected.note(proxy);
    }
    return fail(entrance.error());
}

} // namespace dlo
