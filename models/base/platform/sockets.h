// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayView>
#include <QStringList>

#include <array>
#include <chrono>
#include <expected>
#include <memory>
#include <mutex>

struct addrinfo;
struct timeval;

namespace dlo::platform {

//! For libraries that take a timeval, which only system headers define.
[[nodiscard]] std::shared_ptr<const timeval> toTimeval(std::chrono::microseconds time);

//! The IP addresses of \a host, at least one, or the system's reason. Blocks.
[[nodiscard]] std::expected<QStringList, QString> lookUpHost(const QString &host);
//! For libraries that take a replacement for getaddrinfo(), with its return value. Fails unless \a ip is an IP address.
[[nodiscard]] int makeAddressInfo(const QString &ip, quint16 port, addrinfo **result);
void freeAddressInfo(addrinfo *info);

/*! Windows adds a public CA to its store only when it first meets it. This shows it the rejected certificate \a der,
   so that the next connection finds the CA. It grants no trust by itself. May block for seconds. */
void requestRootCertificate(QByteArrayView der);

//! Lets one thread sleep on a socket that a blocking library owns, and other threads wake it or cut the connection.
class SocketWatch
{
public:
    SocketWatch();
    ~SocketWatch();
    Q_DISABLE_COPY_MOVE(SocketWatch)

    //! Keeps a duplicate of \a socket, so that cut() cannot hit a reused descriptor. -1: none. The sleeping thread.
    void watch(int socket);
    //! Until the socket is readable, wake() was called or \a timeout has passed. Negative: no timeout.
    void wait(std::chrono::milliseconds timeout);
    void wake();
    //! Makes blocked and later writes fail. On Linux, what was already received can still be read.
    void cut();

private:
    std::mutex m_mutex;
    std::array<int, 2> m_pipe{-1, -1};
    int m_socket = -1;
};

} // namespace dlo::platform
