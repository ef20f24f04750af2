// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failureformats.h"

// The retry counters and flags that frameworks keep in a message. A value that the user has edited is never reset.
// Pure, any thread.
namespace dlo::failures {

//! \a own: the headers before any edit. \a mapping: the user's, or null.
[[nodiscard]] std::vector<Header> withRetryStateReset(std::vector<Header> headers, const std::vector<Header> &own,
                                                      const Format *mapping = nullptr);

//! Changes only the bytes of the retry state. Returns the JSON Pointers or names of what it changed.
QStringList resetRetryState(QByteArray &payload, QByteArrayView unedited, const std::vector<Header> &headers = {},
                            const Format *mapping = nullptr);

//! The counters above 0 that no format describes: header names, or "header#/pointer" inside a table.
[[nodiscard]] QStringList ownRetryCounters(const std::vector<Header> &headers);

//! The names of the retry state that is sent along: an application's own counters, and failure headers that are packed
//! into another header or the payload.
[[nodiscard]] QStringList remainingRetryState(const std::vector<Header> &headers, QByteArrayView payload);

//! The payload has a flag for which its framework discards it after another failure, instead of dead-lettering it.
[[nodiscard]] bool dropsSecondFailure(QByteArrayView payload);

//! Format::retriesByReceivedRoute
[[nodiscard]] bool retriesByReceivedRoute(const std::vector<Header> &headers);

/*! Whether a header of the original would still be on this dead letter. Unknown handlers may drop it, and so do
    frameworks that publish a new message for each retry. \a wasMovedByBroker: into its DLQ. */
[[nodiscard]] bool keepsHeaders(const std::vector<Header> &headers, QByteArrayView payload, bool wasMovedByBroker);

//! Format::polls
[[nodiscard]] bool isPolled(const std::vector<Header> &headers, QByteArrayView payload);

//! The Format::cautions that hold for a dead letter.
[[nodiscard]] std::vector<const FindingType *> cautionsFor(const std::vector<Header> &headers, QByteArrayView payload);

//! When a task was first sent, where its body says so. Retries keep that time.
[[nodiscard]] std::optional<EpochMs> firstSentAt(QByteArrayView payload);

} // namespace dlo::failures
