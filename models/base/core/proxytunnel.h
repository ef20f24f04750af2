// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/addressmap.h"
#include "base/core/result.h"

#include <QNetworkProxy>
#include <QThread>

#include <future>

namespace dlo {

/*! One connection through a SOCKS5 or HTTP CONNECT proxy, offered on a loopback port to a library that knows no
    proxies. The port opens once the proxy has connected, leads only to that server, and serves only its first client.
    It runs on a thread of its own, which the destructor joins. What was not yet passed on is then dropped. */
class ProxyTunnel final : private QThread
{
public:
    ProxyTunnel(const QNetworkProxy &proxy, HostPort server);
    ~ProxyTunnel() override;
    Q_DISABLE_COPY_MOVE(ProxyTunnel)

    //! The loopback address, or a proxy error. Call it once.
    [[nodiscard]] std::future<Result<HostPort>> entrance() { return m_entrance.get_future(); }
    using QThread::isFinished;

private:
    void run() override;

    const QNetworkProxy m_proxy;
    const HostPort m_server;
    std::promise<Result<HostPort>> m_entrance;
};

} // namespace dlo
