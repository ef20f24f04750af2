// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/credentialtexts.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo::credentialtexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

} // namespace

QString name(CredentialKind kind)
{
    switch (kind) {
    case CredentialKind::None:
        return Tr::tr("None");
    case CredentialKind::Token:
        return Tr::tr("Token");
    case CredentialKind::ApiKey:
        return Tr::tr("API key");
    case CredentialKind::UserLogin:
        return Tr::tr("Username and password");
    case CredentialKind::AccessKey:
        return Tr::tr("Access key");
    case CredentialKind::Ambient:
        return Tr::tr("AWS profile or environment");
    }
    return {};
}

QString userLabel(CredentialKind kind)
{
    return kind == CredentialKind::AccessKey ? Tr::tr("Access key &ID:") : Tr::tr("Use&rname:");
}

QString secretLabel(CredentialKind kind)
{
    switch (kind) {
    case CredentialKind::UserLogin:
        return Tr::tr("&Password:");
    case CredentialKind::ApiKey:
        return Tr::tr("API &key:");
    case CredentialKind::AccessKey:
        return Tr::tr("Secret access &key:");
    default:
        return Tr::tr("To&ken:");
    }
}

QList<CredentialKind> offeredFor(const QString &brokerKind)
{
    if (brokerKind == "sqs"_L1)
        return {CredentialKind::Ambient, CredentialKind::AccessKey};
    if (brokerKind == "ezgh"_L1)
        return {CredentialKind::ApiKey};
    return {CredentialKind::None, CredentialKind::Token, CredentialKind::ApiKey, CredentialKind::UserLogin};
}

} // namespace dlo::credentialtexts
