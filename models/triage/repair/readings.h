// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"

// Trying out candidate steps. Pure functions, any thread.
namespace dlo {

//! Alternative lists of steps, the most cautious first.
using Readings = std::vector<FixSteps>;

[[nodiscard]] std::optional<QByteArray> resultOf(const FixSteps &steps, const QByteArray &text);
//! \a steps, whatever their places are, applied to each JSON value. A refused value gives a null result.
[[nodiscard]] QByteArrayList resultsForValues(const FixSteps &steps, const QByteArrayList &values);
//! \a steps with \a field as their place.
[[nodiscard]] FixSteps placedAt(FixSteps steps, const QString &field);
//! Each of \a first followed by each of \a second. Empty if there would be too many to ask about.
[[nodiscard]] Readings combined(const Readings &first, const Readings &second);

} // namespace dlo
