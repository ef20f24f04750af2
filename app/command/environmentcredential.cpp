// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/environmentcredential.h"

#include "brokers/descriptor.h"
#include "brokers/signin/namedsecrets.h"
#include "brokers/typedcredential.h"
#include "base/core/typedvalue.h"
#include "base/platform/processes.h"
#include "triage/team/team.h"

#include <QProcessEnvironment>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QByteArray taken(const char *name)
{
    return typedvalue::password(platform::takeVariable(name)).reveal().toByteArray();
}

} // namespace

EnvironmentCredential EnvironmentCredential::take(const BrokerDescriptors &brokers)
{
    EnvironmentCredential result;
    for (const BrokerDescriptor *broker : brokers) {
        for (const CredentialKind kind : broker->credentialKinds()) {
            const CredentialType type = broker->credentialType(kind);
            if (const QByteArray secret = taken(type.secretVariable.constData()); !secret.isEmpty())
                result.m_secrets.insert(type.secretVariable, Secret(secret));
            if (const QByteArray user = taken(type.userVariable.constData()); !user.isEmpty())
                result.m_users.insert(type.userVariable, QString::fromUtf8(user));
        }
    }
    QByteArrayList variables{proxyPasswordVariable, registryPasswordVariable, decryptionKeysVariable,
                             Team::passwordVariable};
    for (const QString &name : namedsecrets::tlsNames())
        variables << namedsecrets::variable(name);
    for (const QString &name : QProcessEnvironment::systemEnvironment().keys()) {
        if (name.startsWith(namedsecrets::headerVariablePrefix))
            variables << name.toLatin1();
    }
    for (const QByteArray &variable : std::as_const(variables)) {
        if (const QByteArray password = taken(variable.constData()); !password.isEmpty())
            result.m_secrets.insert(variable, Secret(password));
    }
    return result;
}

QList<Secret> EnvironmentCredential::secrets() const
{
    QList<Secret> forms = m_secrets.values();
    for (const Secret &secret : m_secrets) {
        const QString text = QString::fromUtf8(secret.reveal());
        const Secret bare = typedvalue::token(text).value_or(Secret(typedvalue::unwrapped(text).toUtf8()));
        if (!bare.isEmpty() && bare.reveal() != secret.reveal())
            forms += bare;
    }
    return forms;
}

std::expected<std::optional<Credential>, QString> EnvironmentCredential::forKind(CredentialKind kind,
                                                                                 const QString &user,
                                                                                 const BrokerDescriptor &broker) const
{
    const auto token = broker.credentialType(kind == CredentialKind::ApiKey ? kind : CredentialKind::Token);
    const auto login = broker.credentialType(hasUser(kind) ? kind : CredentialKind::UserLogin);
    const QLatin1StringView passwordName(login.secretVariable);
    const QLatin1StringView userName(login.userVariable);
    const bool hasToken = m_secrets.contains(token.secretVariable);
    const bool hasPassword = m_secrets.contains(login.secretVariable);
    const auto read = [this](const CredentialType &type, const QString &name) {
        return typedCredential(type.kind, name, secret(type.secretVariable).reveal())
            .transform_error(
                [&type](const QString &why) { return QString::fromLatin1(type.secretVariable) + u": "_s + why; });
    };
    if (hasToken && hasPassword && kind == CredentialKind::None)
        return std::unexpected(
            u"Both %1 and %2 are set. Unset one of them."_s.arg(QLatin1StringView(token.secretVariable), passwordName));
    if (hasPassword && (hasUser(kind) || !hasToken)) {
        const QString name = m_users.value(login.userVariable, user);
        if (name.isEmpty())
            return std::unexpected(u"%1 is set, but %2 is not."_s.arg(passwordName, userName));
        return read(login, name);
    }
    if (hasToken)
        return read(token, {});
    if (m_users.contains(login.userVariable) && kind == CredentialKind::None)
        return std::unexpected(u"%1 is set, but %2 is not."_s.arg(userName, passwordName));
    return std::nullopt;
}

} // namespace dlo
