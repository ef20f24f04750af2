// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/hiddensecrets.h"
#include "brokers/kafka/kafkasettings.h"
#include "brokers/sqs/awscredentials.h"

namespace dlo::kafka {

struct OAuthToken
{
    Secret value = {};
    EpochMs renewAt = 0;
    EpochMs expiresAt = 0;
};

//! The OAUTHBEARER token of MSK IAM: a presigned URL, in base64url. Any thread.
[[nodiscard]] Secret mskToken(const sqs::AwsKeys &keys, const QByteArray &region, EpochMs now);
//! The region in the host name of an MSK broker; empty for other hosts.
[[nodiscard]] QString mskRegion(const QString &address);
[[nodiscard]] bool isAwsRegion(const QString &name);

//! The token for SASL OAUTHBEARER or the password from a command, renewed before it expires. GUI thread; made by
//! std::make_shared.
class OAuthTokens : public std::enable_shared_from_this<OAuthTokens>
{
public:
    OAuthTokens(KafkaSettings settings, std::shared_ptr<HiddenSecrets> hidden, sqs::AwsClock::Source clock = {});

    //! Concurrent calls share one request. A failure is not cached.
    [[nodiscard]] QCoro::Task<Result<OAuthToken>> token();
    //! The broker refused the token, so the next call gets a new one.
    void forget(const Secret &refused = {});
    void close();

private:
    struct Renewal
    {
        std::vector<Wakeup *> waiting = {};
        Result<OAuthToken> result = {};
    };
    QCoro::Task<> renew();
    [[nodiscard]] QCoro::Task<Result<OAuthToken>> request();
    [[nodiscard]] QCoro::Task<Result<OAuthToken>> requestWithCommand();
    [[nodiscard]] QCoro::Task<Result<OAuthToken>> requestOidc();
    [[nodiscard]] QCoro::Task<Result<OAuthToken>> presign();
    [[nodiscard]] OAuthToken lasting(Secret value, std::chrono::milliseconds lifetime) const;

    KafkaSettings m_settings;
    std::shared_ptr<HiddenSecrets> m_hidden;
    std::shared_ptr<sqs::AwsClock> m_clock;
    HttpClient m_http;
    bool m_isHttpReady = false;
    std::shared_ptr<sqs::AwsCredentials> m_aws;
    std::optional<OAuthToken> m_token;
    std::shared_ptr<Renewal> m_renewal;
};

} // namespace dlo::kafka
