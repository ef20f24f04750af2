// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/signin/httpsignin.h"

#include "brokers/curlcommand.h"
#include "brokers/signin/namedsecrets.h"
#include "brokers/signin/secretcommand.h"
#include "brokers/signin/signinoptions.h"
#include "base/core/redactor.h"
#include "base/core/signindemand.h"

#include <QPointer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A request has one Cookie header, which the broker's session may have started.
void addSecretHeader(HttpRequest &request, const QByteArray &name, const Secret &value)
{
    for (auto &[present, cookies] : request.secretHeaders) {
        if (present == "Cookie" && name.compare(present, Qt::CaseInsensitive) == 0) {
            cookies = Secret(cookies.reveal().toByteArray() + "; " + value.reveal().toByteArray());
            return;
        }
    }
    request.secretHeaders.emplace_back(name, value);
}

} // namespace

HttpSignIn::HttpSignIn(const BrokerEndpoint &endpoint)
    : m_credential(endpoint.credential)
    , m_options(endpoint.options)
    , m_command(SecretCommand::of(endpoint))
{
    m_hidden->addCredential(m_credential.secret);
    for (const Secret &value : std::as_const(m_credential.named)) {
        m_hidden->addCredential(value);
        for (const Secret &part : Redactor::partsOf(value))
            m_hidden->addCredential(part);
    }
}

bool HttpSignIn::isRejection(const Result<HttpResponse> &response)
{
    return response ? response->status == 401 : response.error().code == ErrorCode::SignInRequired;
}

std::shared_ptr<SecretCommand> HttpSignIn::credentialCommand() const
{
    return signin::commandGivesCredential(m_options) ? m_command : nullptr;
}

void HttpSignIn::close()
{
    if (m_command)
        m_command->close();
}

QCoro::Task<Result<Secret>> HttpSignIn::credentialSecret(Secret rejected)
{
    if (credentialCommand())
        co_return co_await printedSecret(std::move(rejected));
    co_return Secret(m_credential.secret);
}

QCoro::Task<Result<Secret>> HttpSignIn::printedSecret(Secret rejected)
{
    const auto self = shared_from_this();
    m_command->reject(rejected);
    const auto value = co_await m_command->get();
    if (!value)
        co_return fail(m_hidden->redacted(value.error()));
    if (std::exchange(m_lastPrinted, value->secret).reveal() != value->secret.reveal())
        m_hidden->addCredential(value->secret);
    co_return value->secret;
}

HttpRequest HttpSignIn::withSecrets(HttpRequest request, Scheme scheme, const Secret &printed) const
{
    const QByteArray secret = (credentialCommand() ? printed : m_credential.secret).reveal().toByteArray();
    if (scheme == Scheme::Basic)
        request.secretHeaders.emplace_back(
            "Authorization", Secret("Basic " + QByteArray(m_credential.user.toUtf8() + ':' + secret).toBase64()));
    else if (scheme == Scheme::Bearer && !secret.isEmpty())
        request.secretHeaders.emplace_back("Authorization", Secret("Bearer " + secret));
    for (const auto &[name, value] : m_credential.named.asKeyValueRange()) {
        if (const QString header = namedsecrets::headerOf(name); !header.isEmpty())
            addSecretHeader(request, header.toLatin1(), value);
    }
    if (m_command && !credentialCommand()) {
        const auto header = signin::commandHeaderOf(m_options);
        addSecretHeader(request, header.name, Secret(header.before + printed.reveal().toByteArray() + header.after));
    }
    return request;
}

QCoro::Task<Result<HttpResponse>> HttpSignIn::send(HttpClient *http, HttpRequest request, Scheme scheme,
                                                   RejectionTest isRejected)
{
    const auto self = shared_from_this();
    const QPointer<HttpClient> client(http);
    const bool usesCommand = m_command && (scheme != Scheme::None || !credentialCommand());
    Result<HttpResponse> response;
    Secret sent;
    for (int tries = 0; tries < 2; ++tries) {
        if (usesCommand) {
            const auto printed = co_await printedSecret(sent);
            if (!printed)
                co_return fail(printed.error());
            if (std::exchange(sent, *printed).reveal() == printed->reveal())
                break;
            if (!client || request.stop.stop_requested())
                co_return fail(closedError());
        }
        response = co_await client->send(withSecrets(request, scheme, sent));
        if (const auto demand = response ? signInDemand(request, *response) : std::nullopt)
            response = fail(*demand);
        if (!response)
            response.error() = m_hidden->redacted(response.error());
        if (!usesCommand || !isRejected(response))
            break;
        if (!response && response.error().mayHaveHappened) {
            m_command->reject(sent);
            break;
        }
    }
    co_return response;
}

QString HttpSignIn::curlOptions(Scheme scheme) const
{
    QString options;
    if (scheme == Scheme::Basic) // curl asks for the password
        options = " --user "_L1 + shellQuoted(m_credential.user);
    for (const QString &header : signin::headerNames(m_options))
        options += u" -H \"%1: $%2\""_s.arg(
            header, QString::fromLatin1(namedsecrets::variable(namedsecrets::ofHeader(header))));
    return options;
}

} // namespace dlo
