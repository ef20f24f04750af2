// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queentraces.h"

#include "brokers/queen/queenjson.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

TraceEvent readTraceEvent(const JsonValue &value)
{
    constexpr qsizetype longestData = 1000;
    JsonMembers members(value);
    TraceEvent event{.at = members.time("created_at"),
                     .type = members.text("event_type").value_or(QString()),
                     .group = members.text("consumer_group").value_or(QString())};
    for (const JsonValue &name : members.value("trace_names").elements())
        event.names.append(name.toText().value_or(QString()));
    if (const auto *data = members.find("data"); data && !data->isNull())
        event.data = QString::fromUtf8(data->raw().left(longestData))
            + (data->raw().size() > longestData ? u"…"_s : QString());
    return event;
}

} // namespace

Result<MessageTraces> readTraces(const QByteArray &body, Generation /*generation*/)
{
    constexpr std::size_t mostEvents = 100;
    auto list = JsonList::read(body, "traces");
    if (!list)
        return fail(list.error());
    MessageTraces traces;
    std::ranges::transform(list->rows, std::back_inserter(traces.events), readTraceEvent);
    std::ranges::stable_sort(traces.events, std::ranges::greater(), &TraceEvent::at);
    const qint64 total = list->members.integer("total").value_or(std::ssize(traces.events));
    traces.events.resize(std::min(traces.events.size(), mostEvents));
    traces.hasOlder = total > std::ssize(traces.events);
    return traces;
}

} // namespace dlo::queen
