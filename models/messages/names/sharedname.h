// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/names/messagenamer.h"

//! A colleague's message is known without its payload. One header stands in for its identifying field. Pure.
namespace dlo::sharedname {

[[nodiscard]] Header headerOf(const MessageName &name);
//! Nothing unless \a message has that header.
[[nodiscard]] std::optional<MessageName> of(const DeadLetter &message);
//! With a payload or header that has only that field, for searches and masks. It must never be sent.
[[nodiscard]] DeadLetter withField(DeadLetter message);
//! The keys under which a name or ID is indexed and looked up: all of \a text, and its numbers.
[[nodiscard]] QStringList termsOf(const QString &text);

} // namespace dlo::sharedname
