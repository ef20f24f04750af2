// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/typedcredential.h"

#include "base/core/typedvalue.h"

#include <QCoreApplication>

namespace dlo {

namespace {

struct CredentialTr
{
    Q_DECLARE_TR_FUNCTIONS(CredentialTr)
};

} // namespace

std::expected<Credential, QString> typedCredential(CredentialKind kind, const QString &user, QByteArrayView secret)
{
    switch (kind) {
    case CredentialKind::None:
    case CredentialKind::Ambient:
        return Credential{.kind = kind};
    case CredentialKind::UserLogin:
        return Credential{kind, QString::fromUtf8(typedvalue::password(user.toUtf8()).reveal()),
                          typedvalue::password(secret.toByteArray())};
    case CredentialKind::AccessKey:
        return Credential{kind, typedvalue::unwrapped(user),
                          Secret(typedvalue::unwrapped(QString::fromUtf8(secret)).toUtf8())};
    case CredentialKind::Token:
    case CredentialKind::ApiKey:
        break;
    }
    const auto token = typedvalue::token(QString::fromUtf8(secret));
    if (!token)
        return std::unexpected(
            CredentialTr::tr("Character %1 of the token or key (%2) cannot be sent in a header. Copy it again.")
                .arg(QString::number(token.error().position), token.error().codePoint()));
    if (token->isEmpty() && !secret.isEmpty())
        return std::unexpected(CredentialTr::tr("The token or key is blank."));
    return Credential{.kind = kind, .secret = *token};
}

} // namespace dlo
