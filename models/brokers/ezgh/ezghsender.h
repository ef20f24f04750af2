// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghconnection.h"

// Broker::push(), accepts() and payloadCheck() for EZGH. GUI thread.
namespace dlo::ezgh {

//! Only once the user has confirmed the call (brokers-http.md 1.6, "Recommendation").
[[nodiscard]] QCoro::Task<Result<PushReceipt>> sendMessage(std::shared_ptr<EzghConnection> ezgh, PushItem item);
[[nodiscard]] QCoro::Task<Result<void>> checkDestination(std::shared_ptr<EzghConnection> ezgh, Destination to);
//! Any thread.
[[nodiscard]] std::optional<Broker::Refusal> payloadRefusal(QByteArrayView payload);

} // namespace dlo::ezgh
