// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/addressmap.h"
#include "base/core/proxysettings.h"
#include "base/core/result.h"

#include <memory>

namespace dlo {

class ProxyTunnel;

/*! Applies a connection's address map and proxy for the libraries that open their own sockets. The system's proxy is
    meant for the web, and is not used. Copies share the memory of a rejected login. Any thread. */
class Dialer
{
public:
    //! Good for one connection.
    struct Route
    {
        HostPort address = {}; //!< to connect to
        std::shared_ptr<ProxyTunnel> tunnel = {}; //!< keep it as long as the connection; null without a proxy
    };

    explicit Dialer(const ProxyOptions &options = {});

    [[nodiscard]] const AddressMap &addressMap() const;
    [[nodiscard]] bool usesProxy(const HostPort &server) const;
    /*! Blocks until the proxy has connected to \a server, so never on the GUI thread. Fails with a proxy error,
        "bad-proxy", "bad-option", or closedError() once \a isCancelled. */
    [[nodiscard]] Result<Route> route(const HostPort &server, std::chrono::milliseconds timeout,
                                      const std::function<bool()> &isCancelled) const;

private:
    struct State;
    std::shared_ptr<State> m_state;
};

} // namespace dlo
