// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"
#include "practice/queuesummary.h"

#include <array>
#include <set>

// GET /api/v1/analytics/queue-ops (queen-mq/queen 3.0.0, server/src/rsm/dashboard/queue_views.rs).
namespace dlo::practice {

namespace {

//! Both ends are included. A minute belongs to the range if its start does.
struct MetricsRange
{
    qint64 fromUs = 0;
    qint64 toUs = 0;

    [[nodiscard]] qint64 bucketMinutes() const
    {
        constexpr std::array<std::pair<qint64, qint64>, 4> widths{{{60, 1}, {360, 5}, {1440, 15}, {10'080, 60}}};
        const qint64 minutes = (toUs - fromUs + QueueMetrics::minuteUs / 2) / QueueMetrics::minuteUs;
        for (const auto &[longest, width] : widths) {
            if (minutes <= longest)
                return width;
        }
        return 360;
    }

    //! No bucket is wider than an hour, whatever bucketMinutes() says.
    [[nodiscard]] qint64 bucketOf(qint64 us) const
    {
        return us - us % (std::min<qint64>(bucketMinutes(), 60) * QueueMetrics::minuteUs);
    }
};

QByteArray bucketText(qint64 us)
{
    return isoMillis(us).chopped(5) + 'Z';
}

QByteArray seriesPoint(const MetricsRange &range, qint64 bucketUs, const QByteArray &queue,
                       const QueueMetrics::Counters &counters)
{
    const auto rate = [seconds = double(range.bucketMinutes() * 60)](qint64 count) {
        return QByteArray::number(double(count) / seconds, 'f', 2);
    };
    ObjectWriter out(true);
    out.text("bucket", bucketText(bucketUs)).text("queueName", queue);
    out.number("pushRequests", counters.pushRequests).number("pushMessages", counters.pushMessages);
    out.number("popMessages", counters.popMessages).number("popEmpty", counters.popEmpty);
    out.number("ackRequests", counters.ackRequests).number("ackSuccess", counters.ackSuccess);
    out.number("ackFailed", counters.ackFailed).number("transactions", counters.transactions);
    out.number("partitionsCreated", counters.partitionsCreated).number("partitionsDeleted", 0).null("partitionCount");
    if (counters.popMessages > 0)
        out.number("avgLagMs", counters.sumLagMs / counters.popMessages).number("maxLagMs", counters.maxLagMs);
    else
        out.null("avgLagMs").null("maxLagMs");
    out.raw("pushPerSecond", rate(counters.pushMessages)).raw("popPerSecond", rate(counters.popMessages));
    out.raw("ackPerSecond", rate(counters.ackSuccess + counters.ackFailed));
    out.raw("emptyPerSecond", rate(counters.popEmpty)).raw("fetchPerSecond", rate(0));
    return out.number("fetchMessages", 0).raw("parkedCount", "0.00").take();
}

//! Queen has a reading for every minute. Here there is only the latest.
QByteArray backlogJson(const Context &context, const MetricsRange &range)
{
    const qint64 readUs = context.state.metrics.publishedUntil(context.us);
    const qint64 minute = readUs - readUs % QueueMetrics::minuteUs;
    if (minute < range.fromUs || minute > range.toUs)
        return "[]";
    const auto wanted = context.query.nonEmpty("queue");
    State::Counts sum;
    for (const Queue *queue : listedQueues(context)) {
        if (wanted && queue->name != *wanted)
            continue;
        const State::Counts counts = summaryOf(context, *queue).counts;
        sum.pending += counts.pending;
        sum.processing += counts.processing;
    }
    ObjectWriter reading(true);
    reading.text("bucket", bucketText(range.bucketOf(minute))).number("pending", sum.pending);
    return '[' + reading.number("processing", sum.processing).take() + ']';
}

} // namespace

Reply queueOperations(Context &context)
{
    MetricsRange range{.fromUs = context.us - 60 * QueueMetrics::minuteUs, .toUs = context.us};
    for (const auto &[name, bound] : {std::pair{"from", &range.fromUs}, std::pair{"to", &range.toUs}}) {
        const auto text = context.query.nonEmpty(name);
        const auto time = text ? timeFromIso(*text) : *bound;
        if (!time)
            return context.directError(400, QByteArray(name) + " is not a time");
        *bound = *time;
    }
    const auto wanted = context.query.nonEmpty("queue");
    QueueMetrics::Series buckets;
    std::set<QByteArray> names;
    for (const auto &[key, counters] : context.state.metrics.published()) {
        const auto &[minute, queue] = key;
        if (minute < range.fromUs || std::min(minute, context.us) > range.toUs || (wanted && queue != *wanted)
            || context.state.subCluster.hides(queue))
            continue;
        buckets[{range.bucketOf(minute), queue}] += counters;
        names.insert(queue);
    }
    ArrayWriter series;
    for (const auto &[key, counters] : buckets)
        series.add(seriesPoint(range, key.first, key.second, counters));
    ArrayWriter queues;
    for (const QByteArray &name : names)
        queues.add(quoted(name));
    ObjectWriter body = context.object();
    body.raw("timeRange",
             context.object().text("from", isoMillis(range.fromUs)).text("to", isoMillis(range.toUs)).take());
    body.number("bucketMinutes", range.bucketMinutes()).raw("nodesMissing", "[]").raw("queues", queues.take());
    return context.answer(200, body.raw("backlog", backlogJson(context, range)).raw("series", series.take()).take());
}

} // namespace dlo::practice
