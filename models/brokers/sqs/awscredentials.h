// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/credential.h"
#include "brokers/hiddensecrets.h"
#include "brokers/sqs/awsclock.h"
#include "brokers/sqs/awsprocess.h"
#include "brokers/sqs/awssettings.h"
#include "base/core/httpclient.h"
#include "base/core/wakeup.h"

#include <QCoroTask>
#include <QPointer>

#include <memory>
#include <vector>

namespace dlo::sqs {

/*! The keys that requests are signed with, renewed before they end.

    Credential::AccessKey is an ID (user) and its secret key. Credential::Ambient is AwsSettings::source(); the files
   are read again for every renewal, and a failure is never cached. Credential::None signs nothing.

    Errors of keys(): Auth "credential-kind", "credential-process-expired", those of AwsSettings, AwsProcess
   and tokens::, and those of HttpClient with mayHaveHappened false. No error text contains a secret.

    GUI thread; made by std::make_shared, so that what runs can outlive its owner. */
class AwsCredentials : public std::enable_shared_from_this<AwsCredentials>
{
public:
    AwsCredentials(HttpClient *http, std::shared_ptr<AwsClock> clock, Credential credential, QString profile,
                   AwsEnvironment environment);

    //! The region by BrokerEndpoint::options["region"] (\a given), AWS_REGION, AWS_DEFAULT_REGION or the profile; empty
    //! when none tells it.
    [[nodiscard]] QByteArray region(const QString &given) const;
    //! If \a role has an ARN, it is assumed last, at the STS of \a region. Call it before keys().
    void setRole(AwsRole role, QByteArray region);
    //! Good for some minutes at least. Who asks while they are being renewed waits for the same.
    [[nodiscard]] QCoro::Task<Result<AwsKeys>> keys();
    //! The broker said that \a refused have ended: keys() gets others. False when there cannot be others.
    [[nodiscard]] bool renew(const AwsKeys &refused);
    //! AwsSource::name() of the last keys.
    [[nodiscard]] QString sourceName() const { return m_sourceName; }
    //! Ends a running credential process; keys() returns Cancelled.
    void close() { m_process.close(); }
    //! What must not be seen in an error text.
    [[nodiscard]] std::shared_ptr<const HiddenSecrets> hidden() const { return m_hidden; }
    //! Signs nothing.
    [[nodiscard]] bool isAnonymous() const { return m_credential.kind == CredentialKind::None; }
    [[nodiscard]] AwsSettings settings() const { return {m_environment, m_profile}; }
    //! A signed call in the query protocol.
    [[nodiscard]] HttpRequest queryRequest(const QUrl &url, const QByteArray &body, const AwsKeys &keys,
                                           SigV4 signer) const;
    //! AWS's STS endpoint for \a region, or the one that the environment sets.
    [[nodiscard]] QUrl stsUrl(const QByteArray &region) const;
    //! A signed call in the query protocol of STS.
    [[nodiscard]] HttpRequest stsRequest(const QUrl &url, const QByteArray &body, const AwsKeys &keys,
                                         const QByteArray &region) const;

private:
    struct Waiter
    {
        Wakeup done = {};
        Result<ExpiringKeys> result = {};
    };
    [[nodiscard]] bool isFresh() const;
    [[nodiscard]] Result<AwsSource> source(const AwsSettings &settings) const;
    // run() keeps this object alive for the coroutines below it.
    QCoro::Task<> run();
    [[nodiscard]] QCoro::Task<Result<ExpiringKeys>> fetch();
    [[nodiscard]] QCoro::Task<Result<ExpiringKeys>> firstKeys(AwsSource source, QString profile);
    [[nodiscard]] QCoro::Task<Result<ExpiringKeys>> assume(AwsRole role, AwsKeys keys, QByteArray region);

    QPointer<HttpClient> m_http;
    std::shared_ptr<AwsClock> m_clock;
    Credential m_credential;
    QString m_profile;
    AwsEnvironment m_environment;
    AwsProcess m_process;
    AwsRole m_role;
    QByteArray m_roleRegion;
    QString m_sourceName;
    EpochMs m_renewedAt = 0; //!< of the last attempt
    std::shared_ptr<HiddenSecrets> m_hidden = std::make_shared<HiddenSecrets>();
    std::optional<ExpiringKeys> m_keys;
    std::vector<std::shared_ptr<Waiter>> m_waiters; //!< for the renewal in progress
};

} // namespace dlo::sqs
