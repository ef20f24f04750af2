// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "command/exitcode.h"
#include "plan/editedexport.h"

#include <QCoroTask>

namespace dlo {

class CommandContext;

//! The options of `plan` with which a fix chooses among the selected messages. They report what they leave out.
namespace planfixes {

//! --fix, with its \a cause, and --only-repaired.
QCoro::Task<std::vector<DeadLetter>> repairedBy(CommandContext *context, Broker *broker, Change fix,
                                                std::optional<QString> cause, std::vector<DeadLetter> candidates);

//! --edited-export; nothing without that option. A fault has been reported.
[[nodiscard]] std::expected<std::optional<EditedExport>, ExitCode> readEditedExport(CommandContext &context);
QCoro::Task<std::expected<EditedExport::Fix, ExitCode>> fixOfExport(CommandContext *context, Broker *broker,
                                                                    EditedExport edited,
                                                                    std::vector<DeadLetter> candidates);

} // namespace planfixes

} // namespace dlo
