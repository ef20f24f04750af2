// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "content/messagedecoder.h"
#include "letters/entrylist.h"

#include <QByteArray>
#include <QHash>
#include <QSet>

#include <atomic>
#include <optional>
#include <set>

namespace dlo {

//! For the key of a failure cause (GroupValue::key), the keys of its aliases.
using LegacyCauses = QHash<QByteArray, std::set<QByteArray>>;

//! The GroupValue::key of \a cause.
[[nodiscard]] QByteArray causeNoteKey(const QString &cause);

//! Finds the causes of \a letters that have an alias among \a legacyKeys. Nothing if \a cancelled. For a worker.
[[nodiscard]] std::optional<LegacyCauses> findLegacyCauses(const EntryList &letters, const QSet<QByteArray> &legacyKeys,
                                                           const MessageDecoder &decoder,
                                                           const std::atomic_bool &cancelled);

} // namespace dlo
