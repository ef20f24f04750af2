// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/jsondoc.h"

namespace dlo::practice::fulfilment {

//! Validates an order as Pydantic 2 does with the model in tests/support/pydantic_orders.py, and returns its error
//! text. Empty if the order is valid.
[[nodiscard]] QByteArray validationError(JsonDoc::Value order);

} // namespace dlo::practice::fulfilment
