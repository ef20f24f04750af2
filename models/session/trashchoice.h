// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionprofile.h"

namespace dlo {

class Journal;
class ProfileStore;
class SecretStore;
enum class TrashChoice : std::uint8_t;

//! "yes" or "no": the connection's TrashChoice. Absent until the user has been asked.
inline constexpr QLatin1StringView encryptTrashOption("encryptTrash");

//! LeaveOut for a null \a profile.
[[nodiscard]] TrashChoice trashChoiceOf(const ConnectionProfile *profile);

//! Makes the journal's TrashEncryption use these connections and this keychain, for as long as they exist.
void setUpTrashEncryption(Journal &journal, ProfileStore &profiles, SecretStore &secrets);

} // namespace dlo
