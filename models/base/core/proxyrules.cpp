// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/proxyrules.h"

namespace dlo {

Result<ProxyRules> ProxyRules::parse(const ProxyOptions &options)
{
    const auto settings = ProxySettings::parse(options.setting);
    if (!settings)
        return fail({.kind = ErrorKind::Rejected, .code = ErrorCode::BadProxy, .component = Component::Program});
    const auto map = AddressMap::parse(options.addressMap);
    if (!map)
        return fail({.kind = ErrorKind::Rejected,
                     .code = ErrorCode::BadOption,
                     .serverText = addressMapOption,
                     .component = Component::Program});
    return ProxyRules{*settings, options.password, *map};
}

QNetworkProxy ProxyRules::manualProxy() const
{
    const auto type
        = settings.mode == ProxySettings::Mode::Http ? QNetworkProxy::HttpProxy : QNetworkProxy::Socks5Proxy;
    return {type, settings.host, settings.port, settings.user};
}

void RejectedProxyLogin::note(const QNetworkProxy &proxy)
{
    constexpr std::chrono::minutes pause{15};
    if (proxy.user().isEmpty() || matches(proxy))
        return;
    m_proxy = proxy;
    m_until.setRemainingTime(pause);
}

} // namespace dlo
