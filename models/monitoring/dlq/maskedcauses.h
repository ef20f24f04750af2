// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/dlq/failurerecords.h"
#include "payload/masking/displaymask.h"

namespace dlo {

//! Adds the result of maskCauses() to the DisplayMask, also under the empty queue name that stands for all queues.
inline void publishMaskedCauses(const QString &connection, const QHash<QString, MaskedCauses> &byQueue)
{
    for (const auto &[queue, causes] : byQueue.asKeyValueRange()) {
        DisplayMask::instance().addCauses(connection, queue, causes);
        DisplayMask::instance().addCauses(connection, {}, causes);
    }
}

//! The same for stored \a records, which were masked with \a rules.
inline void publishMaskedCauses(const QString &connection, const QString &queue, const FailureRecords &records,
                                const MaskRules &rules)
{
    MaskedCauses causes{.rules = rules};
    for (const RecordedCause &cause : records.causes()) {
        if (!cause.maskedText.isEmpty())
            causes.texts.insert(cause.key, cause.maskedText);
    }
    if (!rules.isEmpty())
        publishMaskedCauses(connection, {{queue, causes}});
}

} // namespace dlo
