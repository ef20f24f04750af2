// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenlog.h"

#include "base/json/jsonwrite.h"
#include "brokers/messageidentity.h"
#include "brokers/queen/queenheaders.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"

#include <algorithm>
#include <ranges>

namespace dlo::queen {

// GCC 16 crashes on a coroutine that uses this type if it is in the unnamed namespace.
struct LogEntry
{
    std::optional<qint64> offset = std::nullopt; //!< for a time; empty if nothing is that new
    qint64 start = 0; //!< the oldest offset that retention has kept
    qint64 end = 0;
    std::vector<DeadLetter> messages = {};
};

namespace {

constexpr size_t mostLogEntries = 1024; //!< the broker's limit for one request
constexpr qint64 logPageBytes = qint64(8) * 1024 * 1024;

DeadLetter readLogRecord(const JsonAnswer &answer, const JsonValue &record, const Address &address)
{
    JsonMembers members(record);
    DeadLetter message{.transactionId = textIn(members, "transactionId"),
                       .address = address,
                       .enqueuedAt = members.time("ts"),
                       .sequence = QString::number(boundedCount(members, "offset").value_or(-1)),
                       .headers = readHeaders(members).value_or(std::vector<Header>())};
    if (const JsonValue *payload = members.find("payload")) {
        message.payload = answer.slice(*payload);
        message.protection = protectionOf(payload->raw(), false);
    }
    return message;
}

//! Both routes answer with one entry for each that was asked for, in that order.
Result<std::vector<LogEntry>> readLogEntries(QByteArray body, Generation /*generation*/)
{
    const auto list = JsonList::read(std::move(body), "entries");
    if (!list)
        return fail(list.error());
    std::vector<LogEntry> entries;
    for (const JsonValue &row : list->rows) {
        const JsonMembers members(row);
        const auto end = boundedCount(members, "highWatermark");
        if (!end)
            return fail(wrongMember(QStringLiteral("highWatermark")));
        LogEntry &entry = entries.emplace_back(boundedCount(members, "offset"),
                                               boundedCount(members, "logStartOffset").value_or(0), *end);
        const Address address{.queue = textIn(members, "queue"), .partition = textIn(members, "partition")};
        for (const JsonValue &record : members.value("records").elements())
            entry.messages.push_back(readLogRecord(list->answer, record, address));
    }
    return entries;
}

QCoro::Task<Result<std::vector<LogEntry>>> fetchLogEntries(QPointer<QueenLink> link, QByteArray path, QByteArray body,
                                                           size_t expected)
{
    if (!QueenLink::isOpen(link))
        co_return fail(closedError());
    auto entries = co_await link->get(std::nullopt, link->readRequest(path, std::move(body)), &readLogEntries);
    if (entries && entries->size() != expected)
        co_return fail(wrongMember(QStringLiteral("entries")));
    co_return entries;
}

} // namespace

QueenLog::QueenLog(QueenLink *link, QString queue, const QHash<QString, Period> &partitions)
    : m_link(link)
    , m_queue(std::move(queue))
{
    for (const auto &[partition, period] : partitions.asKeyValueRange())
        m_unplaced.push_back({.partition = partition, .period = period});
}

QueenLog::Period QueenLog::pushOf(const DeadLetter &letter)
{
    constexpr EpochMs clockDifference = 10'000; // between the node that makes the ID and the leader
    constexpr EpochMs usualLag = 600'000; // between a message and its failure
    if (const auto pushedAt = letter.enqueuedAt ? letter.enqueuedAt : timeInId(letter.messageId))
        return {*pushedAt - clockDifference, *pushedAt + clockDifference};
    const EpochMs failedAt = letter.failedAt.value_or(0);
    return {std::max<EpochMs>(0, failedAt - usualLag), failedAt + clockDifference};
}

QByteArray QueenLog::bodyFor(const std::deque<Cursor> &cursors, bool findsOffsets) const
{
    constexpr qint64 shortPeriodBytes = qint64(256) * 1024;
    QByteArray body = R"({"entries":[)";
    for (const Cursor &cursor : cursors | std::views::take(mostLogEntries)) {
        body += body.endsWith('[') ? "{" : ",{";
        jsonwrite::appendMember(body, "queue", m_queue);
        jsonwrite::appendMember(body, "partition", cursor.partition);
        const qint64 bytes = cursor.period.until == Period().until ? logPageBytes : shortPeriodBytes;
        body += findsOffsets
            ? R"(,"timestamp":)" + QByteArray::number(cursor.period.from)
            : R"(,"offset":)" + QByteArray::number(cursor.next) + R"(,"maxBytes":)" + QByteArray::number(bytes);
        body += '}';
    }
    return body + (findsOffsets ? QByteArray("]}") : R"(],"maxBytes":)" + QByteArray::number(logPageBytes) + '}');
}

QCoro::Task<Result<void>> QueenLog::findOffsets()
{
    const auto entries = co_await fetchLogEntries(m_link, "/api/v1/fetch/offsets", bodyFor(m_unplaced, true),
                                                  std::min(m_unplaced.size(), mostLogEntries));
    if (!entries)
        co_return fail(entries.error());
    for (const LogEntry &entry : *entries) {
        Cursor cursor = std::move(m_unplaced.front());
        m_unplaced.pop_front();
        cursor.next = entry.offset.value_or(entry.end);
        cursor.end = entry.end;
        if (cursor.next < cursor.end)
            m_open.push_back(std::move(cursor));
    }
    co_return {};
}

QCoro::Task<Result<std::vector<DeadLetter>>> QueenLog::next()
{
    std::vector<DeadLetter> messages;
    if (m_open.empty() && !m_unplaced.empty()) {
        if (const auto found = co_await findOffsets(); !found)
            co_return fail(found.error());
    }
    if (m_open.empty())
        co_return messages;
    auto entries = co_await fetchLogEntries(m_link, "/api/v1/fetch", bodyFor(m_open, false), m_open.size());
    if (!entries)
        co_return fail(entries.error());

    bool hasAdvanced = false;
    for (auto [cursor, entry] : std::views::zip(m_open, *entries)) {
        const qint64 before = cursor.next;
        cursor.next = std::max(cursor.next, entry.start); // retention goes on meanwhile
        for (DeadLetter &message : entry.messages) {
            const bool isInPeriod = message.enqueuedAt < cursor.period.until;
            cursor.next = isInPeriod ? std::max(cursor.next, message.sequence.toLongLong() + 1) : cursor.end;
            if (isInPeriod)
                messages.push_back(std::move(message));
        }
        hasAdvanced = hasAdvanced || cursor.next > before;
    }
    std::erase_if(m_open, [](const Cursor &cursor) { return cursor.next >= cursor.end; });
    if (!hasAdvanced) // the broker always serves the first entry that it can
        co_return fail(wrongMember(QStringLiteral("records")));
    co_return messages;
}

QSet<QString> QueenLog::unfinished() const
{
    QSet<QString> partitions;
    for (const auto *cursors : {&m_unplaced, &m_open}) {
        for (const Cursor &cursor : *cursors)
            partitions.insert(cursor.partition);
    }
    return partitions;
}

QCoro::Task<Result<std::vector<DeadLetter>>> readStoredWithId(QueenLink *link, DeadLetter letter)
{
    if (link->generation() != Generation::Raft || !letter.address.partition)
        co_return fail({.kind = ErrorKind::RouteMissing});
    const QueenLog::Period since{.from = QueenLog::pushOf(letter).from};
    QueenLog log(link, letter.address.queue, {{*letter.address.partition, since}});
    std::vector<DeadLetter> found;
    while (!log.atEnd()) {
        auto page = co_await log.next();
        if (!page)
            co_return page;
        for (DeadLetter &message : *page) {
            if (message.transactionId != letter.transactionId)
                continue;
            message.address.partitionId = letter.address.partitionId;
            message.payload = Slice::of(message.payload.view().toByteArray()); // a slice would keep its whole page
            found.push_back(std::move(message));
        }
    }
    co_return found;
}

} // namespace dlo::queen
