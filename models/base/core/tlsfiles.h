// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpclient.h"

#include <QSslConfiguration>
#include <QSslError>

namespace dlo {

/*! Reads the certificates and the key of \a options into a configuration with full verification. A file is PEM, DER,
    PKCS #12 or JKS, and overrides inline PEM. The client certificate's file may also hold the key. Error Tls, code
    "tls-file", with a FileFault::sentence() as serverText. */
[[nodiscard]] Result<QSslConfiguration> loadTls(const TlsOptions &options);
[[nodiscard]] bool hasOwnAuthorities(const TlsOptions &options);
[[nodiscard]] bool hasClientCertificate(const TlsOptions &options);

//! The reasons why a certificate was refused, and whose it is: subject, issuer, validity and SHA-256 fingerprint, a
//! line each.
[[nodiscard]] QString describeRefusal(const QList<QSslError> &errors, const QSslCertificate &peer);

} // namespace dlo
