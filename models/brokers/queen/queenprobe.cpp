// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenprobe.h"

#include "brokers/queen/queenchange.h"
#include "brokers/queen/queenerrors.h"
#include "brokers/queen/queenheaders.h"
#include "brokers/queen/queenhealth.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlists.h"
#include "base/core/job.h"
#include "brokers/queen/queenoptions.h"

#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

constexpr std::chrono::seconds probeTimeout{15};

HttpRequest get(const QUrl &url)
{
    return {.url = url, .timeout = probeTimeout};
}

//! /health, through whatever stands in front; logged in afterwards when that is how this credential works.
struct Front
{
    Health health = {};
    bool proxy = false;
};
//! A gateway may leave /health open and ask for HTTP Basic only on the API.
QCoro::Task<Result<void>> logInAt(QueenLink *link, Door door)
{
    link->chooseDoor(door);
    if (door == Door::Basic)
        co_return Result<void>();
    const auto in = co_await link->auth().logIn();
    if (in || in.error().code != noLoginHere)
        co_return in;
    const auto bare = co_await link->auth().sendWithoutCredential(get(link->paths().route("/api/v1/resources/queues")));
    if (!bare && bare.error().kind == ErrorKind::Cancelled)
        co_return fail(bare.error());
    if (!bare || !asksForBasic(*bare))
        co_return in;
    link->chooseDoor(Door::Basic);
    co_return Result<void>();
}

QCoro::Task<Result<Front>> knock(QueenLink *link)
{
    const auto url = link->paths().route("/health");
    const auto bare = co_await link->auth().sendWithoutCredential(get(url));
    const bool gateway = bare ? asksForBasic(*bare) : bare.error().code == ErrorCode::SignInRequired;
    Front front;
    front.proxy = !gateway && bare && (bare->status == 401 || bare->status == 403 || bare->status == 421);
    auto health = bare.and_then(readHealth);
    if (!health && ((!front.proxy && !gateway) || link->auth().credential().kind == CredentialKind::None))
        co_return fail(health.error());

    const bool node = health && !health->generation;
    if (link->auth().credential().kind == CredentialKind::UserLogin) {
        const Door own = node ? Door::NodeProxy : Door::RustProxy;
        const Door door = gateway ? Door::Basic : own;
        if (const auto in = co_await logInAt(link, door); !in)
            co_return fail(in.error());
    }
    if (!health) {
        const auto again = co_await link->send(get(url));
        if (!again)
            co_return fail(again.error());
        health = readHealth(*again);
        if (!health)
            co_return fail(health.error());
    }
    front.proxy = front.proxy || node;
    front.health = *health;
    co_return front;
}

//! A server that does not know a scope header ignores it. One that does rejects an invalid value.
QCoro::Task<Result<void>> checkScope(QueenLink *link)
{
    const HttpHeaders headers = scopeHeaders(link->options());
    for (const auto &header : headers) {
        const bool isTenant = header.first == tenantHeader;
        auto request = get(link->paths().route(isTenant ? "/health" : "/api/v1/resources/queues"));
        request.headers.emplace_back(header.first, "-");
        const auto response = accepted(co_await link->send(std::move(request)), Intent::Read);
        if (response)
            co_return fail(
                {.kind = ErrorKind::Rejected, .code = isTenant ? u"tenant-ignored"_s : u"cluster-ignored"_s});
        const Error &error = response.error();
        if (error.kind != ErrorKind::Rejected && (isTenant || error.kind != ErrorKind::Forbidden))
            co_return fail(error);
    }
    co_return Result<void>();
}

//! Roles add up, so a token may read and push without being allowed to replay. A push of no items stores nothing.
QCoro::Task<Result<bool>> mayPush(QueenLink *link)
{
    auto request = get(link->paths().route("/api/v1/push"));
    request.verb = "POST";
    request.headers.emplace_back("Content-Type", "application/json");
    request.body = R"({"items":[]})";
    co_return (co_await link->send(std::move(request))).transform([](const HttpResponse &response) {
        return response.status != 403;
    });
}

//! One cheap read. The C++ broker would send its whole list of dead letters, so there it is the list of queues. Neither
//! need be short: the one letter may be of many megabytes, and queues are not paged. After it \a link may be gone.
QCoro::Task<Result<void>> tryReading(QueenLink *link, Generation generation, BrokerInfo *info)
{
    const bool cpp = generation == Generation::Cpp015;
    // Without a queue, the broker sorts all its dead letters for one row, and that row may be one that it cannot list.
    const auto url = cpp ? link->paths().route("/api/v1/resources/queues")
                         : link->paths().letters({.queue = u"dead-letter-office-probe"_s}, 1);
    auto response = accepted(co_await link->send(get(url)), Intent::Read);
    if (response) {
        co_return co_await onWorker(
            poolFor(response->body.size()),
            [cpp, generation](QByteArray body) -> Result<void> {
                if (cpp) {
                    const auto queues = readQueues(body, generation);
                    return queues ? Result<void>() : fail(queues.error());
                }
                const auto letters = readLetters(std::move(body), generation);
                return letters ? Result<void>() : fail(letters.error());
            },
            std::move(response->body));
    }
    // A suspended cluster or a plan's limit is not a matter of the credential: that is an error of the connection.
    const auto reason = refusalReason(response.error());
    if (!reason)
        co_return fail(response.error());
    info->capabilities.set(Ability::ListLetters, *reason);
    if (reason == Reason::CredentialMayNot) {
        for (const auto ability : {Ability::ListQueues, Ability::ListGroups, Ability::Depth, Ability::GroupDepth})
            info->capabilities.set(ability, *reason);
    }
    co_return Result<void>();
}

void forbidChanges(BrokerInfo &info, bool push)
{
    // A purge is an admin's, at the broker and through the proxy (queen-http.md 3.5).
    for (const auto ability :
         {Ability::Replay, Ability::ReplayElsewhere, Ability::Remove, Ability::Purge, Ability::Push}) {
        const bool possible = bool(info.capabilities.can(ability));
        if (possible && (push || ability != Ability::Push))
            info.capabilities.set(ability, Reason::CredentialMayNot);
    }
}

//! From 1.4.2 on (queen-http.md 3.5), and 1.x tells its version truly (section 1). It is not tried out: a purge that
//! names no queue may mean all of them to a broker that we do not know.
void forbidEarlyPurge(BrokerInfo &info, Generation generation)
{
    const auto version = QVersionNumber::fromString(info.version);
    if (generation == Generation::Rust14 && version < QVersionNumber(1, 4, 2))
        info.capabilities.set(Ability::Purge, Reason::NotInThisVersion);
}

void enableHeaders(Capabilities &can)
{
    can.headers = supportedHeaderRules();
    can.pushed.set(Trait::Headers, Fate::Kept, FateReason::BytesKept);
    can.replayed.set(Trait::Headers, Fate::Kept, FateReason::BytesKept);
}

void forbidReplay(BrokerInfo &info, Reason reason)
{
    info.capabilities.set(Ability::Replay, reason);
    info.capabilities.set(Ability::ReplayElsewhere, reason);
}

QCoro::Task<Result<void>> noteChangesForbidden(QueenLink *link, BrokerInfo *info)
{
    Result<bool> pushes = true; // the proxy meters pushes, so there the first real one finds out
    if (!info->throughProxy)
        pushes = co_await mayPush(link);
    co_return pushes.transform([info](bool isAllowed) { forbidChanges(*info, !isAllowed); });
}

//! On 2.x, any replay decodes all dead letters. A seek needs the same permission, and without a target it is refused.
QCoro::Task<Result<void>> trySeek(QueenLink *link, BrokerInfo *info)
{
    auto request = get(
        link->paths().route("/api/v1/consumer-groups/dead-letter-office-probe/queues/dead-letter-office-probe/seek"));
    request.verb = "POST";
    request.headers.emplace_back("Content-Type", "application/json");
    request.body = "{}";
    const auto response = co_await link->send(std::move(request));
    if (!response || response->status != 403)
        co_return response.transform([](const HttpResponse &) { });
    co_return co_await noteChangesForbidden(link, info);
}

//! Which way of replaying 1.x serves, and whether this credential may.
QCoro::Task<Result<Generation>> tryReplay(QueenLink *link, Generation generation, BrokerInfo *info)
{
    const auto url = link->paths().replay(u"00000000-0000-0000-0000-000000000000"_s);
    HttpRequest request{.verb = "POST", .url = url.value_or(QUrl()), .timeout = probeTimeout};
    const auto response = co_await link->send(std::move(request));
    if (!response)
        co_return fail(response.error());
    switch (readReplayProbe(*response)) {
    case ReplayRoute::Served:
        generation = Generation::Rust16;
        info->capabilities = capabilitiesOf(generation);
        break;
    case ReplayRoute::Missing:
        generation = Generation::Rust14;
        info->capabilities = capabilitiesOf(generation);
        break;
    case ReplayRoute::Blocked:
        // The proxy answers so to routes that it does not know as well: before 1.6 there is none to block.
        if (generation != Generation::Rust14)
            forbidReplay(*info, Reason::BlockedByProxy);
        break;
    case ReplayRoute::Forbidden:
        if (const auto noted = co_await noteChangesForbidden(link, info); !noted)
            co_return fail(noted.error());
        break;
    case ReplayRoute::Unclear:
        break;
    }
    co_return generation;
}

} // namespace

QCoro::Task<Result<Probed>> probeQueen(QueenLink *link)
{
    const auto front = co_await knock(link);
    if (!front)
        co_return fail(front.error());
    if (const auto scope = co_await checkScope(link); !scope)
        co_return fail(scope.error());
    Probed probed;
    probed.generation = front->health.generation.value_or(Generation::Cpp015);
    probed.info.product = u"Queen"_s;
    probed.info.version = front->health.version;
    probed.info.throughProxy = front->proxy;
    probed.info.capabilities = capabilitiesOf(probed.generation);
    link->paths().setGeneration(probed.generation);
    const bool readOnly = link->auth().credential().kind == CredentialKind::Token
        && roleInToken(link->auth().credential().secret.reveal()) == TokenRole::ReadOnly;
    if (probed.generation == Generation::Raft && !readOnly) {
        if (const auto tried = co_await trySeek(link, &probed.info); !tried)
            co_return fail(tried.error());
    } else if (probed.generation != Generation::Cpp015 && !readOnly) {
        const auto generation = co_await tryReplay(link, probed.generation, &probed.info);
        if (!generation)
            co_return fail(generation.error());
        probed.generation = *generation;
        link->paths().setGeneration(probed.generation);
    }
    forbidEarlyPurge(probed.info, probed.generation);
    if (front->health.clusterVersion >= headersClusterVersion)
        enableHeaders(probed.info.capabilities);
    probed.info.capabilities.hasReadingQueues = isAtLeast27(probed.info);
    if (isAtLeast27(probed.info))
        probed.info.capabilities.pushed.set(Trait::Payload, Fate::Kept, FateReason::BytesKept);
    if (const auto read = co_await tryReading(link, probed.generation, &probed.info); !read)
        co_return fail(read.error());
    if (readOnly)
        forbidChanges(probed.info, true);
    probed.info.generation = generationName(probed.generation, probed.info.version);
    co_return probed;
}

QCoro::Task<int> readRemovalLimit(QueenLink *link, Generation generation)
{
    if (generation != Generation::Rust14)
        co_return capabilitiesOf(generation).removalsAtOnce;
    constexpr qint64 share = 3; // leaves room for consumers, and for a colleague's run
    constexpr qint64 usualLimit = 32; // of any run
    const auto response = co_await link->auth().sendWithoutCredential(get(link->paths().route("/metrics")));
    const auto answer = response.and_then([](const HttpResponse &metrics) { return JsonAnswer::read(metrics.body); });
    const qint64 pool
        = JsonMembers(answer ? answer->root() : JsonValue()).object("database").count("poolSize").value_or(0);
    co_return pool > 0 && pool / share < usualLimit ? std::max(1, int(pool / share)) : 0;
}

} // namespace dlo::queen
