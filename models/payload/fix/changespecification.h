// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/fixstep.h"
#include "payload/fields/changeerror.h"
#include "base/core/base64style.h"
#include "payload/decode/decoder.h"

#include <algorithm>
#include <vector>

namespace dlo {

//! What a change is made from.
struct ChangeSpecification
{
    FixSteps steps = {}; //!< none: every payload stays as it is
    //! The payload is decoded with these, outermost first, then changed and encoded again. Only if editsContent().
    std::vector<DecoderId> decoders = {};
    //! The change contains values from a decrypted payload, so it is written to disk only on request.
    bool decrypted = false;
    //! It was made for payloads as their queue's decoders give them, and is refused where the queue has none.
    bool needsQueueDecoders = false;
    Spelling spelling = {}; //!< of the queue's messages, for those that do not show it

    template <typename Step>
    [[nodiscard]] bool has() const
    {
        return std::ranges::any_of(steps, [](const FixStep &each) { return std::holds_alternative<Step>(each); });
    }
    //! Null unless there is exactly one step, and it is a \c Step.
    template <typename Step>
    [[nodiscard]] const Step *only() const
    {
        return steps.size() == 1 ? std::get_if<Step>(&steps.front()) : nullptr;
    }
    [[nodiscard]] bool editsContent() const
    {
        return !steps.empty() && !has<step::Payload>() && !has<step::Payloads>();
    }

    bool operator==(const ChangeSpecification &) const = default;
};

} // namespace dlo
