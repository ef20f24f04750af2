// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/fixstep.h"

#include <algorithm>

namespace dlo {

//! Whether \a steps may have text or numbers that come from a payload, apart from member names.
[[nodiscard]] inline bool containPayloadValues(const FixSteps &steps)
{
    return std::ranges::any_of(steps, [](const FixStep &each) {
        if (const auto *convert = std::get_if<step::Convert>(&each))
            return convert->to == step::Convert::To::Allowed || convert->to == step::Convert::To::Affix
                || convert->place.contains(u'?'); // a JSONPath filter
        if (const auto *remove = std::get_if<step::Remove>(&each))
            return remove->only.has_value();
        return !std::holds_alternative<step::Mend>(each) && !std::holds_alternative<step::Move>(each);
    });
}

} // namespace dlo
