// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/payloadprofile.h"

namespace dlo {

/*! The profile of payloads that fit a JSON Schema, from its types, formats, enumerations, limits and required members.
    A top-level oneOf or anyOf gives one profile for each event type. Other keywords are left out. Pure; any thread. */
[[nodiscard]] std::vector<PayloadProfile> profilesOfSchema(const QByteArray &schema);

} // namespace dlo
