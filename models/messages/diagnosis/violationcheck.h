// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/payloadprofile.h"
#include "base/json/jsonindex.h"

#include <functional>

namespace dlo {

//! Whether a payload has the fault that a violation states. A batch consumer gives one error to all its messages.
struct ViolationCheck
{
    enum class Outcome : std::uint8_t
    {
        Broken, //!< the payload breaks the rule, or has the rejected value
        Untested, //!< and nothing speaks against the error
        Foreign, //!< untested, but the error describes another payload
        Kept
    };
    Outcome outcome = Outcome::Untested;
    QStringList places = {}; //!< as placesOf(); none if Foreign or Kept

    //! Finding the profile reads the whole payload, and few rules need it. It may be null.
    using ProfileSource = std::function<const PayloadProfile *()>;

    //! Pure; any thread.
    [[nodiscard]] static ViolationCheck of(const Violation &violation, QStringView errorText, const JsonIndex &document,
                                           const ProfileSource &profile);
};

} // namespace dlo
