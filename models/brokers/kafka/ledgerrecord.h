// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handledmarks.h"
#include "brokers/kafka/kafkavalues.h"

// The records of a shared ledger, as docs/reference/file-formats.md describes them. Pure, any thread.
namespace dlo::kafka {

//! A tombstone for HandledState::Open.
[[nodiscard]] Record ledgerRecord(const QString &cluster, const LogMark &mark);

/*! Empty: the record says nothing about \a cluster. Errors are ledgererror::unreadable and ledgererror::newer, without
    serverText. */
[[nodiscard]] Result<std::optional<LogMark>> readLedgerRecord(const QString &cluster, const Record &record);

} // namespace dlo::kafka
