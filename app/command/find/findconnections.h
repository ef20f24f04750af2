// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"

namespace dlo {

class MessageFinder;

/*! Opens all \a profiles at once, and hands each to \a finder when it is ready or has failed. A secret from the
    environment is used only if it can be meant for no more than one of them. */
QCoro::Task<> connectForSearch(CommandContext *context, MessageFinder *finder, std::vector<ConnectionProfile> profiles);

void addToSearch(MessageFinder &finder, const CommandConnection &connection);

} // namespace dlo
