// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/addressmap.h"
#include "base/core/proxysettings.h"
#include "base/core/result.h"

#include <QDeadlineTimer>
#include <QNetworkProxy>

// What ProxyResolver, for HTTP, and Dialer, for the other protocols, have in common.
namespace dlo {

//! Valid ProxyOptions.
struct ProxyRules
{
    ProxySettings settings = {};
    ProxyPassword password = {};
    AddressMap map = {};

    //! Rejected "bad-proxy" or "bad-option".
    [[nodiscard]] static Result<ProxyRules> parse(const ProxyOptions &options);
    //! If ProxySettings::isManual(). Without its password.
    [[nodiscard]] QNetworkProxy manualProxy() const;
};

//! Polling with an outdated password would lock the user's account, so a rejected login is not retried for a while.
class RejectedProxyLogin
{
public:
    void note(const QNetworkProxy &proxy);
    [[nodiscard]] bool matches(const QNetworkProxy &proxy) const { return !m_until.hasExpired() && proxy == m_proxy; }

private:
    QNetworkProxy m_proxy;
    QDeadlineTimer m_until;
};

} // namespace dlo
