// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/identityguard.h"
#include "brokers/queen/queenauth.h"
#include "brokers/queen/queenoffsets.h"
#include "brokers/queen/queenpaths.h"
#include "base/core/job.h"
#include "brokers/queen/queenerrors.h"

#include <QPointer>

#include <chrono>
#include <optional>
#include <type_traits>
#include <utility>
#include <functional>

namespace dlo::queen {

//! For a list, which may be long and come over a slow line.
inline constexpr std::chrono::seconds listTimeout{120};

template <typename T>
[[nodiscard]] bool isCancelled(const Result<T> &result)
{
    return !result && result.error().kind == ErrorKind::Cancelled;
}

//! A request that must not be repeated. \a body is JSON.
[[nodiscard]] HttpRequest changeRequest(const QByteArray &verb, const QUrl &url, QByteArray body = {});

/*! The way to one broker: addresses, credential, requests, and what the responses taught about it. Logs in again once
   when a session has ended: a request that was answered with 401 was not carried out, so it may be repeated. GUI
   thread. */
class QueenLink : public QObject
{
    Q_OBJECT
public:
    explicit QueenLink(const BrokerEndpoint &endpoint);

    [[nodiscard]] HttpClient &http() { return m_http; }
    [[nodiscard]] QueenAuth &auth() { return m_auth; }
    [[nodiscard]] const QueenAuth &auth() const { return m_auth; }
    [[nodiscard]] Paths &paths() { return m_paths; }
    [[nodiscard]] const Paths &paths() const { return m_paths; }
    [[nodiscard]] ReceiptLog &receipts() { return m_receipts; }
    [[nodiscard]] Generation generation() const { return m_generation; }
    [[nodiscard]] const BrokerInfo &info() const { return m_info; }
    void setProbed(Generation generation, BrokerInfo info);
    //! How far the times in responses are ahead of UTC. Those in requests are read as UTC. See QueenClock.
    [[nodiscard]] EpochMs zoneOffset() const { return m_zoneOffset; }
    void setZoneOffset(EpochMs offset) { m_zoneOffset = offset; }
    //! The temporarygroup names in the latest list of consumer groups, which leaves them out.
    void setTemporaryGroups(QStringList names) { m_temporaryGroups = std::move(names); }
    [[nodiscard]] QStringList takeTemporaryGroups() { return std::exchange(m_temporaryGroups, {}); }

    //! Every waiting call returns Cancelled.
    void close();
    //! False once \a link is closed or destroyed.
    [[nodiscard]] static bool isOpen(const QPointer<QueenLink> &link) { return link && !link->m_http.isClosed(); }
    //! No answer is waited for longer than this, whatever the request says. For tests.
    void setPatience(std::chrono::milliseconds patience) { m_patience = patience; }
    //! Points the login at one of the two proxies.
    void chooseDoor(Door door);
    [[nodiscard]] const QMap<QString, QString> &options() const { return m_options; }

    //! With the credential, and with each of scopeHeaders() that \a request lacks. Errors may repeat a secret.
    QCoro::Task<Result<HttpResponse>> send(HttpRequest request);

    //! For the probe. Fails at another broker than the expected one. Empty if the identity cannot be read.
    QCoro::Task<Result<BrokerIdentity>> identify();

    /*! Sends a read and returns the Result of \a parse(body, generation), which runs on a worker unless the body is
        short. The response corrects what info() says of \a ability. Errors contain no secrets. The link is still open
        unless the result is Cancelled.
        A response that lacks the part of a sub-cluster gives partialListError(), unless \a acceptsPart returns true for
        the parsed value. */
    template <typename Parse, typename Parsed = std::invoke_result_t<Parse, QByteArray, Generation>>
    QCoro::Task<Parsed> get(std::optional<Ability> ability, HttpRequest request, Parse parse,
                            std::function<bool(typename Parsed::value_type &)> acceptsPart = {})
    {
        constexpr qsizetype few = qsizetype(64) * 1024; // there may be thousands of pages
        const QPointer<QueenLink> self(this);
        auto response = co_await fetch(ability, std::move(request));
        if (!isOpen(self))
            co_return fail(closedError());
        if (!response)
            co_return fail(response.error());
        QThreadPool *pool = poolFor(response->body.size(), few);
        const auto parsing = onWorker(pool, parse, std::move(response->body), m_generation);
        auto parsed = co_await parsing; // GCC 16 crashes if this is one statement
        if (!isOpen(self))
            co_return fail(closedError());
        if (parsed && isPartial(*response) && !(acceptsPart && acceptsPart(*parsed)))
            co_return fail(partialListError());
        co_return parsed;
    }
    //! A POST that changes nothing, with a JSON \a body.
    [[nodiscard]] HttpRequest readRequest(QByteArrayView path, QByteArray body) const;
    //! After a list of all queues or groups. Sets BrokerInfo::listGap().
    void noteList(bool isPartial);
    //! Sends a change and returns the Result of \a read(response), whatever the status. Otherwise as get().
    template <typename Read>
    QCoro::Task<std::invoke_result_t<Read, HttpResponse>> change(Ability ability, HttpRequest request, Read read)
    {
        const auto hidden = m_auth.hidden();
        const auto response = co_await send(std::move(request));
        auto result = response.and_then(read);
        if (!result)
            result.error().serverText = hidden->redact(result.error().serverText);
        if (response)
            learn(ability, result ? nullptr : &result.error());
        co_return result;
    }

    //! change() for a request that stores a copy in each of \a to, all in one queue. Tells receipts() where they are.
    template <typename Read>
    QCoro::Task<std::invoke_result_t<Read, HttpResponse>> store(Ability ability, HttpRequest request,
                                                                std::vector<Destination> to, Read read)
    {
        const QPointer<QueenLink> self(this);
        QByteArray body;
        const auto keepBody = [&](const HttpResponse &response) {
            body = response.body;
            return read(response);
        };
        auto result = co_await change(ability, std::move(request), keepBody);
        if (self && (result || result.error().mayHaveHappened))
            m_receipts.note(to, body);
        co_return result;
    }

Q_SIGNALS:
    void infoChanged();

private:
    QCoro::Task<Result<BrokerIdentity>> fetchIdentity(BrokerIdentity expected);
    QCoro::Task<Result<HttpResponse>> sendUnguarded(HttpRequest request);
    QCoro::Task<Result<HttpResponse>> sendAuthenticated(HttpRequest request);
    //! A response that says that all is well.
    QCoro::Task<Result<HttpResponse>> fetch(std::optional<Ability> ability, HttpRequest request);
    void learn(Ability ability, const Error *error);

    HttpClient m_http;
    QueenAuth m_auth;
    Paths m_paths;
    QMap<QString, QString> m_options;
    std::shared_ptr<IdentityGuard> m_guard;
    bool m_isGuardingWithdrawable = false; //!< while m_guard takes on a request that can be withdrawn
    Generation m_generation = Generation::Rust16;
    BrokerInfo m_info;
    EpochMs m_zoneOffset = 0;
    QStringList m_temporaryGroups;
    ReceiptLog m_receipts;
    std::optional<std::chrono::milliseconds> m_patience;
};

} // namespace dlo::queen
