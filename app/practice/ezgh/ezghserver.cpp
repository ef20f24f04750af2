// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/ezgh/ezghserver.h"

#include "practice/control.h"
#include "practice/jsonout.h"
#include "practice/profiles.h"

namespace dlo::practice {

EzghServer::EzghServer(EzghShared *shared)
    : HttpListener(HttpManners())
    , m_shared(shared)
{ }

void EzghServer::tick()
{
    const std::lock_guard lock(m_shared->mutex);
    m_shared->world.advance();
}

void EzghServer::handle(const Request &request, HttpConnection *connection)
{
    const Outcome outcome = answer(request);
    connection->replyAfter(outcome.delayMs, outcome.reply);
}

EzghServer::Outcome EzghServer::answer(const Request &request)
{
    const std::lock_guard lock(m_shared->mutex);
    if (request.path.startsWith("/_practice/"))
        return {.reply = control(request)};
    ++m_shared->requests;
    Outcome outcome;
    if (const auto slow = m_shared->faults.take(Fault::Slow, request))
        outcome.delayMs = slow->delayMs > 0 ? slow->delayMs : 3000;
    if (auto fault = faultBefore(request)) {
        outcome.reply = std::move(*fault);
        return outcome;
    }
    if (const auto refusal = ezghAdmission(request))
        outcome.reply = ezghError(*refusal);
    else if (m_shared->options.service == Service::EzghDocumented && !ezghIsDocumented(request))
        outcome.reply = ezghReply(404, {});
    else
        outcome.reply = ezghAnswer(m_shared->world, request);
    faultAfter(request, outcome.reply);
    return outcome;
}

std::optional<Reply> EzghServer::faultBefore(const Request &request)
{
    Faults &faults = m_shared->faults;
    if (faults.armed().empty())
        return std::nullopt;
    const auto take = [&faults, &request](Fault fault) { return faults.take(fault, request).has_value(); };
    const auto refuse = [](int status, const char *code, int retryAfter = 0) {
        return ezghError(
            {.status = status, .code = code, .message = "as it was asked to say", .retryAfterSeconds = retryAfter});
    };
    if (request.onKeptConnection && take(Fault::StaleConnection))
        return Reply{.ending = Reply::Ending::Drop};
    if (take(Fault::DropBefore))
        return Reply{.ending = Reply::Ending::Drop};
    if (take(Fault::RateLimited))
        return refuse(429, "too_many_requests", 1);
    if (take(Fault::Unavailable))
        return refuse(503, "unavailable", 1);
    if (take(Fault::Unauthorized))
        return refuse(401, "key_expired");
    if (take(Fault::Forbidden))
        return refuse(403, "access_denied");
    if (take(Fault::NoSuchRoute))
        return ezghReply(404, {});
    if (take(Fault::HtmlPage))
        return Reply{.headers = {{"Content-Type", "text/html"}}, .body = "<!doctype html><title>Sign in</title>\n"};
    if (take(Fault::Huge)) {
        Reply huge = ezghReply(200, R"({"messages":[)");
        huge.ending = Reply::Ending::Endless;
        return huge;
    }
    return std::nullopt;
}

void EzghServer::faultAfter(const Request &request, Reply &reply)
{
    Faults &faults = m_shared->faults;
    if (faults.armed().empty())
        return;
    if (faults.take(Fault::Truncated, request))
        reply.ending = Reply::Ending::CutHalfWay;
    if (!ezghIsChange(request))
        return;
    if (faults.take(Fault::CommitThenDrop, request))
        reply.ending = Reply::Ending::Drop;
    if (faults.take(Fault::OutcomeUnknown, request))
        reply = ezghError({.status = 500, .code = "internal", .message = "the outcome is not known"});
}

//! POST and DELETE /_practice/fault, GET /_practice/state: as the practice broker of Queen has them.
Reply EzghServer::control(const Request &request)
{
    if (request.path == "/_practice/fault" && request.verb == "POST") {
        const auto armed = faultFrom(request);
        if (!armed)
            return ezghReply(400, ObjectWriter(false).text("error", armed.error()).take());
        m_shared->faults.arm(*armed);
        return ezghReply(200, ObjectWriter(false).text("armed", nameOf(armed->fault).toUtf8()).take());
    }
    if (request.path == "/_practice/fault" && request.verb == "DELETE") {
        m_shared->faults.clear();
        return ezghReply(200, R"({"cleared":true})");
    }
    if (request.path == "/_practice/state" && request.verb == "GET") {
        qint64 messages = 0;
        for (const auto &[id, queue] : m_shared->world.queues())
            messages += std::ssize(queue.messages);
        ObjectWriter out(false);
        out.number("requests", m_shared->requests).number("messages", messages);
        return ezghReply(200, out.number("peeks", std::ssize(m_shared->world.audit())).take());
    }
    return ezghReply(404, R"({"error":"the practice broker has no such route of its own"})");
}

} // namespace dlo::practice
