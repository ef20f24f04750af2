// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/credential.h"
#include "brokers/hiddensecrets.h"
#include "brokers/sqs/awsclock.h"
#include "brokers/sqs/awsprofiles.h"
#include "brokers/sqs/awstokens.h"
#include "core/httpclient.h"
#include "core/wakeup.h"

#include <QCoroTask>
#include <QPointer>

#include <memory>
#include <vector>

namespace dlo::sqs {

/*! The keys that requests are signed with, renewed before they end.

    Credential::AccessKey is an id (user) and its secret key, as they are. Credential::Ambient is what this machine has,
   in botocore's order: the profile named by BrokerEndpoint::options["profile"]; else AWS_ACCESS_KEY_ID,
   AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN; else the profile AWS_DEFAULT_PROFILE, AWS_PROFILE or "default". A
   profile has keys, or an SSO session whose token lies in a file, or a role to take on with another profile's. Files
   are read again when the broker says that the keys have ended: another program may have written new ones.
    Credential::None signs nothing (servers for tests).

    Errors of keys(): Auth "credential-kind" (a kind that AWS does not know), "no-credentials",
   "environment-incomplete" (a key id without its secret), those of AwsProfiles and
   of tokens::, and those of HttpClient with mayHaveHappened false: nothing but a session was asked for. No error text
   has a secret in it.

    GUI thread; made by std::make_shared, so that what runs can outlive its owner. */
class AwsCredentials : public std::enable_shared_from_this<AwsCredentials>
{
public:
    AwsCredentials(HttpClient *http, std::shared_ptr<AwsClock> clock, Credential credential, QString profile,
                   AwsEnvironment environment);

    //! The region by BrokerEndpoint::options["region"] (\a given), AWS_REGION, AWS_DEFAULT_REGION or the profile; empty
    //! when none tells it.
    [[nodiscard]] QByteArray region(const QString &given) const;
    //! Good for some minutes at least. Who asks while they are being renewed waits for the same.
    [[nodiscard]] QCoro::Task<Result<AwsKeys>> keys();
    //! The broker said that \a refused have ended: keys() gets others. False when there cannot be others.
    [[nodiscard]] bool renew(const AwsKeys &refused);
    //! What must not be seen in an error text.
    [[nodiscard]] std::shared_ptr<const HiddenSecrets> hidden() const { return m_hidden; }
    //! Signs nothing.
    [[nodiscard]] bool isAnonymous() const { return m_credential.kind == CredentialKind::None; }
    //! AWS's STS endpoint for \a region, or the one that the environment sets.
    [[nodiscard]] QUrl stsUrl(const QByteArray &region) const;
    //! A signed call in the query protocol of STS.
    [[nodiscard]] HttpRequest stsRequest(const QUrl &url, const QByteArray &body, const AwsKeys &keys,
                                         const QByteArray &region) const;

private:
    struct Renewal
    {
        std::vector<std::shared_ptr<Wakeup>> waiting = {};
        Result<ExpiringKeys> result = {};
    };
    [[nodiscard]] QString profile() const;
    [[nodiscard]] bool isFresh() const;
    [[nodiscard]] Result<AwsSource> source() const;
    [[nodiscard]] static QCoro::Task<> run(std::shared_ptr<AwsCredentials> self, std::shared_ptr<Renewal> renewal);
    [[nodiscard]] static QCoro::Task<Result<ExpiringKeys>> fetch(std::shared_ptr<AwsCredentials> self);
    [[nodiscard]] static QCoro::Task<Result<ExpiringKeys>> ssoKeys(std::shared_ptr<AwsCredentials> self, AwsSso sso);
    [[nodiscard]] static QCoro::Task<Result<ExpiringKeys>> roleKeys(std::shared_ptr<AwsCredentials> self, AwsRole role,
                                                                    AwsKeys with, QByteArray region);

    QPointer<HttpClient> m_http;
    std::shared_ptr<AwsClock> m_clock;
    Credential m_credential;
    QString m_profile;
    AwsEnvironment m_environment;
    std::shared_ptr<HiddenSecrets> m_hidden = std::make_shared<HiddenSecrets>();
    std::optional<ExpiringKeys> m_keys;
    std::shared_ptr<Renewal> m_renewal;
};

} // namespace dlo::sqs
