// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/keystore/keystore.h"

#include <openssl/types.h>

// The password-based encryption of PKCS #5 and PKCS #12.
namespace dlo::keystore {

//! Of the key derivation that \a algorithm names. 0: it states none.
[[nodiscard]] qint64 iterationsOf(const X509_ALGOR &algorithm);
[[nodiscard]] qint64 iterationsOf(const ASN1_INTEGER *count);
//! Decrypts one ASN.1 sequence. \a wrongPassword is the fault if something else comes out.
[[nodiscard]] Outcome<Secret> decrypt(const X509_ALGOR &algorithm, QByteArrayView encrypted, const Password &password,
                                      Fault wrongPassword);

} // namespace dlo::keystore
