// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "monitoring/dlq/dlqindex.h"
#include "triage/find/findcoverage.h"
#include "payload/masking/maskrules.h"
#include "session/connectionprofile.h"

#include <QPointer>

namespace dlo {

//! The present state of a connection that is to be searched.
struct FindSource
{
    ConnectionProfile profile = {};
    QString broker = {}; //!< the journal's key
    QPointer<Broker> client = nullptr; //!< set while it is connected
    bool isConnecting = false;
    std::optional<Error> error = std::nullopt; //!< why it could not connect
    MaskRules masks = {};
    QPointer<DlqIndex> index = nullptr; //!< it gets the reads that it may not make itself
    bool hasReadConsent = false;

    [[nodiscard]] FindGap gap(FindGap::Reason reason, const QString &queue = {}, qint64 messages = 0) const
    {
        return {.reason = reason,
                .connection = profile.id,
                .connectionName = profile.name,
                .queue = queue,
                .messages = messages};
    }

    [[nodiscard]] FindGap gap(const Error &cause, const QString &queue = {}) const
    {
        FindGap result = gap(gapReasonOf(cause), queue);
        result.error = cause;
        return result;
    }
};

} // namespace dlo
