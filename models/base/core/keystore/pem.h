// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/keystore/keystore.h"

namespace dlo::keystore {

//! Ignores other text and the layout: PEM in a properties file has lost its line breaks, and in YAML it is indented.
[[nodiscard]] Store readPem(const QByteArray &text);
//! Only the certificates of \a text, on one line.
[[nodiscard]] QByteArray pemCertificates(const QByteArray &text);
//! For a key with Key::dekInfo.
[[nodiscard]] Outcome<Secret> decryptPemKey(const Key &key, const Secret &password);

} // namespace dlo::keystore
