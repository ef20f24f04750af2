// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/readreport.h"

#include <QCoroTask>

namespace dlo {

class Broker;
class CommandContext;
class LetterStream;

//! Warns of messages that a read missed (LetterPage::unseen) or left hidden. True if it missed any.
bool warnOfRead(CommandContext &context, qint64 unseen, const ReadReport &report);
//! The same, and of rows that could not be read. True if messages are missing for either reason.
bool warnOfRead(CommandContext &context, const LetterStream &stream);
void warnOfUnreleased(CommandContext &context, const Unreleased &unreleased);
//! Warns of the messages that earlier reads have dropped, until the user resolves their journal entries.
QCoro::Task<> warnOfDropped(CommandContext *context, const Broker *broker);
//! Repeats the reports of the LossLog.
QCoro::Task<> warnOfLosses(CommandContext *context, const Broker *broker);

} // namespace dlo
