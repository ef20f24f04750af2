// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/keypair.h"
#include "base/core/keystore/pem.h"
#include "fuzzinput.h"

#include <openssl/err.h>

int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace dlo;
    const QByteArray bytes = fuzz::view(data, size).toByteArray();
    const keystore::Password password{.text = Secret("store-secret"), .maxIterations = 16};
    // Without a password, a changed store gets past its integrity check.
    for (const Secret &text : {Secret(), password.text}) {
        if (const auto store = keystore::read(bytes, {text, password.maxIterations})) {
            const auto pair = keystore::clientKeyPair(*store, password);
            fuzz::require(!pair || (!pair->key.isNull() && !pair->chain.isEmpty()));
        }
        fuzz::require(ERR_peek_error() == 0);
    }
    const keystore::Store saved = keystore::readPem(keystore::pemCertificates(bytes));
    fuzz::require(saved.keys.empty() && saved.authorities() == keystore::readPem(bytes).authorities());
    return 0;
}
