// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queendlqcounter.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenrouting.h"

#include <QSet>

#include <algorithm>
#include <numeric>

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses this type if it is in the unnamed namespace.
struct ListedCounts
{
    QHash<QString, QHash<QString, qint64>> queues = {}; //!< the rows of the page, by queue and group
    qint64 rows = 0;
    std::optional<qint64> total = std::nullopt;
};

namespace {

constexpr qint64 fewDeadLetters = 100;
//! Each takes a request, so more of them take turns.
constexpr qsizetype hiddenPerReading = 8;
constexpr int mostGroupsCounted = 200;

Result<ListedCounts> readListedCounts(const QByteArray &body, Generation /*generation*/)
{
    return JsonList::read(body, "messages").transform([](const JsonList &list) {
        ListedCounts counts{.rows = std::ssize(list.rows), .total = list.members.count("total")};
        for (const JsonValue &row : list.rows) {
            const JsonMembers members(row);
            ++counts.queues[textIn(members, "queue")][textIn(members, "consumerGroup")];
        }
        return counts;
    });
}

qint64 sumOf(const QHash<QString, qint64> &counts)
{
    return std::accumulate(counts.cbegin(), counts.cend(), qint64(0));
}

qint64 deadLettersIn(const QueueRows &rows)
{
    return std::accumulate(rows.queues.cbegin(), rows.queues.cend(), qint64(0),
                           [](qint64 sum, const Queue &queue) { return sum + queue.deadLetters.value_or(0); });
}

std::optional<qint64> addKnown(std::optional<qint64> one, std::optional<qint64> other)
{
    return one && other ? std::optional(*one + *other) : std::nullopt;
}

} // namespace

std::optional<qint64> DlqCounter::Counts::of(const QString &group) const
{
    return groups.contains(group) || depth == sumOf(groups) ? std::optional(groups.value(group)) : std::nullopt;
}

void DlqCounter::noteRemoval(const QString &queue)
{
    m_queues.removeIf([&queue](QHash<QString, Counts>::iterator each) { return shownQueue(each.key()) == queue; });
}

void DlqCounter::noteNewest(const QString &queue, const QString &rowId)
{
    if (m_newest.value(queue, rowId) != rowId)
        m_queues.remove(queue);
    m_newest.insert(queue, rowId);
}

QCoro::Task<Result<void>> DlqCounter::countAll(const QueueRows *rows)
{
    const HttpRequest request{.url = m_link->paths().letters({}, fewDeadLetters), .timeout = listTimeout};
    const auto listed = co_await m_link->get(Ability::ListLetters, request, &readListedCounts);
    if (isCancelled(listed))
        co_return fail(listed.error());
    if (!listed || listed->total != listed->rows)
        co_return {};
    for (const Queue &queue : rows->queues) {
        for (const QString &name : rows->withHidden(queue.name)) {
            const auto groups = listed->queues.value(name);
            m_queues.insert(name, {.depth = sumOf(groups), .groups = groups, .turn = ++m_turn});
        }
    }
    co_return {};
}

QCoro::Task<Result<void>> DlqCounter::readHidden(QStringList names)
{
    bool isReachable = true;
    for (const QString &name : std::as_const(names)) {
        const auto url = m_link->paths().queueSummary(name);
        std::optional<qint64> depth;
        if (url && isReachable) {
            const auto read = co_await m_link->get(std::nullopt, {.url = *url}, &readLiveDepth);
            if (isCancelled(read))
                co_return fail(read.error());
            if (read || read.error().kind == ErrorKind::NotFound) // deleted with its group
                depth = read.value_or(0);
            isReachable = read || !isLinkError(read.error());
        }
        m_queues.insert(name, {.depth = depth, .turn = ++m_turn});
    }
    co_return {};
}

QCoro::Task<Result<void>> DlqCounter::addHidden(QueueRows *rows)
{
    QStringList hidden;
    for (const Queue &queue : rows->queues)
        hidden += rows->withHidden(queue.name).sliced(1);
    const auto isUnknown = [this](const QString &name) { return !m_queues.value(name).depth; };
    qsizetype inTurn = hiddenPerReading;
    if (std::ranges::count_if(hidden, isUnknown) > hiddenPerReading && deadLettersIn(*rows) <= fewDeadLetters) {
        if (const auto counted = co_await countAll(rows); !counted)
            co_return counted;
        inTurn = 0;
    }
    std::ranges::sort(hidden, {}, [&](const QString &name) { return isUnknown(name) ? 0 : m_queues.value(name).turn; });
    hidden = hidden.mid(0, std::max<qsizetype>(inTurn, std::ranges::count_if(hidden, isUnknown)));
    if (const auto read = co_await readHidden(hidden); !read)
        co_return read;
    for (Queue &queue : rows->queues) {
        Counts &own = m_queues[queue.name];
        if (!own.depth || own.depth != queue.deadLetters)
            own = {.depth = queue.deadLetters};
        for (const QString &name : rows->withHidden(queue.name).sliced(1))
            queue.deadLetters = addKnown(queue.deadLetters, m_queues.value(name).depth);
    }
    co_return {};
}

QCoro::Task<Result<std::vector<DepthReading>>> DlqCounter::countGroups(const QueueRows *rows,
                                                                       std::vector<ConsumerGroup> groups)
{
    QSet<QString> changed;
    for (const ConsumerGroup &group : groups) {
        if (!m_queues.value(group.queue).of(group.name))
            changed.insert(group.queue);
    }
    if (changed.size() > 1 && deadLettersIn(*rows) <= fewDeadLetters) {
        if (const auto counted = co_await countAll(rows); !counted)
            co_return fail(counted.error());
    }
    std::vector<DepthReading> readings;
    int requests = 0;
    for (const ConsumerGroup &group : groups) {
        auto depth = m_queues.value(group.queue).of(group.name);
        if (!depth && requests++ < mostGroupsCounted) {
            const QUrl url = m_link->paths().letters({.queue = group.queue, .group = group.name}, 1);
            const HttpRequest request{.url = url, .timeout = listTimeout};
            const auto listed = co_await m_link->get(Ability::ListLetters, request, &readLetters);
            if (isCancelled(listed))
                co_return fail(listed.error());
            depth = listed ? listed->total : std::nullopt;
            if (depth)
                m_queues[group.queue].groups.insert(group.name, *depth);
            else if (!listed && listed.error().kind == ErrorKind::RateLimited) // the rest stays unknown this time
                requests = mostGroupsCounted;
        }
        if (rows->filteredGroups.value(group.queue).contains(group.name))
            depth = addKnown(depth, m_queues.value(hiddenQueue(group.queue, group.name)).depth);
        readings.push_back({.queue = group.queue, .group = group.name, .depth = depth});
    }
    co_return readings;
}

} // namespace dlo::queen
