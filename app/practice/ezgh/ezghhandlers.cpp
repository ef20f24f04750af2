// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/ezgh/ezghhandlers.h"

#include "practice/jsondoc.h"
#include "practice/jsonout.h"
#include "practice/params.h"

#include <QList>

#include <algorithm>
#include <array>

namespace dlo::practice {

namespace {

template <typename T>
using Done = EzghWorld::Done<T>;

constexpr qint64 longestHold = qint64(12) * 3600;
constexpr int mostReceived = 10;
constexpr int usualRows = 20; // 1.4
constexpr std::size_t mostSent = 10; // 1.8, as are the next three
constexpr qsizetype mostMessageBytes = qsizetype(256) * 1024;
constexpr qint64 dedupWindowMs = qint64(5) * 60 * 1000;
constexpr qint64 keyLifetimeMs = qint64(48) * 3600 * 1000;

//! One request on its way to an answer.
struct Asked
{
    EzghWorld &world;
    const Request &request;
    Params query;
    std::vector<QByteArray> ids = {}; //!< what the places of the route stood for
    JsonDoc body = {};
    EzghQueue *queue = nullptr; //!< the one that the path names
};

const char *ezghStateOf(const EzghMessage &message, qint64 now)
{
    if (message.hiddenUntilMs > now)
        return "inFlight";
    return message.delayedUntilMs > now ? "delayed" : "visible";
}

QByteArray messageJson(const EzghMessage &message, bool fifo, qint64 now, bool withReceipt)
{
    ObjectWriter attributes(false);
    for (const auto &[name, value] : message.attributes)
        attributes.text(name.constData(), value);
    ObjectWriter out(false);
    out.text("messageId", message.id).text("body", message.body).raw("attributes", attributes.take());
    out.text("sentAt", isoSeconds(message.sentMs)).number("receiveCount", message.receiveCount);
    if (withReceipt)
        out.text("receiptHandle", message.receipt);
    else
        out.text("state", ezghStateOf(message, now));
    if (fifo)
        out.text("groupId", message.group).number("seq", message.sequence);
    return out.take();
}

QByteArray ezghQueueJson(const EzghQueue &queue, qint64 now)
{
    qint64 visible = 0;
    qint64 inFlight = 0;
    qint64 delayed = 0;
    for (const auto &[key, message] : queue.messages) {
        const QByteArrayView state = ezghStateOf(message, now);
        ++(state == "visible" ? visible : state == "inFlight" ? inFlight : delayed);
    }
    ObjectWriter counts(false);
    counts.number("visible", visible).number("inFlight", inFlight).number("delayed", delayed);
    ObjectWriter out(false);
    out.text("id", queue.id).text("name", queue.name).text("type", queue.fifo ? "fifo" : "standard");
    if (queue.policy) {
        ObjectWriter policy(false);
        policy.text("deadLetterQueue", queue.policy->deadLetterQueue);
        out.raw("redrive", policy.number("maxReceiveCount", queue.policy->maxReceiveCount).take());
    } else {
        out.null("redrive");
    }
    return out.number("retentionSeconds", queue.retentionMs / 1000).raw("messageCounts", counts.take()).take();
}

QByteArray redriveJson(const EzghRedrive &redrive)
{
    ObjectWriter out(false);
    out.text("id", redrive.id).text("queueId", redrive.queue);
    out.textOrNull("destinationQueueId", redrive.destination.value_or(QByteArray()));
    out.text("status", redrive.done ? "done" : "running");
    out.number("moved", redrive.moved).number("skipped", redrive.skipped);
    out.text("startedAt", isoSeconds(redrive.startedMs));
    return out.textOrNull("finishedAt", redrive.finishedMs ? isoSeconds(*redrive.finishedMs) : QByteArray()).take();
}

Done<QByteArray> listQueues(Asked &asked)
{
    const qint64 limit = asked.query.number("limit", EzghWorld::mostRows);
    if (limit < 1 || limit > EzghWorld::mostRows)
        return ezghRefusal(400, "invalid_request", "limit must be from 1 to 100");
    const auto &queues = asked.world.queues();
    const auto cursor = asked.query.nonEmpty("cursor");
    auto it = cursor ? queues.upper_bound(*cursor) : queues.begin();
    ArrayWriter out;
    qint64 rows = 0;
    for (; it != queues.end() && rows < limit; ++it, ++rows)
        out.add(ezghQueueJson(it->second, asked.world.now()));
    const QByteArray next = it == queues.end() ? QByteArray() : std::prev(it)->first;
    return ObjectWriter(false).raw("queues", out.take()).textOrNull("nextCursor", next).take();
}

Done<QByteArray> getQueue(Asked &asked)
{
    return ezghQueueJson(*asked.queue, asked.world.now());
}

Done<QByteArray> updateQueue(Asked &asked)
{
    const JsonDoc::Value redrive = asked.body.root()["redrive"];
    if (!redrive.isObject() && !redrive.is(JsonDoc::Kind::Null))
        return ezghRefusal(400, "invalid_request", "redrive must be an object or null");
    std::optional<EzghPolicy> policy;
    if (redrive.isObject())
        policy = EzghPolicy{redrive["deadLetterQueue"].text(), int(redrive["maxReceiveCount"].integer().value_or(0))};
    if (const auto done = asked.world.setPolicy(asked.ids[0], policy); !done)
        return std::unexpected(done.error());
    return getQueue(asked);
}

Done<QByteArray> removeQueue(Asked &asked)
{
    if (const auto done = asked.world.deleteQueue(asked.ids[0]); !done)
        return std::unexpected(done.error());
    return QByteArray();
}

Done<QByteArray> peekMessages(Asked &asked)
{
    const auto limit = asked.query.value("limit");
    bool isNumber = true;
    const int rows = limit ? limit->toInt(&isNumber) : usualRows;
    const auto page
        = asked.world.peek(*asked.queue, isNumber ? rows : 0, asked.query.nonEmpty("cursor").value_or(QByteArray()));
    if (!page)
        return std::unexpected(page.error());
    ArrayWriter out;
    for (const EzghMessage *message : page->messages)
        out.add(messageJson(*message, asked.queue->fifo, asked.world.now(), false));
    return ObjectWriter(false).raw("messages", out.take()).textOrNull("nextCursor", page->next).take();
}

Done<EzghWorld::Sending> sendingOf(const JsonDoc::Value &message, bool fifo)
{
    EzghWorld::Sending sending{.body = message["body"].text(), .group = message["groupId"].text()};
    if (!message["body"].isString())
        return ezghRefusal(400, "invalid_request", "body must be a string");
    if (fifo == sending.group.isEmpty() || (!fifo && message["dedupId"].isValid()))
        return ezghRefusal(400, "invalid_request", "groupId and dedupId are for FIFO queues, which need a groupId");
    qsizetype bytes = sending.body.size();
    for (const auto &[name, value] : message["attributes"].members()) {
        if (!value.isString() || name.startsWith("ezgh."))
            return ezghRefusal(400, "invalid_request",
                               "attributes are strings whose names do not begin with \"ezgh.\"");
        sending.attributes.emplace_back(name, value.text());
        bytes += name.size() + sending.attributes.back().second.size();
    }
    if (bytes > mostMessageBytes)
        return ezghRefusal(400, "invalid_request", "body and attributes must not exceed 256 KiB");
    return sending;
}

//! Stores the message unless its deduplication ID is remembered, and returns its result.
QByteArray storeMessage(EzghWorld &world, EzghQueue &queue, EzghWorld::Sending sending, const QByteArray &dedupId)
{
    ObjectWriter out(false);
    const auto earlier = queue.dedupIds.find(dedupId);
    if (earlier != queue.dedupIds.end() && world.now() - earlier->second.atMs < dedupWindowMs)
        return out.text("messageId", earlier->second.value).flag("duplicate", true).take();
    const QByteArray id = world.send(queue, std::move(sending));
    if (!dedupId.isEmpty())
        queue.dedupIds[dedupId] = {.atMs = world.now(), .value = id};
    out.text("messageId", id);
    if (queue.fifo)
        out.text("seq", QByteArray::number(queue.lastSequence));
    return out.take();
}

//! All are stored, or none (1.8).
Done<QByteArray> sendMessages(Asked &asked)
{
    EzghQueue &queue = *asked.queue;
    const QByteArray key = asked.request.header("Idempotency-Key");
    const auto earlier = queue.idempotencyKeys.find(key);
    if (earlier != queue.idempotencyKeys.end() && asked.world.now() - earlier->second.atMs < keyLifetimeMs)
        return earlier->second.value;
    const JsonDoc::Value batch = asked.body.root()["messages"];
    const auto messages = batch.children();
    if (!batch.isArray() || messages.empty() || messages.size() > mostSent)
        return ezghRefusal(400, "invalid_request", "messages must have 1 to 10 elements");
    std::vector<std::pair<EzghWorld::Sending, QByteArray>> accepted;
    for (const JsonDoc::Value &message : messages) {
        auto sending = sendingOf(message, queue.fifo);
        if (!sending)
            return std::unexpected(sending.error());
        accepted.emplace_back(*std::move(sending), message["dedupId"].text());
    }
    ArrayWriter results;
    for (auto &[sending, dedupId] : accepted)
        results.add(storeMessage(asked.world, queue, std::move(sending), dedupId));
    QByteArray response = ObjectWriter(false).raw("messages", results.take()).take();
    if (!key.isEmpty())
        queue.idempotencyKeys[key] = {.atMs = asked.world.now(), .value = response};
    return response;
}

Done<QByteArray> receiveMessages(Asked &asked)
{
    const JsonDoc::Value root = asked.body.root();
    const qint64 most = root["maxMessages"].integer().value_or(1);
    const qint64 seconds = root["visibilityTimeoutSeconds"].integer().value_or(30);
    if (most < 1 || most > mostReceived || seconds < 0 || seconds > longestHold)
        return ezghRefusal(400, "invalid_request", "maxMessages or visibilityTimeoutSeconds is out of range");
    ArrayWriter out;
    for (const EzghMessage &message : asked.world.receive(*asked.queue, int(most), seconds * 1000))
        out.add(messageJson(message, asked.queue->fifo, asked.world.now(), true));
    return ObjectWriter(false).raw("messages", out.take()).take();
}

Done<QByteArray> removeMessage(Asked &asked)
{
    if (const auto done = asked.world.remove(*asked.queue, asked.ids[1]); !done)
        return std::unexpected(done.error());
    return QByteArray();
}

Done<QByteArray> purgeQueue(Asked &asked)
{
    asked.world.purge(*asked.queue);
    return QByteArray();
}

Done<QByteArray> startRedrive(Asked &asked)
{
    const JsonDoc::Value destination = asked.body.root()["destinationQueueId"];
    std::optional<QByteArray> to;
    if (destination.isString())
        to = destination.text();
    const auto started = asked.world.startRedrive(asked.ids[0], to);
    if (!started)
        return std::unexpected(started.error());
    return redriveJson(**started);
}

Done<QByteArray> listRedrives(Asked &asked)
{
    ArrayWriter out;
    for (const EzghRedrive *redrive : asked.world.redrives(asked.queue->id))
        out.add(redriveJson(*redrive));
    return ObjectWriter(false).raw("redrives", out.take()).null("nextCursor").take();
}

Done<QByteArray> getRedrive(Asked &asked)
{
    for (const EzghRedrive *redrive : asked.world.redrives(asked.queue->id)) {
        if (redrive->id == asked.ids[1])
            return redriveJson(*redrive);
    }
    return ezghRefusal(404, "redrive_not_found", "there is no such redrive");
}

struct EzghRoute
{
    const char *verb;
    const char *pattern; //!< behind the base; "*" is an id
    Done<QByteArray> (*handler)(Asked &);
    int status = 200; //!< of success
    bool hasBody = false;
};

constexpr std::array ezghRoutes{
    EzghRoute{"GET", "/queues", listQueues},
    EzghRoute{"GET", "/queues/*", getQueue},
    EzghRoute{"PATCH", "/queues/*", updateQueue, 200, true},
    EzghRoute{"DELETE", "/queues/*", removeQueue, 204},
    EzghRoute{"GET", "/queues/*/messages", peekMessages},
    EzghRoute{"POST", "/queues/*/messages", sendMessages, 200, true},
    EzghRoute{"POST", "/queues/*/messages/receive", receiveMessages, 200, true},
    EzghRoute{"DELETE", "/queues/*/messages/*", removeMessage, 204},
    EzghRoute{"POST", "/queues/*/purge", purgeQueue, 202},
    EzghRoute{"POST", "/queues/*/redrives", startRedrive, 202, true},
    EzghRoute{"GET", "/queues/*/redrives", listRedrives},
    EzghRoute{"GET", "/queues/*/redrives/*", getRedrive},
};

const EzghRoute *findEzghRoute(const Request &request, std::vector<QByteArray> &ids)
{
    if (!request.path.startsWith(QByteArray(ezghBase) + '/'))
        return nullptr;
    const QList<QByteArray> path = request.path.mid(qsizetype(sizeof(ezghBase)) - 1).split('/');
    for (const EzghRoute &route : ezghRoutes) {
        if (request.verb == route.verb && pathFits(QByteArray(route.pattern).split('/'), path, true, ids))
            return &route;
    }
    return nullptr;
}

} // namespace

Reply ezghReply(int status, QByteArray json)
{
    Reply reply{.status = status};
    if (!json.isEmpty())
        reply.headers = {{"Content-Type", "application/json"}};
    reply.body = std::move(json);
    return reply;
}

Reply ezghError(const EzghRefusal &refusal)
{
    QByteArray json = ObjectWriter(false).text("code", refusal.code).text("message", refusal.message).take();
    Reply reply = ezghReply(refusal.status, ObjectWriter(false).raw("error", std::move(json)).take());
    if (refusal.retryAfterSeconds > 0)
        reply.headers.emplace_back("Retry-After", QByteArray::number(refusal.retryAfterSeconds));
    return reply;
}

bool ezghIsChange(const Request &request)
{
    std::vector<QByteArray> ids;
    const EzghRoute *route = findEzghRoute(request, ids);
    return route != nullptr && request.verb != "GET";
}

bool ezghIsDocumented(const Request &request)
{
    std::vector<QByteArray> ids;
    const EzghRoute *route = findEzghRoute(request, ids);
    return route != nullptr
        && (route->handler == peekMessages || route->handler == sendMessages || route->handler == startRedrive
            || route->handler == updateQueue);
}

std::optional<EzghRefusal> ezghAdmission(const Request &request)
{
    const QByteArray given = request.header("Authorization");
    const bool bearer = given.startsWith("Bearer ");
    const QByteArray key = bearer ? given.mid(7).trimmed() : QByteArray();
    if (key == ezghExpiredKey)
        return EzghRefusal{.status = 401, .code = "key_expired", .message = "the key has expired"};
    if (key != ezghKey && key != ezghReadKey)
        return EzghRefusal{.status = 401, .code = "unauthenticated", .message = "a valid key is wanted"};
    if (key == ezghReadKey && ezghIsChange(request))
        return EzghRefusal{.status = 403, .code = "access_denied", .message = "this key may only look"};
    return std::nullopt;
}

Reply ezghAnswer(EzghWorld &world, const Request &request)
{
    // The generation only says how a query is read: as everybody but the C++ broker reads it.
    Asked asked{.world = world, .request = request, .query = Params(request.query, Profile::Raft2)};
    const EzghRoute *route = findEzghRoute(request, asked.ids);
    if (route == nullptr)
        return ezghReply(404, {});
    if (route->hasBody) {
        auto body = JsonDoc::parse(request.body, JsonDoc::Rules::Verbatim);
        if (!body || !body->root().isObject())
            return ezghError({.code = "invalid_request", .message = "a JSON object is wanted"});
        asked.body = std::move(*body);
    }
    world.advance();
    if (!asked.ids.empty()) {
        asked.queue = world.queue(asked.ids[0]);
        if (asked.queue == nullptr && route->handler != updateQueue) // that one checks its body first
            return ezghError(ezghNoSuchQueue().error());
    }
    auto done = route->handler(asked);
    return done ? ezghReply(route->status, std::move(*done)) : ezghError(done.error());
}

} // namespace dlo::practice
