// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/sockets.h"

#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

namespace dlo::platform {

std::shared_ptr<const timeval> toTimeval(std::chrono::microseconds time)
{
    return std::make_shared<timeval>(
        timeval{.tv_sec = long(time.count() / 1'000'000), .tv_usec = long(time.count() % 1'000'000)});
}

std::expected<QStringList, QString> lookUpHost(const QString &host)
{
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo *found = nullptr;
    if (const int code = ::getaddrinfo(host.toUtf8().constData(), nullptr, &hints, &found))
        return std::unexpected(QString::fromLocal8Bit(::gai_strerror(code)));
    QStringList addresses;
    for (const addrinfo *each = found; each != nullptr; each = each->ai_next) {
        std::array<char, NI_MAXHOST> text{};
        ::getnameinfo(each->ai_addr, each->ai_addrlen, text.data(), NI_MAXHOST, nullptr, 0, NI_NUMERICHOST);
        addresses << QString::fromLatin1(text.data());
    }
    ::freeaddrinfo(found);
    return addresses;
}

int makeAddressInfo(const QString &ip, quint16 port, addrinfo **result)
{
    if (ip.isEmpty())
        return EAI_FAIL;
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    hints.ai_flags = AI_NUMERICHOST;
    return ::getaddrinfo(ip.toLatin1().constData(), QByteArray::number(port).constData(), &hints, result);
}

void freeAddressInfo(addrinfo *info)
{
    ::freeaddrinfo(info);
}

void requestRootCertificate(QByteArrayView) { }

SocketWatch::SocketWatch()
{
    if (::pipe(m_pipe.data()) != 0)
        return; // wait() then polls
    for (const int end : m_pipe) {
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
        ::fcntl(end, F_SETFL, O_NONBLOCK);
    }
}

SocketWatch::~SocketWatch()
{
    for (const int descriptor : {m_pipe[0], m_pipe[1], m_socket}) {
        if (descriptor >= 0)
            ::close(descriptor);
    }
}

void SocketWatch::watch(int socket)
{
    const std::scoped_lock lock(m_mutex);
    if (m_socket >= 0)
        ::close(m_socket);
    m_socket = socket < 0 ? -1 : ::fcntl(socket, F_DUPFD_CLOEXEC, 0);
}

void SocketWatch::wait(std::chrono::milliseconds timeout)
{
    constexpr int withoutPipeMs = 10;
    std::array<pollfd, 2> sources{
        {{.fd = m_pipe[0], .events = POLLIN, .revents = 0}, {.fd = m_socket, .events = POLLIN, .revents = 0}}};
    ::poll(sources.data(), sources.size(), m_pipe[0] < 0 ? withoutPipeMs : int(timeout.count()));
    if (sources[0].revents != 0) {
        std::array<char, 256> bytes{};
        [[maybe_unused]] const auto count = ::read(m_pipe[0], bytes.data(), bytes.size());
    }
}

void SocketWatch::wake()
{
    const char byte = 1;
    [[maybe_unused]] const auto written = ::write(m_pipe[1], &byte, 1);
}

void SocketWatch::cut()
{
    const std::scoped_lock lock(m_mutex);
    if (m_socket >= 0)
        ::shutdown(m_socket, SHUT_RDWR);
}

} // namespace dlo::platform
