// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"

// Decoders for the messages in the journal. The broker is a JournalEntry::broker, and the keys may be null.
namespace dlo {

class KeyRing;
class Workspace;
struct ConnectionProfile;

//! Has the queues' decoders and the failure mapping, but no Schema Registry. \a profile is null if it was removed.
[[nodiscard]] MessageDecoder offlineDecoder(const QString &journalFile, const QString &broker,
                                            const ConnectionProfile *profile, std::shared_ptr<KeyRing> keys);
//! The decoder of an open connection to \a broker, or else offlineDecoder(). GUI thread.
[[nodiscard]] MessageDecoder historyDecoder(Workspace &workspace, const QString &broker, const QString &connection,
                                            std::shared_ptr<KeyRing> keys);

} // namespace dlo
