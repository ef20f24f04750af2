// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/hiddensecrets.h"

#include <QCoroTask>

namespace dlo {

class SecretCommand;

/*! Signs a connection's HTTP requests in, at the broker and at a gateway in front of it: with the credential, the
    secret headers and the secret from a command. Made by std::make_shared. GUI thread. */
class HttpSignIn : public std::enable_shared_from_this<HttpSignIn>
{
public:
    //! How the credential is sent.
    enum class Scheme : std::uint8_t
    {
        None,
        Bearer,
        Basic,
    };
    //! Whether another secret could change this result.
    using RejectionTest = bool (*)(const Result<HttpResponse> &);

    explicit HttpSignIn(const BrokerEndpoint &endpoint);

    /*! As HttpClient::send(), but a gateway's demand to sign in is Auth "sign-in-required". If the command's secret is
        rejected and the command then prints another, the request is repeated once, unless it may have taken effect. */
    [[nodiscard]] QCoro::Task<Result<HttpResponse>> send(HttpClient *http, HttpRequest request, Scheme scheme,
                                                         RejectionTest isRejected = isRejection);
    //! 401, or a demand to sign in.
    [[nodiscard]] static bool isRejection(const Result<HttpResponse> &response);

    //! The password or token, for a login of the broker's own. \a rejected: one that the login has just refused.
    [[nodiscard]] QCoro::Task<Result<Secret>> credentialSecret(Secret rejected);
    //! Null unless a command gives the password or token.
    [[nodiscard]] std::shared_ptr<SecretCommand> credentialCommand() const;
    //! Every secret that was sent, for whoever shows what a server said.
    [[nodiscard]] const std::shared_ptr<HiddenSecrets> &hidden() const { return m_hidden; }
    //! To be appended to a curl command. Secrets are shell variables.
    [[nodiscard]] QString curlOptions(Scheme scheme) const;
    //! Calls that wait for the command are Cancelled.
    void close();

private:
    QCoro::Task<Result<Secret>> printedSecret(Secret rejected);
    [[nodiscard]] HttpRequest withSecrets(HttpRequest request, Scheme scheme, const Secret &printed) const;

    Credential m_credential;
    QMap<QString, QString> m_options;
    std::shared_ptr<SecretCommand> m_command;
    std::shared_ptr<HiddenSecrets> m_hidden = std::make_shared<HiddenSecrets>();
    Secret m_lastPrinted;
};

} // namespace dlo
