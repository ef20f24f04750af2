// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <cstdint>
#include <utility>

namespace dlo {

enum class Observed : std::uint8_t
{
    No,
    Unknown,
    Yes,
};

//! The answer to a question about a broker or a message. It does not convert to bool, so "could not see" cannot pass
//! for "no".
template <typename Why = Error>
class [[nodiscard]] Observation
{
public:
    explicit Observation(bool isYes)
        : m_value(isYes ? Observed::Yes : Observed::No)
    { }

    static Observation unknown(Why reason)
    {
        Observation made(false);
        made.m_value = Observed::Unknown;
        made.m_reason = std::move(reason);
        return made;
    }

    [[nodiscard]] Observed value() const { return m_value; }
    [[nodiscard]] const Why &reason() const { return m_reason; } //!< of Observed::Unknown
    Observation negated() const { return m_value == Observed::Unknown ? *this : Observation(m_value == Observed::No); }

private:
    Observed m_value;
    Why m_reason = {};
};

} // namespace dlo
