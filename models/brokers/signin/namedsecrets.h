// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <QMap>
#include <QStringList>

namespace dlo {

using NamedSecrets = QMap<QString, Secret>;

//! The names in Credential::named. A connection's options list them; the keychain has the values. Pure; any thread.
namespace namedsecrets {

inline constexpr QLatin1StringView trustStorePassword("trustStorePassword");
inline constexpr QLatin1StringView keyStorePassword("keyStorePassword");
inline constexpr QLatin1StringView keyPassword("keyPassword");
inline constexpr QLatin1StringView keyPem("keyPem");

//! Which of tlsNames() the connection uses, separated by spaces.
inline constexpr QLatin1StringView tlsOption("tlsSecrets");
//! The names of the HTTP headers whose values are secrets, separated by spaces or commas.
inline constexpr QLatin1StringView headersOption("secretHeaders");

inline constexpr QLatin1StringView headerVariablePrefix("DLO_HEADER_");

[[nodiscard]] QStringList tlsNames();
//! Writes tlsOption, or removes it if there are no names.
void setTlsNames(QMap<QString, QString> &options, const QStringList &names);
//! The header names in a value of headersOption.
[[nodiscard]] QStringList headersIn(const QString &text);
[[nodiscard]] QString ofHeader(const QString &header);
//! The reverse of ofHeader(). Empty for any other name.
[[nodiscard]] QString headerOf(const QString &name);
//! All that a connection with these options needs.
[[nodiscard]] QStringList namesIn(const QMap<QString, QString> &options);

[[nodiscard]] QString keychainEntry(const QString &profileId, const QString &name);
//! The environment variable that commands read before the keychain.
[[nodiscard]] QByteArray variable(const QString &name);
//! Why \a value cannot be used, as a sentence that does not quote it. Empty: it can.
[[nodiscard]] QString valueProblem(const QString &name, const Secret &value);

} // namespace namedsecrets

} // namespace dlo
