// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/names/namecache.h"
#include "redrive/redriveplan.h"

namespace dlo {

//! Lets a NameCache name the messages whose payloads are only in their plan file.
[[nodiscard]] inline NameCache::PayloadLoader payloadLoader(const RedrivePlan::LetterFor &whole)
{
    if (!whole)
        return {};
    return [whole](const DeadLetter &letter) { return whole(letter).value_or(letter); };
}

} // namespace dlo
