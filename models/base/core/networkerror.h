// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"

#include <QNetworkProxy>
#include <QNetworkReply>

namespace dlo {

//! What QNetworkReply's error means for us.
struct NetworkFailure
{
    ErrorKind kind = ErrorKind::Network;
    QString code = {};
    //! True when the error says that no connection was made: the request cannot have been carried out.
    bool neverSent = false;
};

//! True when a reply with an HTTP \a status and \a error is a whole answer: for a status from 400 on QNetworkReply
//! calls that an error.
[[nodiscard]] bool isWholeAnswer(int status, QNetworkReply::NetworkError error);

//! For a reply that is not a whole answer; \a status is 0 when no header came, \a text is QNetworkReply::errorString().
[[nodiscard]] NetworkFailure failureOf(QNetworkReply::NetworkError error, int status, const QString &text);

//! How a request travels.
enum class ProxyRoute : std::uint8_t
{
    Direct,
    Forwarded, //!< plain HTTP through an HTTP proxy, which reads the request and may respond to it
    Tunnelled, //!< CONNECT or SOCKS5
};

[[nodiscard]] ProxyRoute routeOf(const QNetworkProxy &proxy, const QUrl &url);

//! \a failure as the proxy's, if it is. \a sent: the request was written to the connection.
[[nodiscard]] NetworkFailure blameProxy(NetworkFailure failure, QNetworkReply::NetworkError error, ProxyRoute route,
                                        bool sent);

} // namespace dlo
