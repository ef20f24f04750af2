// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "triage/repair/derivedfix.h"

namespace dlo {

/*! The steps that make \a edited of \a own. A value is replaced only where it is the old one, and a header is added
   only where it is missing. None if only the order of different names differs. Any thread. */
[[nodiscard]] std::expected<FixSteps, NoFix> readHeaderEdit(const std::vector<Header> &own,
                                                            const std::vector<Header> &edited,
                                                            const MessageDecoder &decoder);

} // namespace dlo
