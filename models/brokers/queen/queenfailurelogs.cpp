// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenfailurelogs.h"

#include "brokers/queen/queenjson.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::queen {

namespace {

constexpr qsizetype mostSampledQueues = 16; //!< for each list

bool hintsAtFailures(const QString &queue)
{
    static const QRegularExpression words(u"dl[qt]|dead|poison|err|fail|reject|park|quarantin|skip|invalid|bad"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    return queue.contains(words);
}

//! As a stream files a message for onPoison, or as Spring Kafka and Kafka Connect write a record (queen-http.md 6.9).
bool isFailureRecord(const JsonValue &payload)
{
    const JsonMembers members(payload);
    if (members.has("queryId") && members.has("attempts") && members.has("error"))
        return true;
    return std::ranges::any_of(members.value("h").elements(), [](const JsonValue &header) {
        const QString name = textIn(JsonMembers(header), "k");
        return name.startsWith("kafka_dlt-"_L1) || name.startsWith("__connect.errors."_L1);
    });
}

Result<bool> beginsWithFailure(QByteArray body, Generation /*generation*/)
{
    return JsonList::read(std::move(body), "messages").transform([](const JsonList &list) {
        return !list.rows.empty() && isFailureRecord(JsonMembers(list.rows.front()).value("data"));
    });
}

} // namespace

bool FailureLogs::isNamedLikeOne(const QString &queue)
{
    static const QRegularExpression words(
        uR"((?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))(?i:dl[qt]s?|dead[-_. ]?letters?|poison(?:ed)?)(?![a-z]))"_s);
    return queue.contains(words);
}

//! A queue with dead letters of its own has consumers, and is not reported as empty anyway.
bool FailureLogs::hasWaitingMessages(const Queue &queue) const
{
    return queue.pending > 0 && queue.deadLetters.value_or(0) == 0 && !m_liveQueues->contains(queue.name);
}

QCoro::Task<Result<void>> FailureLogs::sample(QStringList queues)
{
    std::vector<QCoro::Task<Result<bool>>> reads;
    for (const QString &queue : std::as_const(queues)) {
        const Query newest{{"queue", queue}, {"limit", u"1"_s}, {"from", u"2020-01-01T00:00:00Z"_s}};
        const HttpRequest request{.url = m_link->paths().route("/api/v1/messages", newest), .timeout = 15s};
        reads.push_back(m_link->get(std::nullopt, request, &beginsWithFailure));
    }
    const QPointer link(m_link);
    for (qsizetype at = 0; at < queues.size(); ++at) {
        const auto isFailure = co_await reads[size_t(at)];
        if (!QueenLink::isOpen(link))
            co_return fail(closedError());
        // Without a sample, the name decides for a short while.
        m_samples.insert(queues[at],
                         {isFailure.value_or(hintsAtFailures(queues[at])), QDeadlineTimer(isFailure ? 1h : 1min)});
    }
    co_return {};
}

QCoro::Task<Result<void>> FailureLogs::examine(QueueRows *rows, QStringList wanted)
{
    // A consumer that falls behind is ordinary, so the name alone counts only where nobody is known to read.
    const auto isEvident
        = [rows](const Queue &queue) { return isNamedLikeOne(queue.name) && rows->unread.value(queue.name, 1) > 0; };
    QStringList suspects;
    for (const Queue &queue : rows->queues) {
        const bool isSuspect = hasWaitingMessages(queue) && !isEvident(queue)
            && (rows->unread.value(queue.name) > 0 || hintsAtFailures(queue.name));
        if (isSuspect && m_link->generation() == Generation::Raft && m_samples.value(queue.name).expiry.hasExpired()
            && (wanted.isEmpty() || wanted.contains(queue.name)))
            suspects.insert(hintsAtFailures(queue.name) ? 0 : suspects.size(), queue.name);
    }
    if (const auto sampled = co_await sample(suspects.mid(0, mostSampledQueues)); !sampled)
        co_return sampled;

    m_found.clear();
    for (Queue &queue : rows->queues) {
        if (!hasWaitingMessages(queue) || !(isEvident(queue) || m_samples.value(queue.name).isFailure))
            continue;
        queue.isRoleUncertain = true;
        queue.deadLetters.reset();
        const bool isTopic = rows->kafkaTopics.contains(queue.name);
        m_found.insert(
            queue.name,
            {.kind = ErrorKind::Rejected, .code = isTopic ? u"failures-in-topic"_s : u"failures-in-queue"_s});
    }
    co_return {};
}

} // namespace dlo::queen
