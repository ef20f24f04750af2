// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

// The retry counters and flags that frameworks keep in a message. A value that the user has edited is never reset.
// Pure, any thread.
namespace dlo::failures {

//! \a own: the headers before any edit.
[[nodiscard]] std::vector<Header> withRetryStateReset(std::vector<Header> headers, const std::vector<Header> &own);

//! Changes only the bytes of the counters. Returns the JSON Pointers of those that it changed.
QStringList resetRetryState(QByteArray &payload, QByteArrayView unedited);

//! The names of the retry state that is sent along: an application's own counters, and failure headers that are packed
//! into another header or the payload.
[[nodiscard]] QStringList remainingRetryState(const std::vector<Header> &headers, QByteArrayView payload);

//! The payload has a flag for which its framework discards it after another failure, instead of dead-lettering it.
[[nodiscard]] bool dropsSecondFailure(QByteArrayView payload);

//! When a task was first sent, where its body says so. Retries keep that time.
[[nodiscard]] std::optional<EpochMs> firstSentAt(QByteArrayView payload);

} // namespace dlo::failures
