// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghsender.h"

#include "brokers/ezgh/ezghmessages.h"
#include "core/offload.h"
#include "json/utf8.h"
#include "core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

std::optional<Broker::Refusal> payloadRefusal(QByteArrayView payload)
{
    const auto at = utf8::firstInvalid(payload);
    return at < 0 ? std::nullopt
                  : std::optional(Broker::Refusal{.code = codeName(ErrorCode::InvalidUtf8), .offset = at});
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

QCoro::Task<Result<PushReceipt>> sendMessage(std::shared_ptr<EzghConnection> ezgh, PushItem item)
{
    if (!ezgh->link.routes().sendConfirmed)
        co_return fail(missingAbilityError());
    if (item.to.queue.isEmpty())
        co_return fail(rejected(ErrorCode::NoQueue));
    const auto problems = headerrules::problems(ezgh->info.get().capabilities.headers, item.headers, {});
    if (!problems.empty())
        co_return fail(rejected(problems.front().code));
    const auto refusal
        = co_await offload(item.payload, [](const QByteArray &payload) { return payloadRefusal(payload); });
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
    const auto response = co_await ezgh->link.send(ezgh->link.routes().send, {.queue = *queueId}, {},
                                                   writeSend(item, fifo, ezgh->link.routes()), Intent::Change);
    if (!response)
        co_return fail(response.error());
    co_return readSent(*response, item);
}

} // namespace dlo::ezgh
