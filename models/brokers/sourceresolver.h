// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/letterreader.h"

#include <functional>

namespace dlo {

class Broker;

//! The queue of that name with its role, or nothing if that is unknown.
using QueueLookup = std::function<QCoro::Task<std::optional<Queue>>(QString name)>;

//! Asks Broker::queuesNamed().
[[nodiscard]] QueueLookup queueLookupOf(Broker *broker);

/*! A message may name a DLQ or a retry queue as its source, because it passed through one. This replaces such a source
    with the queue that the application reads, or clears it where there are several. */
[[nodiscard]] std::shared_ptr<LetterReader> withLiveSources(std::shared_ptr<LetterReader> reader, QueueLookup lookUp);

} // namespace dlo
