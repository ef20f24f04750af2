// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"

#include "brokers/signin/signinoptions.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString withoutEnding(QString text, QChar end)
{
    while (text.endsWith(end))
        text.chop(1);
    return text;
}

} // namespace

AddressFormat BrokerDescriptor::addressFormat() const
{
    return {.schemes = UrlInput::webSchemes(),
            .label = tr("&URL:"),
            .example = u"https://broker.example.com:6632"_s,
            .prompt = tr("Enter the broker URL.")};
}

UrlInput BrokerDescriptor::parseAddress(const QString &typed) const
{
    return UrlInput::parse(typed, addressFormat().schemes);
}

bool BrokerDescriptor::recognises(const QString &typed) const
{
    const UrlInput input = parseAddress(typed);
    return input.problem == UrlInput::Problem::None && input.options.isEmpty();
}

bool BrokerDescriptor::accepts(const QUrl &url) const
{
    return url.isValid() && std::ranges::contains(addressFormat().schemes, url.scheme(), &UrlScheme::name)
        && !url.host().isEmpty() && url.userInfo().isEmpty();
}

QString BrokerDescriptor::addressKey(const QUrl &url) const
{
    const auto schemes = addressFormat().schemes;
    const auto scheme = std::ranges::find(schemes, url.scheme(), &UrlScheme::name);
    const int port = url.port(scheme == schemes.end() ? 0 : scheme->defaultPort);
    // Encoded: one form of a name, whichever alphabet it was typed in.
    return url.scheme() + "://"_L1 + withoutEnding(url.host(QUrl::FullyEncoded).toLower(), u'.') + u':'
        + QString::number(port) + withoutEnding(url.path(QUrl::FullyEncoded), u'/');
}

CredentialType BrokerDescriptor::credentialType(CredentialKind kind) const
{
    if (!needsSecret(kind))
        return {kind, tr("None")};
    if (kind == CredentialKind::Token)
        return {kind, tr("Token"), tr("To&ken:"), "DLO_TOKEN"};
    if (kind == CredentialKind::ApiKey)
        return {kind, tr("API key"), tr("API &key:"), "DLO_TOKEN"};
    return {.kind = kind,
            .name = tr("Username and password"),
            .secretLabel = tr("&Password:"),
            .secretVariable = "DLO_PASSWORD",
            .userLabel = tr("Use&rname:"),
            .userVariable = "DLO_USER",
            .userPrompt = tr("Enter the username.")};
}

CredentialKind BrokerDescriptor::impliedCredential(const QMap<QString, QString> & /*options*/) const
{
    return credentialKinds().contains(CredentialKind::Ambient) ? CredentialKind::Ambient : CredentialKind::None;
}

QString BrokerDescriptor::exposure(const BrokerEndpoint &endpoint) const
{
    const auto schemes = addressFormat().schemes;
    const auto kind
        = signin::headerNames(endpoint.options).isEmpty() ? endpoint.credential.kind : CredentialKind::Token;
    if (!UrlInput{.url = endpoint.url}.exposesCredential(kind, schemes))
        return {};
    const auto better = std::ranges::find(schemes, true, &UrlScheme::encrypted);
    return unencryptedWarning(endpoint.url.scheme(), better == schemes.end() ? u"TLS"_s : better->name + "://"_L1);
}

BrokerOption BrokerDescriptor::clusterBindingOption()
{
    return {.key = accountOption,
            .type = BrokerOption::Type::Account,
            .label = tr("Bound to:"),
            .placeholder = tr("Rebind to the cluster found at the next connection"),
            .advanced = true};
}

QString BrokerDescriptor::unencryptedWarning(const QString &scheme, const QString &better)
{
    return tr("Warning: %1:// sends the credentials unencrypted. Use %2 if the broker supports it.")
        .arg(scheme, better);
}

std::vector<ListColumn> BrokerDescriptor::listColumns() const
{
    return {{ListColumn::EnqueuedAt},
            {ListColumn::MessageId},
            {ListColumn::Error},
            {ListColumn::Queue, 20},
            {ListColumn::Size, 80}};
}

Vocabulary BrokerDescriptor::vocabulary() const
{
    return {tr("FIFO group"), tr("&FIFO group:")};
}

} // namespace dlo
