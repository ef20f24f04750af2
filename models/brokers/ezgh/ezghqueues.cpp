// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghqueues.h"

#include "brokers/ezgh/ezghlist.h"
#include "brokers/jsonread.h"
#include "base/json/jsonwrite.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <array>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

using namespace jsonread;

namespace {

constexpr int mostReceives = 1000; // brokers-http.md 1.2

std::optional<QueueRow::Redrive> redriveOf(const JsonMembers &queue)
{
    const JsonMembers redrive(queue.value("redrive"));
    const auto target = textIn(redrive, "deadLetterQueue");
    if (target.isEmpty())
        return std::nullopt;
    const auto count = redrive.count("maxReceiveCount").value_or(0);
    return QueueRow::Redrive{target, int(std::min<qint64>(count, std::numeric_limits<int>::max()))};
}

//! One number, or one for each state; a sum that lacks a part is no depth.
std::optional<qint64> messagesOf(const JsonMembers &queue, const EzghRoutes &routes)
{
    const auto *value = queue.find(routes.counts);
    if (!value || !value->isObject())
        return queue.count(routes.counts);
    const JsonMembers counts(*value);
    const std::array parts{counts.count(routes.countVisible), counts.count(routes.countInFlight),
                           counts.count(routes.countDelayed)};
    constexpr qint64 most = std::numeric_limits<qint64>::max() / 4;
    qint64 sum = 0;
    for (const auto &part : parts) {
        if (!part || *part > most)
            return std::nullopt;
        sum += *part;
    }
    return sum;
}

std::optional<QueueRow> readQueue(const JsonValue &value, const EzghRoutes &routes)
{
    const JsonMembers members(value);
    const auto id = textIn(members, "id");
    if (id.isEmpty())
        return std::nullopt;
    QueueRow row{.id = id, .name = textIn(members, routes.name)};
    if (const auto type = members.value(routes.type).toText())
        row.fifo = *type == QString::fromUtf8(routes.typeFifo);
    row.redrive = redriveOf(members);
    row.retentionSeconds = members.count(routes.retention);
    row.messages = messagesOf(members, routes);
    row.inFlight = JsonMembers(members.value(routes.counts)).count(routes.countInFlight);
    return row;
}

} // namespace

Result<QueueRows> readQueues(QByteArray body, const EzghRoutes &routes)
{
    const auto list = readListPage(std::move(body), routes.queues);
    if (!list)
        return fail(list.error());
    QueueRows rows;
    rows.next = textIn(list->members, routes.nextCursor);
    for (const auto &element : list->rows) {
        if (auto row = readQueue(element, routes))
            rows.queues.push_back(std::move(*row));
    }
    return rows;
}

Directory::Directory(std::vector<QueueRow> rows)
{
    QHash<QString, int> uses;
    for (auto &row : rows) {
        // The same queue on two pages, because the list moved meanwhile.
        if (m_byId.contains(row.id))
            continue;
        m_byId.insert(row.id, std::ssize(m_rows));
        ++uses[row.name];
        m_rows.push_back(std::move(row));
    }
    for (qsizetype at = 0; const auto &row : m_rows) {
        QString shown = row.name.isEmpty() ? row.id : row.name;
        if (!row.name.isEmpty() && uses.value(row.name) > 1)
            shown = u"%1 (%2)"_s.arg(row.name, row.id);
        m_byName.insert(shown, at++);
        m_shown.insert(row.id, shown);
    }
}

const QueueRow *Directory::find(const QString &nameOrId) const
{
    if (const auto it = m_byName.constFind(nameOrId); it != m_byName.cend())
        return &m_rows[size_t(*it)];
    const auto it = m_byId.constFind(nameOrId);
    return it == m_byId.cend() ? nullptr : &m_rows[size_t(*it)];
}

QString Directory::nameOf(const QString &id) const
{
    return m_shown.value(id, id);
}

QStringList Directory::deadLetterQueueIds() const
{
    QStringList ids;
    for (const auto &row : m_rows) {
        if (row.redrive)
            ids += row.redrive->deadLetterQueue;
    }
    ids.removeDuplicates();
    ids.sort();
    return ids;
}

std::vector<Queue> Directory::queues() const
{
    QHash<QString, QStringList> sources;
    for (const auto &row : m_rows) {
        if (row.redrive)
            sources[row.redrive->deadLetterQueue] += nameOf(row.id);
    }
    std::vector<Queue> queues;
    queues.reserve(m_rows.size());
    for (const auto &row : m_rows) {
        Queue queue{.name = nameOf(row.id), .id = row.id};
        queue.sources = sources.value(row.id);
        // Of any other queue the messages in it are alive.
        (queue.sources.isEmpty() ? queue.pending : queue.deadLetters) = row.messages;
        if (row.redrive)
            queue.policy = RedrivePolicy{nameOf(row.redrive->deadLetterQueue), row.redrive->maxReceiveCount};
        queue.fifo = row.fifo;
        queue.inFlight = row.inFlight;
        queue.retentionSeconds = row.retentionSeconds;
        queues.push_back(std::move(queue));
    }
    return queues;
}

bool Directory::tellsCounts() const
{
    return std::ranges::any_of(m_rows, [](const QueueRow &row) { return row.messages.has_value(); });
}

QByteArray writePolicy(const std::optional<QueueRow::Redrive> &redrive)
{
    if (!redrive)
        return R"({"redrive":null})";
    QByteArray body = R"({"redrive":{)";
    jsonwrite::appendMember(body, "deadLetterQueue", redrive->deadLetterQueue);
    return body + R"(,"maxReceiveCount":)" + QByteArray::number(redrive->maxReceiveCount) + "}}";
}

QString policyRefusal(const Directory &directory, const QString &queue, const RedrivePolicy &policy)
{
    const auto *source = directory.find(queue);
    const auto *target = directory.find(policy.deadLetterQueue);
    if (policy.maxReceiveCount < 1 || policy.maxReceiveCount > mostReceives)
        return codeName(ErrorCode::ReceiveCount);
    if (!source || !target)
        return codeName(ErrorCode::UnknownQueue);
    if (source == target)
        return codeName(ErrorCode::OwnDeadLetterQueue);
    if (source->fifo && target->fifo && *source->fifo != *target->fifo)
        return codeName(ErrorCode::QueueTypeMismatch);
    return {};
}

} // namespace dlo::ezgh
