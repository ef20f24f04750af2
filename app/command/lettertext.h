// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurerules.h"
#include "command/commandoutput.h"
#include "messages/exchange/letterline.h"

namespace dlo {

//! Dead letters as list and show print them. Nothing here is escaped: CommandOutput does that.
namespace lettertext {

//! Above the rows.
[[nodiscard]] QString heading(bool withState, bool withSource, bool withName);
//! Columns apart by two blanks or more, nothing cut, the error text last.
[[nodiscard]] QString row(const DeadLetter &letter, bool withState, bool withSource,
                          const std::optional<QString> &name);
//! All of one letter, its payload last.
void show(CommandOutput &out, const DeadLetter &letter, const Failure &failure);
//! The line of an export file, plus "failure" if the message states one.
[[nodiscard]] QByteArray json(const DeadLetter &letter, const FailureRules &rules, letterline::PayloadUse use);
//! With what could steer a terminal escaped.
[[nodiscard]] QByteArray csvRowForTerminal(const QByteArray &cells);

} // namespace lettertext

} // namespace dlo
