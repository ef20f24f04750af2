// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <QString>

#include <cstdint>
#include <functional>
#include <optional>

namespace dlo {

//! Which proxy a connection uses. Holds no secret.
struct ProxySettings
{
    enum class Mode : std::uint8_t
    {
        System, //!< never for loopback addresses
        None,
        Http,
        Socks5
    };

    Mode mode = Mode::System;
    QString host = {};
    quint16 port = 0;
    QString user = {};

    //! "system" or nothing, "none", "[http://][user@]host:port" or "socks5://[user@]host:port". A password is invalid.
    [[nodiscard]] static std::optional<ProxySettings> parse(const QString &text);
    //! The form that parse() reads. Empty for System.
    [[nodiscard]] QString toString() const;
    [[nodiscard]] bool isManual() const { return mode == Mode::Http || mode == Mode::Socks5; }
    bool operator==(const ProxySettings &) const = default;
};

//! \a setting without the password of its user info, even if it is not a valid URL.
[[nodiscard]] QString withoutProxyPassword(const QString &setting);

//! Calls its argument once, now or later, with a proxy's password. An empty one means that there is none.
using ProxyPassword = std::function<void(std::function<void(const Secret &)>)>;
[[nodiscard]] ProxyPassword fixedProxyPassword(Secret password);

struct ProxyOptions
{
    QString setting = {}; //!< see ProxySettings::parse()
    //! Called before each request through a proxy that has a user but no password.
    ProxyPassword password = {};
    QString addressMap = {}; //!< see AddressMap::parse()
};

} // namespace dlo
