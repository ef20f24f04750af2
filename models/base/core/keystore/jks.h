// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/keystore/keystore.h"

namespace dlo::keystore {

//! The algorithm of a JKS key's EncryptedPrivateKeyInfo.
inline constexpr QByteArrayView jksKeyAlgorithm = "1.3.6.1.4.1.42.2.17.1.1";

//! Also JCEKS, which has the same layout but encrypts its keys in another way.
[[nodiscard]] bool isJks(const QByteArray &bytes);
[[nodiscard]] Outcome<Store> readJks(const QByteArray &bytes, const Secret &password);
[[nodiscard]] Outcome<Secret> decryptJksKey(QByteArrayView encrypted, const Secret &password);

} // namespace dlo::keystore
