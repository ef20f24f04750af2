// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/writeconnections.h"

#include "base/core/accessmanager.h"

#include <QNetworkReply>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::chrono::seconds longestIdleTime{1};
//! Far below any server's idle timeout, because a write on such a connection cannot be repeated.
constexpr std::chrono::milliseconds longestTimeAhead{150};
constexpr std::chrono::seconds longestHandshake{10};

HttpHeaders::value_type keepAliveHeader()
{
    return {"Connection"_ba, "keep-alive"_ba};
}

} // namespace

HttpRequest repeatable(HttpRequest write)
{
    write.headers.push_back(keepAliveHeader());
    return write;
}

HttpRequest unrepeatable(HttpRequest write)
{
    std::erase(write.headers, keepAliveHeader());
    return write;
}

bool isRepeatable(const HttpRequest &write)
{
    return std::ranges::contains(write.headers, keepAliveHeader());
}

WriteConnections::WriteConnections(QObject *parent)
    : QObject(parent)
{
    m_timer.setInterval(longestIdleTime);
    m_timer.callOnTimeout(this, [this] {
        closeExpired();
        if (m_waiting.empty())
            m_timer.stop();
    });
}

WriteConnections::Connection WriteConnections::take(const HttpRequest &write, const QNetworkProxy &proxy)
{
    closeExpired();
    Connection taken{.origin = originOf(write.url), .proxy = proxy};
    const bool takesUsed = isRepeatable(write);
    const auto found = std::ranges::find_if(m_waiting, [&](const Connection &each) {
        return (takesUsed || each.state != Connection::State::Used) && each.origin == taken.origin
            && each.proxy == proxy;
    });
    if (found == m_waiting.end()) {
        taken.manager = makeAccessManager(proxy, this).release();
    } else {
        taken = std::move(*found);
        m_waiting.erase(found);
    }
    taken.followsWrite = !std::exchange(m_lastWrite, QDeadlineTimer(longestTimeAhead)).hasExpired();
    return taken;
}

void WriteConnections::giveBack(Connection connection, const HttpRequest &write, const QNetworkRequest &sent,
                                const HttpResponse &response)
{
    m_lastWrite.setRemainingTime(longestTimeAhead);
    const bool isClosed = response.header("connection").toLower().contains("close");
    if (!isClosed && isRepeatable(write))
        return keep(std::move(connection), Connection::State::Used);
    // A silent connection could block a small webhook receiver.
    if (m_isRetired || !connection.followsWrite || write.component != Component::Broker)
        return connection.manager->deleteLater();
    if (!isClosed) // Qt would take the old connection for the new one
        std::exchange(connection.manager, makeAccessManager(connection.proxy, this).release())->deleteLater();
    openAhead(std::move(connection), sent);
}

//! As QNetworkAccessManager::connectToHost() does, which has no reply that tells when the connection is open.
void WriteConnections::openAhead(Connection connection, QNetworkRequest request)
{
    QUrl url = originOf(request.url());
    url.setScheme("preconnect-"_L1 + url.scheme());
    request.setUrl(url);
    request.setHeaders({});
    request.setTransferTimeout(longestHandshake);
    QNetworkReply *reply = connection.manager->get(request);
    connect(reply, &QNetworkReply::finished, this, [this, reply, connection = std::move(connection)] {
        reply->deleteLater();
        if (reply->error() == QNetworkReply::NoError)
            keep(connection, Connection::State::OpenedAhead);
        else
            connection.manager->deleteLater();
    });
}

void WriteConnections::keep(Connection connection, Connection::State state)
{
    if (m_isRetired)
        return connection.manager->deleteLater();
    connection.state = state;
    connection.expiry.setRemainingTime(state == Connection::State::Used ? longestIdleTime : longestTimeAhead);
    m_waiting.push_back(std::move(connection));
    if (!m_timer.isActive())
        m_timer.start();
}

void WriteConnections::closeExpired()
{
    std::erase_if(m_waiting, [this](const Connection &each) {
        const bool isOver = m_isRetired || each.expiry.hasExpired();
        if (isOver)
            each.manager->deleteLater();
        return isOver;
    });
}

void WriteConnections::retire()
{
    m_isRetired = true;
    closeExpired();
}

} // namespace dlo
