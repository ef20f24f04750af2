// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/credential.h"

#include <QList>
#include <QString>

//! What the fields of a credential are called.
namespace dlo::credentialtexts {

[[nodiscard]] QString name(CredentialKind kind);
//! With a mnemonic and a colon.
[[nodiscard]] QString userLabel(CredentialKind kind);
[[nodiscard]] QString secretLabel(CredentialKind kind);
//! How a broker of this kind (BrokerEndpoint::kind) can be shown who one is, the usual way first.
[[nodiscard]] QList<CredentialKind> offeredFor(const QString &brokerKind);

} // namespace dlo::credentialtexts
