// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghsender.h"

#include "brokers/ezgh/ezghmessages.h"
#include "base/core/job.h"
#include "base/json/utf8.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <chrono>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

using namespace std::chrono_literals;

constexpr qsizetype longestMessage = qsizetype(256) * 1024;
constexpr int mostResends = 3;
constexpr std::chrono::milliseconds firstResendWait = 500ms; //!< doubled each time
constexpr std::chrono::milliseconds longestResendWait = 10s;

//! Not after a timeout, which has taken a minute already.
bool isWorthResending(const Error &error)
{
    return error.mayHaveHappened
        && (error.kind == ErrorKind::Network || error.kind == ErrorKind::Unavailable
            || error.kind == ErrorKind::Conflict);
}

QCoro::Task<Result<HttpResponse>> postMessages(std::shared_ptr<EzghConnection> ezgh, QString queueId, QByteArray body,
                                               QByteArray key)
{
    const Ids ids{.queue = std::move(queueId)};
    auto response = co_await ezgh->link.send(documented::send, ids, {}, body, Intent::Change, key);
    for (int resends = 0; resends < mostResends && !key.isEmpty(); ++resends) {
        if (response || !isWorthResending(response.error()))
            break;
        const std::chrono::milliseconds pause = response.error().retryAfter.value_or(firstResendWait * (1 << resends));
        if (!co_await ezgh->link.clock().wait(std::min(pause, longestResendWait)))
            break;
        auto again = co_await ezgh->link.send(documented::send, ids, {}, body, Intent::Change, key);
        if (again || again.error().mayHaveHappened) // a refusal says nothing about the earlier request
            response = std::move(again);
    }
    co_return response;
}

} // namespace

std::optional<Broker::Refusal> payloadRefusal(QByteArrayView payload)
{
    if (const auto at = utf8::firstInvalid(payload); at >= 0)
        return Broker::Refusal{.code = codeName(ErrorCode::InvalidUtf8), .offset = at};
    if (payload.size() > longestMessage)
        return Broker::Refusal{.code = codeName(ErrorCode::TooLarge), .offset = longestMessage};
    return std::nullopt;
}

Result<void> checkSize(const PushItem &item)
{
    qsizetype bytes = item.payload.size();
    for (const Header &header : item.headers)
        bytes += header.name.toUtf8().size() + (header.value ? header.value->size() : 0);
    if (bytes > longestMessage)
        return fail(rejected(ErrorCode::TooLarge));
    return {};
}

QCoro::Task<Result<void>> checkDestination(std::shared_ptr<EzghConnection> ezgh, Destination to)
{
    const auto queueId = co_await ezgh->idOf(to.queue);
    if (ezgh->link.isClosed() || !queueId)
        co_return fail(queueId.error_or(closedError()));
    const auto *row = ezgh->find(*queueId);
    if (row && row->fifo == true && to.partition.isEmpty())
        co_return fail(rejected(ErrorCode::FifoNeedsGroup));
    co_return Result<void>();
}

QCoro::Task<Result<PushReceipt>> sendMessage(std::shared_ptr<EzghConnection> ezgh, PushItem item, SendKey key)
{
    if (item.to.queue.isEmpty())
        co_return fail(rejected(ErrorCode::NoQueue));
    const auto problems = headerrules::problems(ezgh->info.get().capabilities.headers, item.headers, {});
    if (!problems.empty())
        co_return fail(rejected(problems.front().code));
    if (const auto fits = checkSize(item); !fits)
        co_return fail(fits.error());
    const auto refusal = co_await onWorker(
        poolFor(item.payload.size()), [](const QByteArray &payload) { return payloadRefusal(payload); }, item.payload);
    if (refusal)
        co_return fail(rejected(refusal->code, u"byte %1"_s.arg(refusal->offset)));
    const auto queueId = co_await ezgh->idOf(item.to.queue);
    if (!queueId)
        co_return fail(queueId.error());
    const auto *row = ezgh->find(*queueId);
    // A standard queue has no groups: what came from a FIFO queue loses its place there, as the copy rules say.
    const bool fifo = row && row->fifo ? *row->fifo : !item.to.partition.isEmpty();
    if (fifo && item.to.partition.isEmpty())
        co_return fail(rejected(ErrorCode::FifoNeedsGroup));
    if (item.withdrawal.stop_requested())
        co_return fail(withdrawnError());
    PushItem written = item;
    if (key.isDeliberateRepeat)
        written.transactionId = QString::fromLatin1(key.text);
    const auto response = co_await postMessages(ezgh, *queueId, writeSend(written, fifo), key.text);
    if (!response)
        co_return fail(response.error());
    co_return readSent(*response, item);
}

} // namespace dlo::ezgh
