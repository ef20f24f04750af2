// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/exchange/lettercsv.h"

#include <memory>

namespace dlo {

struct Capabilities;

//! \a others (null: none), followed by the handled state if the broker marks its messages instead of deleting them.
[[nodiscard]] std::shared_ptr<const CsvColumns> withHandledColumns(const Capabilities &can,
                                                                   std::shared_ptr<const CsvColumns> others = {});

} // namespace dlo
