// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/expectations.h"

namespace dlo {

//! Why a fix is suggested.
struct Evidence
{
    enum class Kind : std::uint8_t
    {
        Error, //!< the consumer's error states what it expects
        Syntax, //!< the payload is valid JSON afterwards
        // What \c agreeing of \c total samples have at that place, or what the schema requires:
        Type,
        Format,
        Value,
        Member,
        NoMember
    };
    Kind kind = Kind::Error;
    Expectations::Source source = Expectations::Source::None;
    int agreeing = 0;
    int total = 0;

    bool operator==(const Evidence &) const = default;
};

} // namespace dlo
