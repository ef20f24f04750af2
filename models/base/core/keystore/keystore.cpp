// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/keystore.h"

#include "base/core/keystore/jks.h"
#include "base/core/keystore/opensslobjects.h"
#include "base/core/keystore/pem.h"
#include "base/core/keystore/pkcs12.h"

#include <QScopeGuard>

#include <openssl/err.h>

namespace dlo::keystore {

QByteArrayList Store::authorities() const
{
    const bool marksTrust = std::ranges::contains(certificates, Certificate::Role::Trusted, &Certificate::role);
    QByteArrayList found;
    for (const Certificate &each : certificates) {
        if (!marksTrust || each.role != Certificate::Role::Other)
            found += each.der;
    }
    return found;
}

bool isBinary(const QByteArray &bytes)
{
    constexpr char derSequence = 0x30;
    return isJks(bytes) || isPkcs12(bytes) || (bytes.startsWith(derSequence) && !bytes.contains("-----BEGIN "));
}

Outcome<Store> read(const QByteArray &bytes, const Password &password)
{
    // An error left in OpenSSL's queue would fail this thread's next TLS call.
    const auto clear = qScopeGuard([] { ERR_clear_error(); });
    if (isJks(bytes))
        return readJks(bytes, password.text);
    if (isPkcs12(bytes))
        return readPkcs12(bytes, password);
    if (!isBinary(bytes))
        return readPem(bytes);
    if (OwnedCertificate(fromDer(d2i_X509, bytes)) != nullptr)
        return Store{.certificates = {{.der = bytes}}};
    return Store{.keys = {{.der = Secret(bytes)}}};
}

} // namespace dlo::keystore
