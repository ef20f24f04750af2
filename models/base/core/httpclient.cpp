// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/httpclient.h"

#include "base/core/job.h"
#include "base/core/accessmanager.h"
#include "base/core/httptransfer.h"
#include "base/core/proxyresolver.h"
#include "base/core/redirectpolicy.h"
#include "base/core/requestthrottle.h"
#include "base/core/tlsfiles.h"
#include "base/core/tlssessions.h"
#include "base/core/wakeup.h"
#include "base/core/writeconnections.h"

#include <QNetworkAccessManager>
#include <QPointer>
#include <QScopeGuard>
#include <QSslConfiguration>
#include <QTimer>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto untilDecrypted = std::chrono::milliseconds::max();

struct PendingWait
{
    QTimer timer;
    Wakeup done;
    bool elapsed = false;
};

Error refused(ErrorKind kind, const ErrorId &code)
{
    return {.kind = kind, .code = code, .component = Component::Program};
}

bool isFieldValue(QByteArrayView value)
{
    return std::ranges::none_of(value, [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
}

//! Why \a request cannot be sent at all.
std::optional<Error> obstacle(const HttpRequest &request)
{
    const QString scheme = request.url.scheme();
    if (!request.url.isValid() || request.url.host().isEmpty() || (scheme != "http"_L1 && scheme != "https"_L1))
        return refused(ErrorKind::Malformed, u"bad-url"_s);
    const bool clean
        = std::ranges::all_of(request.headers,
                              [](const auto &f) { return isFieldValue(f.first) && isFieldValue(f.second); })
        && std::ranges::all_of(request.secretHeaders,
                               [](const auto &f) { return isFieldValue(f.first) && isFieldValue(f.second.reveal()); });
    if (!clean)
        return refused(ErrorKind::Malformed, u"bad-header"_s);
    return std::nullopt;
}

//! user:password@host becomes a header, so that Qt's own authentication (which sends twice) has nothing to work with.
void moveUserInfo(HttpRequest &request)
{
    if (request.url.userInfo().isEmpty())
        return;
    const QByteArray credentials
        = (request.url.userName(QUrl::FullyDecoded) + u':' + request.url.password(QUrl::FullyDecoded)).toUtf8();
    request.url.setUserInfo({});
    const auto isAuthorization
        = [](const auto &f) { return f.first.compare("authorization", Qt::CaseInsensitive) == 0; };
    if (std::ranges::none_of(request.headers, isAuthorization)
        && std::ranges::none_of(request.secretHeaders, isAuthorization))
        request.secretHeaders.emplace_back("Authorization", Secret("Basic " + credentials.toBase64()));
}

} // namespace

class HttpClient::Private
{
public:
    explicit Private(HttpClient *client)
        : q(client)
    { }
    ~Private()
    {
        // Inside a reply's signal its manager must outlive us; otherwise nothing may be left for an event loop that may
        // have ended.
        if (*depth > 0)
            managers.release()->deleteLater();
    }
    Q_DISABLE_COPY_MOVE(Private)

    //! Whether a request goes to the origin that the caller meant or, after a redirect, to a stranger.
    enum class Origin : std::uint8_t
    {
        Home,
        Foreign
    };
    QNetworkAccessManager &managerFor(HttpTransfer &transfer, Origin origin, QNetworkProxy proxy);
    std::shared_ptr<HttpTransfer> start(const HttpRequest &request, Origin origin);
    void dispatch(HttpTransfer &transfer, Origin origin, const QNetworkProxy &proxy);
    void ended(const std::shared_ptr<HttpTransfer> &transfer);
    QCoro::Task<Result<HttpResponse>> exchange(HttpRequest request);

    HttpClient *q;
    //! Parent of every manager.
    std::unique_ptr<QObject> managers = std::make_unique<QObject>();
    //! One for each proxy: a manager reads its proxy some time after a request was handed to it.
    std::vector<QNetworkAccessManager *> shared;
    WriteConnections *writes = new WriteConnections(managers.get());
    ProxyResolver proxies;
    //! Replaced together with tls; a running transfer keeps the one that it started with.
    std::shared_ptr<TlsSessions> sessions = std::make_shared<TlsSessions>();
    //! Unless it names files, made for the first HTTPS request: even an empty one makes Qt parse all system CAs.
    std::optional<QSslConfiguration> tls;
    std::optional<Job<Result<QSslConfiguration>>> decryptedTls; //!< becomes tls
    std::vector<std::shared_ptr<HttpTransfer>> transfers;
    std::vector<std::shared_ptr<PendingWait>> waits;
    std::shared_ptr<RequestThrottle> throttle = std::make_shared<RequestThrottle>();
    //! How many ends of transfers are on the stack. Outlives this object, which may be deleted from one of them.
    std::shared_ptr<int> depth = std::make_shared<int>(0);
    quint64 lastId = 0;
    bool closed = false;
};

QNetworkAccessManager &HttpClient::Private::managerFor(HttpTransfer &transfer, Origin origin, QNetworkProxy proxy)
{
    if (routeOf(proxy, transfer.request().url) == ProxyRoute::Forwarded) {
        // The transfer sends the login itself. If Qt knew it, it would answer a 407 by resending the request.
        proxy.setUser({});
        proxy.setPassword({});
    }
    if (origin == Origin::Foreign) { // the other connections were made with the client's certificate
        QNetworkAccessManager *own = makeAccessManager(proxy, managers.get()).release();
        connect(&transfer, &HttpTransfer::ended, own, &QObject::deleteLater);
        return *own;
    }
    if (!transfer.request().idempotent) {
        const auto taken = writes->take(transfer.request(), proxy);
        transfer.setConnectionState(taken.state);
        connect(&transfer, &HttpTransfer::ending, writes, [&transfer, pool = writes, taken] {
            if (const auto &response = transfer.result())
                pool->giveBack(taken, transfer.request(), transfer.sentRequest(), *response);
            else
                taken.manager->deleteLater();
        });
        return *taken.manager;
    }
    const auto found = std::ranges::find(shared, proxy, &QNetworkAccessManager::proxy);
    return found != shared.end() ? **found : *shared.emplace_back(makeAccessManager(proxy, managers.get()).release());
}

std::shared_ptr<HttpTransfer> HttpClient::Private::start(const HttpRequest &request, Origin origin)
{
    auto transfer = std::make_shared<HttpTransfer>(request, ++lastId);
    transfers.push_back(transfer);
    // Through a weak pointer: a transfer must not own itself.
    const std::weak_ptr weak(transfer);
    connect(transfer.get(), &HttpTransfer::ended, q, [this, weak] {
        if (const auto strong = weak.lock())
            ended(strong);
    });
    proxies.resolve(request.url, [this, weak, origin](const QNetworkProxy &proxy) {
        if (const auto strong = weak.lock(); strong && !strong->hasEnded())
            dispatch(*strong, origin, proxy);
    });
    return transfer;
}

void HttpClient::Private::dispatch(HttpTransfer &transfer, Origin origin, const QNetworkProxy &proxy)
{
    if (proxies.isRejected(proxy))
        return transfer.rejectLogin(proxy);
    const bool resumes = origin == Origin::Home && !transfer.request().idempotent;
    std::optional<QSslConfiguration> rules;
    if (transfer.request().url.scheme() == "https"_L1) {
        if (!tls)
            tls = loadTls({}).value(); // only files can fail
        QSslConfiguration &own = rules.emplace(*tls);
        if (origin == Origin::Foreign) {
            own.setLocalCertificateChain({});
            own.setPrivateKey({});
        } else if (resumes) {
            sessions->offer(transfer.request().url, own);
        }
    }
    connect(&transfer, &HttpTransfer::ending, q, [this, &transfer, proxy, resumes, offered = sessions] {
        const auto &error = transfer.exchange().error;
        if (transfer.isLoginRejected())
            proxies.noteRejected(proxy);
        else if (resumes && !error)
            offered->keep(transfer.request().url, transfer.tlsSession());
        else if (resumes && error->kind == ErrorKind::Tls)
            offered->suspend(transfer.request().url);
    });
    transfer.start(managerFor(transfer, origin, proxy), rules, proxy, proxies.addressMap());
}

void HttpClient::Private::ended(const std::shared_ptr<HttpTransfer> &transfer)
{
    std::erase(transfers, transfer);
    const auto count = depth;
    ++*count;
    const auto leave = qScopeGuard([count] { --*count; });
    const QPointer<HttpClient> client(q);
    if (const auto sample = transfer->clockSample(); sample && transfer->request().component == Component::Broker)
        Q_EMIT q->clockSampled(*sample);
    // The caller runs on first, so that whoever is deleted by a listener of exchanged() has no coroutine left that
    // waits. From here on this object may be gone.
    transfer->done().open();
    if (client)
        Q_EMIT client->exchanged(transfer->exchange());
}

//! Follows redirects.
QCoro::Task<Result<HttpResponse>> HttpClient::Private::exchange(HttpRequest request)
{
    if (closed)
        co_return fail(refused(ErrorKind::Cancelled, u"closed"_s));
    const QPointer<HttpClient> self(q);
    auto origin = Origin::Home;
    for (int followed = 0;; ++followed) {
        const auto transfer = start(request, origin);
        const std::stop_callback abort(request.stop, [running = transfer.get()] { running->cancel(); });
        co_await transfer->done();
        auto result = transfer->takeResult();
        if (self && transfer->isWorthRepeating() && !request.withdrawal.stop_requested()) {
            // A refusal would not tell whether the first attempt has caused it.
            auto again = co_await exchange(unrepeatable(request));
            if (again && again->status / 100 == 2)
                co_return again;
        }
        if (!result)
            co_return result;
        auto next = redirected(request, *result, followed);
        if (!next)
            co_return fail(attributedTo(request.component, std::move(next).error()));
        std::optional<HttpRequest> target = *std::move(next);
        if (!target)
            co_return result;
        if (!self || closed)
            co_return fail(refused(ErrorKind::Cancelled, u"closed"_s));
        // Once among strangers, always: what a stranger points to is not what the caller meant.
        if (!sameOrigin(request.url, target->url))
            origin = Origin::Foreign;
        request = *std::move(target);
    }
}

HttpClient::HttpClient(QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this))
{ }

HttpClient::~HttpClient()
{
    close();
}

Result<void> HttpClient::setTls(const TlsOptions &options)
{
    std::optional<QSslConfiguration> tls;
    const bool hasFiles = hasOwnAuthorities(options) || hasClientCertificate(options);
    const bool isEncrypted = hasFiles
        && !(options.keyStorePassword.isEmpty() && options.trustStorePassword.isEmpty()
             && options.clientKeyPassphrase.isEmpty());
    if (hasFiles && !isEncrypted) {
        auto loaded = loadTls(options);
        if (!loaded)
            return std::unexpected(std::move(loaded).error());
        tls = *std::move(loaded);
    }
    if (auto proxy = d->proxies.setOptions(options.proxy); !proxy)
        return proxy;
    d->tls = std::move(tls);
    d->decryptedTls.reset();
    if (isEncrypted) {
        // Deriving a key from a password is slow by design, so a worker does it, and send() reports its error.
        d->decryptedTls = onWorker(loadTls, options);
        d->decryptedTls->end().then(this, [this] {
            for (const auto &pending : d->waits) {
                if (!pending->timer.isActive())
                    pending->timer.start(0);
            }
        });
    }
    // Kept connections and sessions were made under the old rules.
    d->sessions = std::make_shared<TlsSessions>();
    std::exchange(d->writes, new WriteConnections(d->managers.get()))->retire();
    for (QNetworkAccessManager *old : std::exchange(d->shared, {})) {
        if (d->transfers.empty())
            old->deleteLater();
    }
    return {};
}

QCoro::Task<Result<HttpResponse>> HttpClient::send(HttpRequest request)
{
    if (d->closed)
        co_return fail(refused(ErrorKind::Cancelled, u"closed"_s));
    if (request.withdrawal.stop_requested())
        co_return fail(withdrawnError());
    moveUserInfo(request);
    if (auto error = obstacle(request))
        co_return fail(*std::move(error));

    while (d->decryptedTls) {
        if (d->decryptedTls->end().isFinished()) {
            const auto loaded = d->decryptedTls->result();
            if (!loaded)
                co_return fail(loaded.error());
            d->tls = *loaded;
            d->decryptedTls.reset();
        } else if (!co_await wait(untilDecrypted)) {
            co_return fail(refused(ErrorKind::Cancelled, u"closed"_s));
        }
    }
    const RequestThrottle::Exchange exchange = [this, &request] { return d->exchange(request); };
    co_return co_await d->throttle->send(&request, &exchange);
}

RequestThrottle &HttpClient::throttle() const
{
    return *d->throttle;
}

QCoro::Task<bool> HttpClient::wait(std::chrono::milliseconds duration)
{
    if (d->closed)
        co_return false;
    const auto pending = std::make_shared<PendingWait>();
    d->waits.push_back(pending);
    pending->timer.setSingleShot(true);
    connect(&pending->timer, &QTimer::timeout, this, [this, weak = std::weak_ptr(pending)] {
        const auto strong = weak.lock();
        std::erase(d->waits, strong);
        strong->elapsed = true;
        strong->done.open(); // this object may be gone afterwards
    });
    if (duration != untilDecrypted)
        pending->timer.start(duration);
    co_await pending->done;
    co_return pending->elapsed;
}

void HttpClient::close()
{
    d->closed = true;
    d->writes->retire();
    // Whoever is resumed may call us again or delete us. So each is taken out before it is resumed, and the next is
    // looked for afterwards: a close() within this one then resumes the rest while their owner still lives.
    const QPointer<HttpClient> self(this);
    while (self && !d->transfers.empty()) {
        const auto transfer = d->transfers.front();
        d->transfers.erase(d->transfers.begin());
        transfer->cancel();
    }
    while (self && !d->waits.empty()) {
        const auto pending = d->waits.front();
        d->waits.erase(d->waits.begin());
        pending->timer.stop();
        pending->done.open();
    }
    if (self)
        d->throttle->close();
}

bool HttpClient::isClosed() const
{
    return d->closed;
}

int HttpClient::inFlight() const
{
    return int(d->transfers.size());
}

} // namespace dlo
