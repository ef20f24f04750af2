// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"
#include "session/failures/failurerecords.h"

#include <QCoroTask>
#include <QPointer>

namespace dlo {

class Session;

//! One background read of a DLQ. It ends with the page that reaches a limit.
struct BackgroundRead
{
    static constexpr qint64 maxMessages = 20'000;
    static constexpr qint64 maxAuditedMessages = 500;
    static constexpr qint64 maxBytes = qint64(32) * 1024 * 1024;

    struct Outcome
    {
        Result<DlqRead> read = {};
        double cost = 0; //!< the share of the limits that was used
    };

    LetterQuery query = {};
    std::shared_ptr<const FailureRecords> known = nullptr; //!< if set, it ends where these begin
    std::function<bool()> mayContinue = {}; //!< otherwise it is Cancelled before the next page
};

//! Keeps one page of messages at a time. Rejected without a request where reading counts as a delivery. GUI thread.
QCoro::Task<BackgroundRead::Outcome> readInBackground(QPointer<Session> session, BackgroundRead request);

} // namespace dlo
