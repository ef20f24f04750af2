// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpmessage.h"

#include <QDeadlineTimer>
#include <QNetworkProxy>
#include <QNetworkRequest>
#include <QObject>
#include <QTimer>

#include <vector>

class QNetworkAccessManager;

namespace dlo {

/*! Marks a write that does no harm if it arrives twice, and that succeeds the second time only if the result is the
   same. It may use a connection again. If the server has closed that one meanwhile, HttpClient sends it once more. */
[[nodiscard]] HttpRequest repeatable(HttpRequest write);
[[nodiscard]] HttpRequest unrepeatable(HttpRequest write);
[[nodiscard]] bool isRepeatable(const HttpRequest &write);

/*! The connections for requests that are not idempotent. Each has a manager of its own, because Qt does not say which
    of a manager's connections a request gets.

    A server may close a connection that has served a request at any moment, which leaves the outcome of the next one
    unknown. Only a repeatable() write gets such a connection. While other writes follow each other closely, theirs are
    opened ahead. No connection waits for longer than the shortest idle timeout that servers have. */
class WriteConnections : public QObject
{
public:
    struct Connection
    {
        enum class State : std::uint8_t
        {
            New,
            OpenedAhead,
            Used
        };
        QNetworkAccessManager *manager = nullptr; //!< a child of the pool
        QUrl origin = {};
        QNetworkProxy proxy = {};
        State state = State::New;
        bool followsWrite = false; //!< so another is likely to follow
        QDeadlineTimer expiry = {};
    };

    explicit WriteConnections(QObject *parent);

    [[nodiscard]] Connection take(const HttpRequest &write, const QNetworkProxy &proxy);
    //! After \a response to \a write, which Qt got as \a sent.
    void giveBack(Connection connection, const HttpRequest &write, const QNetworkRequest &sent,
                  const HttpResponse &response);
    //! Closes the waiting connections, and keeps none from now on.
    void retire();

private:
    void openAhead(Connection connection, QNetworkRequest request);
    void keep(Connection connection, Connection::State state);
    void closeExpired();

    std::vector<Connection> m_waiting; //!< the oldest first
    QDeadlineTimer m_lastWrite;
    QTimer m_timer;
    bool m_isRetired = false;
};

} // namespace dlo
