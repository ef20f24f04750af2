// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionprofile.h"

#include <QJsonObject>

#include <array>
#include <optional>

//! One connection in connections.json, where it may have been written by hand or by a newer version. Pure.
namespace dlo::profileentry {

//! In the order of Environment and of CredentialKind. The command line uses the same words.
inline constexpr std::array environments{QLatin1StringView("development"), QLatin1StringView("staging"),
                                         QLatin1StringView("production")};
inline constexpr std::array credentialKinds{QLatin1StringView("none"),       QLatin1StringView("token"),
                                            QLatin1StringView("api-key"),    QLatin1StringView("user-login"),
                                            QLatin1StringView("access-key"), QLatin1StringView("ambient")};
[[nodiscard]] std::optional<Environment> environmentNamed(const QString &name);
[[nodiscard]] std::optional<CredentialKind> credentialNamed(const QString &name);

[[nodiscard]] ConnectionProfile read(const QJsonObject &entry);
//! \a entry with the members in which \a profile differs from it. Everything else stays, except for secrets.
[[nodiscard]] QJsonObject written(const ConnectionProfile &profile, const QJsonObject &entry);
//! A password typed into an address is a secret, and a query may hold one.
[[nodiscard]] ConnectionProfile withoutSecrets(ConnectionProfile profile);

//! Why \a profile leads to no broker, as a sentence. Empty: it does.
[[nodiscard]] QString brokerProblem(const ConnectionProfile &profile);
//! Which other value of \a entry is ignored, as a sentence. Empty: none.
[[nodiscard]] QString valueProblem(const QJsonObject &entry);

//! The members and options of \a entry that this version does not know, as sentences. Empty: none.
[[nodiscard]] QString unknownSettings(const QJsonObject &entry);
//! One of \a names is not \a known, and may have been meant to protect the broker.
[[nodiscard]] bool hasMisspeltGuard(const QStringList &names, const QStringList &known);

} // namespace dlo::profileentry
