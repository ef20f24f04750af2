// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskedmessage.h"

//! Plain text for masked messages. Any thread.
namespace dlo::masktexts {

//! Why the payload is hidden whole; empty if it is not.
[[nodiscard]] QString whyHidden(const MaskedPayload &payload);
//! One "name: value" line for each header.
[[nodiscard]] QString headers(const std::vector<Header> &headers);
//! Why an action that would expose masked data is disabled.
[[nodiscard]] QString revealFirst();

//! For the receiver of a file or ticket. \a rules: MaskRule::id() of each.
[[nodiscard]] QString appliedRules(const QStringList &rules);

} // namespace dlo::masktexts
