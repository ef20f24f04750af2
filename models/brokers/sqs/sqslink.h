// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/sqs/awscredentials.h"
#include "brokers/sqs/sqserrors.h"
#include "brokers/sqs/sqsnames.h"
#include "base/core/httpclient.h"
#include "base/core/turns.h"

#include <QHash>

#include <chrono>
#include <memory>
#include <stop_token>

namespace dlo::sqs {

//! How often and how long is waited; tests have less time.
struct Patience
{
    //! Repetitions of a read that failed inside the broker (brokers-http.md 2.7).
    int retries = 3;
    std::chrono::milliseconds firstDelay{100}; //!< doubled each time; a random part of it is waited
    std::chrono::milliseconds timeout{30'000}; //!< for an answer
    //! For the first message of a receive: a longer poll asks all of the broker's servers (section 2.4).
    std::chrono::seconds poll{1};
    //! What was received is kept from others no longer than this while nobody asks for more of it.
    std::chrono::milliseconds linger{1000};
    std::chrono::seconds visibility{30}; //!< of what is received, at least
    qint64 maxHeld = 115'000; //!< messages held per queue; SQS allows about 120,000 in flight
};

//! One call of the JSON protocol.
struct Call
{
    QByteArray operation = {}; //!< "ListQueues"
    QByteArray body = {};
    //! Where the queue is that it is about; empty: about none.
    QString queueUrl = {};
    Intent intent = Intent::Read;
    std::chrono::seconds wait{0}; //!< that the broker may take before it answers
    std::stop_token withdrawal = {}; //!< HttpRequest::withdrawal
};

/*! The way to one SQS endpoint: addresses, credential, signature, repetition.

    BrokerEndpoint::options: "region" (else AWS_REGION, AWS_DEFAULT_REGION, the profile's, and us-east-1 for servers
   that are not AWS's; the host of an AWS address tells its own) and "profile" (awscredentials.h).

    Repeats a request only where nothing can have been done: it was throttled, its session had ended, its time was
   refused; and reads that failed inside the broker. Error Rejected "no-region"; those of AwsCredentials; those of
   errorOf(); Auth "clock-skew". A server may repeat what it was sent, so every error is redacted.

    The link is bound to one account: that of the option "account", else the first that identify() finds. From then on
   the account of every new access key is checked before a call is signed with it (isIdentityError()).

    GUI thread; made by std::make_shared: what runs keeps it alive. */
class SqsLink : public std::enable_shared_from_this<SqsLink>
{
public:
    explicit SqsLink(const BrokerEndpoint &endpoint, AwsEnvironment environment = AwsEnvironment::ofThisProcess(),
                     AwsClock::Source clock = {});

    [[nodiscard]] HttpClient &http() { return m_http; }
    [[nodiscard]] AwsCredentials &credentials() { return *m_credentials; }
    [[nodiscard]] const Patience &patience() const { return m_patience; }
    void setPatience(const Patience &patience) { m_patience = patience; }
    //! Every waiting call returns Cancelled.
    void close();
    [[nodiscard]] bool isClosed() const { return m_http.isClosed(); }
    [[nodiscard]] bool isAws() const { return m_isAws; }
    [[nodiscard]] const QByteArray &region() const { return m_region; }
    [[nodiscard]] QUrl urlFor(const QString &queueUrl) const;
    [[nodiscard]] const AwsClock &clock() const { return *m_clock; }

    [[nodiscard]] const QueueScope &scope() const { return m_scope; }

    struct Identity
    {
        QString account = {}; //!< empty: the server does not tell
        bool mayListQueues = true;
    };
    //! Checks that the server accepts the credential, and finds its account.
    [[nodiscard]] QCoro::Task<Result<Identity>> identify();
    //! The current keys, checked against the bound account, for a request to another AWS service.
    [[nodiscard]] QCoro::Task<Result<AwsKeys>> checkedKeys();
    //! The body of an answer with status 200.
    [[nodiscard]] QCoro::Task<Result<QByteArray>> send(Call call);
    //! Sends a change and parses the response with \a read. If that fails, the outcome is unknown.
    template <typename Read>
    [[nodiscard]] QCoro::Task<std::invoke_result_t<Read, QByteArray>> change(Call call, Read read)
    {
        const auto self = shared_from_this();
        call.intent = Intent::Change;
        const auto answer = co_await send(std::move(call));
        if (!answer)
            co_return fail(answer.error());
        auto value = read(*answer);
        if (!value)
            co_return redacted(unknownOutcome(value.error(), 200));
        co_return value;
    }

private:
    [[nodiscard]] std::unexpected<Error> redacted(const Error &error) const;
    struct Tries
    {
        bool expired = false; //!< the last response said that the keys have expired
        bool renewed = false;
        bool corrected = false;
        int repeated = 0;
    };
    [[nodiscard]] HttpRequest signedRequest(const Call &call, const AwsKeys &keys);
    [[nodiscard]] std::optional<std::chrono::milliseconds> delayBefore(const HttpResponse &response, const Call &call,
                                                                       Tries &tries) const;
    [[nodiscard]] bool correctsClock(const HttpResponse &response, Tries &tries);
    [[nodiscard]] bool renews(const AwsKeys &keys, const Error &error, Tries &tries);
    [[nodiscard]] QCoro::Task<Result<AwsKeys>> currentKeys();
    [[nodiscard]] QCoro::Task<Result<QByteArray>> exchange(Call call, AwsKeys keys, Tries *tries);
    [[nodiscard]] QCoro::Task<Result<Identity>> identify(AwsKeys keys, Tries *tries);
    [[nodiscard]] QCoro::Task<QString> askForAccount(AwsKeys keys, Tries *tries);
    [[nodiscard]] QCoro::Task<Result<void>> checkAccount(AwsKeys keys, Tries *tries);
    [[nodiscard]] Error refusalOf(const HttpResponse &response, const Call &call) const;

    HttpClient m_http;
    std::shared_ptr<AwsClock> m_clock;
    std::shared_ptr<AwsCredentials> m_credentials;
    QUrl m_endpoint;
    bool m_isAws = false;
    QByteArray m_region;
    QueueScope m_scope;
    QStringList m_enteredQueues;
    std::optional<QByteArray> m_checkedKey; //!< id of the access key whose account was checked last
    std::shared_ptr<Turns> m_accountChecks = std::make_shared<Turns>();
    Patience m_patience;
    QHash<QByteArray, std::shared_ptr<SigV4>> m_signers; //!< by region
};

} // namespace dlo::sqs
