// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/httpconnection.h"

#include "base/core/logging.h"

#include <QTcpServer>
#include <QThread>
#include <QTimer>

namespace dlo::practice {

//! The base of a server with a thread of its own. It makes an HttpConnection of each connection.
class HttpListener : public QTcpServer, public RequestHandler
{
    Q_OBJECT
public:
    explicit HttpListener(const HttpManners &manners)
        : m_manners(manners)
        , m_tick(this) // moves to the thread with its parent
    {
        connect(&m_tick, &QTimer::timeout, this, &HttpListener::tick);
    }

    //! Listens on loopback in \a worker, which deletes this when it ends. The port, or 0 when it is taken.
    [[nodiscard]] quint16 startIn(QThread &worker, quint16 wanted)
    {
        moveToThread(&worker);
        connect(&worker, &QThread::finished, this, &QObject::deleteLater);
        worker.start();
        quint16 port = 0;
        const auto begin = [&] {
            if (!listen(QHostAddress::LocalHost, wanted))
                return;
            port = serverPort();
            prepare();
            m_tick.start(std::chrono::milliseconds(50));
        };
        // Seeding and binding take milliseconds; the caller needs the answer, and the thread does nothing else yet.
        QMetaObject::invokeMethod(this, begin, Qt::BlockingQueuedConnection);
        if (port == 0) {
            qCWarning(lcPractice) << "cannot listen on port" << wanted;
            worker.quit();
            worker.wait();
        }
        return port;
    }

    //! Closes every connection without an answer, as a broker does that dies (observed, section W).
    void dropAll()
    {
        for (HttpConnection *connection : findChildren<HttpConnection *>(Qt::FindDirectChildrenOnly))
            connection->drop();
    }

protected:
    virtual void prepare() { } //!< once the port is known
    virtual void tick() = 0;
    void incomingConnection(qintptr descriptor) override { new HttpConnection(descriptor, this, m_manners, this); }

private:
    HttpManners m_manners;
    QTimer m_tick;
};

} // namespace dlo::practice
