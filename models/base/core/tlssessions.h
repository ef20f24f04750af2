// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDeadlineTimer>
#include <QHash>
#include <QSslConfiguration>
#include <QUrl>

namespace dlo {

/*! TLS sessions for the requests that get a connection of their own, so that only the first needs a full handshake.
    A resumed session inherits the first one's certificate check: use one instance for one set of TLS options. */
class TlsSessions
{
public:
    //! Makes \a tls resume the session with the origin of \a url, if there is one, and report the next.
    void offer(const QUrl &url, QSslConfiguration &tls);
    //! \a session: QSslConfiguration::sessionTicket() after a verified handshake.
    void keep(const QUrl &url, const QByteArray &session);
    //! After a failed handshake. Some servers issue tickets that they abort on, so none is offered for a while.
    void suspend(const QUrl &url);

private:
    struct Entry
    {
        QByteArray session = {}; //!< empty: suspended
        QDeadlineTimer expiry = {};
    };
    QHash<QUrl, Entry> m_entries;
};

} // namespace dlo
