// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/keystore/keystore.h"

#include <QSslCertificate>
#include <QSslKey>

namespace dlo::keystore {

struct KeyPair
{
    QSslKey key = {};
    QList<QSslCertificate> chain = {}; //!< the key's certificate, then its issuers
};

/*! The key that a TLS client should use, of those that \a password opens. It prefers a certificate that allows
    client authentication, then one that is valid now, then one that a CA has issued, then the first. */
[[nodiscard]] Outcome<KeyPair> clientKeyPair(const Store &store, const Password &password);

} // namespace dlo::keystore
