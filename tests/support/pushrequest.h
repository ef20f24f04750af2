// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/redriverequest.h"

namespace dlo::test {

[[nodiscard]] inline RedriveRequest pushRequest(DeadLetter letter, QByteArray payload, Destination to,
                                                bool knowsSentBefore = false)
{
    auto request
        = RedriveRequest::republish(std::move(letter), std::move(payload), std::move(to), false, knowsSentBefore);
    request.action = RedriveAction::Push;
    return request;
}

} // namespace dlo::test
