// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/rdclient.h"
#include "brokers/kafka/topicbatch.h"

namespace dlo::kafka {

/*! The records of short ranges of many topics, fetched with one client. A topic with anything unusual, such as an
 * error or an open transaction, is left out: RdFetcher handles those. Blocks, so never on the GUI thread. */
[[nodiscard]] Result<QHash<QString, std::vector<Record>>> fetchSamples(RdContext &context, const TopicRanges &topics);

} // namespace dlo::kafka
