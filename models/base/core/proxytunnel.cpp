// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/proxytunnel.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The library connects at once, unless it has failed in between.
constexpr std::chrono::seconds unusedTunnelLifetime{10};

ErrorCode tunnelErrorCode(QAbstractSocket::SocketError error)
{
    switch (error) {
    case QAbstractSocket::ProxyAuthenticationRequiredError:
        return ErrorCode::ProxyAuthentication;
    case QAbstractSocket::ProxyConnectionRefusedError:
        return ErrorCode::ProxyRefused;
    case QAbstractSocket::ProxyNotFoundError:
        return ErrorCode::ProxyNotFound;
    case QAbstractSocket::ProxyConnectionTimeoutError:
        return ErrorCode::ProxyTimeout;
    default: // OpenSSH just hangs up if it cannot reach the server
        return ErrorCode::ProxyTunnel;
    }
}

//! Without a buffer limit: Qt's SOCKS code drops unread data at a close, and the protocols limit what is in flight.
void forwardSocket(QTcpSocket *from, QTcpSocket *to, const QObject *context)
{
    const auto pass = [from, to] {
        if (to->state() != QAbstractSocket::ConnectedState)
            return;
        if (from->bytesAvailable() > 0)
            to->write(from->readAll());
        if (from->state() == QAbstractSocket::UnconnectedState)
            to->disconnectFromHost();
    };
    to->setSocketOption(QAbstractSocket::LowDelayOption, 1);
    QObject::connect(from, &QTcpSocket::readyRead, context, pass);
    QObject::connect(from, &QTcpSocket::disconnected, context, pass);
    pass();
}

} // namespace

ProxyTunnel::ProxyTunnel(const QNetworkProxy &proxy, HostPort server)
    : m_proxy(proxy)
    , m_server(std::move(server))
{
    setObjectName(u"proxy tunnel"_s);
    start();
}

ProxyTunnel::~ProxyTunnel()
{
    quit();
    wait();
}

void ProxyTunnel::run()
{
    QTcpSocket remote;
    QTcpServer listener;
    QTcpSocket *client = nullptr;
    bool hasReported = false;
    QTimer unused;
    const QObject context; // destroyed first, because a socket emits signals from its destructor

    const auto refuse = [&](ErrorCode code, const QString &reason) {
        if (std::exchange(hasReported, true))
            return;
        const QString proxy = HostPort{m_proxy.hostName(), m_proxy.port()}.toString();
        m_entrance.set_value(fail({.kind = ErrorKind::Network,
                                   .code = code,
                                   .serverText = u"%1: %2 (%3)"_s.arg(proxy, reason, m_server.toString())}));
        quit();
    };
    connect(&remote, &QTcpSocket::errorOccurred, &context,
            [&](QAbstractSocket::SocketError error) { refuse(tunnelErrorCode(error), remote.errorString()); });
    connect(&remote, &QTcpSocket::connected, &context, [&] {
        if (hasReported || !listener.listen(QHostAddress::LocalHost))
            return refuse(ErrorCode::Proxy, listener.errorString());
        remote.setSocketOption(QAbstractSocket::KeepAliveOption, 1);
        unused.start(unusedTunnelLifetime);
        hasReported = true;
        m_entrance.set_value(HostPort{listener.serverAddress().toString(), listener.serverPort()});
    });
    connect(&unused, &QTimer::timeout, &context, [this] { quit(); });
    // The port stays bound, so that no other process can pose as the tunnel.
    connect(&listener, &QTcpServer::pendingConnectionAvailable, &context, [&] {
        if (client != nullptr) {
            delete listener.nextPendingConnection();
            return;
        }
        client = listener.nextPendingConnection();
        unused.stop();
        connect(client, &QTcpSocket::disconnected, &context, [this] { quit(); });
        forwardSocket(client, &remote, &context);
        forwardSocket(&remote, client, &context);
    });
    listener.setProxy(QNetworkProxy::NoProxy);
    remote.setProxy(m_proxy);
    remote.connectToHost(m_server.host, m_server.port);
    exec();
}

} // namespace dlo
