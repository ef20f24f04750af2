// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpusher.h"

#include "base/core/job.h"
#include "brokers/adaptererrors.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

//! Below the default limit of common reverse proxies.
constexpr qsizetype mostBatchBytes = qsizetype(512) * 1024;

//! It is about the content, and nothing was stored.
bool isRefusalOfContent(const Error &error)
{
    return !error.mayHaveHappened && !isIdentityError(error)
        && (error.kind == ErrorKind::Rejected || error.kind == ErrorKind::TooLarge);
}

std::optional<Error> payloadError(QByteArrayView payload, Generation generation)
{
    return refusalOf(payload, generation).transform([](const Broker::Refusal &refusal) {
        return adapter::rejected(refusal.code, u"byte %1"_s.arg(refusal.offset));
    });
}

} // namespace

QCoro::Task<Result<PushReceipt>> QueenPusher::push(PushItem item)
{
    if (!QueenLink::isOpen(m_link))
        co_return fail(closedError());
    const bool isLarge = item.payload.size() > mostBatchBytes; // request() checks it, so that it keeps its place
    if (const auto error = isLarge ? std::nullopt : payloadError(item.payload, m_link->generation()))
        co_return fail(*error);
    if (item.isIndependent) {
        const auto self = shared_from_this();
        const std::vector<PushItem> items{item};
        const auto results = co_await request(items);
        co_return results ? results->front() : fail(results.error());
    }
    const Partition partition(item.to.queue, item.to.partition.isEmpty() ? u"Default"_s : item.to.partition);
    const auto pending = std::make_shared<Pending>(std::move(item), partition, isLarge);
    m_waiting.push_back(pending);
    if (!std::exchange(m_isScheduled, true))
        sendSoon();
    co_await pending->done;
    co_return std::as_const(pending->result);
}

//! After the other pushes of this turn of the event loop, or at once when the link closes.
QCoro::Task<> QueenPusher::sendSoon()
{
    const auto self = shared_from_this();
    std::ignore = co_await m_link->http().wait(std::chrono::milliseconds(0));
    m_isScheduled = false;
    sendWaiting();
}

void QueenPusher::sendWaiting()
{
    for (Batch batch = takeBatch(); !batch.empty(); batch = takeBatch())
        send(std::move(batch));
}

QueenPusher::Batch QueenPusher::takeBatch()
{
    Batch batch;
    QSet<Partition> blocked = m_inFlight;
    qsizetype bytes = 0;
    for (auto next = m_waiting.begin(); next != m_waiting.end() && std::ssize(batch) < mostPushItems;) {
        const Pending &pending = **next;
        const bool fits = batch.empty()
            || (!batch.front()->goesAlone && !pending.goesAlone
                && batch.front()->item.withdrawal == pending.item.withdrawal
                && batch.front()->partition.first == pending.partition.first
                && bytes + pending.item.payload.size() <= mostBatchBytes);
        if (!fits || blocked.contains(pending.partition)) {
            blocked.insert(pending.partition);
            ++next;
            continue;
        }
        bytes += pending.item.payload.size();
        m_inFlight.insert(pending.partition);
        batch.push_back(*next);
        next = m_waiting.erase(next);
    }
    return batch;
}

QCoro::Task<> QueenPusher::send(Batch batch)
{
    const auto self = shared_from_this();
    std::vector<PushItem> items;
    items.reserve(batch.size());
    for (const auto &pending : batch)
        items.push_back(pending->item);
    const auto results = co_await request(items);
    // One bad item can make the broker refuse the whole request.
    const bool isSplit = !results && batch.size() > 1 && isRefusalOfContent(results.error());
    Batch finished = isSplit ? Batch() : batch;
    auto place = m_waiting.begin();
    for (std::size_t at = 0; const auto &pending : batch) {
        m_inFlight.remove(pending->partition);
        pending->result = results ? (*results)[at++] : fail(results.error());
        if (isSplit) {
            pending->goesAlone = true;
            m_waiting.insert(place, pending);
        } else if (!pending->result && !isRefusalOfContent(pending->result.error())
                   && pending->result.error().code != ErrorCode::Withdrawn) {
            failFollowers(pending->partition, pending->result.error(), finished);
        }
    }
    for (const auto &pending : finished)
        pending->done.open();
    sendWaiting();
}

void QueenPusher::failFollowers(const Partition &partition, Error error, Batch &finished)
{
    // The caller may try them again, whatever was wrong with the response.
    if (std::exchange(error.mayHaveHappened, false)
        && (error.kind == ErrorKind::Rejected || error.kind == ErrorKind::Malformed
            || error.kind == ErrorKind::TooLarge))
        error.kind = ErrorKind::Unavailable;
    for (const auto &pending : m_waiting) {
        if (pending->partition == partition) {
            pending->result = fail(error);
            finished.push_back(pending);
        }
    }
    m_waiting.remove_if([&partition](const auto &pending) { return pending->partition == partition; });
}

QCoro::Task<Result<PushResults>> QueenPusher::request(std::vector<PushItem> items)
{
    const QPointer<QueenLink> link = m_link;
    if (QueenLink::isOpen(link) && items.front().payload.size() > mostBatchBytes) {
        const auto check = [generation = link->generation()](const QByteArray &payload) {
            return payloadError(payload, generation);
        };
        if (const auto error = co_await onWorker(poolFor(items.front().payload.size()), check, items.front().payload);
            error && QueenLink::isOpen(link))
            co_return fail(*error);
    }
    if (!QueenLink::isOpen(link))
        co_return fail(closedError());
    QByteArray body = writePush(items);
    if (const auto limit = largestBody(link->generation()); limit > 0 && body.size() > limit)
        co_return fail(adapter::rejected(ErrorCode::TooLarge));
    const auto hidden = link->auth().hidden();
    const auto read = [&items](const HttpResponse &response) { return readPushes(response, items); };
    HttpRequest pushing = changeRequest("POST", link->paths().route("/api/v1/push"), std::move(body));
    pushing.withdrawal = items.front().withdrawal;
    std::vector<Destination> destinations;
    std::ranges::transform(items, std::back_inserter(destinations), &PushItem::to);
    auto results = co_await link->store(Ability::Push, std::move(pushing), std::move(destinations), read);
    for (Result<PushReceipt> &each : results ? std::span(*results) : std::span<Result<PushReceipt>>()) {
        if (!each)
            each.error().serverText = hidden->redact(each.error().serverText);
    }
    co_return results;
}

} // namespace dlo::queen
