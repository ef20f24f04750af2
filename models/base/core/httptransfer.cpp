// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/httptransfer.h"

#include "base/core/accessmanager.h"
#include "base/core/addressmap.h"
#include "base/core/logging.h"
#include "base/core/networkerror.h"
#include "base/core/job.h"
#include "base/core/tlsfiles.h"
#include "base/core/uploaddevice.h"
#include "base/core/errorcode.h"

#include <QLocale>
#include <QHttp1Configuration>
#include <QHttpHeaders>
#include <QNetworkAccessManager>
#include <QNetworkReply>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

// What QNetworkReply may hold back until it is read; then it stops reading from the network.
constexpr qint64 replyBuffer = qint64(4) * 1024 * 1024;
// Room behind the body, so that the read that finds its end does not move it.
constexpr qint64 spare = 64;
constexpr qint64 readStep = qint64(64) * 1024;
// A packed body can grow a thousandfold, so a larger one is unpacked on a worker.
constexpr qsizetype largestPackedOnThisThread = qsizetype(8) * 1024;

int statusOf(const QNetworkReply &reply)
{
    return reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
}

HttpHeaders headersOf(const QNetworkReply &reply)
{
    const QHttpHeaders &fields = reply.headers();
    HttpHeaders headers;
    headers.reserve(size_t(fields.size()));
    for (qsizetype i = 0; i < fields.size(); ++i) {
        const QLatin1StringView name = fields.nameAt(i);
        headers.emplace_back(QByteArray(name.data(), name.size()), fields.valueAt(i).toByteArray());
    }
    return headers;
}

//! Errors that Qt reports only while it connects. SOCKS errors have no code, but name the protocol in every language.
bool isConnectFailure(QNetworkReply::NetworkError error, const QString &text)
{
    return error == QNetworkReply::ConnectionRefusedError || error == QNetworkReply::HostNotFoundError
        || error == QNetworkReply::ProxyConnectionRefusedError || error == QNetworkReply::ProxyNotFoundError
        || (error == QNetworkReply::UnknownNetworkError && text.contains("SOCKSv5"_L1));
}

//! "> 8 MiB": needs no translation.
QString overLimit(qint64 limit)
{
    return u"> "_s + QLocale::c().formattedDataSize(limit, 0);
}

} // namespace

HttpTransfer::HttpTransfer(HttpRequest request, quint64 id)
    : m_request(std::move(request))
    , m_redactor(m_request)
{
    m_exchange.id = id;
    m_limit.setSingleShot(true);
    connect(&m_limit, &QTimer::timeout, this, [this] { stop(ErrorKind::Timeout); });
    m_exchange.startedAt = QDateTime::currentDateTimeUtc();
    m_elapsed.start();
    restartTimeout();
}

HttpTransfer::~HttpTransfer()
{
    release();
}

void HttpTransfer::start(QNetworkAccessManager &manager, const std::optional<QSslConfiguration> &tls,
                         const QNetworkProxy &proxy, const AddressMap &map)
{
    m_target = map.target(m_request.url);
    if (m_target != m_request.url)
        m_mapping = map.describe(HostPort::of(m_request.url));
    useProxy(proxy);
    if (!m_request.idempotent) // the manager is ours alone
        connect(&manager, &QNetworkAccessManager::proxyAuthenticationRequired, this,
                [this] { m_proxyChallenged = true; });
    restartTimeout();
    m_encrypted = m_connection != WriteConnections::Connection::State::New;
    m_sentRequest = networkRequest(tls);
    sendThrough(manager, m_sentRequest);
    if (m_request.idempotent) // for a write, readHeaders() decides: a limit costs further signals between threads
        m_reply->setReadBufferSize(replyBuffer);
    connect(m_reply, &QNetworkReply::requestSent, this, [this] {
        m_sent = true;
        restartTimeout();
    });
    connect(m_reply, &QNetworkReply::encrypted, this, [this] { m_encrypted = true; });
    connect(m_reply, &QNetworkReply::uploadProgress, this, &HttpTransfer::restartTimeout);
    connect(m_reply, &QNetworkReply::metaDataChanged, this, &HttpTransfer::readHeaders);
    connect(m_reply, &QNetworkReply::readyRead, this, &HttpTransfer::readBody);
    connect(m_reply, &QNetworkReply::sslErrors, this, &HttpTransfer::refuseCertificate);
    connect(m_reply, &QNetworkReply::finished, this, &HttpTransfer::finish);
    if (m_reply->isFinished())
        finish();
}

void HttpTransfer::useProxy(const QNetworkProxy &proxy)
{
    m_route = routeOf(proxy, m_request.url);
    m_proxyName = proxy.hostName() + u':' + QString::number(proxy.port());
    if (m_route != ProxyRoute::Forwarded || proxy.user().isEmpty())
        return;
    // Up front: Qt would wait for a 407 and then send the request a second time.
    const QByteArray login = (proxy.user() + u':' + proxy.password()).toUtf8();
    m_request.secretHeaders.emplace_back("Proxy-Authorization", Secret("Basic " + login.toBase64()));
    m_redactor = Redactor(m_request);
}

void HttpTransfer::restartTimeout()
{
    if (!m_finished)
        m_limit.start(m_request.timeout);
}

void HttpTransfer::rejectLogin(const QNetworkProxy &proxy)
{
    useProxy(proxy);
    m_loginRejected = true;
    finish();
}

bool HttpTransfer::isWorthRepeating() const
{
    return m_connection == WriteConnections::Connection::State::Used && m_exchange.error
        && m_exchange.error->code == u"connection-closed"_s;
}

void HttpTransfer::cancel()
{
    stop(ErrorKind::Cancelled);
}

QNetworkRequest HttpTransfer::networkRequest(const std::optional<QSslConfiguration> &tls) const
{
    QNetworkRequest request(m_target);
    if (tls)
        request.setSslConfiguration(*tls);
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    request.setAttribute(QNetworkRequest::HttpPipeliningAllowedAttribute, false);
    request.setAttribute(QNetworkRequest::CacheLoadControlAttribute, QNetworkRequest::AlwaysNetwork);
    request.setAttribute(QNetworkRequest::CacheSaveControlAttribute, false);
    request.setAttribute(QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::Manual);
    request.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    request.setAttribute(QNetworkRequest::AuthenticationReuseAttribute, QNetworkRequest::Manual);

    QHttp1Configuration http1;
    http1.setNumberOfConnectionsPerHost(m_request.connections);
    request.setHttp1Configuration(http1);

    QHttpHeaders headers;
    if (m_target != m_request.url) {
        request.setPeerVerifyName(m_request.url.host()); // Qt sends it as SNI too
        headers.append(QHttpHeaders::WellKnownHeader::Host, m_request.url.authority(QUrl::FullyEncoded));
    }
    headers.append(QHttpHeaders::WellKnownHeader::UserAgent, "DeadLetterOffice/" DLO_VERSION);
    // Without this Qt tells the language of the desktop; it cannot be told to leave the field out.
    headers.append(QHttpHeaders::WellKnownHeader::AcceptLanguage, "*");
    // Given by us, so that Qt leaves the body as it is: what Qt unpacks itself it takes for whole when it is cut short.
    headers.append(QHttpHeaders::WellKnownHeader::AcceptEncoding, "gzip");
    if (!m_request.idempotent)
        headers.append(QHttpHeaders::WellKnownHeader::Connection, "close");
    for (const auto &[name, value] : m_request.headers)
        headers.removeAll(name);
    for (const auto &[name, value] : m_request.headers)
        headers.append(name, value);
    for (const auto &[name, value] : m_request.secretHeaders)
        headers.append(name, value.reveal());
    request.setHeaders(std::move(headers));
    return request;
}

void HttpTransfer::sendThrough(QNetworkAccessManager &manager, const QNetworkRequest &request)
{
    const bool hasBody = !m_request.body.isEmpty() || !m_request.secretBody.isEmpty();
    if (m_request.idempotent && !hasBody && m_request.verb == "GET") {
        m_reply = manager.get(request);
    } else if (m_request.verb == "HEAD") {
        m_reply = manager.head(request);
    } else {
        const auto repeat = m_request.idempotent ? UploadDevice::Repeat::Allowed : UploadDevice::Repeat::Never;
        auto upload = std::make_unique<UploadDevice>(m_request.body, m_request.secretBody, repeat);
        m_reply = manager.sendCustomRequest(request, m_request.verb, upload.get());
        m_upload = upload.get();
        upload.release()->setParent(m_reply);
    }
}

void HttpTransfer::readHeaders()
{
    const auto keep = shared_from_this();
    m_sent = true;
    restartTimeout();
    const QByteArray length = m_reply->headers().combinedValue(QHttpHeaders::WellKnownHeader::ContentLength);
    const qint64 announced = m_request.verb == "HEAD" ? 0 : length.toLongLong();
    if (!m_request.idempotent && (length.isEmpty() || announced > replyBuffer))
        m_reply->setReadBufferSize(replyBuffer);
    if (announced > m_request.maxBody)
        stop(ErrorKind::TooLarge);
    else if (announced > m_body.capacity())
        m_body.reserve(announced + spare);
    readCoding();
}

void HttpTransfer::readCoding()
{
    if (!m_reply || m_stopReason || isBodyless())
        return;
    const QByteArray coding
        = m_reply->headers().combinedValue(QHttpHeaders::WellKnownHeader::ContentEncoding).trimmed().toLower();
    if (coding == "gzip" || coding == "x-gzip") {
        m_packing = ZlibForm::Gzip;
    } else if (coding == "deflate") { // not asked for, but it can be read
        m_packing = ZlibForm::Zlib;
    } else if (!coding.isEmpty() && coding != "identity") {
        m_stopWords = u"Content-Encoding: "_s + QString::fromLatin1(coding.left(100));
        stop(ErrorKind::Malformed);
    }
}

void HttpTransfer::readBody()
{
    const auto keep = shared_from_this();
    while (m_reply && !m_stopReason) {
        // One byte more than allowed is enough to know; and what was reserved is used up before anything is moved.
        const qsizetype before = m_body.size();
        qint64 step = std::min(std::max(readStep, m_reply->bytesAvailable()), m_request.maxBody + 1 - before);
        if (m_body.capacity() > before)
            step = std::min<qint64>(step, m_body.capacity() - before);
        m_body.resizeForOverwrite(before + step);
        const qint64 got = m_reply->read(m_body.data() + before, step);
        m_body.truncate(before + std::max<qint64>(got, 0));
        if (got <= 0)
            return;
        m_received += got;
        restartTimeout();
        if (m_body.size() > m_request.maxBody)
            stop(ErrorKind::TooLarge);
    }
}

QCoro::Task<> HttpTransfer::unpack(ZlibForm form)
{
    m_limit.stop();
    const std::weak_ptr<HttpTransfer> weak = weak_from_this();
    const auto read
        = [form, limit = m_request.maxBody](const QByteArray &packed) { return inflated(packed, form, limit); };
    QThreadPool *const pool = poolFor(m_body.size(), largestPackedOnThisThread);
    Inflated plain = co_await onWorker(pool, read, std::exchange(m_body, {}));
    const auto keep = weak.lock();
    if (!keep || m_finished)
        co_return;
    m_body = std::move(plain.bytes);
    m_packing.reset();
    if (plain.end == Inflated::End::Whole)
        conclude();
    else if (plain.end == Inflated::End::OverLimit)
        stop(ErrorKind::TooLarge);
    else if (plain.end == Inflated::End::Truncated || plain.end == Inflated::End::TrailingBytes)
        stop(ErrorKind::Network);
    else
        stop(ErrorKind::Malformed);
}

void HttpTransfer::refuseCertificate(const QList<QSslError> &errors)
{
    QSslCertificate peer = m_reply->sslConfiguration().peerCertificate();
    for (const QSslError &error : errors) {
        if (peer.isNull())
            peer = error.certificate();
    }
    m_tlsRefusal = describeRefusal(errors, peer);
}

void HttpTransfer::stop(ErrorKind reason)
{
    if (m_finished || m_stopReason)
        return;
    const auto keep = shared_from_this();
    m_stopReason = reason;
    if (m_reply)
        m_reply->abort(); // emits finished
    finish();
}

void HttpTransfer::finish()
{
    if (m_finished)
        return;
    const auto keep = shared_from_this();
    readBody(); // what came together with the end; may stop(), which comes back here and finishes
    if (m_finished)
        return;
    if (m_packing && m_reply && !m_stopReason && isWholeAnswer(statusOf(*m_reply), m_reply->error()))
        unpack(*m_packing);
    else
        conclude();
}

void HttpTransfer::conclude()
{
    m_finished = true;
    m_limit.stop();
    if (m_packing) // secrets in packed bytes cannot be redacted from the preview
        m_body.clear();
    m_loginRejected = m_loginRejected || (m_reply && !m_stopReason && proxyWantsLogin(statusOf(*m_reply)));
    m_result = evaluate();
    if (!m_result)
        m_result.error().component = m_request.component;
    if (m_result && !m_request.idempotent && m_connection != WriteConnections::Connection::State::Used
        && m_request.url.scheme() == "https"_L1)
        m_tlsSession = m_reply->sslConfiguration().sessionTicket();
    describe();
    release();
    Q_EMIT ending();
    Q_EMIT ended();
}

void HttpTransfer::release()
{
    if (!m_reply)
        return;
    m_reply->disconnect(this);
    // Never at once: we may be inside one of its signals.
    m_reply->deleteLater();
    m_reply = nullptr;
}

Result<HttpResponse> HttpTransfer::evaluate()
{
    if (m_loginRejected)
        return fail({.kind = ErrorKind::Network, .code = ErrorCode::ProxyAuthentication, .serverText = m_proxyName});
    if (!m_reply)
        return fail(stopped(m_stopReason.value_or(ErrorKind::Cancelled), 0));
    const int status = statusOf(*m_reply);
    if (m_stopReason)
        return fail(stopped(*m_stopReason, status));
    if (!isWholeAnswer(status, m_reply->error()))
        return fail(failed(status));
    if (m_body.size() < readStep)
        m_body.squeeze();
    HttpResponse response{
        .status = status, .headers = headersOf(*m_reply), .body = std::move(m_body), .finalUrl = m_request.url};
    // QNetworkReply takes an early end for the end in some timings.
    if (!isBodyless() && m_received < response.header("content-length").toLongLong()) {
        m_body = std::move(response.body);
        return fail(stopped(ErrorKind::Network, status));
    }
    return response;
}

bool HttpTransfer::isBodyless() const
{
    const int status = statusOf(*m_reply);
    return m_request.verb == "HEAD" || status == 204 || status == 304
        || m_reply->headers().combinedValue(QHttpHeaders::WellKnownHeader::ContentLength) == "0";
}

bool HttpTransfer::proxyWantsLogin(int status) const
{
    const QNetworkReply::NetworkError error = m_reply->error();
    if (m_route == ProxyRoute::Tunnelled) // a 407 from inside the tunnel is the server's
        return status == 0 && error == QNetworkReply::ProxyAuthenticationRequiredError;
    // Qt answers a Negotiate challenge by resending, which UploadDevice refuses.
    return m_route == ProxyRoute::Forwarded
        && (status == 407 || error == QNetworkReply::ProxyAuthenticationRequiredError
            || (m_proxyChallenged && error == QNetworkReply::ContentReSendError));
}

//! Qt does not emit requestSent() for an empty body, so its absence alone proves nothing.
bool HttpTransfer::mayBeSent() const
{
    const bool awaitsHandshake = !m_request.idempotent && m_request.url.scheme() == "https"_L1 && !m_encrypted;
    return m_sent || (m_upload && !m_upload->certainlyUnsent() && !awaitsHandshake);
}

Error HttpTransfer::failed(int status) const
{
    // Qt wanted to send it again, which UploadDevice refuses: its "Unknown error" is about that, and says nothing.
    const bool closed = m_reply->error() == QNetworkReply::ContentReSendError;
    const QString words = closed ? u"Connection closed"_s : m_reply->errorString();
    const bool sent = m_sent || status > 0 || (mayBeSent() && !isConnectFailure(m_reply->error(), words));
    const NetworkFailure failure
        = blameProxy(failureOf(m_reply->error(), status, words), m_reply->error(), m_route, sent);
    Error error{.kind = failure.kind,
                .httpStatus = status,
                .code = failure.code,
                .serverText = m_redactor.text(words).left(Error::maxServerText),
                .mayHaveHappened = mayHaveHappened(failure.neverSent)};
    if (!m_tlsRefusal.isEmpty()) {
        error.code = u"certificate"_s;
        error.serverText = m_tlsRefusal;
    } else if (isProxyError(error)) {
        error.serverText = (m_proxyName + ": "_L1 + error.serverText).left(Error::maxServerText);
    } else if (!m_mapping.isEmpty()) {
        error.serverText = (m_mapping + ": "_L1 + error.serverText).left(Error::maxServerText);
    }
    return error;
}

Error HttpTransfer::stopped(ErrorKind reason, int status) const
{
    if (reason == ErrorKind::Timeout && m_route != ProxyRoute::Direct && !mayBeSent())
        return {.kind = reason,
                .code = ErrorCode::ProxyTimeout,
                .serverText = m_proxyName,
                .mayHaveHappened = mayHaveHappened(false)};
    QString code = u"cancelled"_s;
    if (reason == ErrorKind::Timeout)
        code = u"timeout"_s;
    else if (reason == ErrorKind::TooLarge)
        code = codeName(ErrorCode::TooLarge);
    else if (reason == ErrorKind::Malformed)
        code = codeName(ErrorCode::Decompression);
    else if (reason == ErrorKind::Network)
        code = u"cut-short"_s;
    return {.kind = reason,
            .httpStatus = status,
            .code = code,
            .serverText = reason == ErrorKind::TooLarge ? overLimit(m_request.maxBody) : m_stopWords,
            .mayHaveHappened = mayHaveHappened(false)};
}

bool HttpTransfer::mayHaveHappened(bool neverSent) const
{
    return m_reply && !m_request.idempotent && !neverSent && !(m_upload && m_upload->certainlyUnsent());
}

std::optional<ClockSample> HttpTransfer::clockSample() const
{
    if (!m_result || m_result->status / 100 != 2 || !m_result->header("age").isEmpty())
        return std::nullopt;
    return m_result->date().transform([this](qint64 time) {
        return ClockSample{time, m_exchange.startedAt.toMSecsSinceEpoch(), QDateTime::currentMSecsSinceEpoch()};
    });
}

void HttpTransfer::describe()
{
    const QByteArray &received = m_result ? m_result->body : m_body;
    const QByteArrayView sent = m_request.body;
    m_exchange.verb = m_request.verb;
    m_exchange.url = m_redactor.url(m_request.url);
    m_exchange.status = m_result ? m_result->status : m_result.error().httpStatus;
    if (!m_result)
        m_exchange.error = m_result.error();
    m_exchange.elapsed = std::chrono::milliseconds(m_elapsed.elapsed());
    m_exchange.sentBytes = m_request.secretBody.isEmpty() ? sent.size() : m_request.secretBody.reveal().size();
    m_exchange.receivedBytes = received.size();
    m_exchange.sentPreview = m_request.secretBody.isEmpty() ? m_redactor.preview(sent) : QByteArray("[secret]");
    if (m_request.secretAnswer && !received.isEmpty())
        m_exchange.receivedPreview = "[secret]";
    else
        m_exchange.receivedPreview = m_redactor.preview(received);
    // The path and query of a webhook URL are secrets too.
    const QUrl logged = m_request.secretBody.isEmpty() ? m_exchange.url : originOf(m_request.url);
    qCDebug(lcHttp).noquote() << m_exchange.id << m_exchange.verb << logged.toDisplayString() << m_exchange.status
                              << m_exchange.elapsed.count() << "ms";
}

} // namespace dlo
