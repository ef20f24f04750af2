// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/sockets.h"

#include "base/platform/windows/win32.h"

#include <wincrypt.h>
#include <winsock2.h>
#include <ws2tcpip.h>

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
        return std::unexpected(qt_error_string(code));
    QStringList addresses;
    for (const addrinfo *each = found; each != nullptr; each = each->ai_next) {
        std::array<char, NI_MAXHOST> text{};
        ::getnameinfo(each->ai_addr, socklen_t(each->ai_addrlen), text.data(), NI_MAXHOST, nullptr, 0, NI_NUMERICHOST);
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

void requestRootCertificate(QByteArrayView der)
{
    const CERT_CONTEXT *certificate = CertCreateCertificateContext(
        X509_ASN_ENCODING, reinterpret_cast<const BYTE *>(der.data()), DWORD(der.size()));
    if (certificate == nullptr)
        return;
    CERT_CHAIN_PARA parameters{};
    parameters.cbSize = sizeof(parameters);
    const CERT_CHAIN_CONTEXT *chain = nullptr;
    if (CertGetCertificateChain(nullptr, certificate, nullptr, nullptr, &parameters, 0, nullptr, &chain))
        CertFreeCertificateChain(chain);
    CertFreeCertificateContext(certificate);
}

//! Winsock cannot wait for a pipe, so both of its ends are one loopback socket that is connected to itself.
SocketWatch::SocketWatch()
{
    WSADATA version{};
    WSAStartup(MAKEWORD(2, 2), &version);
    const SOCKET loop
        = WSASocketW(AF_INET, SOCK_DGRAM, 0, nullptr, 0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
    sockaddr_in loopback{};
    loopback.sin_family = AF_INET;
    loopback.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto *address = reinterpret_cast<sockaddr *>(&loopback);
    int size = sizeof(loopback);
    u_long nonBlocking = 1;
    if (::bind(loop, address, size) == 0 && ::getsockname(loop, address, &size) == 0
        && ::connect(loop, address, size) == 0 && ::ioctlsocket(loop, long(FIONBIO), &nonBlocking) == 0)
        m_pipe.fill(int(loop));
    else
        ::closesocket(loop); // wait() then polls
}

SocketWatch::~SocketWatch()
{
    for (const int socket : {m_pipe[0], m_socket}) {
        if (socket >= 0)
            ::closesocket(SOCKET(socket));
    }
    WSACleanup();
}

void SocketWatch::watch(int socket)
{
    const std::scoped_lock lock(m_mutex);
    if (m_socket >= 0)
        ::closesocket(SOCKET(m_socket));
    m_socket = -1;
    WSAPROTOCOL_INFOW shared{};
    if (socket < 0 || WSADuplicateSocketW(SOCKET(socket), GetCurrentProcessId(), &shared) != 0)
        return;
    m_socket
        = int(WSASocketW(FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, &shared, 0, WSA_FLAG_OVERLAPPED));
    // A child process would keep the connection open, and with it the messages that it holds.
    for (const int each : {socket, m_socket})
        SetHandleInformation(reinterpret_cast<HANDLE>(SOCKET(each)), HANDLE_FLAG_INHERIT, 0);
}

void SocketWatch::wait(std::chrono::milliseconds timeout)
{
    constexpr DWORD pollingMs = 10;
    std::array<WSAPOLLFD, 2> sources{{{SOCKET(m_pipe[0]), POLLRDNORM, 0}, {SOCKET(m_socket), POLLRDNORM, 0}}};
    if (m_pipe[0] < 0 || WSAPoll(sources.data(), m_socket < 0 ? 1 : 2, int(timeout.count())) == SOCKET_ERROR)
        Sleep(pollingMs);
    for (char byte = 0; sources[0].revents != 0 && ::recv(SOCKET(m_pipe[0]), &byte, 1, 0) > 0;) { }
}

void SocketWatch::wake()
{
    const char byte = 1;
    ::send(SOCKET(m_pipe[1]), &byte, 1, 0);
}

void SocketWatch::cut()
{
    const std::scoped_lock lock(m_mutex);
    if (m_socket < 0)
        return;
    ::shutdown(SOCKET(m_socket), SD_BOTH);
    CancelIoEx(reinterpret_cast<HANDLE>(SOCKET(m_socket)), nullptr); // shutdown() does not end a pending select()
    wake();
}

} // namespace dlo::platform
