// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/handling.h"
#include "journal/entries/fate.h"

namespace dlo {

struct ForeignRedrive;
struct MissingMessage;

//! What became of a message. Plain text, translated.
namespace fatetexts {

//! A phrase without a full stop. Empty for an ordinary redrive or delete. Any thread.
[[nodiscard]] QString note(LetterFate fate);

using TimeFormat = QString (*)(qint64);
//! Sentences that begin with the outcome.
[[nodiscard]] QString ofMissing(const MissingMessage &missing, TimeFormat format);
[[nodiscard]] QString ofMark(const Handling &handling); //!< without its user and time
[[nodiscard]] QString recorded(const QString &time, const QString &who);
[[nodiscard]] QString ofForeignRedrive(const ForeignRedrive &redrive);

} // namespace fatetexts

} // namespace dlo
