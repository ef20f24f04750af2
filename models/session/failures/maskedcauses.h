// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "masking/displaymask.h"

namespace dlo {

//! Adds the result of maskCauses() to the DisplayMask, also under the empty queue name that stands for all queues.
inline void publishMaskedCauses(const QString &connection, const QHash<QString, MaskedCauses> &byQueue)
{
    for (const auto &[queue, causes] : byQueue.asKeyValueRange()) {
        DisplayMask::instance().addCauses(connection, queue, causes);
        DisplayMask::instance().addCauses(connection, {}, causes);
    }
}

} // namespace dlo
