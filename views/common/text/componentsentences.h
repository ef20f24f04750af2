// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/secretstore.h"
#include "views/common/text/sentences.h"

// Translated plain text for failures of anything but the broker. GUI thread.
namespace dlo::sentences {

//! The part of ofError() that names Error::component and says what to do, for every ErrorKind. Empty for the broker.
[[nodiscard]] Message ofComponent(const Error &error);
//! What a keychain's \a error means for a password: "The password was not saved: no keychain is available."
[[nodiscard]] Message ofPassword(SecretOperation operation, const Error &error);
//! The failure is the broker's, or that of the network to it. False for a proxy and for every other component.
[[nodiscard]] bool isBrokerFailure(const Error &error);

} // namespace dlo::sentences
