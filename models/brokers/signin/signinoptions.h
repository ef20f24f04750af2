// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/descriptor.h"

//! The connection options for secret headers and for a secret from a command. Pure; any thread.
namespace dlo::signin {

//! A command that prints the password or token. No imported file or link may set it.
inline constexpr QLatin1StringView commandOption("secretCommand");
//! "NAME" or "NAME: text {secret}": the command's output goes into this header instead of the credential.
inline constexpr QLatin1StringView commandHeaderOption("secretCommandHeader");

//! For BrokerDescriptor::options(). The connection form shows these on a page of their own.
[[nodiscard]] BrokerOption commandSetting();
//! \a own, then commandSetting() and the two options for HTTP headers.
[[nodiscard]] std::vector<BrokerOption> withHttpSettings(std::vector<BrokerOption> own);
[[nodiscard]] bool isSetting(const QString &key);

struct CommandHeader
{
    QByteArray name = {}; //!< empty: none
    QByteArray before = {};
    QByteArray after = {};
};
[[nodiscard]] CommandHeader commandHeaderOf(const QMap<QString, QString> &options);
//! The secret headers, including the command's.
[[nodiscard]] QStringList headerNames(const QMap<QString, QString> &options);

[[nodiscard]] bool commandGivesCredential(const QMap<QString, QString> &options);
//! The password or token comes from the user, the keychain or the environment.
[[nodiscard]] bool needsStoredSecret(CredentialKind kind, const QMap<QString, QString> &options);

//! What is wrong with these options, alone or together, as a sentence. Empty: nothing.
[[nodiscard]] QString problem(const BrokerDescriptor &broker, CredentialKind kind,
                              const QMap<QString, QString> &options);
//! The same for a connection that is to be saved, and so will be used from other folders.
[[nodiscard]] QString problemOfSaved(const BrokerDescriptor &broker, CredentialKind kind,
                                     const QMap<QString, QString> &options);

} // namespace dlo::signin
