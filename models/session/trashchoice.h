// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionprofile.h"

namespace dlo {

class Journal;
class ProfileStore;
class SecretStore;

//! "no": the connection leaves decrypted payloads out of the journal. Otherwise it keeps them there, encrypted.
inline constexpr QLatin1StringView encryptTrashOption("encryptTrash");

//! True for a null \a profile.
[[nodiscard]] bool encryptsTrash(const ConnectionProfile *profile);

//! Makes the journal's TrashEncryption use these connections and this keychain, for as long as they exist.
void setUpTrashEncryption(Journal &journal, ProfileStore &profiles, SecretStore &secrets);

} // namespace dlo
