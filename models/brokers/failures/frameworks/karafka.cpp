// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/frameworks/frameworks.h"

#include "brokers/failures/messagefields.h"
#include "brokers/findingtypes.h"

using namespace Qt::StringLiterals;

// Karafka Pro. The free edition sends only the payload to its DLQ.
namespace dlo::failures {

namespace {

Format karafkaWith(const QString &prefix)
{
    const auto header = [&prefix](QLatin1StringView name) { return Sources{{.header = prefix + name}}; };
    Format format{.name = u"Karafka"_s,
                  .required = {header("topic"_L1).front(), header("consumer_group"_L1).front()},
                  .attempts = header("attempts"_L1),
                  .topic = header("topic"_L1),
                  .partition = header("partition"_L1),
                  .offset = header("offset"_L1),
                  .group = header("consumer_group"_L1),
                  .key = header("key"_L1)};
    for (const char *name : {"topic", "partition", "offset", "consumer_group", "key", "attempts", "trace_id"})
        format.strip += prefix + QLatin1StringView(name);
    return format;
}

//! Early versions key a dead letter by its partition, and keep no record of the key.
bool hasLostKey(MessageFields &fields)
{
    return fields.bytes(inHeader("original_key")).isNull()
        && fields.bytes(inHeader("record.key")) == fields.bytes(inHeader("original_partition"));
}

} // namespace

std::vector<Format> karafka()
{
    Format older = karafkaWith(u"original_"_s);
    older.cautions = {{&finding::keyLost, hasLostKey}};
    return {karafkaWith(u"source_"_s), older};
}

} // namespace dlo::failures
