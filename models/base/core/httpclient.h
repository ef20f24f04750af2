// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpmessage.h"
#include "base/core/proxysettings.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QList>
#include <QObject>
#include <QSslCertificate>
#include <QSslKey>

#include <memory>

namespace dlo {

class RequestThrottle;

//! How a connection is secured and routed. The default is the system's trust store, full verification and the system's
//! proxy; there is no "ignore errors".
struct TlsOptions
{
    //! File with certificate authorities to trust besides the system's. Empty: none.
    QString caFile = {};
    //! The client's certificate chain, and its key unless the first file holds that too. See loadTls().
    QString clientCertificateFile = {};
    QString clientKeyFile = {};
    Secret clientKeyPassphrase = {};
    ProxyOptions proxy = {};
    Secret trustStorePassword = {}; //!< if \c caFile is a JKS or PKCS #12 store
    Secret keyStorePassword = {}; //!< if \c clientCertificateFile is one
    //! PEM text in place of the three files.
    QByteArray caPem = {};
    QByteArray clientCertificatePem = {};
    Secret clientKeyPem = {};
};

/*! The only class that sees QNetworkAccessManager and QNetworkReply.

    Thread: the one it lives in (the GUI thread; everything is asynchronous). Lifetime: an owner calls close() first in
   its destructor. close() aborts every reply; each waiting coroutine resumes *at once* with Cancelled and runs to its
   end while the owner's members still live (QCoro's own reply awaiter resumes through the event
   loop, after the owner may be gone, so it is not used here).

    Rules it keeps: idle timeouts; a body limit, checked while bytes arrive; an answer shorter than its Content-Length
   is Network (never a short body); redirects are followed for GET and HEAD only, at most 5, never from https to http,
   and secret headers, cookies and the client's certificate never go to another origin; no cookies are kept unless a
   caller sends them; TLS errors carry the reason and the certificate in Error::serverText; gzip is asked for and
   unpacked, and what is cut short in it, or has something behind it, is Network too. Only throttle() repeats
   requests, apart from repeatable() ones. QNetworkAccessManager itself re-sends a request when a kept connection turns
   out to be closed, so a request that is not idempotent has a body that Qt cannot rewind, and one of the
   WriteConnections. */
class HttpClient : public QObject
{
    Q_OBJECT
public:
    explicit HttpClient(QObject *parent = nullptr);
    ~HttpClient() override;

    //! Reads the files. Error Tls with code "tls-file" and the file's name when one cannot be read, or Rejected
    //! "bad-proxy"; then nothing has changed. Files with a password are read on a worker, and send() has their error.
    [[nodiscard]] Result<void> setTls(const TlsOptions &options);

    /*! Sends; resumes the caller with the answer (any status) or the reason why there is none.
        Codes: Network "connection-refused", "host-not-found", "connection-closed" (before an answer), "cut-short"
       (within one), "network", "proxy", "proxy-refused", "proxy-not-found", "proxy-authentication", "proxy-tunnel";
       Timeout "timeout", "proxy-timeout"; Tls "certificate" (serverText: the reasons, then whose certificate it was, a
       line each), "handshake", "redirect-to-http"; Rejected "redirect-refused", "too-many-redirects"; TooLarge
       "too-large"; Malformed "not-http", "decompression", "bad-url", "bad-header" (the last two: nothing was sent);
       Cancelled "cancelled", "closed". mayHaveHappened is false for an idempotent request, and where it is certain that
       nothing was sent. User info in the address becomes an Authorization header of the Basic scheme, unless the
       request has one. */
    QCoro::Task<Result<HttpResponse>> send(HttpRequest request);

    //! Every request passes it. The owner enables it.
    [[nodiscard]] RequestThrottle &throttle() const;

    //! Resumes with true after \a duration, with false when the client is closed meanwhile.
    QCoro::Task<bool> wait(std::chrono::milliseconds duration);

    //! Aborts everything; later calls of send() give Cancelled. May be called twice.
    void close();
    [[nodiscard]] bool isClosed() const;
    [[nodiscard]] int inFlight() const;

Q_SIGNALS:
    //! After every exchange, successful or not.
    void exchanged(const dlo::HttpExchange &exchange);
    //! From the Date header of a broker's successful response, before its caller resumes. Do not delete the client
    //! here.
    void clockSampled(const dlo::ClockSample &sample);

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace dlo
