// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "triage/repair/derivedfix.h"

namespace dlo {

//! An edit of one message, from which a fix for similar messages can be derived.
struct MessageEdit
{
    DeadLetter letter = {}; //!< as shown: its payload is the edit's original, and plain text if it was decrypted
    PayloadEdit payload = {}; //!< original and edited are equal if only the headers were edited
    std::optional<std::vector<Header>> headers = std::nullopt; //!< all of them, if they were edited
};

} // namespace dlo
