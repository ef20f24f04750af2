// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/queen/queengeneration.h"
#include "base/core/httpmessage.h"

#include <span>

namespace dlo::queen {

//! The body of POST /api/v1/push for one message; the payload goes in byte for byte (queen-http.md section 4).
[[nodiscard]] QByteArray writePush(const PushItem &item);
[[nodiscard]] QByteArray writePush(std::span<const PushItem> items);

using PushResults = std::vector<Result<PushReceipt>>;
/*! Reads the answer, whatever its status: one result for each item, unless the request failed as a whole. Error
    Rejected ("push-failed") for an item that was refused, mayHaveHappened where the answer does not tell. */
[[nodiscard]] Result<PushResults> readPushes(const HttpResponse &response, std::span<const PushItem> items);

//! Why this generation would refuse, spoil or never store the payload.
[[nodiscard]] std::optional<Broker::Refusal> refusalOf(QByteArrayView payload, Generation generation);
/*! Why \a to cannot be the intended destination: "no-queue", "blank-partition", "invalid-destination-name" (control
   characters, broken UTF-16) or "name_too_long". Empty for any other name, since a push creates the queue. */
[[nodiscard]] QString destinationRefusal(const Destination &to, Generation generation);
/*! Why names and ids would not arrive as they are; a code, empty when they would. The C++ broker buffers a transaction
   id of more than 255 characters for ever (observed, F2). */
[[nodiscard]] QString nameRefusal(const PushItem &item, Generation generation);

} // namespace dlo::queen
