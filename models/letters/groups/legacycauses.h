// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/entrylist.h"

#include <QByteArray>
#include <QHash>
#include <QSet>

#include <atomic>
#include <optional>
#include <set>

namespace dlo {

//! For the key of a failure cause (GroupValue::key), the keys that release 0.1.0 gave its messages.
using LegacyCauses = QHash<QByteArray, std::set<QByteArray>>;

/*! Finds the causes of \a letters whose messages release 0.1.0 grouped under one of \a legacyKeys. Causes whose key is
   unchanged are left out. Nothing if \a cancelled became true. For a worker. */
[[nodiscard]] std::optional<LegacyCauses> findLegacyCauses(const EntryList &letters, const QSet<QByteArray> &legacyKeys,
                                                           const std::atomic_bool &cancelled);

} // namespace dlo
