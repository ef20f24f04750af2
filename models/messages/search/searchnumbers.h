// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searchnode.h"

#include <QStringView>

#include <optional>

namespace dlo {

//! "3", ">=3", "<3", "3..5", "..5"; with \a units also "1MB" or "1.5 KiB" (typedvalue::size()), which alone means every
//! size that rounds to it. Nothing when it is none of these.
[[nodiscard]] std::optional<SearchNumbers> readNumbers(QStringView text, bool units);

} // namespace dlo
