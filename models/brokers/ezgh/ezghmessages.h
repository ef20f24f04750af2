// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghroutes.h"
#include "brokers/values.h"
#include "base/core/httpmessage.h"
#include "base/core/result.h"

#include <vector>

// Sending (brokers-http.md 1.8), and receiving, whose shapes are inferred (1.6).
namespace dlo::ezgh {

//! A batch of one. \a item carries UTF-8 only. A group and a deduplication id only for a FIFO queue.
[[nodiscard]] QByteArray writeSend(const PushItem &item, bool fifo);
//! Reads its answer, a 2xx. Unless that has exactly one clear result, Error Malformed, and it may have been sent.
[[nodiscard]] Result<PushReceipt> readSent(const HttpResponse &response, const PushItem &item);

//! A message that is held for a while.
struct Held
{
    QString messageId = {};
    QString receipt = {};
};
[[nodiscard]] QByteArray writeReceive(int most, int seconds, const EzghRoutes &routes);
//! Messages without an id are left out. Error Malformed: what was received is not known.
[[nodiscard]] Result<std::vector<Held>> readReceived(const HttpResponse &response, const EzghRoutes &routes);

} // namespace dlo::ezgh
