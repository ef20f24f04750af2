// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"

namespace dlo {

enum class CacheInput : std::uint8_t
{
    Message,
    HealthyMessages //!< as well
};
//! For the caches of a LetterBlock. Any thread.
[[nodiscard]] RowCache<FailureCause>::Context cacheContextOf(const MessageDecoder &decoder, CacheInput input);
//! For what depends on the error text alone. It differs from every cacheContextOf().
inline constexpr RowCache<FailureCause>::Context errorTextContext{0, 0, 0, 4};
//! Drops the cached causes, after keys or decoders have changed. Any thread.
void forgetCauses();

} // namespace dlo
