// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QTcpServer>
#include <QTcpSocket>
#include <QUrl>
#include <QtEndian>

#include <memory>

namespace dlo::test {

//! A forward proxy on loopback for plain HTTP, CONNECT and SOCKS5. It connects to 127.0.0.1 only.
class LoopbackProxy : public QObject
{
public:
    enum class Behaviour : std::uint8_t
    {
        Serve,
        Deny, //!< 403, or SOCKS5 "not allowed"
        Close,
        Silent
    };

    //! \a login: "user:password". Empty: none is required.
    explicit LoopbackProxy(QByteArray login = {})
        : m_login(std::move(login))
    {
        if (!m_server.listen(QHostAddress::LocalHost))
            qFatal("The proxy cannot listen");
        connect(&m_server, &QTcpServer::newConnection, this, [this] {
            while (QTcpSocket *client = m_server.nextPendingConnection())
                connect(client, &QIODevice::readyRead, this,
                        [this, peer = std::make_shared<Peer>(client)] { read(*peer); });
        });
    }

    //! \a prefix: "http://", "socks5://ann@" and so on.
    [[nodiscard]] QString setting(const char *prefix = "http://") const
    {
        return QString::fromLatin1(prefix) + QLatin1StringView("127.0.0.1:") + QString::number(m_server.serverPort());
    }

    void dropConnections() { qDeleteAll(m_server.findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly)); }

    QHash<quint16, quint16> redirects; //!< from the port that a client asks for to the one that it gets
    Behaviour behaviour = Behaviour::Serve;
    int passed = 0; //!< tunnels and plain requests
    int rejectedLogins = 0; //!< wrong ones, not missing ones

private:
    enum class Stage : std::uint8_t
    {
        Start,
        SocksLogin,
        SocksRequest,
        Relay
    };
    struct Peer
    {
        QTcpSocket *client = nullptr;
        Stage stage = Stage::Start;
        QByteArray input = {};
        QTcpSocket *target = nullptr;
    };

    void read(Peer &peer)
    {
        peer.input += peer.client->readAll();
        if (behaviour == Behaviour::Close)
            return peer.client->close();
        if (behaviour == Behaviour::Silent || peer.input.isEmpty())
            return;
        if (peer.stage == Stage::Relay)
            peer.target->write(std::exchange(peer.input, {}));
        else if (peer.stage != Stage::Start || peer.input.front() == 5)
            readSocks(peer);
        else if (peer.input.contains("\r\n\r\n"))
            readHttp(peer);
    }

    void readHttp(Peer &peer)
    {
        const QByteArray input = std::exchange(peer.input, {});
        const qsizetype end = input.indexOf("\r\n\r\n");
        QByteArrayList lines = input.first(end).replace("\r", "").split('\n');
        const QByteArrayList start = lines.takeFirst().split(' ');
        QByteArray login;
        lines.removeIf([&login](const QByteArray &line) {
            if (line.toLower().startsWith("proxy-authorization: basic "))
                login = QByteArray::fromBase64(line.split(' ').constLast());
            return line.toLower().startsWith("proxy-");
        });
        if (login != m_login) {
            rejectedLogins += login.isEmpty() ? 0 : 1;
            peer.client->write("HTTP/1.1 407 Proxy Authentication Required\r\n"
                               "Proxy-Authenticate: Basic realm=test\r\nContent-Length: 0\r\n\r\n");
        } else if (behaviour == Behaviour::Deny) {
            peer.client->write("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
        } else if (start.value(0) == "CONNECT") {
            relay(peer, start.value(1).split(':').constLast().toUShort());
            peer.client->write("HTTP/1.1 200 OK\r\n\r\n");
        } else {
            // One request for each connection, so that every request passes this function.
            const QUrl url = QUrl::fromEncoded(start.value(1));
            relay(peer, quint16(url.port()));
            peer.target->write(start.value(0) + ' ' + url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority)
                               + " HTTP/1.1\r\n" + lines.join("\r\n").replace("Keep-Alive", "close")
                               + input.sliced(end));
        }
    }

    //! RFC 1928 and 1929. Each message arrives whole on loopback.
    void readSocks(Peer &peer)
    {
        const QByteArray input = std::exchange(peer.input, {});
        if (peer.stage == Stage::Start) {
            const bool asks = !m_login.isEmpty();
            const bool offered = input.sliced(2).contains(asks ? '\2' : '\0');
            const char *method = asks ? "0502" : "0500";
            peer.client->write(QByteArray::fromHex(offered ? method : "05ff"));
            peer.stage = asks ? Stage::SocksLogin : Stage::SocksRequest;
        } else if (peer.stage == Stage::SocksLogin) {
            const int userSize = quint8(input.at(1));
            const bool right = input.mid(2, userSize) + ':' + input.mid(3 + userSize) == m_login;
            rejectedLogins += right ? 0 : 1;
            peer.client->write(QByteArray::fromHex(right ? "0100" : "0101"));
            peer.stage = right ? Stage::SocksRequest : Stage::Start;
        } else if (behaviour == Behaviour::Deny) {
            peer.client->write(QByteArray::fromHex("05020001000000000000"));
        } else {
            relay(peer, qFromBigEndian<quint16>(input.last(2).constData()));
            peer.client->write(QByteArray::fromHex("050000017f0000010001"));
        }
    }

    void relay(Peer &peer, quint16 port)
    {
        ++passed;
        peer.stage = Stage::Relay;
        QTcpSocket *client = peer.client;
        auto *target = peer.target = new QTcpSocket(client);
        connect(target, &QIODevice::readyRead, this, [client, target] { client->write(target->readAll()); });
        connect(target, &QTcpSocket::errorOccurred, client, &QTcpSocket::disconnectFromHost);
        target->connectToHost(QHostAddress::LocalHost, redirects.value(port, port));
    }

    QByteArray m_login;
    QTcpServer m_server;
};

} // namespace dlo::test
