// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqssender.h"

#include "brokers/sqs/sqslimits.h"
#include "base/core/job.h"
#include "base/core/errorcode.h"

#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

//! What of \a item the queue would not take, apart from its payload.
std::optional<Error> refusalOf(const PushItem &item, const QueueFacts &queue)
{
    const auto problems = headerrules::problems(sqsCapabilities().headers, item.headers, {});
    if (!problems.empty())
        return rejected(problems.front().code, u"row %1"_s.arg(problems.front().row));
    if (const auto problem = attributeProblem(item.headers)) {
        const Header &attribute = item.headers.at(std::size_t(problem->row));
        const auto character = problem->code == ErrorCode::HeaderValueNotText
            ? payloadRefusal(attribute.value.value_or(QByteArray()))
            : std::nullopt;
        return rejected(problem->code,
                        character ? u"%1, byte %2"_s.arg(attribute.name, QString::number(character->offset))
                                  : attribute.name);
    }
    if (queue.fifo && item.to.partition.isEmpty())
        return rejected(ErrorCode::FifoNeedsGroup);
    if (!item.to.partition.isEmpty() && !isToken(item.to.partition))
        return rejected(u"partition-invalid"_s);
    if (queue.fifo && !item.transactionId.isEmpty() && !isToken(item.transactionId))
        return rejected(u"transaction-id-invalid"_s);
    return std::nullopt;
}

} // namespace

QCoro::Task<Result<void>> checkDestination(std::shared_ptr<SqsConnection> sqs, Destination to, qsizetype bytes)
{
    const auto facts = co_await sqs->catalogue->destination(to.queue);
    if (!facts)
        co_return fail(facts.error());
    if (const auto error = refusalOf({.to = to}, *facts))
        co_return fail(*error);
    if (const auto most = facts->longestMessage.value_or(longestMessage); bytes > most)
        co_return fail(rejected(ErrorCode::TooLarge));
    co_return Result<void>();
}

QCoro::Task<Result<PushReceipt>> sendMessage(std::shared_ptr<SqsConnection> sqs, PushItem item)
{
    const auto facts = co_await sqs->catalogue->destination(item.to.queue);
    if (!facts)
        co_return fail(facts.error());
    item.to.queue = facts->name;
    if (const auto error = refusalOf(item, *facts))
        co_return fail(*error);
    const auto room = std::min(facts->longestMessage.value_or(longestMessage), longestMessage) - sizeOf(item.headers);
    const auto refusal = co_await onWorker(
        poolFor(item.payload.size()), [room](const QByteArray &payload) { return payloadRefusal(payload, room); },
        item.payload);
    if (refusal)
        co_return fail(rejected(refusal->code, u"byte %1"_s.arg(refusal->offset)));
    Outgoing message{.queueUrl = facts->url,
                     .body = item.payload,
                     .attributes = item.headers,
                     .group = item.to.partition,
                     .deduplicationId = facts->fifo ? item.transactionId : QString(),
                     .traceHeader = item.traceId};
    if (facts->fifo && message.deduplicationId.isEmpty())
        message.deduplicationId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    const auto sent
        = co_await sqs->batcher->change({.operation = operation::sendMessage,
                                         .body = writeSend(message),
                                         .queueUrl = facts->url,
                                         .withdrawal = item.withdrawal},
                                        [&message](const QByteArray &body) { return readSent(body, message); });
    if (!sent)
        co_return fail(sent.error());
    // Of a FIFO queue, an id that was there before means that the broker dropped the message.
    const bool isNew = sqs->noteId(item.to.queue, *sent);
    co_return PushReceipt{.status = isNew || !facts->fifo ? PushStatus::Queued : PushStatus::Duplicate,
                          .transactionId = message.deduplicationId,
                          .messageId = *sent,
                          .to = item.to};
}

} // namespace dlo::sqs
