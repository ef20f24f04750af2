// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "brokers/progress/destinationcopies.h"

#include <expected>

namespace dlo {

//! The groups that failed the originals or, if those are not known, all that read the queue. The error is
//! Status::NoGroup.
[[nodiscard]] std::expected<std::vector<ConsumerGroup>, ConsumerProgress> requiredGroups(
    const DestinationCopies &copies, std::vector<ConsumerGroup> groups);

} // namespace dlo
