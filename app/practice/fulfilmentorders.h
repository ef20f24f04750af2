// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/letterkinds.h"

/*! The messages of the queue on which the first lesson takes place. Each sales channel has its own partition and its
    own fault, and one group reads them. Redriving one cause therefore overtakes nothing and affects no other group. */
namespace dlo::practice::fulfilment {

inline constexpr char queue[] = "fulfilment";
inline constexpr char group[] = "picking";

struct Order
{
    LetterDraft draft = {}; //!< has no groups if the order was processed
    qint64 placedUs = 0;
};

//! \a failed dead letters and some processed orders, from the hours before \a us.
[[nodiscard]] std::vector<Order> orders(int failed, qint64 us, QRandomGenerator &random);

} // namespace dlo::practice::fulfilment
