// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/decode/jsonvalues.h"

namespace dlo::codec {

//! The BSON document that a JSON object in the form of bson() means. Not an object at the root: BadValue.
[[nodiscard]] EncodeResult writeBson(const JsonValues &json);

} // namespace dlo::codec
