// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/keystore/keystore.h"

namespace dlo::keystore {

//! By its first bytes, so that a truncated store is recognised too.
[[nodiscard]] bool isPkcs12(const QByteArray &bytes);
//! Unlike PKCS12_parse(), it returns every key, and leaves them encrypted: each may have its own password.
[[nodiscard]] Outcome<Store> readPkcs12(QByteArrayView bytes, const Password &password);

} // namespace dlo::keystore
