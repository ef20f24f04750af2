// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "messages/list/entrylist.h"

#include <QByteArray>
#include <QHash>
#include <QSet>

#include <atomic>
#include <optional>
#include <set>

namespace dlo {

//! For the key of a failure cause (GroupValue::key), the keys of its otherNamesOf().
using CauseAliases = QHash<QByteArray, std::set<QByteArray>>;

//! The key of the note about \a stored, which is a versioned key or a signature.
[[nodiscard]] QByteArray causeNoteKey(const QString &stored);

//! Finds the causes of \a letters that have another name among \a aliasKeys. Nothing if \a cancelled. For a worker.
[[nodiscard]] std::optional<CauseAliases> findCauseAliases(const EntryList &letters, const QSet<QByteArray> &aliasKeys,
                                                           const MessageDecoder &decoder,
                                                           const std::atomic_bool &cancelled);

} // namespace dlo
