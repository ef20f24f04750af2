// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "brokers/restore.h"

#include <QString>

class QUrl;

namespace dlo {

struct ConnectionProfile;

/*! Names the address of a broker: the kind and BrokerDescriptor::addressKey(). Depth history, alerts and decoders are
    stored under it. Actions and plans follow the broker to other addresses: see BrokerMatcher. Pure, any thread. */
[[nodiscard]] QString brokerKey(const QString &kind, const QUrl &url);

//! The same of a connection; with ConnectionProfile::instance, when it has one. Where accounts share an address
//! (BrokerDescriptor::sharesAddress()), each connection is a broker of its own; by its id, because credentials are
//! rotated.
[[nodiscard]] QString brokerKey(const ConnectionProfile &profile);

/*! What a stored action did to \a letter, whose broker may not be connected: MarkHandled or else Delete. The key that
   the journal records decides, as it did for the action itself: one broker may delete some letters and mark others. */
[[nodiscard]] Settlement settlementOf(const QString &brokerKey, const LetterKey &letter);
//! Likewise, how a delete of \a letter is undone.
[[nodiscard]] RestoreMethod restoreMethodOf(const QString &brokerKey, const LetterKey &letter);

} // namespace dlo
