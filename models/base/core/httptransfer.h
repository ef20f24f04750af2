// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpmessage.h"
#include "base/core/inflate.h"
#include "base/core/networkerror.h"
#include "base/core/redactor.h"
#include "base/core/result.h"
#include "base/core/wakeup.h"
#include "base/core/writeconnections.h"

#include <QCoroTask>
#include <QElapsedTimer>
#include <QNetworkRequest>
#include <QObject>
#include <QPointer>
#include <QSslConfiguration>
#include <QSslError>
#include <QTimer>

#include <memory>
#include <optional>

class QNetworkAccessManager;
class QNetworkReply;

namespace dlo {

class AddressMap;
class UploadDevice;

/*! One request on the wire and its answer (a redirect is the next transfer's business). It ends exactly once: by the
   answer, an error, the idle timeout, the body limit or cancel(), and then emits ended() at once. Held by
    shared pointers: whoever handles ended() may let go of it. */
class HttpTransfer final : public QObject, public std::enable_shared_from_this<HttpTransfer>
{
    Q_OBJECT
public:
    //! \a request.url has no user info. \a id: of the exchange.
    HttpTransfer(HttpRequest request, quint64 id);
    ~HttpTransfer() override;

    //! Sends through \a manager, which was made for \a proxy. May end at once. The timeout has been running since
    //! construction.
    void start(QNetworkAccessManager &manager, const std::optional<QSslConfiguration> &tls, const QNetworkProxy &proxy,
               const AddressMap &map);
    void setConnectionState(WriteConnections::Connection::State state) { m_connection = state; } //!< before start()
    //! Instead of start(): ends as if \a proxy had rejected its login.
    void rejectLogin(const QNetworkProxy &proxy);
    void cancel();

    [[nodiscard]] const HttpRequest &request() const { return m_request; }
    [[nodiscard]] bool hasEnded() const { return m_finished; }
    //! After the end.
    [[nodiscard]] bool isLoginRejected() const { return m_loginRejected; }
    //! After the end: the server has closed a used connection without a response, as it may at any moment.
    [[nodiscard]] bool isWorthRepeating() const;
    [[nodiscard]] const QNetworkRequest &sentRequest() const { return m_sentRequest; }
    //! After a response: the TLS session, if the configuration asked for it.
    [[nodiscard]] const QByteArray &tlsSession() const { return m_tlsSession; }

    //! Open after ended() was handled: \c co_await transfer->done().
    Wakeup &done() { return m_done; }
    [[nodiscard]] const Result<HttpResponse> &result() const { return m_result; }
    //! Once, after the end.
    Result<HttpResponse> takeResult() { return std::move(m_result); }
    //! What happened, without secrets; after the end.
    [[nodiscard]] const HttpExchange &exchange() const { return m_exchange; }
    //! Before takeResult(). Nothing for an error or a cached response, which a proxy may have dated.
    [[nodiscard]] std::optional<ClockSample> clockSample() const;

Q_SIGNALS:
    //! Directly before ended(), whose handler resumes the caller.
    void ending();
    void ended();

private:
    void useProxy(const QNetworkProxy &proxy);
    void restartTimeout();
    QNetworkRequest networkRequest(const std::optional<QSslConfiguration> &tls) const;
    void sendThrough(QNetworkAccessManager &manager, const QNetworkRequest &request);
    void readHeaders();
    void readCoding();
    void readBody();
    //! Ends the transfer when the whole body is unpacked.
    QCoro::Task<> unpack(ZlibForm form);
    void refuseCertificate(const QList<QSslError> &errors);
    void stop(ErrorKind reason);
    void finish();
    void conclude();
    void release();

    [[nodiscard]] Result<HttpResponse> evaluate();
    [[nodiscard]] bool isBodyless() const;
    [[nodiscard]] bool proxyWantsLogin(int status) const;
    [[nodiscard]] bool mayBeSent() const;
    [[nodiscard]] Error failed(int status) const;
    [[nodiscard]] Error stopped(ErrorKind reason, int status) const;
    [[nodiscard]] bool mayHaveHappened(bool neverSent) const;
    void describe();

    HttpRequest m_request;
    Redactor m_redactor;
    QNetworkRequest m_sentRequest;
    WriteConnections::Connection::State m_connection = WriteConnections::Connection::State::New;
    QPointer<QNetworkReply> m_reply;
    QPointer<UploadDevice> m_upload;
    ProxyRoute m_route = ProxyRoute::Direct;
    QString m_proxyName;
    QUrl m_target; //!< the URL after the address map
    QString m_mapping; //!< for error texts; empty if the address is not mapped
    bool m_sent = false;
    bool m_encrypted = false;
    bool m_proxyChallenged = false;
    bool m_loginRejected = false;
    QByteArray m_tlsSession;
    QTimer m_limit;
    QElapsedTimer m_elapsed;
    QByteArray m_body;
    //! Body bytes that came in, before anything was unpacked.
    qint64 m_received = 0;
    std::optional<ZlibForm> m_packing; //!< while m_body is packed
    std::optional<ErrorKind> m_stopReason;
    QString m_stopWords;
    QString m_tlsRefusal;
    bool m_finished = false;
    Result<HttpResponse> m_result = fail({.kind = ErrorKind::Cancelled});
    HttpExchange m_exchange;
    Wakeup m_done;
};

} // namespace dlo
